import Ordering
package import RoomCore
import Store

extension RoomID {
  /// A room's name has `-` for all but ASCII letters and digits. Then it ends with a digest, which tells `छत 1` from `घर 1`.
  init(table: String, id: String) {
    let name = "table-\(table.slug).\(id)\(table.slug == table ? "" : table.digest)"
    guard let room = RoomID(name) else { preconditionFailure("'\(id)' is not a room's name") }
    self = room
  }
}

extension String {
  fileprivate var slug: String {
    unicodeScalars.map { $0.isASCII && $0.properties.isAlphabetic || ("0"..."9").contains($0) ? "\($0)" : "-" }.joined()
  }

  fileprivate var digest: String { String(shortDigest(self).prefix(8)) }
}

extension RecordTransaction {
  /// The name of a room's table, as long as that has a code; nil if the room is not at one.
  func tableName(of room: RoomID, tenant: TenantID) throws -> String? {
    guard let first = room.sitting, let slug = room.table, slug.contains("-") else { return room.table }
    let names = try values(
      String.self,
      "SELECT table_name FROM invitations WHERE tenant = $1 AND table_name IS NOT NULL AND withdrawn_at IS NULL", tenant
    )
    return names.first { $0.slug == slug && first.hasSuffix($0.digest) } ?? slug
  }
}

extension Directory {
  package func tableName(of room: RoomID, tenant: TenantID) async throws -> String? {
    guard room.table?.contains("-") == true else { return room.table }
    return try await store.readRecords { try $0.tableName(of: room, tenant: tenant) }
  }
}
