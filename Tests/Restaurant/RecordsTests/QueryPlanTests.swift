import RoomCore
import Store
import StoreTesting
import Synchronization
import Testing

@testable import Orders
@testable import RecordCore

@Suite("Plans of statements", .timeLimit(.minutes(10)))
struct QueryPlanTests {
  @Test(
    "the store of the tests finds statements that read a table or all of a tenant's rows",
    arguments: [
      ("SELECT id FROM orders WHERE total = $1", true),
      ("SELECT id FROM orders WHERE tenant = $1", true),
      ("SELECT id FROM orders WHERE tenant = $1 ORDER BY total LIMIT 5", true),
      ("SELECT max(number) FROM events WHERE $1 = $1", true),
      ("SELECT id FROM orders WHERE tenant = $1 AND status = 'ready' ORDER BY created_at LIMIT 5", false),
      ("SELECT id FROM orders WHERE tenant = $1 AND phone = '1'", false),
    ])
  func watching(sql: String, readsMuch: Bool) async throws {
    final class Reports: Sendable {
      let all = Mutex<[String]>([])
    }
    let (harness, reports) = (try await DirectoryHarness(.sqlite), Reports())
    let store = WatchedPlans(harness.store) { report in reports.all.withLock { $0.append(report) } }
    _ = try await store.readRecords { try $0.run(sql, "t") }
    #expect(reports.all.withLock { $0.count } == (readsMuch ? 1 : 0))
    await harness.store.close()
  }

  @Test("a room's reports are found by index, even if the plan is older than the backlog of other rooms")
  func reportsInBacklog() async throws {
    let harness = try await DirectoryHarness(.postgres)
    let room = try #require(RoomID("room7"))
    let rowsRead = try await harness.store.writeRecords(inTurnOf: "t") { records in
      let turn = TenantTurn("t", in: records, sharedBodies: FeatureLevelCache(.sharedEventBodies))
      _ = try turn.reports(of: [room], limit: 10)
      try turn.run(
        "INSERT INTO outbox (room, sequence, at, text) SELECT 'room' || i, 1, 0, '' FROM generate_series(1, 2000) i")
      _ = try turn.reports(of: [room], limit: 10)
      return try turn.first(
        Int.self, "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables WHERE relname = 'outbox'")
    }
    #expect(rowsRead == 1)
    await harness.store.close()
  }

  @Test("a customer's part in orders, and the last event, are found by index", arguments: Engine.allCases)
  func manyRows(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    let numbers = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 5000)"
    try await harness.store.writeRecords { records in
      try records.run(
        """
        INSERT INTO orders (
          id, tenant, phone, order_type, currency, items, total, status, status_updated_at, timeline, created_at,
          updated_at, version, collaborative_order)
        \(numbers) SELECT 'o' || i, 't', 'p' || i, '', '', '', 0, 'ready', i, '', i, i, 1, 'c' || i FROM n
        """)
      try records.run(
        """
        INSERT INTO order_participants (collaborative_order, phone, tenant, participant, name, joined_at)
        \(numbers) SELECT 'c' || i, 'p' || i, 't', '', '', i FROM n
        """)
      try records.run(
        "INSERT INTO events (id, tenant, position, type, at, data) \(numbers) SELECT 'e' || i, 't', i, '', i, '' FROM n"
      )
      if engine == .postgres { try records.run("ANALYZE orders, order_participants, events") }
    }
    let own = OrderQueries.ofOthers.replacing("$1", with: "'t'").replacing("$2", with: "'p7'")
      .replacing("$3", with: "9000").replacing("$4", with: "''")
    let news = EventQueries.withNews.replacing("$1", with: "'\(RowList([["t", "e1"]]).text)'")
    for (sql, index) in [(own, "orders_by_collaborative_order"), (news, "events_by_position")] {
      let explained = (engine == .sqlite ? "EXPLAIN QUERY PLAN " : "EXPLAIN ") + sql
      let plan = try await harness.store.readRecords { records in
        try records.run(explained).map { $0.values.compactMap(\.text).joined() }.joined(separator: "\n")
      }
      #expect(plan.contains(index) && !plan.contains("Seq Scan"), "\(plan)")
    }
    await harness.store.close()
  }
}
