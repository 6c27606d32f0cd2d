internal import RoomCore
internal import Synchronization

extension RecordStore {
  /// Fills an empty store in one transaction.
  ///
  /// - Parameter next: returns the next entry, or nil at the end. If it throws, nothing is written. It runs on a thread
  ///   of the store and may block.
  /// - Throws: `.refused` if the store is not empty, or an entry does not fit its schema.
  public func fill(_ next: @escaping @Sendable () throws -> StoredEntry?) async throws {
    let hasBegun = Atomic(false)
    try await writeRecords { records in
      guard !hasBegun.exchange(true, ordering: .relaxed) else {
        throw StoreError.refused("an entry occurs twice, or another process writes to the store")
      }
      let tables = try records.tables()
      try records.checkEmptiness(of: tables)
      var writer = RowWriter(records, tables)
      while let entry = try next() {
        switch entry {
        case .room(let room, let content, let snapshotAt): try writer.add(room, content, snapshotAt)
        case .row(let row): try writer.add(row)
        }
      }
      try writer.flush()
    }
  }
}

extension RecordTransaction {
  fileprivate func checkEmptiness(of tables: [StoredTable]) throws {
    for table in tables where !CopiedSchema.own.contains(table.name) && table.name != CopiedSchema.meta {
      guard try run("SELECT 1 FROM \(table.name) LIMIT 1").isEmpty else {
        throw StoreError.refused("the store is not empty (\(table.name)): import into a new one")
      }
    }
  }
}

/// Writes rows, several of the same table at a time.
private struct RowWriter {
  private static let rowsAtOnce = 50

  private let records: any RecordTransaction
  private let tables: [String: StoredTable]
  private var waiting: (table: StoredTable, rows: [[RecordValue]])?

  init(_ records: any RecordTransaction, _ tables: [StoredTable]) {
    self.records = records
    self.tables = Dictionary(uniqueKeysWithValues: tables.map { ($0.name, $0) })
  }

  mutating func add(_ row: StoredRow) throws {
    guard let table = tables[row.table], CopiedSchema.isCopied(table) else {
      throw StoreError.refused("this program does not know the table \(row.table): use the newer program")
    }
    try add(row.values, to: table)
  }

  mutating func add(_ room: RoomID, _ content: StoredRoom, _ snapshotAt: Timestamp?) throws {
    let slot = Slot(of: room).number
    let sql = "INSERT INTO rooms (name, slot) VALUES ($1, CAST($2 AS int8)) RETURNING id"
    guard let number = try records.first(Int64.self, sql, room, slot) else {
      throw StoreError.corrupt("room \(room) has no number")
    }
    for row in content.journal {
      try add(
        [
          "room": number, "slot": slot, "first": row.first.number, "count": row.count,
          // A new store has no claims, so its epochs start again.
          "epoch": 0, "at": row.at, "text": String(decoding: row.text, as: UTF8.self),
        ], toCore: "journal")
    }
    if let snapshot = content.snapshot {
      let covered = content.journal.first.flatMap { $0.last <= snapshot.sequence ? $0.at : nil }
      let at = snapshotAt ?? content.journal.last { $0.first <= snapshot.sequence }?.at
      try add(
        [
          "room": number, "sequence": snapshot.sequence.number, "at": at ?? Timestamp(millis: 0), "oldest": covered,
          "text": String(decoding: snapshot.text, as: UTF8.self),
        ], toCore: "snapshots")
    }
    if let timer = content.timer { try add(["room": number, "slot": slot, "due": timer], toCore: "timers") }
  }

  private mutating func add(_ values: [String: any ColumnValue], toCore name: String) throws {
    guard let table = tables[name] else { throw StoreError.corrupt("there is no table \(name)") }
    try add(values.mapValues(\.stored), to: table)
  }

  private mutating func add(_ values: [String: RecordValue], to table: StoredTable) throws {
    // Missing columns get their defaults.
    let columns = table.columns.filter { values[$0.name] != nil }
    guard columns.count == values.count else {
      let unknown = Set(values.keys).subtracting(columns.map(\.name)).sorted()
      throw StoreError.refused(
        "this program does not know the column \(unknown.joined(separator: ", ")) of \(table.name): use the newer program"
      )
    }
    if let (last, _) = waiting, last.name != table.name || last.columns.map(\.name) != columns.map(\.name) {
      try flush()
    }
    if waiting == nil { waiting = (StoredTable(name: table.name, columns: columns), []) }
    waiting?.rows.append(columns.compactMap { values[$0.name] })
    if waiting?.rows.count == Self.rowsAtOnce { try flush() }
  }

  /// Writes the collected rows. Full batches have the same statement, so few must be prepared.
  mutating func flush() throws {
    guard let (table, rows) = waiting else { return }
    waiting = nil
    if rows.count == Self.rowsAtOnce {
      try insert(rows, into: table)
    } else {
      for row in rows { try insert([row], into: table) }
    }
  }

  private func insert(_ rows: [[RecordValue]], into table: StoredTable) throws {
    let width = table.columns.count
    let places = rows.indices.map { row in
      "(\(table.columns.enumerated().map { $1.parameter(row * width + $0 + 1) }.joined(separator: ", ")))"
    }
    let columns = table.columns.map(\.quoted).joined(separator: ", ")
    try records.run(
      "INSERT INTO \(table.name) (\(columns)) VALUES \(places.joined(separator: ", "))", with: rows.flatMap { $0 })
  }
}
