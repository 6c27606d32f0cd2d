package import Ordering
import RecordCore
package import RoomCore
import Store

extension CircleService {
  /// A circle's members with their names, in joining order.
  ///
  /// - Throws: `circle_not_found`.
  package func namedMembers(
    _ tenant: TenantID, of circle: String
  ) async throws -> (circle: Circle, names: [PhoneNumber: String]) {
    try await directory.store.readRecords { records in
      let found = try records.requireCircle(tenant, circle)
      let rows = try records.run(
        """
        SELECT m.phone, c.name FROM circle_members m JOIN customers c ON c.tenant = m.tenant AND c.phone = m.phone
        WHERE m.circle = $1
        """, circle)
      return (found, try Self.names(rows))
    }
  }

  /// The names of everybody who shares a circle with a customer.
  package func namesInCircles(_ tenant: TenantID, of phone: PhoneNumber) async throws -> [PhoneNumber: String] {
    try await directory.store.readRecords { records in
      try Self.names(
        records.run(
          """
          SELECT DISTINCT m.phone, c.name FROM circle_members own JOIN circle_members m ON m.circle = own.circle
          JOIN customers c ON c.tenant = m.tenant AND c.phone = m.phone WHERE own.tenant = $1 AND own.phone = $2
          """, tenant, phone))
    }
  }

  private static func names(_ rows: [RecordRow]) throws -> [PhoneNumber: String] {
    try rows.reduce(into: [:]) { names, row in names[try row["phone"] as PhoneNumber] = try row["name"] as String }
  }
}
