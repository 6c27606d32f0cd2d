extension SQLiteStore: RecordStore {
  public func readRecords<Value: Sendable>(
    _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
  ) async throws -> Value {
    let body = RecordBody(body)
    do {
      return try await read(for: .current) { database in
        try body.run(SQLiteRecords(database: database)) { $0 is SQLiteFailure }
      }
    } catch {
      throw body.error(instead: error)
    }
  }

  public func writeRecords<Value: Sendable>(
    _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
  ) async throws -> Value {
    let body = RecordBody(body)
    do {
      // Has a size, so that it is refused if too many are waiting.
      return try await write(bytes: 1024) { session in
        try body.run(SQLiteRecords(database: session.database)) { $0 is SQLiteFailure }
      }
    } catch {
      throw body.error(instead: error)
    }
  }
}

/// Runs statements, on the writer's connection or a reader's.
struct SQLiteRecords: RecordTransaction {
  let database: SQLiteConnection

  let catalog = """
    SELECT t.name AS table_name, c.name AS column_name, c.type LIKE '%int%' AS is_integer, c.pk AS key_place
    FROM sqlite_schema t JOIN pragma_table_info(t.name) c
    WHERE t.type = 'table' AND t.name NOT LIKE 'sqlite%' ORDER BY t.name, c.cid
    """

  func execute(_ sql: String, _ parameters: [RecordValue]) throws -> [RecordRow] {
    let statement = try database.cached(sql)
    defer { statement.reset() }
    return try bind(parameters[...], of: parameters.count, to: statement)
  }

  /// Recursive, because text is only valid within a closure.
  private func bind(
    _ parameters: ArraySlice<RecordValue>, of count: Int, to statement: SQLiteStatement
  ) throws(SQLiteFailure) -> [RecordRow] {
    guard let value = parameters.first else {
      let rows = try statement.rows { (0..<statement.columns).map { statement.value($0) } }
      let names = rows.isEmpty ? [] : (0..<statement.columns).map { statement.name($0) }
      return rows.map { RecordRow(names: names, values: $0) }
    }
    let place = Int32(count - parameters.count + 1)
    let rest = parameters.dropFirst()
    switch value {
    case .null:
      statement.bindNull(place)
      return try bind(rest, of: count, to: statement)
    case .integer(let number):
      statement.bind(place, number)
      return try bind(rest, of: count, to: statement)
    case .text(let text):
      return try statement.with(place, text) { () throws(SQLiteFailure) in
        try bind(rest, of: count, to: statement)
      }
    }
  }
}
