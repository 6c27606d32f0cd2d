package import Billing
import Ordering
package import RecordCore
import RecordTypes
package import RoomCore
package import Store

extension Sitting: StoredRecord {
  package enum Column: Int, TableColumn {
    case id, tenant, tableName, hasRounds, openedByStaff, roomCount, rounds, division, hasBill, billRequestedAt
    case activeAt, endsAt, ending, endedAt, createdAt, updatedAt, version, mergedInto
  }

  package static let sqlTable = Table<Column>(
    "sittings", key: [.id], fixed: [.tenant, .hasRounds, .openedByStaff, .createdAt])

  package func value(of column: Column) -> any ColumnValue {
    switch column {
    case .id: id
    case .tenant: tenant
    case .tableName: table
    case .hasRounds: hasRounds
    case .openedByStaff: isOpenedByStaff
    case .roomCount: roomCount
    case .rounds: rounds
    case .division: division
    case .hasBill: hasBill
    case .billRequestedAt: billRequestedAt
    case .activeAt: activeAt
    case .endsAt: endsAt
    case .ending: ending
    case .endedAt: endedAt
    case .createdAt: createdAt
    case .updatedAt: updatedAt
    case .version: version
    case .mergedInto: mergedInto
    }
  }

  package init(_ row: Row<Column>) throws {
    try self.init(
      id: row[.id], tenant: row[.tenant], table: row[.tableName], hasRounds: row[.hasRounds],
      isOpenedByStaff: row[.openedByStaff], roomCount: row[.roomCount], rounds: row[.rounds], division: row[.division],
      hasBill: row[.hasBill], billRequestedAt: row[.billRequestedAt], activeAt: row[.activeAt], ending: row[.ending],
      endedAt: row[.endedAt], mergedInto: row[.mergedInto], createdAt: row[.createdAt], updatedAt: row[.updatedAt],
      version: row[.version])
  }

  static let open = pages(where: "tenant = $1 AND ended_at IS NULL")
}

extension Sitting.Ending: TextColumn {}
extension Division: JSONColumn {}

extension RecordTransaction {
  /// The sitting of which a collaborative order is a round.
  func sitting(ofRound order: String) throws -> Sitting? {
    guard let room = try first(RoomID.self, "SELECT session_id FROM collaborative_orders WHERE id = $1", order) else {
      return nil
    }
    return try sitting(of: room).flatMap { sitting in sitting.rounds.contains { $0.order == order } ? sitting : nil }
  }

  package func sitting(_ tenant: TenantID, _ id: String) throws -> Sitting? {
    try select(Sitting.self, "WHERE id = $1", id).first { $0.tenant == tenant }
  }

  /// - Throws: `sitting_not_found`.
  func requireSitting(_ tenant: TenantID, _ id: String) throws -> Sitting {
    guard let sitting = try sitting(tenant, id) else { throw RecordRejection.noSitting }
    return sitting
  }

  func openSitting(_ tenant: TenantID, atTable table: String) throws -> Sitting? {
    try select(Sitting.self, "WHERE tenant = $1 AND table_name = $2 AND ended_at IS NULL", tenant, table).first
  }

  func rounds(of sitting: Sitting) throws -> [PlacedRound] {
    try sitting.rounds.map { round in
      guard let order = try collaborativeOrder(sitting.tenant, round.order), let state = order.state else {
        throw StoreError.corrupt("round \(round.order) of sitting \(sitting.id) is missing")
      }
      return PlacedRound(
        round, order: order, state: state, placed: try ordersPlaced(sitting.tenant, by: order.id))
    }
  }

  /// Nil if the bill is that of a single cart.
  func sitting(of bill: OrderBill) throws -> SittingView? {
    guard bill.terms.isOfSitting else { return nil }
    let sitting = try requireSitting(bill.tenant, bill.id)
    return SittingView(sitting: sitting, rounds: try rounds(of: sitting), bill: bill)
  }

  package func view(of sitting: Sitting) throws -> SittingView {
    SittingView(
      sitting: sitting, rounds: try rounds(of: sitting),
      bill: sitting.hasBill ? try bill(sitting.tenant, sitting.id.name) : nil)
  }
}
