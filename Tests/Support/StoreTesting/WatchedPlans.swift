package import RoomCore
package import Store
import Synchronization
import Testing

/// A store that fails the running test if a statement reads a whole table, or all of a tenant's rows.
///
/// The records of test servers, nodes and directories use it, so a new statement is checked by the first test that runs
/// it. It asks SQLite, whose plans do not depend on the rows: the store collects no statistics.
package struct WatchedPlans: RecordStore {
  private let store: any RecordStore
  private let report: @Sendable (String) -> Void

  package init(_ store: any RecordStore, report: @escaping @Sendable (String) -> Void = { Issue.record("\($0)") }) {
    self.store = store
    self.report = report
  }

  package func readRecords<Value: Sendable>(
    _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
  ) async throws -> Value {
    let findings = Findings()
    defer { findings.all.withLock { $0 }.forEach(report) }
    return try await store.readRecords { try body(Watched(records: $0, findings: findings)) }
  }

  package func readWithOneStatement<Value: Sendable>(
    _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
  ) async throws -> Value {
    let findings = Findings()
    defer { findings.all.withLock { $0 }.forEach(report) }
    return try await store.readWithOneStatement { try body(Watched(records: $0, findings: findings)) }
  }

  package func writeRecords<Value: Sendable>(
    _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
  ) async throws -> Value {
    let findings = Findings()
    defer { findings.all.withLock { $0 }.forEach(report) }
    return try await store.writeRecords { try body(Watched(records: $0, findings: findings)) }
  }

  package func writeRecords<Value: Sendable>(
    inTurnOf tenant: TenantID, _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
  ) async throws -> Value {
    let findings = Findings()
    defer { findings.all.withLock { $0 }.forEach(report) }
    return try await store.writeRecords(inTurnOf: tenant) { try body(Watched(records: $0, findings: findings)) }
  }

  package func writeWithOneStatement<Value: Sendable>(
    _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
  ) async throws -> Value {
    let findings = Findings()
    defer { findings.all.withLock { $0 }.forEach(report) }
    return try await store.writeWithOneStatement { try body(Watched(records: $0, findings: findings)) }
  }
}

/// Kept until the transaction has ended, because the store's threads do not know which test runs.
private final class Findings: Sendable {
  let all = Mutex<[String]>([])
}

private struct Watched: RecordTransaction {
  let records: any RecordTransaction
  let findings: Findings

  /// Each statement is checked once in a process.
  private static let seen = Mutex<Set<String>>([])

  /// Parts of the statements that have to read much.
  private static let searches = [
    // Staff search customers by any part of a name or number.
    "lower(name) LIKE $2",
    // Erasing a customer, or changing their number, finds it in the texts of others.
    "phone LIKE $2 LIMIT 2", "UNION SELECT room FROM outbox",
    // Commands of operators, and checks at the start: no request causes them.
    "AS international FROM customers", "AS total FROM customers WHERE phone LIKE", "FROM customers AS other",
    "count(*) FROM orders WHERE collaborative_order IS NOT NULL",
    // A tenant has a limited number of pictures, which are counted for a new one, and looked at once an hour.
    "AS bytes FROM pictures WHERE tenant = $1", "FROM pictures WHERE tenant = $1 AND needed_at < $2",
    // Once an hour.
    "DELETE FROM staff_sessions WHERE ended_at < $1", "DELETE FROM erased_participants WHERE erased_at < $1",
  ]

  /// They have a row for each tenant or process, a few for each tenant, or only work that waits.
  private static let shortTables: Set = [
    "tenants", "menus", "payment_settings", "payment_keys", "order_numbers", "webhook_endpoints", "staff", "processes",
    "secrets", "notices", "invoice_numbers", "voice_settings", "voice_conversations", "checklists",
    "deferred_erasures",
  ]

  /// Other indexes with a condition have only what is running or waiting.
  private static let longIndexes: Set = [
    "orders_by_collaborative_order", "events_by_number", "events_by_tenant", "payments_by_checkout",
    "payments_by_reference", "invitations_by_age", "webhook_deliveries_by_end", "collaborative_orders_by_update",
  ]

  /// Very many rows can have the same value in them.
  private static let wideColumns: Set<Substring> = ["tenant", "status", "way", "type", "kind", "provider"]

  var catalog: String { records.catalog }

  func expect(_ reads: (any RecordTransaction) throws -> Void) throws { try records.expect(reads) }

  func execute(_ sql: String, _ parameters: [RecordValue]) throws -> [RecordRow] {
    try check(sql, parameters)
    return try records.execute(sql, parameters)
  }

  func execute(_ sql: String, _ parameters: [RecordValue], ifChanged next: DependentWrite) throws -> [RecordRow] {
    try check(sql, parameters)
    return try records.execute(sql, parameters, ifChanged: next)
  }

  private func check(_ sql: String, _ parameters: [RecordValue]) throws {
    if catalog.contains("sqlite_schema"), sql != catalog, Self.seen.withLock({ $0.insert(sql).inserted }),
      !Self.searches.contains(where: { sql.contains($0) })
    {
      let plan = try records.execute("EXPLAIN QUERY PLAN \(sql)", parameters).map { try $0["detail"] as String }
      for step in plan where try readsMuch(step, of: plan, sql) {
        findings.all.withLock { $0.append("this reads too many rows (\(step)): \(sql)") }
      }
    }
  }

  /// - Parameter step: such as `SEARCH orders USING INDEX orders_by_status (tenant=? AND status=?)`.
  private func readsMuch(_ step: String, of plan: [String], _ sql: String) throws -> Bool {
    let words = step.split(separator: " ").map(String.init)
    guard words.count > 1, ["SCAN", "SEARCH"].contains(words[0]) else { return false }
    let source = words[1]
    let isResult = plan.contains("MATERIALIZE \(source)") || plan.contains("CO-ROUTINE \(source)")
    if isResult || words.contains("CONSTANT") || source.hasPrefix("(") { return false }
    // The rows of a parameter.
    if source == "json_each" { return false }
    if step.contains("AUTOMATIC") { return true }
    if step.matches(of: #/(\w+)=\?/#).contains(where: { !Self.wideColumns.contains($0.1) }) { return false }
    // A period. Pages also have a limit.
    if step.contains(#/(\w*at|day)>\? AND \1<\?/#), !sql.contains("ORDER BY") { return false }
    // The first entries of an index, in its order.
    let stopsEarly =
      (sql.contains("LIMIT") || sql.contains("SELECT max(")) && !sql.contains("LIKE")
      && !plan.contains { $0.hasSuffix("ORDER BY") }
    guard let place = words.firstIndex(of: "INDEX") else {
      return !Self.shortTables.contains(source) && !(stopsEarly && step.contains("PRIMARY KEY"))
    }
    let index = words[place + 1]
    let about = try records.run(
      "SELECT tbl_name, coalesce(sql LIKE '%WHERE%', 0) AS is_partial FROM sqlite_schema WHERE name = $1", index)[0]
    if Self.shortTables.contains(try about["tbl_name"]) { return false }
    if try about["is_partial"] as Bool, !Self.longIndexes.contains(index) { return false }
    return !stopsEarly
  }
}
