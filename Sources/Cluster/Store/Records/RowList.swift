import JSONText

/// Many rows as one parameter, so that one prepared statement does for any number of them.
///
///     try records.run("INSERT INTO pairs \(RowList.select("$1", "name text", "count int8"))", RowList([["a", 1]]).text)
package struct RowList: Sendable {
  /// JSON with an array for each row. It is an object, because PostgreSQL's `json_each` takes nothing else.
  package let text: String

  package init(_ rows: [[any ColumnValue]]) {
    text = JSONWriter.text { writer in
      writer.beginObject()
      for (place, row) in rows.enumerated() {
        writer.key(dynamic: String(place))
        writer.beginArray()
        for value in row {
          switch value.stored {
          case .null: writer.null()
          case .integer(let number): writer.integer(number)
          case .text(let text): writer.string(text)
          }
        }
        writer.endArray()
      }
      writer.endObject()
    }
  }

  /// A query for the rows in `parameter`. Each column is a name and a type.
  package static func select(_ parameter: String, _ columns: String...) -> String {
    let values = columns.enumerated().map { place, column in
      let words = column.split(separator: " ")
      return "CAST(value ->> \(place) AS \(words[1])) AS \(words[0])"
    }
    return "SELECT \(values.joined(separator: ", ")) FROM json_each(\(parameter))"
  }
}
