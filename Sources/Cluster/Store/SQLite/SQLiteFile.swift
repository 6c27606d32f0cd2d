internal import CSQLite
internal import Foundation
internal import Logging
internal import RoomCore

/// Opens the file and checks that it is the right one.
enum SQLiteFile {
  /// Opens the file, or creates it, with a connection that waits for the disk at each commit. In the mode `readOnly` it only
  /// reads.
  static func open(_ settings: SQLiteConfiguration) throws(StoreError) -> SQLiteConnection {
    guard settings.mode != .readOnly else {
      return try connect(settings, for: .reading) { try checkApplication($0, path: settings.path) }
    }
    return try connect(settings, for: .writing) { connection in
      try checkApplication(connection, path: settings.path)
      try renewCopy(connection, settings)
      try setUpWriter(connection, settings)
    }
  }

  /// Must come first, or a lock file would be left beside the folder.
  static func refuseFolder(_ path: String) throws(StoreError) {
    var isFolder: ObjCBool = false
    guard FileManager.default.fileExists(atPath: path, isDirectory: &isFolder), isFolder.boolValue else { return }
    let example = path + (path.hasSuffix("/") ? "" : "/") + "stonepot.sqlite"
    throw .refused("\(path) is a folder. A SQLite store is a file, such as sqlite:\(example)")
  }

  /// Opens another connection that only reads.
  static func openReader(_ settings: SQLiteConfiguration) throws(StoreError) -> SQLiteConnection {
    try connect(settings, for: .reading) { _ in }
  }

  private static func connect(
    _ settings: SQLiteConfiguration, for use: SQLiteConnection.Use, _ setUp: (OpaquePointer) throws -> Void
  ) throws(StoreError) -> SQLiteConnection {
    do {
      let connection = try SQLiteConnection(settings.path, for: use, busyTimeout: settings.busyTimeout)
      try setUp(connection.pointer)
      return connection
    } catch {
      switch StoreError(error) {
      case .unavailable(let reason): throw .unavailable("\(settings.path): \(reason)")
      case .corrupt(let reason): throw .corrupt("\(settings.path): \(reason)")
      case let other: throw other
      }
    }
  }

  /// Opens the file again after an error that left the connection's state unknown.
  static func reopen(_ settings: SQLiteConfiguration, as identity: StoreIdentity) throws(StoreError) -> SQLiteConnection
  {
    guard FileManager.default.fileExists(atPath: settings.path) else {
      throw .unavailable("\(settings.path) is not there any more")
    }
    let connection = try open(settings)
    do {
      guard try Self.identity(connection.pointer, settings) == identity else {
        throw StoreError.unavailable("\(settings.path) is not the store that was opened")
      }
      // After a failed fsync, parts of the log may only be in the page cache, and no later fsync writes them. So they
      // are copied into the file before anybody reads it.
      try executeSQL("PRAGMA wal_checkpoint(PASSIVE)", on: connection.pointer)
    } catch {
      throw StoreError(error)
    }
    return connection
  }

  /// Checks that the file is new or belongs to this program, before anything is written.
  private static func checkApplication(_ connection: OpaquePointer, path: String) throws {
    // The order matters: another process may be creating the file in one transaction.
    let tables = try number("SELECT count(*) FROM sqlite_schema", on: connection)
    let application = try number("PRAGMA application_id", on: connection)
    guard application == SQLiteSchema.applicationID || (application == 0 && tables == 0) else {
      throw StoreError.refused("\(path) is a SQLite file, but not a Stonepot store")
    }
  }

  /// Starts a new history if the file is a copy, because clients may have seen later positions.
  ///
  /// A file that a server has used is in WAL mode. Copies made by `VACUUM INTO` or from a dump are not, so this must be
  /// checked before the mode is changed. Files of versions without a mark stay unchanged.
  private static func renewCopy(_ connection: OpaquePointer, _ settings: SQLiteConfiguration) throws {
    guard try !usesLog(connection), try hasMeta(connection) else { return }
    try executeSQL("BEGIN IMMEDIATE", on: connection)
    do {
      // Another process may have done it already.
      let label = label(connection, settings)
      if try !usesLog(connection), try label.number("schema_version") > 0,
        try number("PRAGMA user_version", on: connection) != 0
      {
        try label.check()
        try setMeta("history", settings.history, on: connection)
      }
      try executeSQL("COMMIT", on: connection)
    } catch {
      if sqlite3_get_autocommit(connection) == 0 { try executeSQL("ROLLBACK", on: connection) }
      throw error
    }
  }

  private static func usesLog(_ connection: OpaquePointer) throws -> Bool {
    try once("PRAGMA journal_mode", on: connection) { try $0.step() && $0.string(0) == "wal" }
  }

  private static func hasMeta(_ connection: OpaquePointer) throws -> Bool {
    try number("SELECT count(*) FROM sqlite_schema WHERE name = 'meta'", on: connection) == 1
  }

