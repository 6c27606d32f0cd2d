import Foundation
import RoomCore
import StoreTesting
import TestSupport
import Testing

@testable import Store

@Suite("What PostgreSQL is left with after a fault", .serialized, .timeLimit(.minutes(10)))
struct PostgresHealingTests {
  private let database: TestDatabase
  private let raw: RawPostgres
  private let a = room("a")

  init() async throws {
    database = try await TestDatabase(on: .shared())
    raw = try RawPostgres(database.url)
  }

  private func open(
    as role: String = "stonepot", _ change: (inout PostgresConfiguration) -> Void = { _ in }
  ) async throws -> PostgresStore {
    var configuration = PostgresConfiguration.patient(database.url.replacing("user=stonepot", with: "user=\(role)"))
    change(&configuration)
    return try await PostgresStore.open(configuration)
  }

  private func sessions(where condition: String = "true") throws -> [String] {
    try raw.query(
      """
      SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'stonepot' AND \(condition)
      """)
  }

  // MARK: Dead sessions

  @Test func theServerEndsASilentSessionWithItsLocks() async throws {
    try await open().close()
    var configuration = PostgresConfiguration.patient(database.url)
    configuration.idleTimeout = .seconds(1)
    var silent: PostgresConnection?
    // The timeout may also end the set-up on a busy machine.
    try await eventually("a lock") {
      silent = try? PostgresDatabase.connect(configuration).connection
      return (try? silent?.run("SELECT pg_advisory_lock(7)")) != nil
    }
    try await eventually("the lock to be free") { try raw.query("SELECT pg_try_advisory_lock(7)") == ["t"] }
    withExtendedLifetime(silent) {}
  }

  @Test func idleConnectionsArePingedAndAnUnusedWriterIsClosed() async throws {
    let store = try await open { ($0.idleTimeout, $0.sessions) = (.seconds(3), 1) }
    try await eventually("a ping, and no other session") {
      if try sessions().count < 1 { try await store.checkHealth() }
      return try sessions(where: "query = 'SELECT 1'").count == 1 && sessions().count == 1
    }
    await store.close()
  }

  @Test func aSessionThatStallsInAPipelineIsEndedByAnotherProcess() async throws {
    let stalled = try ["stonepot", "psql"].map { try RawPostgres(database.url + "&application_name=\($0)") }
    try stalled[1].beginPipeline("SELECT pg_advisory_lock(8)")
    try stalled[0].beginPipeline("SELECT pg_advisory_lock(7)")
    func locks() throws -> [String] {
      try raw.query(
        """
        SELECT objid FROM pg_locks l JOIN pg_database d ON d.oid = l.database
        WHERE locktype = 'advisory' AND objid < 9 AND datname = current_database() ORDER BY 1
        """)
    }
    try await eventually("both locks") { try locks() == ["7", "8"] }
    let store = try await open { ($0.idleTimeout, $0.markInterval) = (.seconds(3), .seconds(1)) }
    try await eventually("only another application's lock") { try locks() == ["8"] }
    await store.close()
    withExtendedLifetime(stalled) {}
  }

  @Test(arguments: ["t", "another"] as [TenantID])
  func aProcessThatHangsInATenantsTurnIsEndedByTheNextOne(tenant: TenantID) async throws {
    let (hanging, unrelated) = (try RawPostgres(database.url), try RawPostgres(database.url))
    let lock = try #require(PostgresBeginning.turn(of: tenant).lock)
    try unrelated.query("SELECT pg_advisory_lock(\(lock ^ 1))")
    try hanging.query("SELECT pg_advisory_lock(\(lock))")
    var opened: PostgresStore?
    // Each step is repeated, because it may take longer than this on a busy machine.
    try await eventually("a store") {
      opened = try? await open { $0.answerTimeout = .seconds(2) }
      return opened != nil
    }
    let store = try #require(opened)
    try await eventually("the turn") { (try? await store.writeRecords(inTurnOf: tenant) { _ in true }) == true }
    #expect(try raw.query("SELECT pg_try_advisory_lock(\(lock ^ 1))") == ["f"])
    await store.close()
    withExtendedLifetime((hanging, unrelated)) {}
  }

