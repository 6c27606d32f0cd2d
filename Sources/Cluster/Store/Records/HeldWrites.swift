/// Writes of a transaction that wait to be sent as one statement.
///
/// The parts of such a statement all see the same snapshot, and not each other. So a write can only join if it uses no
/// table that the others change, or if it adds another row to a plain insert.
struct HeldWrites {
  struct Write {
    let statement: RecordStatements.Statement
    let table: String
    var rows: [[RecordValue]]
  }

  private static let mostRows = 500

  private(set) var writes: [Write] = []

  func change(anyOf tables: Set<String>) -> Bool { writes.contains { tables.contains($0.table) } }

  /// - Returns: false if the others must be sent first.
  mutating func add(_ statement: RecordStatements.Statement, to table: String, _ parameters: [RecordValue]) -> Bool {
    if statement.outline.plainInsert != nil, let place = writes.firstIndex(where: { $0.statement === statement }) {
      guard writes[place].rows.count < Self.mostRows else { return false }
      writes[place].rows.append(parameters)
      return true
    }
    guard !change(anyOf: statement.outline.tables) else { return false }
    writes.append(Write(statement: statement, table: table, rows: [parameters]))
    return true
  }

  /// Inserts take an array for each column, so the text does not depend on the number of rows.
  func sql(_ integerColumns: [String: Set<String>]) -> String {
    var offset = 0
    let parts = writes.map { write in
      defer { offset += write.rows[0].count }
      let integers = integerColumns[write.table, default: []]
      guard let insert = write.statement.outline.plainInsert else {
        return SQLOutline.shifting(write.statement.sql, by: offset)
      }
      let arrays = insert.columns.enumerated().map {
        "$\(offset + $0 + 1)::\(integers.contains($1) ? "int8" : "text")[]"
      }
      return """
        INSERT INTO \(write.table) (\(insert.columns.joined(separator: ", "))) \
        SELECT * FROM unnest(\(arrays.joined(separator: ", "))) \(insert.ending)
        """
    }
    let named = parts.enumerated().map { "w\($0) AS (\($1))" }
    return "WITH \(named.joined(separator: ", ")) SELECT WHERE false"
  }

  func parameters(_ integerColumns: [String: Set<String>]) -> PostgresParameters {
    var parameters = PostgresParameters(reserving: 4096)
    for write in writes {
      let integers = integerColumns[write.table, default: []]
      guard let insert = write.statement.outline.plainInsert else {
        parameters.add(each: write.rows[0])
        continue
      }
      for (place, column) in insert.columns.enumerated() {
        parameters.add(column: write.rows.map { $0[place] }, isInteger: integers.contains(column))
      }
    }
    return parameters
  }
}
