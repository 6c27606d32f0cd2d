import RoomCore
package import Store

/// A type whose values are the rows of a table. `Column` is the one list of its columns: statements follow from it, and
/// the compiler reports a column that has no value.
///
///     try records.insert(order)
///     try records.select(PlacedOrder.self, "WHERE tenant = $1 AND id = $2", tenant, id).first
package protocol StoredRecord: Sendable {
  associatedtype Column: TableColumn

  static var sqlTable: Table<Column> { get }
  func value(of column: Column) -> any ColumnValue
  init(_ row: Row<Column>) throws
  /// The days whose `SalesRollups` a write of this record outdates.
  var salesDays: ClosedRange<Int64>? { get }
}

/// An enumeration of columns: `sessionID` is the column `session_id`.
package protocol TableColumn: RawRepresentable<Int>, CaseIterable, Equatable, Sendable {}

extension TableColumn {
  fileprivate var sqlName: String {
    var (bytes, wasCapital) = ([UInt8](), false)
    for byte in "\(self)".utf8 {
      let isCapital = 0x41...0x5A ~= byte
      if isCapital, !wasCapital { bytes.append(UInt8(ascii: "_")) }
      bytes.append(isCapital ? byte + 0x20 : byte)
      wasCapital = isCapital
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}

/// A row that begins with all columns of a table.
package struct Row<Column: TableColumn> {
  fileprivate let row: RecordRow

  package subscript<Value: ColumnValue>(_ column: Column) -> Value { get throws { try row.value(at: column.rawValue) } }
}

extension StoredRecord {
  package var salesDays: ClosedRange<Int64>? { nil }

  /// - Parameter row: begins with `sqlTable.columns`.
  package init(row: RecordRow) throws {
    assert(row.names.starts(with: Self.sqlTable.names), "\(row.names) does not begin with the columns of \(Self.self)")
    try self.init(Row(row: row))
  }
}

/// The parts of statements that follow from a table's columns.
package struct Table<Column: TableColumn>: Sendable {
  let name: String
  /// All names, with commas.
  package let columns: String
  package let select: String
  let columnsHash: UInt64
  let names = Column.allCases.map(\.sqlName)
  fileprivate let insert, insertOrIgnore, insertOrUpdate: String
  fileprivate var whole = Update(sql: "", parameters: [])
  private let key: [Column]

  /// - Parameter fixed: what an update leaves out beside the key, so that their indexes need not be written.
  package init(_ name: String, key: [Column], fixed: [Column] = []) {
    (self.name, self.key, columns) = (name, key, names.joined(separator: ", "))
    select = "SELECT \(columns) FROM \(name)"
    var hasher = StableHasher()
    hasher.combine(bytesOf: columns)
    columnsHash = hasher.finish()
    let changing = Column.allCases.filter { !key.contains($0) && !fixed.contains($0) }
    insert = "INSERT INTO \(name) (\(columns)) VALUES (\(Column.allCases.list { "$\($1)" }))"
    let conflict = "\(insert) ON CONFLICT (\(key.list { column, _ in column })) DO"
    let changes = changing.list { column, _ in "\(column) = excluded.\(column)" }
    (insertOrIgnore, insertOrUpdate) = ("\(conflict) NOTHING", "\(conflict) UPDATE SET \(changes)")
    whole = update(of: changing)
  }

  /// For a join.
  package func columns(of alias: String) -> String { names.map { "\(alias).\($0)" }.joined(separator: ", ") }

  package struct Update {
    fileprivate let sql: String
    fileprivate let parameters: [Column]
  }

  /// A statement that writes only some columns. Keep it in a constant.
  package func update(of columns: [Column]) -> Update {
    let row = key.list(by: " AND ") { "\($0) = $\(columns.count + $1)" }
    return Update(
      sql: "UPDATE \(name) SET \(columns.list { "\($0) = $\($1)" }) WHERE \(row)", parameters: columns + key)
  }
}

extension Collection where Element: TableColumn {
  /// - Parameter part: gets a column's name and its place, from 1.
  fileprivate func list(by separator: String = ", ", _ part: (String, Int) -> String) -> String {
    enumerated().map { part($1.sqlName, $0 + 1) }.joined(separator: separator)
  }
}

/// What an insert does if a row has the same key.
package enum KeyConflict { case fail, ignore, update }

extension RecordTransaction {
  /// - Parameter clause: what follows the table's name.
  package func select<Record: StoredRecord>(
    _: Record.Type, _ clause: String, _ parameters: any ColumnValue...
  ) throws -> [Record] {
    try run("\(Record.sqlTable.select) \(clause)", with: parameters).map { try Record(row: $0) }
  }

  package func insert<Record: StoredRecord>(_ record: Record, onConflict conflict: KeyConflict = .fail) throws {
    let table = Record.sqlTable
    let sql = conflict == .fail ? table.insert : conflict == .ignore ? table.insertOrIgnore : table.insertOrUpdate
    _ = try execute(sql, Record.Column.allCases.map { record.value(of: $0).stored })
    if let days = record.salesDays { turn?.changedSalesDays.insert(days) }
  }

  /// - Parameter update: nil for all columns that may change.
  package func update<Record: StoredRecord>(_ record: Record, by update: Table<Record.Column>.Update? = nil) throws {
    let update = update ?? Record.sqlTable.whole
    _ = try execute(update.sql, update.parameters.map { record.value(of: $0).stored })
    if let days = record.salesDays { turn?.changedSalesDays.insert(days) }
  }
}
