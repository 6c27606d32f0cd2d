import Gateway
import Link
import RoomCore
import Rooms

/// What operators see of a server alone: a cluster of one, in which nothing can move.
struct SoleControl: ClusterControl {
  /// Its name among the members.
  static let name = "server"

  let claims: SoleClaims
  let registry: any HostedRooms
  let stats: ClusterStats
  /// Where clients reach it.
  let address: String

  func report(sessions: Int) async -> [UInt8] {
    await stats.refresh()
    return report.json(rooms: registry.busyCount, sessions: sessions, stats)
  }

  func slots() -> [UInt8] {
    report.json(of: claims.slots.map { ClusterReport.Ownership(record: $0, isPinned: false) })
  }

  private var report: ClusterReport {
    ClusterReport(
      alone: claims.node, named: Self.name, at: address, warmRooms: registry.warmCount,
      readAgo: stats.of(claims.node)?.storeAgo)
  }

  func owner(of slot: Slot) -> String? { Self.name }

  func setDraining(_ isDraining: Bool, _ name: String?) throws(OperatorRefusal) { throw .isAlone }
  func move(_ slot: Slot, to name: String) throws(OperatorRefusal) { throw .isAlone }
}
