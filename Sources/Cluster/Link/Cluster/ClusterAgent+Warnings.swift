import CoreMetrics
import Logging
import Membership
import RoomCore
import Synchronization

/// Tells operators of peers that are unreachable or on another store, of settings that differ, of a slow store
/// connection, and of slots that wait.
extension ClusterAgent {
  /// What is wrong now, in sentences.
  package var warnings: [String] { state.withLock { $0.warnings } }

  func received(_ settings: [SharedSetting], on line: any PeerLine) {
    state.withLock { $0.settings.receive(settings, on: line) }
  }

  /// Sends the settings to the peers that do not have them yet.
  func share(_ own: [SharedSetting]) {
    let lines = state.withLock { $0.settings.takeRecipients(of: own, among: $0.trustedLines) }
    for line in lines { line.send(.settings(own)) }
  }

  /// Logs each cause once while the governor waits.
  func reportDelays() {
    let now = clock()
    let (waited, cause) = state.withLock { state -> (Duration, GovernorWait?) in
      metrics.roundTrip.set(state.swim.roundTrip / .seconds(1))
      guard let cause = state.governor?.wait(view: state.swim.view, ownership: state.swim.ownership, now: now) else {
        state.wait = nil
        return (.zero, nil)
      }
      var wait = state.wait ?? (now, [])
      let isNew = now - wait.since >= deadlines.waitWarning && wait.logged.insert(cause).inserted
      state.wait = wait
      return (now - wait.since, isNew ? cause : nil)
    }
    metrics.slotWait.set(waited / .seconds(1))
    guard let cause else { return }
    logger.warning(
      "this node cannot claim or hand off slots: \(cause.explanation)", metadata: ["cause": "\(cause.rawValue)"])
  }

  /// The names of those that have been unconnected for longer than a dead node's heartbeat counts, in order.
  private func unreachableNodes() -> [String] {
    let now = clock()
    return state.withLock { state in
      let times = state.trust.unconnectedNodes(state.swim.me).map { ($0, state.unconnectedSince[$0] ?? now) }
      state.unconnectedSince = Dictionary(uniqueKeysWithValues: times)
      return times.filter { now - $1 >= deadlines.waitWarning }.map(\.0).sorted()
    }
  }

  /// Logs each new warning once.
  func updateWarnings(_ own: [SharedSetting]) {
    let (foreign, differences, isYielding) = state.withLock {
      (
        $0.trust.verifier.foreignPeers, $0.settings.differences(from: own, among: $0.trustedLines),
        $0.latency.isYielding
      )
    }
    metrics.foreignPeers.set(foreign.count)
    metrics.differingSettings.set(differences.count)
    metrics.yielding.set(isYielding ? 1 : 0)
    var current = differences.map { "\($0.setting) differs from that of \($0.peers.joined(separator: ", "))" }
    if !foreign.isEmpty {
      let names = foreign.map(\.stableName).joined(separator: ", ")
      current.append(
        isOnCopy
          ? "this process's store is a copy of the one used by \(names), so it is not part of their cluster. "
            + "Correct --store, or give a rehearsal its own --join and --peer-secret"
          : "peers that write to another store are ignored: \(names). Check --store and --join on both sides")
    }
    let unreachable = unreachableNodes()
    if !unreachable.isEmpty {
      current.append(
        "this process cannot connect to \(unreachable.joined(separator: ", ")). "
          + "If that runs, check the firewall, DNS and --peer-address")
    }
    if isYielding {
      current.append("this node is much slower to reach the store than its peers, and has left them its slots")
    }
    let previous = state.withLock { exchange(&$0.warnings, with: current) }
    for warning in current where !previous.contains(warning) { logger.warning("\(warning)") }
    if current.isEmpty { for warning in previous { logger.notice("resolved: \(warning)") } }
  }
}