  @Test func commitsCountAsFailingWhileOnlySmallStatementsArrive() async throws {
    let server = try await PostgresServer.shared()
    let proxy = try await DroppingProxy(before: server)
    var configuration = PostgresConfiguration.patient(database.url.replacing(server.directory, with: proxy.directory))
    (configuration.commitsRooms, configuration.patience) = (true, .zero)
    let store = try await PostgresStore.open(configuration)
    var writer = Writer(store)
    try await writer.claim(a)
    try proxy.drop(above: 8000)
    #expect(await writer.commit(a, 1, text: "[\"\(String(repeating: "x", count: 30_000))\"]") != .committed)
    let before = store.statistics.reconnects
    try await eventually("three probes that fail") { store.statistics.reconnects >= before + 3 }
    #expect(store.statistics.commitFailure != nil)
    try proxy.drop(above: .max)
    try await eventually("commits to work") { store.statistics.commitFailure == nil }
    await store.close()
  }

  // MARK: A full server

  /// Lets the role open no further connection, and ends the one for commits.
  private func openAndLoseWriter(
    as role: String, poolSize: Int, patience: Duration
  ) async throws -> (PostgresStore, Writer) {
    try raw.query("CREATE ROLE \(role) LOGIN IN ROLE stonepot")
    let store = try await open(as: role) { ($0.sessions, $0.commitsRooms, $0.patience) = (poolSize, true, patience) }
    let pid = try #require(try sessions().first)
    var writer = Writer(store)
    try await writer.claim(a)
    try raw.query("SELECT pg_advisory_lock(7)")
    try await withThrowingTaskGroup(of: Void.self) { group in
      for _ in 0..<poolSize {
        group.addTask {
          try await store.records(.urgentRead) { connection, _ in
            _ = try connection.run("SELECT pg_advisory_xact_lock_shared(7)")
          }
        }
      }
      try await eventually("a whole pool") { try sessions(where: "wait_event = 'advisory'").count == poolSize }
      try raw.query("SELECT pg_advisory_unlock(7)")
      try await group.waitForAll()
    }
    try raw.query("ALTER ROLE \(role) CONNECTION LIMIT 1")
    try raw.query("SELECT pg_terminate_backend(\(pid), 60000)")
    return (store, writer)
  }

  @Test func commitsTakeAConnectionFromThePool() async throws {
    let (store, writer) = try await openAndLoseWriter(as: "takes", poolSize: 2, patience: .seconds(100))
    #expect(await writer.commit(a, 1) == .committed)
    #expect(try await store.load(a)?.head == SequenceNumber(1))
    #expect(try sessions().count == 2)
    await store.close()
  }

  @Test func aNodeThatCannotCommitStopsItsHeartbeatUntilItCan() async throws {
    let (store, writer) = try await openAndLoseWriter(as: "yields", poolSize: 1, patience: .zero)
    #expect(await writer.commit(a, 1) != .committed)
    try await eventually("the failure") { store.statistics.commitFailure?.message.contains("too many") == true }
    await #expect(throws: StoreError.self) { try await store.beat(NodeID("a"), address: "", pid: 1) }
    await #expect(throws: StoreError.self) { try await store.claim([], for: NodeID("a")) }
    try raw.query("ALTER ROLE yields CONNECTION LIMIT -1")
    try await eventually("a heartbeat without a commit") {
      (try? await store.beat(NodeID("a"), address: "", pid: 1)) != nil
    }
    await store.close()
  }

  // MARK: Sequences

  @Test(arguments: [false, true])
  func sequencesThatAreBehindAreFoundAndRepaired(byRestart: Bool) async throws {
    let store = try await open()
    var writer = Writer(store)
    try await writer.claim(Slot.all)
    #expect(await writer.commit(a, 1) == .committed)
    try raw.query("INSERT INTO outbox (room, sequence, at, text) VALUES ('a', 1, 1, '')")
    #expect(try await store.tablesWithLaggingSequences() == [])
    try raw.query("ALTER TABLE rooms ALTER id RESTART; ALTER TABLE outbox ALTER id RESTART")
    try await open { $0.migrates = false }.close()
    #expect(try await store.tablesWithLaggingSequences() == ["rooms", "outbox"])
    if byRestart { try await open().close() } else { #expect(await writer.commit(room("b"), 1) == .committed) }
    #expect(try await store.tablesWithLaggingSequences() == [])
    await store.close()
  }

  // MARK: Clocks

  @Test func aProcessThatStartsDaysAheadUsesTheTimeOfTheOthers() async throws {
    func clock(daysAhead: Double) -> CheckedClock {
      CheckedClock { Timestamp(millis: Int64((Date().timeIntervalSince1970 + daysAhead * 86400) * 1000)) }
    }
    let (right, wrong) = (clock(daysAhead: 0), clock(daysAhead: 2))
    try await open { $0.clock = right }.close()
    let store = try await open { $0.clock = wrong }
    #expect(abs(wrong.now().millis - right.now().millis) < 3_600_000)
    #expect(try #require(store.statistics.clockOffset) > .seconds(86400))
    await store.close()
  }
}
