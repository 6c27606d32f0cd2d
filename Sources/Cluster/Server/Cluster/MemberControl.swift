import Gateway
import Link
import RoomCore

/// What operators see and change at a member of a cluster.
struct MemberControl: ClusterControl {
  let agent: ClusterAgent
  let stats: ClusterStats

  func report(sessions: Int) async -> [UInt8] {
    await stats.refresh()
    return agent.report.json(rooms: agent.link.routeCount, sessions: sessions, stats)
  }

  func slots() -> [UInt8] { agent.report.json(of: agent.slots) }

  func owner(of slot: Slot) -> String? { agent.owner(of: slot) }

  func setDraining(_ isDraining: Bool, _ name: String?) throws(OperatorRefusal) {
    try agent.setDraining(isDraining, name)
  }

  func move(_ slot: Slot, to name: String) throws(OperatorRefusal) { try agent.move(slot, to: name) }
}
