package import RecordTypes

/// What somebody has said into a microphone. It is only ever in memory.
package struct Recording: Sendable {
  /// The containers that browsers record, and that OpenAI's API takes. The value is a file's extension.
  enum Format: String {
    case webm, ogg, mp4, wav, mp3, flac

    var contentType: String { self == .mp3 ? "audio/mpeg" : "audio/\(rawValue)" }

    /// The content counts, not the `Content-Type`: browsers disagree about that, and servers go by the file's name.
    init?(of bytes: [UInt8]) {
      func has(_ mark: some Collection<UInt8>, at offset: Int = 0) -> Bool {
        bytes.dropFirst(offset).starts(with: mark)
      }
      if has([0x1A, 0x45, 0xDF, 0xA3]) {
        self = .webm
      } else if has("OggS".utf8) {
        self = .ogg
      } else if has("ftyp".utf8, at: 4) {
        self = .mp4
      } else if has("RIFF".utf8), has("WAVE".utf8, at: 8) {
        self = .wav
      } else if has("fLaC".utf8) {
        self = .flac
      } else if has("ID3".utf8) || bytes.count > 1 && bytes[0] == 0xFF && bytes[1] & 0xE6 == 0xE2 {
        self = .mp3
      } else {
        return nil
      }
    }
  }

  /// About a minute as browsers compress it, or half of one as WAV with 16 kHz.
  package static let maxBytes = 1 << 20

  let bytes: [UInt8]
  let format: Format
  /// A code of ISO 639; nil if the server must find it out.
  let language: String?

  /// - Parameter language: a tag as browsers have it, such as `hi` or `en-IN`.
  /// - Throws: `invalid_audio`, `invalid_field`.
  package init(_ bytes: [UInt8], language: String?) throws(RecordRejection) {
    guard language.map({ $0.wholeMatch(of: /[A-Za-z]{2,3}(-[A-Za-z0-9]{1,8}){0,4}/) != nil }) ?? true else {
      throw RecordRejection(.invalidField, "language must be a tag like hi or en-IN")
    }
    guard let format = Format(of: bytes) else {
      throw RecordRejection(.invalidAudio, "the body must be a recording in WebM, Ogg, MP4, WAV, MP3 or FLAC")
    }
    self.bytes = bytes
    self.format = format
    self.language = language.map { $0.prefix { $0 != "-" }.lowercased() }
  }
}
