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
  case awaitShare(ClusterStatus.Member)
  /// Ends the drill as skipped if a command on the store prints this text.
  case skipIf([String], prints: String, reason: String)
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
    case .awaitShare(let node): ["wait until \(node.name) has its share of the slots"]
    case .skipIf(_, _, let reason): ["skip the drill if \(reason)"]
    case .use(let program): ["start processes with \(program)"]
    case .report: []
    case .prove(let proof): ["check: \(proof)"]
    case .watch(_, let steps): steps.flatMap { $0.describe(with: command) }
    }
  }
}
