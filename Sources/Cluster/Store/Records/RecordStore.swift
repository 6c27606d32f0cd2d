public import RoomCore
internal import Synchronization

/// Tables for records, beside those for rooms.
///
/// SQL is written once for both engines, so it only uses what both support: the types `int8` and `text`, parameters
/// `$1`, `$2`, …, `ON CONFLICT`, `RETURNING`, and row comparisons. `$` may only begin a parameter. Text is sorted by
/// the database's own rules.
public protocol RecordStore: CrashStore {
  /// Runs `body` on a consistent snapshot.
  ///
  /// - Throws: `StoreError`, or an error of `body`.
  func readRecords<Value: Sendable>(
    _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
  ) async throws -> Value

  /// The same for a `body` that runs a single statement, which needs no transaction. Reads that it has expected are
  /// fetched with that statement. If they are too many or too large for that, they may see later states.
  func readWithOneStatement<Value: Sendable>(
    _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
  ) async throws -> Value

  /// Runs `body` in a serializable transaction, which is on disk when this returns. If it throws, nothing is written.
  /// `body` may run more than once, so it must have no other effects.
  ///
  /// - Throws: `StoreError`, or an error of `body`. After `.unavailable` it is unknown whether the transaction was
  ///   committed.
  func writeRecords<Value: Sendable>(
    _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
  ) async throws -> Value

  /// The same for a tenant's rows. Transactions of one tenant run one after another, in all processes, so they do not
  /// abort each other. Against other transactions only the rows that both change are protected.
  func writeRecords<Value: Sendable>(
    inTurnOf tenant: TenantID, _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
  ) async throws -> Value

  /// Runs a `body` with a single statement, which needs no transaction. If the statement waits for a row that another
  /// transaction changes, it checks its conditions against the new row.
  func writeWithOneStatement<Value: Sendable>(
    _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
  ) async throws -> Value

  /// The same for what is written again soon, so that nobody misses it after a failover.
  func writeDisposable(_ body: @escaping @Sendable (any RecordTransaction) throws -> Void) async throws
}

extension RecordStore {
  public func writeDisposable(_ body: @escaping @Sendable (any RecordTransaction) throws -> Void) async throws {
    try await writeWithOneStatement(body)
  }

  public func readWithOneStatement<Value: Sendable>(
    _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
  ) async throws -> Value { try await readRecords(body) }

  public func writeRecords<Value: Sendable>(
    inTurnOf tenant: TenantID, _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
  ) async throws -> Value { try await writeRecords(body) }

  public func writeWithOneStatement<Value: Sendable>(
    _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
  ) async throws -> Value { try await writeRecords(body) }
}

/// A transaction, valid during its body only.
public protocol RecordTransaction {
  /// - Returns: the resulting rows.
  func execute(_ sql: String, _ parameters: [RecordValue]) throws -> [RecordRow]

  /// Runs a write with `RETURNING`, and a second one if it has changed a row. Together they count as one statement, so the
  /// second must not read the first one's table.
  func execute(_ sql: String, _ parameters: [RecordValue], ifChanged next: DependentWrite) throws -> [RecordRow]

  /// A query for the columns of all tables: `table_name`, `column_name`, `is_integer`, and `key_place`, which is the
  /// position in the primary key or 0.
  var catalog: String { get }

  /// Names reads that will probably follow, so that a store across a network fetches them with the next one. It
  /// changes no result.
  ///
  ///     try records.expect { _ = try ($0.menu(tenant), $0.settings(of: tenant)) }
  ///
  /// - Parameter reads: may be called with a transaction that notes its statements and has no rows.
  func expect(_ reads: (any RecordTransaction) throws -> Void) throws

  /// `IN (subquery)`, in a form for which the engine looks up each value in an index, whatever its statistics say.
  func indexedIn(_ subquery: String) -> String

  /// Sets the `check` that runs before each read across a network. The statement that needs the read throws its error,
  /// and the body must pass that on.
  func beforeEachRoundTrip(_ check: @escaping () throws -> Void)
}

/// A write that only takes place if the one before it has changed a row.
public struct DependentWrite {
  /// Gets a condition for its `WHERE`.
  let sql: (_ condition: String) -> String
  let parameters: [RecordValue]

  package init(_ parameters: any ColumnValue..., sql: @escaping (_ condition: String) -> String) {
    (self.sql, self.parameters) = (sql, parameters.map { $0.stored })
  }
}

extension RecordTransaction {
  public func execute(_ sql: String, _ parameters: [RecordValue], ifChanged next: DependentWrite) throws -> [RecordRow]
  {
    let rows = try execute(sql, parameters)
    if !rows.isEmpty { _ = try execute(next.sql("true"), next.parameters) }
    return rows
  }

  public func expect(_ reads: (any RecordTransaction) throws -> Void) throws {}

  public func indexedIn(_ subquery: String) -> String { "IN (\(subquery))" }

  public func beforeEachRoundTrip(_ check: @escaping () throws -> Void) {}

  @discardableResult
  package func run(_ sql: String, _ parameters: any ColumnValue...) throws -> [RecordRow] {
    try run(sql, with: parameters)
  }

  @discardableResult
  package func run(_ sql: String, with parameters: [any ColumnValue]) throws -> [RecordRow] {
    try execute(sql, parameters.map { $0.stored })
  }

  /// The result of a statement with one column.
  package func values<Value: ColumnValue>(
    _: Value.Type, _ sql: String, _ parameters: any ColumnValue...
  ) throws -> [Value] { try run(sql, with: parameters).map { try $0.only() } }

  /// The same for its first row; nil if there is none, or for NULL.
  package func first<Value: ColumnValue>(
    _: Value.Type, _ sql: String, _ parameters: any ColumnValue...
  ) throws -> Value? { try run(sql, with: parameters).first.flatMap { try $0.only() as Value? } }
}

/// Keeps an error of the caller's body, because the engines only pass on errors of the store. It counts only if the
/// call ends with it, as the transaction may have been repeated.
final class RecordBody<Value: Sendable>: Sendable {
  private let body: @Sendable (any RecordTransaction) throws -> Value
  private let thrown = Mutex<(any Error)?>(nil)

  init(_ body: @escaping @Sendable (any RecordTransaction) throws -> Value) { self.body = body }

  /// - Parameter isStores: whether an error is the engine's own and must be passed on.
  func run(_ transaction: any RecordTransaction, isStores: (any Error) -> Bool) throws -> Value {
    thrown.withLock { $0 = nil }
    do {
      return try body(transaction)
    } catch {
      if error is StoreError || isStores(error) { throw error }
      thrown.withLock { $0 = error }
      throw Self.placeholder
    }
  }

  private static var placeholder: StoreError { .refused("the caller's own reason") }

  /// The error to throw when the store has thrown `error`.
  func error(instead error: StoreError) -> any Error {
    error == Self.placeholder ? thrown.withLock { $0 } ?? error : error
  }
}
