internal import CPostgres

/// Transactions with few round trips.
///
/// `BEGIN` is sent with the first statement. A statement without rows is sent with the next one that has some, or with
/// `COMMIT`, and its error is thrown there. After an error the server skips everything up to the next sync point, also
/// the `COMMIT` (https://www.postgresql.org/docs/current/libpq-pipeline-mode.html).
extension PostgresConnection {
  /// What was sent and has no answer yet.
  enum Unanswered {
    case statement
    case preparation(name: String)
    case sync
  }

  private static let commit = PostgresStatement("commit", "COMMIT")
  private static let rollback = PostgresStatement("rollback", "ROLLBACK")

  /// Runs `body` in a transaction, which is rolled back if it throws.
  func pipelinedTransaction<Value>(_ begin: PostgresBeginning, _ body: () throws -> Value) throws -> Value {
    guard PQenterPipelineMode(pointer) == 1 else { throw lost }
    let value: Value
    do {
      for (statement, parameters) in begin.statements { try post(statement, parameters) }
      value = try body()
      try post(Self.commit)
      try answer()
    } catch {
      if let failure = error as? PostgresFailure, failure.isConnectionLost { throw failure }
      try rollBack(followedBy: begin.cleanup)
      // Again, because `rollBack` may send nothing, and ignores errors.
      if let cleanup = begin.cleanup { try clean(by: cleanup) }
      try leavePipeline()
      throw error
    }
    try leavePipeline()
    return value
  }

  /// Runs statements as one transaction, in one round trip.
  ///
  /// - Returns: the rows of the last one.
  func run(together statements: [(PostgresStatement, [RecordValue])]) throws(PostgresFailure) -> PostgresResult {
    guard PQenterPipelineMode(pointer) == 1 else { throw lost }
    let result: PostgresResult
    do throws(PostgresFailure) {
      for (statement, values) in statements { try post(statement, PostgresParameters(values)) }
      result = try answer()
    } catch {
      if !error.isConnectionLost { try leavePipeline() }
      throw error
    }
    try leavePipeline()
    return result
  }

  /// Sends a statement without waiting for its answer.
  func post(
    _ statement: PostgresStatement, _ parameters: PostgresParameters = PostgresParameters()
  ) throws(PostgresFailure) {
    if prepared.insert(statement.name).inserted {
      guard PQsendPrepare(pointer, statement.name, statement.sql, 0, nil) == 1 else { throw lost }
      unanswered.append(.preparation(name: statement.name))
    }
    guard send(statement, parameters) == 1 else { throw lost }
    unanswered.append(.statement)
  }

  /// The names of a query's columns, without running it. It works inside and outside of a pipeline.
  func columnNames(of sql: String) throws(PostgresFailure) -> [String] {
    let result: PostgresResult
    if PQpipelineStatus(pointer) == PQ_PIPELINE_OFF {
      _ = try send { PQsendPrepare(pointer, "", sql, 0, nil) }
      result = try send { PQsendDescribePrepared(pointer, "") }
    } else {
      guard PQsendPrepare(pointer, "", sql, 0, nil) == 1, PQsendDescribePrepared(pointer, "") == 1 else { throw lost }
      unanswered += [.statement, .statement]
      result = try answer()
    }
    return result.names
  }

  /// Waits for the answers to everything that was sent.
  ///
  /// - Returns: the rows of the last statement.
  /// - Throws: the first error.
  @discardableResult
  func answer() throws(PostgresFailure) -> PostgresResult {
    try sync()
    let deadline = clock.now + answerTimeout
    try flush(until: deadline)
    defer { unanswered.removeAll(keepingCapacity: true) }
    var last: PostgresResult?
    var failure: PostgresFailure?
    for sent in unanswered {
      var isDone = false
      // The results of a statement end with nil, a sync point has exactly one.
      while let result = try nextResult(until: deadline) {
        let status = PQresultStatus(result)
        switch status {
        case PGRES_COMMAND_OK, PGRES_TUPLES_OK:
          isDone = true
          last = PostgresResult(result)
          continue
        case PGRES_PIPELINE_SYNC, PGRES_PIPELINE_ABORTED: break
        default: failure = failure ?? self.failure(result)
        }
        PQclear(result)
        if status == PGRES_PIPELINE_SYNC { break }
        if PQstatus(pointer) != CONNECTION_OK { throw .lost(failure?.message ?? lost.message) }
      }
      if case .preparation(let name) = sent, !isDone { prepared.remove(name) }
    }
    if PQstatus(pointer) != CONNECTION_OK { throw .lost(failure?.message ?? lost.message) }
    if let failure { throw failure }
    guard let last else { throw .lost("the server did not answer") }
    return last
  }

  func sync() throws(PostgresFailure) {
    guard PQpipelineSync(pointer) == 1 else { throw lost }
    unanswered.append(.sync)
  }

  /// - Parameter cleanup: is sent at once, so that a process that hangs now holds no lock.
  private func rollBack(followedBy cleanup: PostgresStatement?) throws(PostgresFailure) {
    if unanswered.isEmpty, PQtransactionStatus(pointer) == PQTRANS_IDLE { return }
    // An error of what was sent before must not skip the ROLLBACK, and does not matter any more.
    try sync()
    try post(Self.rollback)
    if let cleanup { try post(cleanup) }
    do throws(PostgresFailure) {
      try answer()
    } catch {
      if error.isConnectionLost { throw error }
    }
  }

  /// If that fails, only closing the connection frees its locks.
  private func clean(by statement: PostgresStatement) throws(PostgresFailure) {
    do throws(PostgresFailure) {
      try post(statement)
      try answer()
    } catch {
      throw .lost(error.message)
    }
  }

  private func leavePipeline() throws(PostgresFailure) {
    guard PQexitPipelineMode(pointer) == 1 else { throw lost }
  }
}
