package enum DrillStep: Sendable, Equatable {
  /// What is observed beside other steps, and judged after them.
  package enum Watch: Sendable, Equatable {
    /// The other nodes must take this one's slots.
    case takeover(ClusterStatus.Member)
    /// No request of a guest may fail, or take longer.
    case guestRequests(maxSeconds: Double)
  }

  package struct TimedAction: Sendable, Equatable {
    var millis = 0
    let action: ProcessAction
    let member: ClusterStatus.Member
  }

  case wait(seconds: Double)
  /// Kills, stops or starts a process. The proof is the cluster's list of members, so it holds for any adapter.
  case run(ProcessAction, ClusterStatus.Member)
  /// Actions that may be too short for the cluster to notice. Those of different members overlap.
  case inject([TimedAction])
  /// Waits until these members live and no slot moves.
  case awaitRecovery([ClusterStatus.Member])
  case use(program: String)
  case report(FaultReport.Event)
  case prove(DrillProof)
  case watch(Watch, during: [DrillStep])

  /// One line for each thing that it does.
  package func describe(with command: (ProcessAction, ClusterStatus.Member) -> String) -> [String] {
    func line(_ action: ProcessAction, _ member: ClusterStatus.Member) -> String {
      "\(action.words(for: member.name).joined(separator: " ")): \(command(action, member))"
    }
    return switch self {
    case .wait(let seconds): ["wait \(seconds) s"]
    case .run(let action, let member): [line(action, member)]
    case .inject(let actions): actions.map { ($0.millis > 0 ? "at \($0.millis) ms " : "") + line($0.action, $0.member) }
    case .awaitRecovery(let members):
      ["wait until \(members.map(\.name).joined(separator: ", ")) run and no slot moves"]
    case .use(let program): ["start processes with \(program)"]
    case .report: []
    case .prove(let proof): ["check: \(proof)"]
    case .watch(_, let steps): steps.flatMap { $0.describe(with: command) }
    }
  }
}

/// A claim about the cluster. The drill fails if it is not true.
package enum DrillProof: Sendable, Equatable, CustomStringConvertible {
  /// A sum over some processes.
  package enum Counter: Sendable, Equatable {
    case metric(String, of: [ClusterStatus.Member])
    case logLines(String, of: [ClusterStatus.Member])
  }

  /// Since the drill began. Without a range the figure is only noted.
  case rise(Counter, within: ClosedRange<Int>?, String)
  case servesNothing(ClusterStatus.Member)
  case noStaleReads(ClusterStatus.Member)
  case runs(ClusterStatus.Member, program: String)
  /// A command on the store prints a text, at the latest when it has been retried for so long.
  case prints([String], String, exitCode: Int32 = 0, retrySeconds: Double = 0, claim: String)
  case usualGuestLatency, guestLatency
  case takesOrders, noDeadSessions

  static let maxLatencyFactor = 3.0

  package var description: String {
    switch self {
    case .rise(_, _, let claim), .prints(_, _, _, _, let claim): claim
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
