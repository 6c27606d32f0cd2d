import NIOCore

/// Tells when the guest has said the words of a caption. Gemini promises no order between captions and the turns that
/// answer them, and the late caption of "that is all" must not pass for the yes to the summary that followed it.
///
/// A caption is new only if the microphone has had a sound since the last turn began. For a noisy room there is a second rule:
/// a turn that nothing has prompted is owed a caption, and the next one is taken for that.
/// The guest's audio is the clock.
struct CaptionMatcher {
  /// Words with less of the guest's audio between them are one utterance: 200 ms.
  private static let pauseBytes = 6400
  /// A noise may start a turn and get no caption. After a second between turns none is expected any more.
  private static let timeoutBytes = 32_000
  private static let maxOwed = 16
  /// A sound reaches −30 dB, or on a quiet microphone an eighth of its loudest sample so far.
  private static let soundLevel: UInt16 = 1000

  /// For each turn that is owed a caption, `agentBytes` at its start.
  private var owed: [Int] = []
  private var loudest: UInt16 = 0
  private var agentBytes = 0
  private var bytesSinceTurn = 0
  /// Nil unless the last words were late.
  private var bytesSinceLateWords: Int?
  private var hasSound = false
  private var isNextTurnCaptioned = false

  mutating func agentAudio(bytes: Int) { agentBytes += bytes }

  mutating func guestAudio(_ audio: ByteBuffer, isInTurn: Bool) {
    let bytes = audio.readableBytes
    let peak = audio.withUnsafeReadableBytes { samples in
      // Every seventh sample is enough.
      stride(from: 0, to: bytes - 1, by: 14).reduce(UInt16(0)) {
        max($0, Int16(littleEndian: samples.loadUnaligned(fromByteOffset: $1, as: Int16.self)).magnitude)
      }
    }
    loudest = max(loudest, peak)
    if peak >= min(Self.soundLevel, loudest / 8) { hasSound = true }
    bytesSinceLateWords? += bytes
    if !isInTurn { bytesSinceTurn += bytes }
    if bytesSinceTurn > Self.timeoutBytes { owed = [] }
  }

  mutating func turnBegan(isPrompted: Bool) {
    if !isPrompted, !isNextTurnCaptioned, hasSound, owed.count < Self.maxOwed { owed.append(agentBytes) }
    (bytesSinceTurn, hasSound, isNextTurnCaptioned) = (0, false, false)
  }

  /// What the next words of a caption show; nil if they continue earlier ones.
  mutating func words(isInTurn: Bool) -> AdapterSignal? {
    let continues = bytesSinceLateWords ?? .max < Self.pauseBytes
    bytesSinceLateWords = 0
    if continues { return nil }
    if !owed.isEmpty { return .guestSpokeEarlier(audioBytesAgo: agentBytes - owed.removeFirst()) }
    guard !isInTurn, hasSound else { return nil }
    (bytesSinceLateWords, isNextTurnCaptioned) = (nil, true)
    return .guestSpoke
  }
}
