public import RoomCore

/// Reads for checking a file. They make no assumptions about its content.
extension SQLiteStore {
  /// Errors that SQLite finds in the file, and rows that belong to no room.
  public func inspectFile() async throws(StoreError) -> [String] {
    try await read { database in
      var problems = try Self.column("PRAGMA quick_check(\(Self.mostProblems))", from: database).filter { $0 != "ok" }
      for table in ["journal", "snapshots", "timers"] {
        let strays = "SELECT DISTINCT room FROM \(table) WHERE room NOT IN (SELECT id FROM rooms)"
        problems += try Self.column("\(strays) LIMIT \(Self.mostProblems)", from: database).map { room in
          "\(table): there is something of a room \(room), which does not exist"
        }
      }
      return problems
    }
  }

  private static let mostProblems = 100

  /// The ids of rooms, starting after `key`.
  public func roomKeys(after key: Int64, limit: Int) async throws(StoreError) -> [Int64] {
    try await read { database in
      let statement = try database.cached(
        "SELECT id FROM rooms WHERE id > ?1 ORDER BY id LIMIT ?2")
      statement.bind(1, key)
      statement.bind(2, limit)
      return try statement.rows { statement.int64(0) }
    }
  }

  public func roomKey(of room: RoomID) async throws(StoreError) -> Int64? {
    try await read { database in
      let find = try database.cached("SELECT id FROM rooms WHERE name = ?1")
      return try find.with(1, room.name) { () throws(SQLiteFailure) in try find.step() ? find.int64(0) : nil }
    }
  }

  /// Shows a room to an inspector, as it is at one moment; nil if it does not exist any more.
  public func inspect<Inspector: RoomInspector>(
    _ key: Int64, with inspector: Inspector.Type
  ) async throws(StoreError) -> Inspector? {
    try await read { database in
      guard let room = try Self.inspectedRoom(key, from: database) else { return nil }
      var inspector = Inspector(room)
      let rows = try database.cached(
        "SELECT first, count, slot, epoch, at, text FROM journal WHERE room = ?1 ORDER BY first, id")
      defer { rows.reset() }
      rows.bind(1, key)
      while try rows.step() {
        inspector.visit(
          InspectedRow(
            first: SequenceNumber(rows.int64(0)), count: rows.int64(1), slot: rows.int64(2),
            epoch: Epoch(rows.int64(3)), at: Timestamp(millis: rows.int64(4)), text: rows.text(5)))
      }
      return inspector
    }
  }

  private static func inspectedRoom(_ key: Int64, from database: SQLiteConnection) throws -> InspectedRoom? {
    let find = try database.cached(
      """
      SELECT r.name, r.slot, o.epoch, s.sequence, s.text, t.due, t.slot FROM rooms r
      LEFT JOIN slots o ON o.slot = r.slot
      LEFT JOIN snapshots s ON s.room = r.id LEFT JOIN timers t ON t.room = r.id
      WHERE r.id = ?1
      """)
    defer { find.reset() }
    find.bind(1, key)
    guard try find.step() else { return nil }
    let snapshot =
      find.isNull(3)
      ? nil : InspectedRoom.Snapshot(sequence: SequenceNumber(find.int64(3)), text: find.text(4))
    let timer =
      find.isNull(5) ? nil : InspectedRoom.Timer(due: Timestamp(millis: find.int64(5)), slot: find.int64(6))
    return InspectedRoom(
      name: find.string(0), slot: find.int64(1), slotEpoch: find.isNull(2) ? nil : Epoch(find.int64(2)),
      snapshot: snapshot, timer: timer)
  }

  private static func column(_ sql: String, from database: SQLiteConnection) throws -> [String] {
    let statement = try database.cached(sql)
    return try statement.rows { statement.string(0) }
  }
}
