/// Notices that a lane stays in one step of a room's rules.
///
/// It counts checks, not time, so a process that was frozen blames no room when it goes on.
struct StallDetector {
  enum Finding: Equatable {
    /// The step is slow. That is saved at once, because other nodes soon take the room and stall, too.
    case stalled
    /// The slow step has ended.
    case recovered
    case timedOut
  }

  static let checksPerSecond = 4
  /// Half a second: peers need more than a second to take the slots of a node that is silent.
  private static let stallChecks = 2

  private let maxChecks: Int
  private var step: UInt64?
  /// How often the step was seen again.
  private var checks = 0

  init(timeoutSeconds: Int) { maxChecks = timeoutSeconds * Self.checksPerSecond }

  /// - Parameter running: the number of the lane's step; nil if it has none.
  mutating func check(_ running: UInt64?) -> Finding? {
    guard let running, running == step else {
      defer { (step, checks) = (running, 0) }
      return checks >= Self.stallChecks ? .recovered : nil
    }
    checks += 1
    if checks == maxChecks { return .timedOut }
    return checks == Self.stallChecks ? .stalled : nil
  }
}
