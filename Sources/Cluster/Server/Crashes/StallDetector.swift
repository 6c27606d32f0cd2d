/// Notices that a lane stays in one step of a room's rules.
///
/// It counts checks, so a process that was frozen blames no room when it goes on. Nor does one that is only short of
/// processor time: the lane must have run or blocked for a good part of each limit.
struct StallDetector {
  enum Finding: Equatable {
    /// The step is slow. That is saved at once, because other nodes soon take the room and stall, too.
    case stalled
    /// The slow step has ended.
    case recovered
    case timedOut
  }

  static let interval = Duration.milliseconds(250)
  /// Peers need more than a second to take the slots of a node that is silent.
  private static let stallTime = Duration.milliseconds(500)

  private let timeout: Duration
  private var step: UInt64?
  /// Since the step was first seen.
  private var time = (elapsed: Duration.zero, own: Duration.zero)

  private var isStalled: Bool { time.elapsed >= Self.stallTime && time.own >= Self.stallTime / 2 }
  /// With all of the timeout as its own time, an endless loop would hold a busy machine for minutes.
  private var isTimedOut: Bool { time.elapsed >= timeout && time.own >= timeout / 5 }

  init(timeoutSeconds: Int) { timeout = .seconds(timeoutSeconds) }

  /// - Parameters:
  ///   - running: the number of the lane's step; nil if it has none.
  ///   - ownTime: for how much of the last interval the lane has run or blocked.
  mutating func check(_ running: UInt64?, ownTime: Duration) -> Finding? {
    guard let running, running == step else {
      defer { (step, time) = (running, (.zero, .zero)) }
      return isStalled ? .recovered : nil
    }
    let (wasStalled, wasTimedOut) = (isStalled, isTimedOut)
    time = (time.elapsed + Self.interval, time.own + ownTime)
    if isTimedOut, !wasTimedOut { return .timedOut }
    return isStalled && !wasStalled ? .stalled : nil
  }
}
