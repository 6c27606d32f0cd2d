/// Bugs that are planted to check that the simulation finds them. Each breaks one condition of the guarantees.
///
/// They are planted in the store, the link and the other dependencies that rooms, sessions and nodes are created with.
enum Mutant: String, CaseIterable {
  /// The store answers before it has written.
  case ackBeforeCommit = "ack-before-commit"
  /// The store accepts writes with any epoch.
  case epochNotChecked = "epoch-not-checked"
  /// Heartbeats do not tell a copy of the store from the live one.
  case copyPassesAsLive = "copy-passes-as-live"
  /// The store changes the owner of a slot without raising the epoch.
  case claimWithoutBump = "claim-without-bump"
  /// The next owner of a room does not know which operations were already applied.
  case dedupForgotten = "dedup-forgotten"
  /// A commit with an unknown outcome is treated as failed.
  case unknownIsFailure = "unknown-is-failure"
  /// A node never considers its last reading of the store outdated.
  case alwaysFresh = "always-fresh"
  /// A session that moves claims to have seen one event more than it has.
  case staleResume = "stale-resume"
  /// Operations that are sent again to the next owner get new names.
  case replayWithoutDedup = "replay-without-dedup"
  /// Unsettled operations are not sent again.
  case noReplay = "no-replay"
  /// Sessions are not told that their room has a new owner.
  case deafSessions = "deaf-sessions"
  /// A node that cannot commit goes on writing heartbeats.
  case heartbeatWithoutWriter = "heartbeat-without-writer"
  /// Rooms are not told that a session has ended.
  case leakedSessions = "leaked-sessions"
  /// A node does not read the crashes of rooms again when it claims slots.
  case crashesReadOnce = "crashes-read-once"
  /// A gateway learns the owners of slots from gossip alone.
  case gossipOnlyRouting = "gossip-only-routing"
  /// All members probe each suspect, without a budget and with fixed timeouts. It is looked for in `ScaleScenario`.
  case unboundedGossip = "unbounded-gossip"

  /// The number of seeds within which the bug must be found.
  var bound: Int { 20 }

  /// Whether the bug breaks safety or liveness.
  var breaks: Violation.Kind {
    switch self {
    case .noReplay, .deafSessions, .heartbeatWithoutWriter, .leakedSessions, .gossipOnlyRouting, .unboundedGossip:
      .liveness
    default: .safety
    }
  }
}

struct Violation {
  enum Kind: String {
    case safety, liveness
  }

  let kind: Kind
  let what: String
}
