import Billing
import Ordering
import RecordCore
import RecordTypes
package import RoomCore
import Store

extension RoomID {
  /// A room's name has `-` for all but ASCII letters and digits. Then it ends with a digest, which tells `छत 1` from `घर 1`.
  init(table: String, id: String) {
    let name = "table-\(table.slug).\(id)\(table.slug == table ? "" : table.digest)"
    guard let room = RoomID(name) else { preconditionFailure("'\(id)' is not a room's name") }
    self = room
  }

  fileprivate var needsTableLookup: Bool { table?.contains("-") == true }
}

extension String {
  fileprivate var slug: String {
    unicodeScalars.map { $0.isASCII && $0.properties.isAlphabetic || ("0"..."9").contains($0) ? "\($0)" : "-" }.joined()
  }

  fileprivate var digest: String { String(shortDigest(self).prefix(8)) }
}

/// The names of a tenant's tables that have a code.
package struct TableNames: Sendable {
  fileprivate var names: [String] = []
  /// Where the parties of some rooms sit now.
  fileprivate var seated: [RoomID: String] = [:]

  /// The name of a room's table, as long as that has a code; nil if the room is not at one.
  package subscript(room: RoomID) -> String? {
    if let table = seated[room] { return table }
    guard room.needsTableLookup, let first = room.sitting, let slug = room.table else { return room.table }
    return names.first { $0.slug == slug && first.hasSuffix($0.digest) } ?? slug
  }
}

extension RecordTransaction {
  func tableName(of room: RoomID, tenant: TenantID) throws -> String? {
    try room.needsTableLookup ? tableNames(of: tenant)[room] : room.table
  }

  fileprivate func tableNames(of tenant: TenantID) throws -> TableNames {
    let sql = "SELECT table_name FROM invitations WHERE tenant = $1 AND table_name IS NOT NULL AND withdrawn_at IS NULL"
    return TableNames(names: try values(String.self, sql, tenant))
  }
}

extension SittingService {
  package func tableName(of room: RoomID, tenant: TenantID) async throws -> String? {
    try await tableNames(for: [room], tenant: tenant)[room]
  }

  /// Reads the store only if one of these rooms is at a table.
  package func tableNames(for rooms: [RoomID], tenant: TenantID) async throws -> TableNames {
    guard rooms.contains(where: { $0.table != nil }) else { return TableNames() }
    return try await directory.store.readRecords { records in
      try records.expect { for room in rooms { _ = try $0.sitting(of: room) } }
      var names = rooms.contains(where: \.needsTableLookup) ? try records.tableNames(of: tenant) : TableNames()
      for room in rooms {
        if let sitting = try records.sitting(of: room), sitting.tenant == tenant { names.seated[room] = sitting.table }
      }
      return names
    }
  }
}
