import NIOCore

/// Decides when a conversation asks the store for more time, and when its time is over.
struct PaidTime {
  enum Step: Equatable {
    case wait
    /// Answer with `extended` or `refused`.
    case extend
    case end(ConversationEnding)
  }

  /// How long before the end more is asked for. The store may be away for so long without ending conversations.
  static let reserve = TimeAmount.seconds(20)
  /// Other conversations may give time back meanwhile.
  static let askAgainAfter = TimeAmount.seconds(3)
  /// It is looked at once per second, and must not run over.
  private static let margin = TimeAmount.seconds(1)

  private let beganAt: NIODeadline
  private var until: NIODeadline
  private var askAt: NIODeadline
  private var shortage = ConversationEnding.unavailable
  private(set) var isAsking = false

  init(seconds: Int, now: NIODeadline) {
    (beganAt, askAt) = (now, now)
    until = now + .seconds(Int64(seconds))
  }

  mutating func step(at now: NIODeadline) -> Step {
    if now + Self.margin >= until { return .end(shortage) }
    guard !isAsking, now >= askAt, now + Self.reserve >= until else { return .wait }
    isAsking = true
    return .extend
  }

  /// - Parameter seconds: all since the beginning.
  mutating func extended(to seconds: Int) {
    (until, shortage, isAsking) = (beganAt + .seconds(Int64(seconds)), .unavailable, false)
  }

  mutating func refused(_ reason: ConversationEnding, at now: NIODeadline) {
    (askAt, shortage, isAsking) = (now + Self.askAgainAfter, reason, false)
  }

  /// Rounded up.
  func secondsUsed(at now: NIODeadline) -> Int { Int(((now - beganAt).nanoseconds + 999_999_999) / 1_000_000_000) }
}
