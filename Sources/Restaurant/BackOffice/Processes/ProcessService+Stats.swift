import RecordCore
package import RoomCore
package import Store

extension ProcessService: ProcessStatsStore {
  private var postgres: PostgresStore? { directory.store as? PostgresStore }

  /// Replaces the stats of this process, or of an earlier one with its name.
  package func write(stats text: String, of node: NodeID, named name: String) async throws {
    let now = directory.now()
    if try await postgres?.write(ProcessStats(node: node, writtenAt: now, text: text), named: name) == true { return }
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
    let rows: [(String, ProcessStats)] = try await directory.store.readWithOneStatement { records in
      try records.run("SELECT name, node, written_at, figures FROM processes").map { row in
        try (row["name"], ProcessStats(node: NodeID(row["node"]), writtenAt: row["written_at"], text: row["figures"]))
      }
    }
    let newer = try await postgres?.processStats() ?? [:]
    return newer.merging(rows) { newer, _ in newer }.sorted { $0.key < $1.key }.map(\.value)
  }

  /// Deletes what processes wrote that have not run for a day.
  package func deleteOldStats() async throws {
    let time = directory.now().advanced(by: .seconds(-86400))
    try await directory.store.writeRecords { records -> Void in
      try records.run("DELETE FROM processes WHERE written_at < $1", time)
    }
  }
}
