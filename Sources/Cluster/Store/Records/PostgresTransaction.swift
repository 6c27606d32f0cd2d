/// Runs a transaction's statements with few statements and round trips.
///
/// A transaction sees one snapshot and its own writes. So a read gives the same rows until the transaction changes one of
/// its tables, and is answered from memory. Expected reads are fetched with the next one. Writes without a result are held
/// back until something needs their tables, and are sent together.
final class PostgresTransaction: RecordTransaction {
  private struct Read: Hashable {
    let statement: RecordStatements.Statement
    let parameters: [RecordValue]

    static func == (one: Read, other: Read) -> Bool {
      one.statement === other.statement && one.parameters == other.parameters
    }

    func hash(into hasher: inout Hasher) {
      hasher.combine(statement.number)
      hasher.combine(parameters)
    }
  }

  private let connection: PostgresConnection
  private let isPipelined: Bool
  private let isWriting: Bool
  private var hasRun = false
  /// `PostgresBeginning.handOver`, until it has been sent.
  private var handOver: Read?
  private var held = HeldWrites()
  private var expected: [Read] = []
  private var known: [Read: [RecordRow]] = [:]
  private var roundTripCheck: (() throws -> Void)?

  /// So many changes that one timeout is enough for all, and that the server's answers to them fit its buffer.
  private static let mostUnanswered = 200
  private static let mostExpected = 16
  private static let mostKnown = 64
  private static let mostKnownRows = 100

  /// - Parameter beginning: nil for a single statement.
  init(_ connection: PostgresConnection, _ beginning: PostgresBeginning?, isWriting: Bool) {
    self.connection = connection
    isPipelined = beginning != nil
    self.isWriting = isWriting
    handOver = beginning?.lock.map {
      Read(statement: statements[PostgresBeginning.handOver], parameters: [.integer($0)])
    }
  }

  let catalog = """
    SELECT t.relname AS table_name, c.attname AS column_name, (c.atttypid IN (20, 21, 23))::int AS is_integer,
      coalesce(array_position(string_to_array(k.indkey::text, ' '), c.attnum::text), 0) AS key_place
    FROM pg_class t JOIN pg_attribute c ON c.attrelid = t.oid AND c.attnum > 0 AND NOT c.attisdropped
    LEFT JOIN pg_index k ON k.indrelid = t.oid AND k.indisprimary
    WHERE t.relnamespace = '\(PostgresSchema.name)'::regnamespace AND t.relkind = 'r' ORDER BY t.relname, c.attnum
    """

  /// `IN` is a join. If its plan was made while the table was small, it scans the whole table later, too.
  func indexedIn(_ subquery: String) -> String { "= ANY(ARRAY(\(subquery)))" }

  func beforeEachRoundTrip(_ check: @escaping () throws -> Void) { roundTripCheck = check }

  private var statements: RecordStatements { connection.recordStatements }

  func execute(_ sql: String, _ parameters: [RecordValue]) throws -> [RecordRow] {
    let statement = statements[sql]
    guard isPipelined else {
      if !expected.isEmpty || !known.isEmpty { return try rows(of: Read(statement: statement, parameters: parameters)) }
      assert(!hasRun, "a second statement would see another state: \(sql)")
      hasRun = true
      return try fetch(statement, parameters)
    }
    switch statement.outline.kind {
    case .read: return try rows(of: Read(statement: statement, parameters: parameters))
    case .write(let table, let returnsRows):
      known = known.filter { !$0.key.statement.outline.tables.contains(table) }
      guard !returnsRows else { break }
      while !held.add(statement, to: table, parameters) {
        try sendWrites()
        // Only after a sync point does the server's timeout run that ends the transaction if this process hangs.
        try connection.sync()
      }
      return []
    case .other: known = [:]
    }
    try sendWrites()
    return try fetch(statement, parameters)
  }

  private func fetch(_ statement: RecordStatements.Statement, _ parameters: [RecordValue]) throws -> [RecordRow] {
    try answer(to: statement.prepared(isWriting: isWriting), parameters).records()
  }

  private func answer(to statement: PostgresStatement, _ parameters: [RecordValue]) throws -> PostgresResult {
    try roundTripCheck?()
    guard isPipelined else { return try connection.run(statement, PostgresParameters(parameters)) }
    try connection.post(statement, PostgresParameters(parameters))
    return try connection.answer()
  }

  // MARK: Reads

