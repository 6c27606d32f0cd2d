import Store

/// A type whose values are the rows of a table. `Column` is the one list of its columns: statements follow from it, and
/// the compiler reports a column that has no value.
///
///     try records.insert(order)
///     try records.select(PlacedOrder.self, "WHERE tenant = $1 AND id = $2", tenant, id).first
protocol StoredRecord: Sendable {
  associatedtype Column: TableColumn

  static var table: Table<Column> { get }
  func value(of column: Column) -> any ColumnValue
  init(_ row: Row<Column>) throws
}

/// An enumeration of columns: `sessionID` is the column `session_id`.
protocol TableColumn: RawRepresentable<String>, CaseIterable, Hashable, Sendable {}

extension TableColumn {
  fileprivate var sqlName: String {
    var (bytes, wasCapital) = ([UInt8](), false)
    for byte in rawValue.utf8 {
      let isCapital = 0x41...0x5A ~= byte
      if isCapital, !wasCapital { bytes.append(UInt8(ascii: "_")) }
      bytes.append(isCapital ? byte + 0x20 : byte)
      wasCapital = isCapital
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}

/// A row with all columns of a table.
struct Row<Column: TableColumn> {
  fileprivate let row: RecordRow
  fileprivate let names: [Column: String]

  subscript<Value: ColumnValue>(_ column: Column) -> Value {
    get throws { try row[names[column] ?? column.sqlName] }
  }
}

extension StoredRecord {
  /// - Parameter row: has `table.columns`, and perhaps others.
  init(row: RecordRow) throws { try self.init(Row(row: row, names: Self.table.names)) }
}

/// The parts of statements that follow from a table's columns.
struct Table<Column: TableColumn>: Sendable {
  let name: String
  /// All names, with commas.
  let columns: String
  let select: String
  fileprivate let insert: String
  fileprivate let names: [Column: String]
  fileprivate let key: [Column]
  fileprivate let changing: [Column]

  /// - Parameter fixed: what an update leaves out beside the key, so that their indexes need not be written.
  init(_ name: String, key: [Column], fixed: [Column] = []) {
    self.name = name
    self.key = key
    names = Dictionary(uniqueKeysWithValues: Column.allCases.map { ($0, $0.sqlName) })
    changing = Column.allCases.filter { !key.contains($0) && !fixed.contains($0) }
    columns = Column.allCases.list { column, _ in column }
    select = "SELECT \(columns) FROM \(name)"
    insert = "INSERT INTO \(name) (\(columns)) VALUES (\(Column.allCases.list { "$\($1)" }))"
  }

  /// For a join.
  func columns(of alias: String) -> String { Column.allCases.list { column, _ in "\(alias).\(column)" } }
}

extension Collection where Element: TableColumn {
  /// - Parameter part: gets a column's name and its place, from 1.
  fileprivate func list(by separator: String = ", ", _ part: (String, Int) -> String) -> String {
    enumerated().map { part($1.sqlName, $0 + 1) }.joined(separator: separator)
  }
}

/// What an insert does if a row has the same key.
enum KeyConflict { case fail, ignore, update }

extension RecordTransaction {
  /// - Parameter clause: what follows the table's name.
  func select<Record: StoredRecord>(
    _: Record.Type, _ clause: String, _ parameters: any ColumnValue...
  ) throws -> [Record] {
    try run("\(Record.table.select) \(clause)", with: parameters).map { try Record(row: $0) }
  }

  func insert<Record: StoredRecord>(_ record: Record, onConflict conflict: KeyConflict = .fail) throws {
    let table = Record.table
    var sql = table.insert
    if conflict != .fail { sql += " ON CONFLICT (\(table.key.list { column, _ in column })) DO " }
    if conflict == .ignore { sql += "NOTHING" }
    if conflict == .update {
      sql += "UPDATE SET " + table.changing.list { column, _ in "\(column) = excluded.\(column)" }
    }
    try run(sql, with: Record.Column.allCases.map { record.value(of: $0) })
  }

  /// - Parameter columns: nil for all that may change.
  func update<Record: StoredRecord>(_ record: Record, only columns: [Record.Column]? = nil) throws {
    let (table, columns) = (Record.table, columns ?? Record.table.changing)
    let key = table.key.list(by: " AND ") { "\($0) = $\(columns.count + $1)" }
    try run(
      "UPDATE \(table.name) SET \(columns.list { "\($0) = $\($1)" }) WHERE \(key)",
      with: (columns + table.key).map { record.value(of: $0) })
  }
}
