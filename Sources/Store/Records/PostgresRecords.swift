internal import Foundation

extension PostgresStore: RecordStore {
  public func readRecords<Value: Sendable>(
    _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
  ) async throws -> Value {
    try await run(body, .load, [Self.beginReading])
  }

  public func readWithOneStatement<Value: Sendable>(
    _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
  ) async throws -> Value {
    try await run(body, .load, nil)
  }

  public func writeRecords<Value: Sendable>(
    _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
  ) async throws -> Value {
    try await run(body, .write, [Self.beginWriting, Self.limits])
  }

  private static let beginReading = PostgresStatement("begin", "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY")
  private static let beginWriting = PostgresStatement("begin", "BEGIN ISOLATION LEVEL SERIALIZABLE")
  /// Uses indexes, because a full scan of a small table would conflict with all other transactions. Waiting for locks
  /// is limited, as their owner may hang.
  private static let limits = PostgresStatement(
    "limits", "SELECT set_config('enable_seqscan', 'off', true), set_config('lock_timeout', '500', true)")

  /// How long a transaction is repeated after conflicts.
  private static let patience = Duration.seconds(3)
  /// The end of that time, in which the pauses are short.
  private static let lastChances = Duration.seconds(2)

  /// - Parameter begin: how the transaction begins; nil for a single statement without one.
  private func run<Value: Sendable>(
    _ body: @escaping @Sendable (any RecordTransaction) throws -> Value, _ kind: PostgresSessions.Kind,
    _ begin: [PostgresStatement]?
  ) async throws -> Value {
    let body = RecordBody(body)
    do {
      return try await records(kind) { connection, history in
        let clock = ContinuousClock()
        let deadline = clock.now + Self.patience
        var pause = 0.001
        while true {
          do {
            let records = PostgresRecords(connection, isPipelined: begin != nil, isWriting: !kind.isRead)
            let run = { try body.run(records) { $0 is PostgresFailure } }
            let value = try begin.map { try connection.pipelinedTransaction($0, run) } ?? run()
            if !kind.isRead { try history.written(on: connection) }
            return value
          } catch let failure as PostgresFailure {
            // Nothing was written. The other transaction may still be waiting for the disk.
            guard failure.isConflict || failure.isDuplicate, clock.now < deadline else { throw failure }
            // The delay differs between connections, so that they do not collide again.
            Thread.sleep(forTimeInterval: pause * (1 + connection.share))
            // One that has lost for long tries more often, or it would starve beside those that never pause.
            pause = clock.now + Self.lastChances < deadline ? min(pause * 2, 0.05) : 0.003
          }
        }
      }
    } catch {
      throw body.error(instead: error)
    }
  }
}

private final class PostgresRecords: RecordTransaction {
  private let connection: PostgresConnection
  private let isPipelined: Bool
  private let isWriting: Bool
  private var hasRun = false

  /// So many changes that one timeout is enough for all, and that the server's answers to them fit its buffer.
  private static let mostUnanswered = 200

  init(_ connection: PostgresConnection, isPipelined: Bool, isWriting: Bool) {
    self.connection = connection
    self.isPipelined = isPipelined
    self.isWriting = isWriting
  }

  let catalog = """
    SELECT t.relname AS table_name, c.attname AS column_name, (c.atttypid IN (20, 21, 23))::int AS is_integer,
      coalesce(array_position(string_to_array(k.indkey::text, ' '), c.attnum::text), 0) AS key_place
    FROM pg_class t JOIN pg_attribute c ON c.attrelid = t.oid AND c.attnum > 0 AND NOT c.attisdropped
    LEFT JOIN pg_index k ON k.indrelid = t.oid AND k.indisprimary
    WHERE t.relnamespace = '\(PostgresSchema.name)'::regnamespace AND t.relkind = 'r' ORDER BY t.relname, c.attnum
    """

  func execute(_ sql: String, _ parameters: [RecordValue]) throws -> [RecordRow] {
    let (statement, parameters) = (connection.statement(for: sql, isWriting: isWriting), PostgresParameters(parameters))
    assert(isPipelined || !hasRun, "a second statement would see another state: \(sql)")
    hasRun = true
    let result: PostgresResult
    if isPipelined {
      try connection.post(statement, parameters)
      if statement.returnsNoRows, connection.unanswered.count < Self.mostUnanswered { return [] }
      result = try connection.answer()
    } else {
      result = try connection.run(statement, parameters)
    }
    let names = result.rows.isEmpty ? [] : (0..<result.columns).map { result.name($0) }
    return try result.rows.map { row in
      RecordRow(names: names, values: try (0..<result.columns).map { try result.value(row, $0) })
    }
  }
}
