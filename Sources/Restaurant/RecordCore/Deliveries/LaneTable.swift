package import Link
package import Outgoing
package import RoomCore
package import Store

/// The statements about a table of work that waits in lanes. It has an index on the lane and `due_at`.
///
/// None of them reads more than it returns, except for a row or two of each lane. So a lane's length costs others
/// nothing.
package struct LaneTable: Sendable {
  /// Defines `lanes (name)`: those with waiting rows, and NULL. It jumps through the index from one to the next.
  private let lanes: String
  private let table, lane, key: String

  /// - Parameter key: the columns that identify a row.
  package init(_ table: String, lane: String, key: String) {
    (self.table, self.lane, self.key) = (table, lane, key)
    lanes = Self.lanes(of: table, by: lane, where: "due_at IS NOT NULL")
  }

  package static func lanes(of table: String, by lane: String, where condition: String) -> String {
    """
    WITH RECURSIVE lanes (name) AS (
      SELECT (SELECT \(lane) FROM \(table) WHERE \(condition) ORDER BY \(lane) LIMIT 1)
      UNION ALL
      SELECT (SELECT \(lane) FROM \(table) WHERE \(condition) AND \(lane) > lanes.name ORDER BY \(lane) LIMIT 1)
      FROM lanes WHERE name IS NOT NULL)
    """
  }

  private var firstDue: String {
    "(SELECT due_at FROM \(table) WHERE \(lane) = lanes.name AND due_at IS NOT NULL ORDER BY \(lane), due_at LIMIT 1)"
  }

  /// Selects `columns` for the lanes in which something is due at `$1`.
  package func dueLanes(_ columns: String) -> String { "\(lanes) SELECT \(columns) FROM lanes WHERE \(firstDue) <= $1" }

  /// The number of waiting rows, counted up to 10 000, and when the oldest was due.
  package func backlog(in store: any RecordStore) async throws -> (waiting: Int, oldestDue: Timestamp?) {
    let sql = """
      \(lanes) SELECT min(\(firstDue)) AS oldest, (
        SELECT count(*) FROM (
          SELECT 1 FROM \(table) WHERE due_at IS NOT NULL ORDER BY \(lane), due_at LIMIT 10000) AS first) AS waiting
      FROM lanes
      """
    guard let row = try await store.readWithOneStatement({ try $0.run(sql) }).first else { return (0, nil) }
    return try (row["waiting"], row["oldest"])
  }

  /// Unlike the others, it reads all rows that wait for a later retry. So it writes only if it has found something.
  package func bringForward(in store: any RecordStore, beyond limit: Timestamp, to now: Timestamp) async throws {
    let early = "due_at > $1 AND (tries = 0 OR owner IS NOT NULL)"
    let (find, change) = (
      "SELECT 1 FROM \(table) WHERE \(early) ORDER BY \(lane), due_at LIMIT 1",
      "UPDATE \(table) SET due_at = $2 WHERE \(early)"
    )
    guard try await store.readWithOneStatement({ try !$0.run(find, limit).isEmpty }) else { return }
    _ = try await store.writeWithOneStatement { try $0.run(change, limit, now) }
  }

  /// Gives the first due rows of some lanes to `owner`, in one statement.
  ///
  /// - Parameters:
  ///   - changes: what is set beside the lease.
  ///   - columns: what is returned.
  package func claim(
    _ shares: [(lane: String, count: Int)], in store: any RecordStore, as owner: String, at now: Timestamp,
    lease: Duration, setting changes: String, returning columns: String
  ) async throws -> [RecordRow] {
    precondition(shares.count <= DeliveryLimits.lanes, "a claim of \(shares.count) lanes")
    guard !shares.isEmpty else { return [] }
    // No `RowList`: a limit for each lane would need LATERAL, which SQLite lacks. Each connection prepares each
    // statement, so there are few sizes.
    let size = [1, 4, 16].first { $0 >= shares.count } ?? DeliveryLimits.lanes
    let firsts = (0..<size).map { place in
      """
      SELECT \(key) FROM (
        SELECT \(key) FROM \(table) WHERE \(lane) = $\(4 + 2 * place) AND due_at <= $1
        ORDER BY \(lane), due_at LIMIT $\(5 + 2 * place)) AS first\(place)
      """
    }
    // The time is checked again if another worker has changed the row. `coalesce` keeps that from using an index.
    let sql = """
      WITH chosen AS MATERIALIZED (\(firsts.joined(separator: " UNION ALL ")))
      UPDATE \(table) SET owner = $2, due_at = $3, \(changes)
      WHERE (\(key)) IN (SELECT \(key) FROM chosen) AND coalesce(due_at, $3) <= $1
      RETURNING \(columns)
      """
    let padded = shares + Array(repeating: (lane: "", count: 0), count: size - shares.count)
    let parameters =
      [now.stored, owner.stored, now.advanced(by: lease).stored] + padded.flatMap { [$0.lane.stored, $0.count.stored] }
    return try await store.writeWithOneStatement { try $0.execute(sql, parameters) }
  }
}

extension TenantNews {
  package var deliveryLanes: [DeliveryLane] { lanes.map { DeliveryLane(tenant: tenant, receiver: $0) } }
}
