import Billing
package import JSONText
import RecordCore
import RoomCore
import Store

/// The orders that all tenants have got in the last quarter of an hour, for operators.
package struct RecentOrders: Sendable {
  fileprivate static let minutes = 15
  private static let maxTenants = 5

  /// Oldest first.
  fileprivate var byMinute = [Int](repeating: 0, count: minutes)
  fileprivate var byTenant: [String: Int] = [:]

  package func write(to writer: inout JSONWriter) {
    writer.array("ordersByMinute", byMinute) { $0.integer(Int64($1)) }
    let busiest = byTenant.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.prefix(Self.maxTenants)
    writer.objects("busiestTenants", busiest) { writer, tenant in
      writer.field("id", tenant.key)
      writer.field("orders", tenant.value)
    }
  }
}

extension ReportService {
  /// Its cost grows with the tenants and their recent orders, not with older ones: each subquery is a range of
  /// `orders_by_status`, and a planner cannot turn it into a join.
  package func recentOrders() async throws -> RecentOrders {
    let start = directory.now().millis - Int64(RecentOrders.minutes) * 60_000
    let statuses = PlacedOrder.Status.allCases.map { "'\($0.rawValue)'" }.joined(separator: ", ")
    let countAfter =
      "SELECT count(*) FROM orders WHERE tenant = names.name AND status IN (\(statuses)) AND created_at > CAST($1 AS bigint)"
    let query = """
      WITH RECURSIVE names (name) AS (
        SELECT (SELECT tenant FROM orders ORDER BY tenant LIMIT 1)
        UNION ALL SELECT (SELECT tenant FROM orders WHERE tenant > names.name ORDER BY tenant LIMIT 1)
          FROM names WHERE name IS NOT NULL
      ), minutes (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM minutes WHERE n + 1 < \(RecentOrders.minutes))
      SELECT name, n, (\(countAfter) + n * 60000 AND created_at <= $1 + (n + 1) * 60000) AS total
      FROM names CROSS JOIN minutes WHERE (\(countAfter)) > 0
      """
    return try await directory.store.readWithOneStatement { records in
      try records.run(query, start).reduce(into: RecentOrders()) { recent, row in
        let total: Int = try row["total"]
        recent.byMinute[try row["n"] as Int] += total
        recent.byTenant[try row["name"], default: 0] += total
      }
    }
  }
}
