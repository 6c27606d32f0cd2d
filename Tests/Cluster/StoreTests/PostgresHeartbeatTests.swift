import RoomCore
import StoreTesting
import TestSupport
import Testing

@testable import Store

@Suite("Heartbeats in PostgreSQL", .serialized, .timeLimit(.minutes(10)))
struct PostgresHeartbeatTests {
  private let database: TestDatabase
  private let raw: RawPostgres
  private let a = NodeID("a")
  private let b = NodeID("b")
  private let hour = Duration.seconds(3600)

  init() async throws {
    database = try await TestDatabase(on: .shared())
    raw = try RawPostgres(database.url)
  }

  private func open(sessions: Int = 1) async throws -> PostgresStore {
    var configuration = PostgresConfiguration.patient(database.url)
    configuration.sessions = sessions
    return try await PostgresStore.open(configuration)
  }

  private func writeAll(_ store: PostgresStore) async throws {
    try await store.beat(a, address: "", pid: 1)
    try await store.checkHealth()
    _ = try await store.write(ProcessStats(node: a, writtenAt: Timestamp(millis: 1), text: #"{"a":"\\,"}"#), named: "a")
    try await store.records(.urgentWrite) { connection, history in
      try history.mark(on: connection)
      try PostgresDeadSessions.endStalled(on: connection, .patient(""))
      try PostgresHeartbeats.deleteOld(on: connection)
    }
  }

  /// How many buffers and index entries `body` reads. A transaction's counters are exact, unlike the server's.
  private func cost(
    on store: PostgresStore, of body: () async throws -> Void
  ) async throws -> (buffers: Int, entries: Int) {
    func counters(after sql: String) async throws -> [Int] {
      try await store.records(.load) { connection, _ in
        let result = try connection.run(
          """
          \(sql) SELECT sum(pg_stat_get_xact_blocks_fetched(oid)), sum(pg_stat_get_xact_tuples_returned(oid))
          FROM pg_class WHERE relnamespace = 'stonepot'::regnamespace
          """)
        return [0, 1].compactMap { result.asText($0).flatMap { Int($0) } }
      }
    }
    let before = try await counters(after: "BEGIN;")
    try await body()
    let after = try await counters(after: "")
    try await store.records(.load) { connection, _ in _ = try connection.run("COMMIT") }
    return (after[0] - before[0], after[1] - before[1])
  }

  @Test func oldVersionsBehindASnapshotAreNotVisited() async throws {
    let store = try await open()
    try await writeAll(store)
    let holder = try RawPostgres(database.url)
    try holder.query("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT FROM heartbeats, nodes, meta")
    try raw.query(
      """
      INSERT INTO heartbeats SELECT kind, name, at - i * 750000::int8, repeat('x', 400)
      FROM heartbeats, generate_series(1, 2000) i WHERE kind <> 'change';
      DELETE FROM heartbeats WHERE value LIKE 'x%'
      """)
    try raw.query("ANALYZE heartbeats")
    let versions = "SELECT xmin::text FROM meta ORDER BY key"
    let before = try raw.query(versions)
    let cost = try await cost(on: store) {
      try await writeAll(store)
      for limit in [hour, hour, .zero] { _ = try await store.nodes(punctualWithin: limit) }
      let stats = try await store.processStats()
      #expect(stats.mapValues(\.text) == ["a": #"{"a":"\\,"}"#])
    }
    // The table has more than 500 pages.
    #expect((1..<300).contains(cost.buffers) && cost.entries < 100, "\(cost)")
    #expect(try raw.query(versions) == before)
    try holder.query("COMMIT")
    await store.close()
  }

  @Test func aReadOfPunctualNodesDoesNotVisitEach() async throws {
    let store = try await open()
    // In the future, so that they stay punctual.
    try raw.query(
      """
      INSERT INTO nodes SELECT i, '', 1, now() FROM generate_series(1, 100) i;
      INSERT INTO heartbeats SELECT 'node', node, \(PostgresHeartbeats.now) + 3600e6 FROM nodes
      """)
    let all = try await store.nodes()
    let cost = try await cost(on: store) {
      let again = try await store.nodes(punctualWithin: .seconds(1))
      #expect(again == all && all.count == 100)
    }
    #expect(cost.entries == 1)
    await store.close()
  }

  @Test func nobodyMissesAHeartbeatWhenTheLevelRises() async throws {
    try await open().close()
    try raw.query("UPDATE meta SET value = '5' WHERE key = 'feature_level'; DROP TABLE heartbeats")
    let (first, second, reader) = try await (open(), open(), open())
    try await writeAll(first)
    try await second.beat(b, address: "", pid: 1)
    #expect(try raw.query("SELECT count(*) FROM heartbeats") == ["0"])
    _ = try await reader.slots()
    #expect(reader.statistics.featureLevel == 5)
    var last = try await reader.nodes()
    try raw.query("UPDATE meta SET value = '6' WHERE key = 'feature_level'")
    for (store, node) in [(first, a), (first, a), (second, b), (second, b)] {
      try await store.beat(node, address: "", pid: 1)
      let read = try await reader.nodes()
      #expect(read.count == 2 && zip(last, read).filter { $0.writtenAt != $1.writtenAt }.map(\.0.node) == [node])
      last = read
    }
    _ = try await reader.slots()
    #expect(reader.statistics.featureLevel == 6)
    for store in [first, second, reader] { await store.close() }
  }

  @Test(arguments: [5, 6]) func recentMarksShowAnOlderRelease(level: Int) async throws {
    try await open().close()
    try raw.query(
      "DELETE FROM meta WHERE key LIKE 'mark %'; UPDATE meta SET value = '\(level)' WHERE key = 'feature_level'")
    let store = try await open()
    try await writeAll(store)
    #expect(try await !store.isUsedByOtherRelease(within: hour * 3))
    try raw.query("INSERT INTO meta VALUES ('mark older', \(PostgresMark.time(hour * 2)))")
    #expect(try await store.isUsedByOtherRelease(within: hour * 3))
    #expect(try await !store.isUsedByOtherRelease(within: hour))
    await store.close()
  }

  @Test func aHeartbeatThatAFailoverTakesBackIsLateUntilTheNextOne() async throws {
    let store = try await open()
    func late() async throws -> [NodeID] {
      try await store.nodes(punctualWithin: hour).filter { $0.age > hour }.map(\.node)
    }
    for node in [a, b] { try await store.beat(node, address: "", pid: 1) }
    #expect(try await late() == [])
    try raw.query(
      """
      UPDATE heartbeats SET at = at - 7200e6 WHERE name = 'a';
      SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity
      WHERE datname = current_database() AND application_name = 'stonepot'
      """)
    for _ in 0..<2 { #expect(try await late() == [a]) }
    try await store.beat(a, address: "", pid: 1)
    #expect(try await late() == [])
    await store.close()
  }

  @Test func aLoadDoesNotWaitForAllUrgentCalls() async throws {
    let store = try await open()
    try raw.query("SELECT pg_advisory_lock(7)")
    let urgent = (0..<20).map { _ in
      Task {
        try await store.records(.urgentRead) { connection, _ in
          _ = try connection.run("SELECT pg_advisory_xact_lock_shared(7)")
        }
      }
    }
    try await eventually("all urgent calls") {
      try store.statistics.readDepth == urgent.count
        && raw.query("SELECT count(*) FROM pg_locks WHERE objid = 7 AND NOT granted") == ["1"]
    }
    let load = Task {
      try await store.records(.load) { _, _ in store.statistics.readDepth }
    }
    try await eventually("the load") { store.statistics.readDepth == urgent.count + 1 }
    try raw.query("SELECT pg_advisory_unlock(7)")
    #expect(try await load.value == urgent.count)
    for call in urgent { try await call.value }
    await store.close()
  }

  @Test func concurrentHeartbeatsLeaveOneRow() async throws {
    let store = try await open(sessions: 4)
    try await withThrowingTaskGroup(of: Void.self) { [a] group in
      for _ in 0..<100 { group.addTask { try await store.beat(a, address: "", pid: 1) } }
      try await group.waitForAll()
    }
    #expect(try raw.query("SELECT name FROM heartbeats WHERE kind = 'node'") == ["a"])
    await store.close()
  }
}
