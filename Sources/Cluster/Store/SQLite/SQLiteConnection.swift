internal import CSQLite

/// A connection to the file, with its prepared statements. It is used by one thread at a time, and closed when nobody
/// refers to it any more.
final class SQLiteConnection {
  enum Use { case writing, reading }

  let pointer: OpaquePointer
  private var statements: [String: SQLiteStatement] = [:]
  private let busyWait: BusyWait

  /// - Parameter use: a file is created if it is to be written.
  init(_ path: String, for use: Use, busyTimeout: Duration) throws(SQLiteFailure) {
    var pointer: OpaquePointer?
    let access = use == .writing ? SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE : SQLITE_OPEN_READONLY
    // Without SQLite's own locks, which one thread at a time does not need.
    let code = sqlite3_open_v2(path, &pointer, access | SQLITE_OPEN_NOMUTEX, nil)
    guard code == SQLITE_OK, let pointer else {
      defer { sqlite3_close(pointer) }
      throw SQLiteFailure(code: pointer.map { sqlite3_extended_errcode($0) } ?? code, connection: pointer)
    }
    self.pointer = pointer
    busyWait = BusyWait(busyTimeout)
    sqlite3_extended_result_codes(pointer, 1)
    sqlite3_busy_handler(
      pointer,
      { context, tries in
        guard let context else { return 0 }
        return Unmanaged<BusyWait>.fromOpaque(context).takeUnretainedValue().nap(after: Int(tries)) ? 1 : 0
      }, Unmanaged.passUnretained(busyWait).toOpaque())
  }

  /// A statement that is prepared once for the connection. Its parameters may be written as PostgreSQL does, `$1`, which
  /// SQLite would treat as a name.
  func cached(_ sql: String) throws(SQLiteFailure) -> SQLiteStatement {
    if let statement = statements[sql] { return statement }
    let statement = try SQLiteStatement(preparing: String(sql.map { $0 == "$" ? "?" : $0 }), on: pointer)
    statements[sql] = statement
    return statement
  }

  /// Runs `body` on one state of the file, which includes all earlier commits.
  func reading<Value>(_ body: (SQLiteConnection) throws -> Value) throws -> Value {
    try cached("BEGIN").run()
    do {
      let value = try body(self)
      try cached("ROLLBACK").run()
      return value
    } catch {
      // Some errors have ended the transaction.
      if sqlite3_get_autocommit(pointer) == 0 { try cached("ROLLBACK").run() }
      throw error
    }
  }

  deinit {
    for statement in statements.values { statement.finalize() }
    sqlite3_close_v2(pointer)
  }
}
