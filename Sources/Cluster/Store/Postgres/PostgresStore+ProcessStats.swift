internal import RoomCore

/// From `FeatureLevel.heartbeatTable` on, stats are in `PostgresHeartbeats` instead of the application's own table.
extension PostgresStore {
  private static let writeStats = PostgresStatement(
    "write_stats",
    "WITH \(PostgresHeartbeats.replace(.stats, value: "ARRAY[$2::text, $3::int8::text, $4::text]::text")) SELECT")
  private static let readStats = PostgresStatement(
    "read_stats",
    """
    SELECT name, (value::text[])[1], (value::text[])[2]::int8, (value::text[])[3]
    FROM \(PostgresHeartbeats.all(.stats)) AS stats WHERE at > \(PostgresHeartbeats.ago(.seconds(86400)))
    """)

  /// - Returns: false below that level.
  package func write(_ stats: ProcessStats, named name: String) async throws(StoreError) -> Bool {
    try await records(.write) { connection, _ in
      guard try connection.checkHeartbeatTable() else { return false }
      let values: [RecordValue] = [
        .text(name), .text(stats.node.name), .integer(stats.writtenAt.millis), .text(stats.text),
      ]
      try PostgresHeartbeats.run(Self.writeStats, values, locking: name, on: connection)
      return true
    }
  }

  /// Those of the last day, by name.
  package func processStats() async throws(StoreError) -> [String: ProcessStats] {
    try await records(.load) { connection, _ in
      guard try connection.checkHeartbeatTable() else { return [:] }
      let result = try PostgresHeartbeats.run(Self.readStats, on: connection)
      return result.rows.reduce(into: [:]) { stats, row in
        stats[result.string(row, 0)] = ProcessStats(
          node: NodeID(result.string(row, 1)), writtenAt: Timestamp(millis: result.int64(row, 2)),
          text: result.string(row, 3))
      }
    }
  }
}
