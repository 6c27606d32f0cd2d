/// Splits a connection's bytes into frames, however they arrive.
///
/// The length is checked before memory is allocated for it. After an error no more frames are returned.
package struct PeerFrameDecoder: Sendable {
  /// The maximum length of a frame, type and body together.
  package var maxFrameBytes: Int
  /// The number of skipped frames, whose type this version does not know.
  package private(set) var skippedFrames = 0

  private var bytes: [UInt8] = []
  /// The beginning of the next frame in `bytes`.
  private var start = 0
  private var failure: PeerFrameError?

  /// More memory than this is released when the buffer is empty.
  private static let keptBytes = 1 << 18

  package init(maxFrameBytes: Int = PeerLimits.maxFrameBytes) { self.maxFrameBytes = maxFrameBytes }

  package mutating func feed(_ more: some Collection<UInt8>) {
    guard failure == nil else { return }
    if start == bytes.count {
      bytes.removeAll(keepingCapacity: bytes.capacity <= Self.keptBytes)
      start = 0
    } else if start > bytes.count / 2 {
      bytes.removeSubrange(..<start)
      start = 0
    }
    bytes.append(contentsOf: more)
  }

  /// The next complete frame; nil if more bytes are needed.
  package mutating func next() throws(PeerFrameError) -> PeerFrame? {
    if let failure { throw failure }
    do throws(PeerFrameError) {
      while let content = try nextContent() {
        if let frame = try PeerFrame.read(content) { return frame }
        skippedFrames += 1
      }
      return nil
    } catch {
      failure = error
      bytes = []
      start = 0
      throw error
    }
  }

  private mutating func nextContent() throws(PeerFrameError) -> ArraySlice<UInt8>? {
    guard bytes.count - start >= 4 else { return nil }
    let length = bytes[start..<start + 4].reduce(0) { $0 << 8 | Int($1) }
    guard (1...maxFrameBytes).contains(length) else {
      throw PeerFrameError("a frame of \(length) bytes is outside 1...\(maxFrameBytes)")
    }
    let end = start + 4 + length
    guard bytes.count >= end else { return nil }
    defer { start = end }
    return bytes[start + 4..<end]
  }
}
