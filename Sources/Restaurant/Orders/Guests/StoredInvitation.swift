import RecordCore
import RoomCore
import Store

/// An invitation with its room; nil for a table without an order yet.
struct InvitationRow {
  var invitation: Invitation
  var room: RoomID?
}

extension InvitationRow: StoredRecord {
  enum Column: Int, TableColumn {
    case id, code, tenant, tableName, sessionID, createdAt, expiresAt, mostGuests, withdrawnAt
  }

  static let sqlTable = Table<Column>("invitations", key: [.id])

  func value(of column: Column) -> any ColumnValue {
    switch column {
    case .id: invitation.id
    case .code: invitation.code
    case .tenant: invitation.tenant
    case .tableName: if case .table(let name) = invitation.place { name } else { RecordValue.null }
    case .sessionID: room
    case .createdAt: invitation.createdAt
    case .expiresAt: invitation.expiresAt
    case .mostGuests: invitation.mostGuests
    case .withdrawnAt: invitation.withdrawnAt
    }
  }

  init(_ row: Row<Column>) throws {
    let table: String? = try row[.tableName]
    room = try row[.sessionID]
    invitation = try Invitation(
      id: row[.id], code: row[.code], tenant: row[.tenant], place: table.map { .table($0) } ?? .order(row[.sessionID]),
      createdAt: row[.createdAt], expiresAt: row[.expiresAt], mostGuests: row[.mostGuests],
      withdrawnAt: row[.withdrawnAt])
  }
}

extension RecordTransaction {
  /// - Parameter condition: SQL whose parameters follow.
  func invitations(_ condition: String, _ parameters: any ColumnValue...) throws -> [InvitationRow] {
    try run(
      """
      SELECT \(InvitationRow.sqlTable.columns),
        (SELECT count(*) FROM invitation_guests g WHERE g.invitation = invitations.id) AS guests
      FROM invitations WHERE \(condition) ORDER BY created_at, id
      """, with: parameters
    ).map { row in
      var found = try InvitationRow(row: row)
      found.invitation.guests = try row["guests"]
      return found
    }
  }
}
