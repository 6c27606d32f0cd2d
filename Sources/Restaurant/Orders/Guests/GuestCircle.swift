import RecordCore
import RoomCore
import Store

/// The participants of an ended order, as people who order together again. It needs no phone numbers: each member's
/// browser proves its part in that order.
struct GuestCircle: Equatable, Sendable {
  /// The id of the collaborative order.
  let order: String
  let tenant: TenantID
  /// Nil if nobody has saved it: they have only started one more order, such as after a cancellation.
  var name: String?
  var leavers: [ParticipantID] = []
  /// The id of the invitation to their latest order.
  var invitation: String?
  var usedAt: Timestamp
}

extension GuestCircle: StoredRecord {
  enum Column: Int, TableColumn {
    case collaborativeOrder, tenant, name, leavers, invitation, usedAt
  }

  static let sqlTable = Table<Column>("guest_circles", key: [.collaborativeOrder], fixed: [.tenant])

  func value(of column: Column) -> any ColumnValue {
    switch column {
    case .collaborativeOrder: order
    case .tenant: tenant
    case .name: name
    case .leavers: leavers
    case .invitation: invitation
    case .usedAt: usedAt
    }
  }

  init(_ row: Row<Column>) throws {
    try self.init(
      order: row[.collaborativeOrder], tenant: row[.tenant], name: row[.name], leavers: row[.leavers],
      invitation: row[.invitation], usedAt: row[.usedAt])
  }
}

extension CartService {
  /// Deletes guests' circles that have not ordered for a year.
  package func deleteGuestCircles() async throws {
    let limit = directory.now().advanced(by: .seconds(-365 * 24 * 3600))
    try await directory.deleteRows(of: "guest_circles", key: "collaborative_order", where: "used_at", isBefore: limit)
  }
}
