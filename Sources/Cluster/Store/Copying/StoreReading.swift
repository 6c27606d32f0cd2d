internal import RoomCore
internal import Synchronization

extension RecordStore {
  /// The version of the records' schema; 0 if there are none.
  public func recordsVersion() async throws -> Int { try await readRecords { try $0.version() } }

  /// Gives the store a new history after it was restored, because clients may have seen later positions. Servers
  /// on PostgreSQL follow it; a file must not be in use.
  public func renewHistory(_ name: String) async throws {
    _ = try await writeRecords { try $0.run("UPDATE meta SET value = $1 WHERE key = 'history'", name) }
  }

  /// Reads the whole store at one moment, while others may write.
  ///
  /// It only needs memory for some rows and the largest room.
  ///
  /// - Parameter body: gets the version of the records' schema, then each entry. It runs on a thread of the store and
  ///   may block.
  public func readAll(
    _ version: @escaping @Sendable (Int) throws -> Void, _ entry: @escaping @Sendable (StoredEntry) throws -> Void
  ) async throws {
    let hasBegun = Atomic(false)
    try await readRecords { records in
      // Entries that were passed on cannot be taken back, so there is no second attempt.
      guard !hasBegun.exchange(true, ordering: .relaxed) else {
        throw StoreError.unavailable("the connection was lost while the store was being read")
      }
      guard try records.run("SELECT 1 FROM meta WHERE key = '\(StoreLabel.progressKey)'").isEmpty else {
        throw StoreError.refused("a migration is partly done: finish it with stonepot store migrate")
      }
      try version(try records.version())
      for row in try records.run("SELECT key, value FROM meta WHERE key LIKE '\(CopiedSchema.crashPrefix)%'") {
        try entry(.row(StoredRow(table: CopiedSchema.meta, values: ["key": row.values[0], "value": row.values[1]])))
      }
      try records.readRooms(entry)
      for table in try records.tables() where CopiedSchema.isCopied(table) { try records.readRows(of: table, entry) }
    }
  }
}

extension RecordTransaction {
  fileprivate func version() throws -> Int {
    try StoreLabel.recordsVersion { try first(String.self, "SELECT value FROM meta WHERE key = $1", "\($0)") }
  }

  private static var rowsAtOnce: Int { 200 }
  /// How many rooms are read at a time, with their snapshots.
  private static var roomsAtOnce: Int { 20 }

  // MARK: Rooms

  fileprivate func readRooms(_ entry: (StoredEntry) throws -> Void) throws {
    var last = Int64.min
    while true {
      let rooms = try run(
        """
        SELECT r.id, r.name, s.sequence, s.text, s.at, t.due FROM rooms r
        LEFT JOIN snapshots s ON s.room = r.id LEFT JOIN timers t ON t.room = r.id
        WHERE r.id > $1 ORDER BY r.id LIMIT \(Self.roomsAtOnce)
        """, last)
      for row in rooms {
        last = try row["id"]
        let room: RoomID = try row["name"]
        let snapshot = try (row["text"] as String?).map {
          RoomSnapshot(room: room, sequence: SequenceNumber(try row["sequence"]), text: Array($0.utf8))
        }
        let content = try StoredRoom(snapshot: snapshot, journal: journal(ofNumber: last), timer: row["due"])
        try entry(.room(room, content, snapshotAt: try row["at"]))
      }
      if rooms.count < Self.roomsAtOnce { return }
    }
  }

  private func journal(ofNumber room: Int64) throws -> [JournalRow] {
    try run("SELECT first, count, epoch, at, text FROM journal WHERE room = $1 ORDER BY first", room).map {
      try JournalRow(
        first: SequenceNumber($0["first"]), count: $0["count"], epoch: Epoch($0["epoch"]), at: $0["at"],
        text: Array(($0["text"] as String).utf8))
    }
  }

  // MARK: Other tables

  fileprivate func readRows(of table: StoredTable, _ entry: (StoredEntry) throws -> Void) throws {
    let key = table.key
    guard !key.isEmpty else {
      throw StoreError.refused("the table \(table.name) has no primary key, and cannot be copied")
    }
    let columns = table.columns.filter { $0.name != CopiedSchema.numbers[table.name] }
    let order = key.map(\.quoted).joined(separator: ", ")
    let chosen = "SELECT \((columns + key).map(\.quoted).joined(separator: ", ")) FROM \(table.name)"
    let end = "ORDER BY \(order) LIMIT \(Self.rowsAtOnce)"
    let parameters = key.enumerated().map { $1.parameter($0 + 1) }.joined(separator: ", ")
    var rows = try run("\(chosen) \(end)")
    while true {
      for row in rows {
        let values = Dictionary(uniqueKeysWithValues: zip(columns.map(\.name), row.values))
        if table.name == CopiedSchema.meta, case .text(let word) = values["key"],
          CopiedSchema.isOwn(word: word) || word.hasPrefix(CopiedSchema.crashPrefix)
        {
          continue
        }
        try entry(.row(StoredRow(table: table.name, values: values)))
      }
      guard rows.count == Self.rowsAtOnce, let last = rows.last else { return }
      rows = try execute("\(chosen) WHERE (\(order)) > (\(parameters)) \(end)", Array(last.values.suffix(key.count)))
    }
  }
}
