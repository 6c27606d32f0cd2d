import DequeModule
import NIOCore

/// Input that cannot be sent yet, in its order. Beyond the limits, the oldest of its kind is dropped.
struct HeldInput {
  /// Tiny pieces count as this much, so that their number has a limit, too.
  private static let minBytes = 320

  private let maxAudioBytes: Int
  private var inputs: Deque<VoiceInput> = []
  private var audioBytes = 0
  private var others = 0

  init(rate: Int) { maxAudioBytes = VoiceLimits.heldSeconds * rate * 2 }

  var isEmpty: Bool { inputs.isEmpty }

  /// - Returns: false if something else than audio was dropped.
  mutating func append(_ input: VoiceInput) -> Bool {
    inputs.append(input)
    if let bytes = Self.bytes(of: input) { audioBytes += bytes } else { others += 1 }
    while audioBytes > maxAudioBytes, let index = inputs.firstIndex(where: { Self.bytes(of: $0) != nil }) {
      audioBytes -= Self.bytes(of: inputs.remove(at: index)) ?? 0
    }
    guard others > VoiceLimits.heldInputs, let index = inputs.firstIndex(where: { Self.bytes(of: $0) == nil }) else {
      return true
    }
    inputs.remove(at: index)
    others -= 1
    return false
  }

  mutating func takeAll() -> Deque<VoiceInput> {
    defer { (inputs, audioBytes, others) = ([], 0, 0) }
    return inputs
  }

  private static func bytes(of input: VoiceInput) -> Int? {
    if case .audio(let audio) = input { max(audio.readableBytes, minBytes) } else { nil }
  }
}