  func expect(_ reads: (any RecordTransaction) throws -> Void) throws {
    guard isPipelined || !isWriting else { return }
    try reads(
      Rehearsal(catalog: catalog) { [self] sql, parameters in
        let read = Read(statement: statements[sql], parameters: parameters)
        precondition(read.statement.outline.kind == .read, "only reads can be expected: \(sql)")
        // One that is known now would be fetched again after a write, and force that write out.
        if known[read] == nil, expected.count < Self.mostExpected, !expected.contains(read) { expected.append(read) }
      })
  }

  private struct Rehearsal: RecordTransaction {
    let catalog: String
    let note: (String, [RecordValue]) -> Void

    func execute(_ sql: String, _ parameters: [RecordValue]) -> [RecordRow] {
      note(sql, parameters)
      return []
    }
  }

  private func rows(of read: Read) throws -> [RecordRow] {
    if let rows = known[read] { return rows }
    let reads = [read] + expected.filter { $0 != read && known[$0] == nil }
    expected = []
    if reads.contains(where: { held.change(anyOf: $0.statement.outline.tables) }) { try sendWrites() }
    let results = try fetchTogether(reads) ?? [fetch(read.statement, read.parameters)]
    if known.count > Self.mostKnown { known = [:] }
    for (read, rows) in zip(reads, results) where rows.count <= Self.mostKnownRows { known[read] = rows }
    return results[0]
  }

  /// Each read is a column with an array of its rows.
  ///
  /// - Returns: nil if they cannot be one statement.
  private func fetchTogether(_ reads: [Read]) throws -> [[RecordRow]]? {
    let parts = reads + (handOver.map { [$0] } ?? [])
    guard parts.count > 1 else { return nil }
    let combination = statements.combination(of: parts.map(\.statement), isWriting: isWriting) {
      var offset = 0
      let columns = parts.map { read in
        defer { offset += read.parameters.count }
        return "ARRAY(SELECT whole_row FROM (\(SQLOutline.shifting(read.statement.sql, by: offset))) whole_row)"
      }
      return "SELECT \(columns.joined(separator: ", "))"
    }
    guard let combination else { return nil }
    handOver = nil
    let result = try answer(to: combination, parts.flatMap(\.parameters))
    return try reads.enumerated().map { column, read in
      try result.rowArray(Int32(column)).map { RecordRow(names: try columnNames(of: read.statement), values: $0) }
    }
  }

  private func columnNames(of statement: RecordStatements.Statement) throws -> [String] {
    if let names = statement.columnNames { return names }
    try roundTripCheck?()
    let names = try connection.columnNames(of: statement.sql)
    statement.columnNames = names
    return names
  }

  // MARK: Writes

  func execute(_ sql: String, _ parameters: [RecordValue], ifChanged next: DependentWrite) throws -> [RecordRow] {
    let second = SQLOutline.shifting(next.sql("EXISTS (SELECT FROM first)"), by: parameters.count)
    return try execute(
      "WITH first AS (\(sql)), second AS (\(second)) SELECT * FROM first", parameters + next.parameters)
  }

  /// Sends all that must precede the commit.
  func finish() throws {
    try sendWrites()
    if let read = handOver.take() {
      try post(read.statement.prepared(isWriting: true), PostgresParameters(read.parameters))
    }
  }

  /// Sends what is held back, without waiting for the answer.
  private func sendWrites() throws {
    let (writes, sent) = (held.writes, held)
    held = HeldWrites()
    if writes.count > 1 || writes.contains(where: { $0.rows.count > 1 }) {
      let integers = try integerColumns()
      if writes.allSatisfy({ integers[$0.table] != nil }),
        let combination = statements.combination(of: writes.map(\.statement), isWriting: true, { sent.sql(integers) })
      {
        return try post(combination, sent.parameters(integers))
      }
    }
    for write in writes {
      for row in write.rows { try post(write.statement.prepared(isWriting: true), PostgresParameters(row)) }
    }
  }

  private func post(_ statement: PostgresStatement, _ parameters: PostgresParameters) throws {
    try connection.post(statement, parameters)
    if connection.unanswered.count >= Self.mostUnanswered { try connection.answer() }
  }

  private func integerColumns() throws -> [String: Set<String>] {
    if let known = statements.integerColumns { return known }
    var columns: [String: Set<String>] = [:]
    for row in try fetch(statements[catalog], []) {
      columns[try row["table_name"], default: []].formUnion(try row["is_integer"] ? [try row["column_name"]] : [])
    }
    statements.integerColumns = columns
    return columns
  }
}
