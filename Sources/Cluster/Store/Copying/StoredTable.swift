/// A table's columns, as read from the store.
struct StoredTable: Sendable {
  struct Column: Sendable {
    let name: String
    let isInteger: Bool
    /// The position in the primary key, from 1; 0 if it is not part of it.
    let keyPlace: Int64
  }

  let name: String
  var columns: [Column]

  /// The columns of the primary key, in order.
  var key: [Column] { columns.filter { $0.keyPlace > 0 }.sorted { $0.keyPlace < $1.keyPlace } }
}

extension RecordTransaction {
  /// All tables, those of later schemas included.
  func tables() throws -> [StoredTable] {
    var tables: [StoredTable] = []
    for row in try run(catalog) {
      let name: String = try row["table_name"]
      if tables.last?.name != name { tables.append(StoredTable(name: name, columns: [])) }
      let column = try StoredTable.Column(
        name: row["column_name"], isInteger: row["is_integer"], keyPlace: row["key_place"])
      tables[tables.count - 1].columns.append(column)
    }
    return tables
  }
}

extension StoredTable.Column {
  /// Quoted for SQL, in case it is a keyword.
  var quoted: String { "\"\(name)\"" }

  /// A parameter of this column's type.
  func parameter(_ number: Int) -> String { "CAST($\(number) AS \(isInteger ? "int8" : "text"))" }
}
