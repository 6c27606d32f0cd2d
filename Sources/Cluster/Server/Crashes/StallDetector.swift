/// Notices that a lane stays in one step of a room's rules.
///
/// It only counts the time in which the lane has run or blocked. So a process that was frozen, or is short of processor
/// time, blames no room.
struct StallDetector {
  enum Finding: Equatable {
    /// The step is slow. That is saved at once, because other nodes soon take the room and stall, too.
    case stalled
    /// The slow step has ended.
    case recovered
    case timedOut
  }

  static let interval = Duration.milliseconds(250)
  /// Two checks of a lane that has most of a processor. Peers need more than a second to take the slots of a silent node.
  private static let stallTime = Duration.milliseconds(400)

  private let timeout: Duration
  private var step: UInt64?
  /// Since the step was first seen.
  private var spent = Duration.zero

  init(timeoutSeconds: Int) { timeout = .seconds(timeoutSeconds) }

  /// - Parameters:
  ///   - running: the number of the lane's step; nil if it has none.
  ///   - ownTime: for how much of the last interval the lane has run or blocked.
  mutating func check(_ running: UInt64?, ownTime: Duration) -> Finding? {
    guard let running, running == step else {
      defer { (step, spent) = (running, .zero) }
      return spent >= Self.stallTime ? .recovered : nil
    }
    let before = spent
    spent += ownTime
    if before < timeout, spent >= timeout { return .timedOut }
    return before < Self.stallTime && spent >= Self.stallTime ? .stalled : nil
  }
}
