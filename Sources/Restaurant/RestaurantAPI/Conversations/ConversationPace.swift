import NIOCore
import RoomCore

/// Keeps a conversation to real time. The restaurant pays the provider for audio and for answers, but its limits count
/// minutes, so a minute must not hold more of either than a person can cause.
struct ConversationPace {
  /// How far audio may be ahead of real time.
  static let lead = TimeAmount.seconds(5)
  /// How much audio a client may catch up on, after its network has stalled.
  static let catchUp = TimeAmount.seconds(10)
  /// Each frame costs a message to the provider.
  static let shortestFrame = TimeAmount.milliseconds(10)

  /// When the guest's audio so far would end in real time.
  private var recordedUntil: NIODeadline
  /// The same for the agent's.
  private var playedUntil: NIODeadline
  private var activeAt: NIODeadline
  private var messages, presses, texts: TokenBucket

  init(now: NIODeadline) {
    (recordedUntil, playedUntil, activeAt) = (now, now, now)
    messages = TokenBucket(burst: 100, perSecond: 10, now: now.uptimeNanoseconds)
    // Small bursts, since each new connection gets them anew.
    presses = TokenBucket(burst: 5, perSecond: 0.5, now: now.uptimeNanoseconds)
    texts = TokenBucket(burst: 3, perSecond: 0.2, now: now.uptimeNanoseconds)
  }

  // MARK: - The guest. False means too fast.

  mutating func takeAudio(bytes: Int, rate: Int, at now: NIODeadline) -> Bool {
    // A sound card's clock may run a little fast.
    let length = max(Self.length(bytes: bytes, rate: rate), Self.shortestFrame).nanoseconds * 99 / 100
    if recordedUntil + Self.catchUp < now { recordedUntil = now - Self.catchUp }
    recordedUntil = recordedUntil + .nanoseconds(length)
    return recordedUntil <= now + Self.lead
  }

  mutating func takeMessage(at now: NIODeadline) -> Bool { messages.take(now: now.uptimeNanoseconds) }
  mutating func takePress(at now: NIODeadline) -> Bool { presses.take(now: now.uptimeNanoseconds) }
  mutating func takeText(at now: NIODeadline) -> Bool { texts.take(now: now.uptimeNanoseconds) }

  // MARK: - Silence

  /// The guest has said something, or the agent is at work. An open microphone alone does not count.
  mutating func noteActivity(at now: NIODeadline) { activeAt = now }

  mutating func play(bytes: Int, rate: Int, at now: NIODeadline) {
    playedUntil = max(playedUntil, now) + Self.length(bytes: bytes, rate: rate)
  }

  mutating func stopPlaying(at now: NIODeadline) { playedUntil = min(playedUntil, now) }

  func isSilent(for limit: TimeAmount, at now: NIODeadline) -> Bool { now >= max(activeAt, playedUntil) + limit }

  private static func length(bytes: Int, rate: Int) -> TimeAmount {
    .nanoseconds(Int64(bytes / 2) * 1_000_000_000 / Int64(rate))
  }
}