  /// Advances the file's header by two changes, so that a copy from before this start can be recognized: see
  /// `LogCheck`. The second change is the first one in the log.
  ///
  /// It uses its own connections, which do not wait for readers and each count as one change.
  ///
  /// - Parameter isNew: whether this start created the file. Then there is no earlier copy.
  static func mark(_ settings: SQLiteConfiguration, isNew: Bool) {
    var hasher = StableHasher()
    hasher.combine(settings.history)
    let step = "PRAGMA user_version = \(hasher.finish() >> 33 | 1)"
    for sql in isNew ? [step] : ["\(step); PRAGMA wal_checkpoint(TRUNCATE)", step] {
      var connection: OpaquePointer?
      defer { sqlite3_close(connection) }
      // If this fails, for example because the disk is full, the store can still be used as far as possible.
      guard sqlite3_open_v2(settings.path, &connection, SQLITE_OPEN_READWRITE, nil) == SQLITE_OK,
        sqlite3_exec(connection, sql, nil, nil, nil) == SQLITE_OK
      else { return }
    }
  }

  private static func setUpWriter(_ connection: OpaquePointer, _ settings: SQLiteConfiguration) throws {
    try useLog(connection, settings)
    try executeSQL("PRAGMA foreign_keys = ON", on: connection)
    // With NORMAL, a commit may be lost in a power failure.
    try executeSQL("PRAGMA synchronous = FULL", on: connection)
    guard try number("PRAGMA synchronous", on: connection) == 2 else {
      throw StoreError.refused("\(settings.path): SQLite does not take synchronous = FULL")
    }
    sqlite3_limit(connection, SQLITE_LIMIT_LENGTH, settings.maxTextBytes)
  }

  /// Sets the journal mode with which readers do not wait for the writer, nor it for them.
  private static func useLog(_ connection: OpaquePointer, _ settings: SQLiteConfiguration) throws {
    // To change the mode of a new file, SQLite needs it alone, and does not wait for other processes itself.
    let wait = BusyWait(settings.busyTimeout)
    var tries = 0
    while true {
      do throws(SQLiteFailure) {
        try executeSQL("PRAGMA journal_mode = WAL", on: connection)
        break
      } catch {
        guard error.primaryCode == SQLITE_BUSY, wait.nap(after: tries) else { throw error }
        tries += 1
      }
    }
    guard try usesLog(connection) else {
      throw StoreError.refused("\(settings.path): SQLite does not take journal_mode = WAL")
    }
  }

  // MARK: Schema

  /// Upgrades the schema, each step in its own transaction.
  static func migrate(_ connection: OpaquePointer, _ settings: SQLiteConfiguration) throws -> StoreIdentity {
    let label = label(connection, settings)
    let logger = try hasMeta(connection) ? settings.logger : nil
    while true {
      try executeSQL("BEGIN IMMEDIATE", on: connection)
      do {
        // Read within the transaction, because another process may be doing the same.
        try executeSQL(SQLiteSchema.meta, on: connection)
        let isStep = try label.migrateRooms {
          try executeSQL("PRAGMA application_id = \(SQLiteSchema.applicationID)", on: connection)
        }
        if !isStep, let next = try label.nextRecordMigration() {
          logger?.notice("migration \(next.number) of \(settings.records.count)")
          try executeSQL(next.sql, on: connection)
          try label.markApplied(next)
        } else if !isStep {
          let identity = try identity(connection, settings)
          try executeSQL("ROLLBACK", on: connection)
          return identity
        }
        try executeSQL("COMMIT", on: connection)
      } catch {
        if sqlite3_get_autocommit(connection) == 0 { try executeSQL("ROLLBACK", on: connection) }
        throw error
      }
    }
  }

  /// The store's identity. Throws if this program cannot use the store.
  static func identity(_ connection: OpaquePointer, _ settings: SQLiteConfiguration) throws -> StoreIdentity {
    guard try hasMeta(connection) else { throw StoreError.refused("\(settings.path) is empty") }
    return try label(connection, settings).identity()
  }

  private static func label(_ connection: OpaquePointer, _ settings: SQLiteConfiguration) -> StoreLabel {
    StoreLabel(
      place: settings.path, cluster: settings.cluster, history: settings.history, steps: settings.migrations,
      records: settings.records, execute: { try executeSQL($0, on: connection) },
      read: { try meta($0, on: connection) }, write: { try setMeta($0, $1, on: connection) })
  }

  // MARK: Small reads and writes

  private static func meta(_ key: StaticString, on connection: OpaquePointer) throws -> String? {
    try once("SELECT value FROM meta WHERE key = '\(key)'", on: connection) { try $0.step() ? $0.string(0) : nil }
  }

  private static func setMeta(_ key: StaticString, _ value: String, on connection: OpaquePointer) throws {
    let sql = "INSERT INTO meta (key, value) VALUES ('\(key)', ?1) ON CONFLICT (key) DO UPDATE SET value = ?1"
    try once(sql, on: connection) { try $0.run(1, value) }
  }

  static func number(_ sql: String, on connection: OpaquePointer) throws -> Int64 {
    try once(sql, on: connection) { try $0.step() ? $0.int64(0) : 0 }
  }

  private static func once<Value>(
    _ sql: String, on connection: OpaquePointer, _ body: (SQLiteStatement) throws -> Value
  ) throws -> Value {
    let statement = try SQLiteStatement(preparing: sql, on: connection)
    defer { statement.finalize() }
    return try body(statement)
  }
}
