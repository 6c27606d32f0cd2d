/// A claim about the cluster. The drill fails if it is not true.
package enum DrillProof: Sendable, Equatable, CustomStringConvertible {
  /// A sum over some processes.
  package enum Counter: Sendable, Equatable {
    case metric(String, of: [ClusterStatus.Member])
    case logLines(String, of: [ClusterStatus.Member])
  }

  /// Since the drill began. Without a range the figure is only noted.
  case rise(Counter, within: ClosedRange<Int>?, String)
  case isFrozen(ClusterStatus.Member)
  case servesNothing(ClusterStatus.Member)
  case noStaleReads(ClusterStatus.Member)
  case runs(ClusterStatus.Member, program: String)
  /// A command on the store prints a text, at the latest when it has been retried for so long.
  case prints([String], String, exitCode: Int32 = 0, retrySeconds: Double = 0, claim: String)
  case usualGuestLatency, guestLatency
  /// These two share one timeout, from the end of the last fault.
  case takesOrders, noDeadSessions

  static let maxLatencyFactor = 3.0

  package var description: String {
    switch self {
    case .rise(_, _, let claim), .prints(_, _, _, _, let claim): claim
    case .isFrozen(let member): "\(member.name) is stopped"
    case .servesNothing(let node): "\(node.name) serves nothing, as it has not read the store lately"
    case .noStaleReads(let node): "\(node.name) shows no stale state from a second after it has resumed"
    case .runs(let member, let program): "\(member.name) runs \(program)"
    case .usualGuestLatency: "guests' requests succeed before the fault"
    case .guestLatency: "the p99 of guests' requests is at most \(Int(Self.maxLatencyFactor)) times the usual"
    case .takesOrders: "each gateway takes an order"
    case .noDeadSessions: "PostgreSQL has ended the sessions that were given up during cuts"
    }
  }
}
