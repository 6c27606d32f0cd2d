import DequeModule
import NIOCore

/// The frames that a client cannot take yet. A provider sends an answer much faster than it is spoken, and than a slow
/// network carries it. They wait here and not in the channel, so that an interruption can drop the audio.
struct ConversationBacklog {
  /// About 40 s of audio.
  static let maxBytes = 2 << 20
  /// What a frame weighs besides its bytes.
  private static let frameBytes = 64

  private var frames: Deque<(frame: ByteBuffer, isAudio: Bool)> = []
  private var bytes = 0

  var isEmpty: Bool { frames.isEmpty }
  var isHalfFull: Bool { bytes >= Self.maxBytes / 2 }

  /// - Returns: false if it is full.
  mutating func append(_ frame: ByteBuffer, isAudio: Bool) -> Bool {
    guard bytes + Self.weight(of: frame) <= Self.maxBytes else { return false }
    frames.append((frame, isAudio))
    bytes += Self.weight(of: frame)
    return true
  }

  mutating func popFirst() -> ByteBuffer? {
    guard let frame = frames.popFirst()?.frame else { return nil }
    bytes -= Self.weight(of: frame)
    return frame
  }

  mutating func dropAudio() {
    frames.removeAll { $0.isAudio }
    bytes = frames.reduce(0) { $0 + Self.weight(of: $1.frame) }
  }

  private static func weight(of frame: ByteBuffer) -> Int { frame.readableBytes + frameBytes }
}
