internal import CSQLite
internal import RoomCore

/// A prepared statement for SQLite's C interface, which needs no allocation per parameter and column.
///
/// Bound text is not copied. So a statement runs within the closure that holds the text, and is reset before the
/// closure returns.
struct SQLiteStatement {
  let pointer: OpaquePointer

  /// A statement that must be finalized before the connection is closed.
  init(preparing sql: String, on connection: OpaquePointer) throws(SQLiteFailure) {
    var pointer: OpaquePointer?
    let code = sqlite3_prepare_v3(connection, sql, -1, UInt32(SQLITE_PREPARE_PERSISTENT), &pointer, nil)
    guard code == SQLITE_OK, let pointer else { throw SQLiteFailure(code: code, connection: connection) }
    self.pointer = pointer
  }

  func finalize() {
    sqlite3_finalize(pointer)
  }

  func bind(_ index: Int32, _ value: Int64) {
    check(sqlite3_bind_int64(pointer, index, value))
  }

  func bindNull(_ index: Int32) {
    check(sqlite3_bind_null(pointer, index))
  }

  func bind(_ index: Int32, _ value: Int) {
    bind(index, Int64(value))
  }

  /// - Throws: TOOBIG if the text exceeds the connection's limit.
  func bind(_ index: Int32, text: UnsafeRawBufferPointer) throws(SQLiteFailure) {
    // An empty buffer may have no address, which SQLite would treat as NULL.
    let empty: StaticString = ""
    let start = text.baseAddress ?? UnsafeRawPointer(empty.utf8Start)
    let code = sqlite3_bind_text64(
      pointer, index, start.assumingMemoryBound(to: CChar.self), UInt64(text.count), nil, UInt8(SQLITE_UTF8))
    guard code == SQLITE_OK else { throw SQLiteFailure(code: code, connection: sqlite3_db_handle(pointer)) }
  }

  /// Moves to the next row.
  ///
  /// - Returns: false if there is none.
  func step() throws(SQLiteFailure) -> Bool {
    switch sqlite3_step(pointer) {
    case SQLITE_ROW: return true
    case SQLITE_DONE: return false
    case let code: throw SQLiteFailure(code: code, connection: sqlite3_db_handle(pointer))
    }
  }

  /// Reads all rows, then resets the statement.
  func rows<Row>(_ read: () throws(SQLiteFailure) -> Row) throws(SQLiteFailure) -> [Row] {
    defer { reset() }
    var rows: [Row] = []
    while try step() { rows.append(try read()) }
    return rows
  }

  /// Prepares the statement for its next use and releases its locks.
  func reset() {
    // This returns the last step's error again, which was thrown there.
    sqlite3_reset(pointer)
  }

  /// Runs a statement without result rows.
  func run() throws(SQLiteFailure) {
    defer { reset() }
    _ = try step()
  }

  /// The same with a text parameter.
  func run(_ index: Int32, text: [UInt8]) throws(SQLiteFailure) {
    let result = text.withUnsafeBytes { bytes in
      Result { () throws(SQLiteFailure) in
        try bind(index, text: bytes)
        try run()
      }
    }
    try result.get()
  }

  /// The same with a string parameter.
  func run(_ index: Int32, _ string: String) throws(SQLiteFailure) {
    try with(index, string) { () throws(SQLiteFailure) in _ = try step() }
  }

  /// Binds a string during `body`.
  func with<Value>(
    _ index: Int32, _ string: String, _ body: () throws(SQLiteFailure) -> Value
  ) throws(SQLiteFailure) -> Value {
    var string = string
    let result = string.withUTF8 { bytes in
      Result { () throws(SQLiteFailure) -> Value in
        defer { reset() }
        try bind(index, text: UnsafeRawBufferPointer(bytes))
        return try body()
      }
    }
    return try result.get()
  }

  func int64(_ column: Int32) -> Int64 { sqlite3_column_int64(pointer, column) }
  func int(_ column: Int32) -> Int { Int(int64(column)) }
  func isNull(_ column: Int32) -> Bool { sqlite3_column_type(pointer, column) == SQLITE_NULL }

  var columns: Int32 { sqlite3_column_count(pointer) }

  func name(_ column: Int32) -> String { sqlite3_column_name(pointer, column).map { String(cString: $0) } ?? "" }

  func value(_ column: Int32) -> RecordValue {
    switch sqlite3_column_type(pointer, column) {
    case SQLITE_NULL: .null
    case SQLITE_INTEGER: .integer(int64(column))
    default: .text(string(column))
    }
  }

  /// Valid until the next step.
  func bytes(_ column: Int32) -> UnsafeRawBufferPointer {
    let start = sqlite3_column_text(pointer, column)
    return UnsafeRawBufferPointer(start: start, count: start == nil ? 0 : Int(sqlite3_column_bytes(pointer, column)))
  }

  func text(_ column: Int32) -> [UInt8] { Array(bytes(column)) }
  func string(_ column: Int32) -> String { String(decoding: bytes(column), as: UTF8.self) }

  private func check(_ code: Int32) {
    precondition(code == SQLITE_OK, "binding failed with \(code): \(String(cString: sqlite3_sql(pointer)))")
  }
}

/// Runs statements without parameters and results, for setup and transaction control.
func executeSQL(_ sql: String, on connection: OpaquePointer) throws(SQLiteFailure) {
  let code = sqlite3_exec(connection, sql, nil, nil, nil)
  guard code == SQLITE_OK else { throw SQLiteFailure(code: code, connection: connection) }
}
