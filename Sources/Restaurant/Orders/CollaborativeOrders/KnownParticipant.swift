import Billing
package import Ordering
package import RecordCore
package import RoomCore
package import Store

/// A participant of whom the records know which customer they are.
package struct KnownParticipant: Equatable, Sendable {
  /// The order's id. Until an order of guests has a record, it is the room's name.
  let order: String
  let tenant: TenantID
  package let phone: PhoneNumber
  /// The id in the room, which contains no personal data.
  package let id: ParticipantID
  package let name: String
  package let joinedAt: Timestamp
}

extension KnownParticipant: StoredRecord {
  package enum Column: Int, TableColumn {
    case tenant, phone, participant, name, collaborativeOrder, joinedAt
  }

  package static let sqlTable = Table<Column>("order_participants", key: [.collaborativeOrder, .phone])

  package func value(of column: Column) -> any ColumnValue {
    switch column {
    case .tenant: tenant
    case .phone: phone
    case .participant: id
    case .name: name
    case .collaborativeOrder: order
    case .joinedAt: joinedAt
    }
  }

  package init(_ row: Row<Column>) throws {
    try self.init(
      order: row[.collaborativeOrder], tenant: row[.tenant], phone: row[.phone], id: row[.participant],
      name: row[.name], joinedAt: row[.joinedAt])
  }
}

extension RecordTransaction {
  func participants(of order: CollaborativeOrderRecord) throws -> [KnownParticipant] {
    try participants(ofCart: order.id)
  }

  func participants(ofCart id: String) throws -> [KnownParticipant] {
    try select(KnownParticipant.self, "WHERE collaborative_order = $1", id)
  }

  func participant(_ phone: PhoneNumber, of order: CollaborativeOrderRecord) throws -> KnownParticipant? {
    try select(KnownParticipant.self, "WHERE collaborative_order = $1 AND phone = $2", order.id, phone).first
  }

  func participant(_ id: ParticipantID, of order: CollaborativeOrderRecord) throws -> KnownParticipant? {
    try select(KnownParticipant.self, "WHERE collaborative_order = $1 AND participant = $2", order.id, id).first
  }

  func phones(in order: CollaborativeOrderRecord) throws -> [ParticipantID: PhoneNumber] {
    Dictionary(try participants(of: order).map { ($0.id, $0.phone) }, uniquingKeysWith: { first, _ in first })
  }
}
