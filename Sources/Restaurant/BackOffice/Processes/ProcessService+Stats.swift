import RecordCore
package import RoomCore
package import Store

extension ProcessService: ProcessStatsStore {
  /// Replaces the stats of this process, or of an earlier one with its name.
  package func write(stats text: String, of node: NodeID, named name: String) async throws {
    let now = directory.now()
    try await directory.store.writeDisposable { records in
      try records.run(
        """
        INSERT INTO processes (name, node, written_at, figures) VALUES ($1, $2, $3, $4)
        ON CONFLICT (name) DO UPDATE SET node = excluded.node, written_at = excluded.written_at,
          figures = excluded.figures
        """,
        name, node.name, now, text)
    }
  }

  package func stats() async throws -> [ProcessStats] {
    try await directory.store.readWithOneStatement { records in
      try records.run("SELECT node, written_at, figures FROM processes ORDER BY name").map { row in
        try ProcessStats(node: NodeID(row["node"]), writtenAt: row["written_at"], text: row["figures"])
      }
    }
  }

  /// Deletes what processes wrote that have not run for a day.
  package func deleteOldStats() async throws {
    let time = directory.now().advanced(by: .seconds(-86400))
    try await directory.store.writeRecords { records -> Void in
      try records.run("DELETE FROM processes WHERE written_at < $1", time)
    }
  }
}
