import Foundation
import RoomCore
import StoreTesting
import Synchronization
import TestSupport
import Testing

@testable import Store

/// Which databases are opened and which are refused, and how a database's history is recognised.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct PostgresOpeningTests {
  let server: PostgresServer
  private let database: TestDatabase
  var url: String { database.url }

  init() async throws {
    server = try await PostgresServer.shared()
    database = try TestDatabase(on: server)
  }

  func open(
    _ url: String? = nil, _ change: (inout PostgresConfiguration) -> Void = { _ in }
  ) async throws -> PostgresStore {
    var configuration = PostgresConfiguration.patient(url ?? self.url, history: "first")
    change(&configuration)
    return try await PostgresStore.open(configuration)
  }

  func expectRefused(
    _ words: String..., url: String? = nil, _ change: (inout PostgresConfiguration) -> Void = { _ in },
    sourceLocation: SourceLocation = #_sourceLocation
  ) async {
    await #expect(sourceLocation: sourceLocation) {
      try await open(url, change).close()
    } throws: { error in
      guard case .refused(let message) = error as? StoreError else { return false }
      return words.allSatisfy(message.contains)
    }
  }

  @Test func anothersStoreIsRefused() async throws {
    await expectRefused("no Stonepot store") { $0.migrates = false }
    try await open { $0.cluster = "kitchen" }.close()
    await expectRefused("kitchen", "stonepot")
    let again = try await open {
      $0.cluster = "kitchen"
      $0.history = "another"
    }
    #expect(again.identity == StoreIdentity(cluster: "kitchen", history: "first"))
    await again.close()
    try RawPostgres(url).query("UPDATE meta SET value = '512' WHERE key = 'slots'")
    await expectRefused("512", "1024") { $0.cluster = "kitchen" }
  }

  @Test func severalMayMakeTheSameStoreAtOnce() async throws {
    let histories = try await withThrowingTaskGroup(of: String.self) { group in
      for number in 0..<6 {
        group.addTask {
          let store = try await open { $0.history = "\(number)" }
          try await store.checkHealth()
          await store.close()
          return store.identity.history
        }
      }
      return try await group.reduce(into: Set()) { $0.insert($1) }
    }
    #expect(histories.count == 1)
  }

  @Test func anOlderStoreIsBroughtUpAndANewerOneRefused() async throws {
    try await open().close()
    let step = (number: 3, sql: "CREATE TABLE extra (x int); INSERT INTO extra VALUES (7)")
    await expectRefused("older schema 2") {
      $0.extraMigrations = [step]
      $0.migrates = false
    }
    let broken = (number: 4, sql: "CREATE TABLE half (x int); nonsense")
    await #expect(throws: StoreError.self) { try await open { $0.extraMigrations = [step, broken] } }
    let raw = try RawPostgres(url)
    #expect(try raw.query("SELECT to_regclass('stonepot.half')") == ["NULL"])
    #expect(try raw.query("SELECT x FROM extra") == ["7"])
    try await open { $0.extraMigrations = [step] }.close()
    await expectRefused("schema 3", "newer program")
  }

  @Test func aDatabaseThatCannotHoldAllNamesIsRefused() async throws {
    let admin = try RawPostgres(server.url(of: "postgres"))
    for encoding in ["LATIN1", "SQL_ASCII"] {
      let name = "old_\(encoding.lowercased())"
      try admin.query("CREATE DATABASE \(name) ENCODING '\(encoding)' LOCALE 'C' TEMPLATE template0")
      await expectRefused(encoding, "ENCODING 'UTF8'", url: server.url(of: name))
      #expect(try RawPostgres(server.url(of: name)).query("SELECT to_regnamespace('stonepot')") == ["NULL"])
    }
  }

  /// A pooler lends one server session to several clients. Two statements with the same name would be confused there.
  @Test func statementsAreNamedByTheirTexts() {
    let (one, same, other) = (
      PostgresStatement("a", "SELECT 1"), PostgresStatement("a", "SELECT 1"), PostgresStatement("a", "SELECT 2")
    )
    #expect(one.name == same.name && one.name != other.name)
    #expect(PostgresFailure(state: "42P05", message: "", isConnectionLost: false).spoilsConnection)
  }

  @Test(.enabled(if: Pooler.isInstalled)) func aPoolerMustKeepSessions() async throws {
    try await open().close()
    let name = String(url.dropFirst("postgres:///".count).prefix { $0 != "?" })
    let lending = try await Pooler(before: server, mode: "transaction")
    await expectRefused("pool_mode = session", url: lending.url(of: name))
    let keeping = try await Pooler(before: server, mode: "session")
    let store = try await open(keeping.url(of: name))
    try await store.checkHealth()
    #expect(store.identity.history == "first")
    await store.close()
  }

  @Test func aRoleNeedsOnlyItsSchema() async throws {
    try RawPostgres(url).query(
      """
      CREATE ROLE managed LOGIN; CREATE SCHEMA stonepot AUTHORIZATION managed;
      REVOKE EXECUTE ON FUNCTION pg_current_wal_lsn, pg_control_system, pg_stat_get_wal_senders FROM PUBLIC
      """)
    for history in ["first", "second"] {
      let store = try await open(url.replacing("user=stonepot", with: "user=managed")) { $0.history = history }
      let limitation = try await store.records(.urgentWrite) { connection, history in
        try history.mark(on: connection)
        return connection.server.limitation(cluster: "stonepot")
      }
      #expect(store.identity.history == "first" && limitation?.contains("cannot be detected") == true)
      await store.close()
    }
  }

  @Test func aStatementThatTimesOutEndsInTheServerToo() async throws {
    let store = try await open { $0.answerTimeout = .seconds(5) }
    await #expect(throws: StoreError.self) {
      try await store.writeWithOneStatement { try $0.run("SELECT 1 FROM pg_sleep(3000)") }
    }
    try await eventually("its end") {
      try RawPostgres(url).query(
        "SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'PgSleep'"
      ).isEmpty
    }
    await store.close()
  }

  @Test func aServerThatAnyRoleMayAskSaysWhichItIs() async throws {
    let raw = try RawPostgres(url)
    try raw.query("CREATE ROLE guest LOGIN")
    let name = String(url.dropFirst("postgres:///".count).prefix { $0 != "?" })
    try raw.query("GRANT CREATE ON DATABASE \(name) TO guest")
    try await open(url.replacing("user=stonepot", with: "user=guest")).close()
    let system = try raw.query("SELECT system_identifier FROM pg_control_system()")[0]
    #expect(try raw.query("SELECT value FROM meta WHERE key = 'origin'")[0].hasPrefix("\(system)/"))
  }

  @Test func aServerAtALowerTimelineFollowsOnlyIfItIsAnother() {
    let old = PostgresTimeline(system: "a", number: 2)
    #expect(!PostgresTimeline(system: "a", number: 1).mayFollow(old))
    #expect(PostgresTimeline(system: "a", number: 3).mayFollow(old))
    #expect(PostgresTimeline(system: "b", number: 1).mayFollow(old))
  }

  @Test func aServerThatIsNotThereIsSaidToBeUnavailable() async throws {
    await #expect {
      try await open("postgres:///none?host=/nowhere")
    } throws: { error in
      guard case .unavailable(let message) = error as? StoreError else { return false }
      return message.contains("/nowhere")
    }
  }

  @Test func nodesThatSaidNothingForDaysAreForgotten() async throws {
    let store = try await open()
    for name in ["old", "older", "new"] { try await store.beat(NodeID(name), address: name, pid: 1) }
    let raw = try RawPostgres(url)
    try raw.query("UPDATE heartbeats SET at = at - 6 * 86400e6 WHERE name = 'old'")
    try raw.query("UPDATE heartbeats SET at = at - 8 * 86400e6 WHERE name = 'older'")
    try raw.query("UPDATE nodes SET heartbeat = heartbeat - interval '8 days'")
    try await store.beat(NodeID("new"), address: "new", pid: 1)
    let nodes = try await store.nodes()
    #expect(nodes.map(\.node.name) == ["new", "old"])
    #expect(nodes[1].age >= .seconds(6 * 86400))
    #expect(try raw.query("SELECT name FROM heartbeats WHERE kind = 'node' ORDER BY 1") == ["new", "old"])
    await store.close()
  }

  @Test(
    "slots are read again after a failover has taken them back, and while an earlier release may change them",
    arguments: [
      "UPDATE meta SET key = key || '.' WHERE key LIKE 'slots %'",
      "UPDATE meta SET value = '1' WHERE key = 'feature_level'",
    ])
  func slotsAreReadAgain(cause: String) async throws {
    let store = try await open()
    _ = try await store.claim([1, 2].map { SlotClaim(slot: Slot($0), expected: .zero) }, for: NodeID("a"))
    var expected = try await store.slots()
    // The numbers of owners and the sums of epochs stay the same.
    for (epochs, owner) in [([1, 1], "b"), ([0, 2], "b")] as [([Int64], String)] {
      for (slot, epoch) in zip([1, 2], epochs) {
        try RawPostgres(url).query("UPDATE slots SET epoch = \(epoch), owner = '\(owner)' WHERE slot = \(slot)")
        expected[slot] = SlotRecord(slot: Slot(slot), epoch: Epoch(epoch), owner: NodeID(owner))
      }
      try RawPostgres(url).query(cause)
      #expect(try await store.slots() == expected)
    }
    await store.close()
  }

  @Test func claimsAndReleasesOfOthersReplaceTheToken() async throws {
    let (reader, writer) = try await (open(), open())
    for epoch: Int64 in 0..<3 {
      let won = try await writer.claim([SlotClaim(slot: Slot(1), expected: Epoch(epoch))], for: NodeID("a"))
      #expect(try await reader.slots()[1].owner == NodeID("a"))
      try await writer.release(won)
      #expect(try await reader.slots()[1].owner == nil)
    }
    #expect(try RawPostgres(url).query("SELECT key FROM meta WHERE key LIKE 'slots %'").count == 1)
    for store in [reader, writer] { await store.close() }
  }

  @Test func aFullServerIsUsedWithTheConnectionsThatThereAre() async throws {
    let raw = try RawPostgres(url)
    try raw.query("CREATE ROLE modest LOGIN CONNECTION LIMIT 2")
    let name = String(url.dropFirst("postgres:///".count).prefix { $0 != "?" })
    try raw.query("GRANT CREATE ON DATABASE \(name) TO modest")
    let store = try await open(url.replacing("user=stonepot", with: "user=modest")) {
      $0.connectTimeout = .seconds(100)
    }
    try await store.checkHealth()
    try await withThrowingTaskGroup(of: Void.self) { group in
      for _ in 0..<10 {
        group.addTask { _ = try await store.load(room("a")) }
        group.addTask { try await store.checkHealth() }
      }
      try await group.waitForAll()
    }
    await store.close()
  }

  // MARK: History

  /// A restored dump has a new table, even if the content is the same.
  @Test func aDumpThatWasLoadedHasANewHistory() async throws {
    try await open().close()
    let raw = try RawPostgres(url)
    for sql in [
      "CREATE TABLE loaded (LIKE meta INCLUDING ALL)", "INSERT INTO loaded SELECT * FROM meta", "DROP TABLE meta",
      "ALTER TABLE loaded RENAME TO meta",
    ] { try raw.query(sql) }
    for next in ["second", "third"] {
      let store = try await open { $0.history = next }
      #expect(store.identity.history == "second")
      await store.close()
    }
    // A database of an earlier version has no origin. It keeps its history.
    try raw.query("DELETE FROM meta WHERE key = 'origin'")
    let store = try await open { $0.history = "fourth" }
    #expect(store.identity.history == "second")
    await store.close()
  }

  /// Changes the stored timeline, so that the store sees a new one, as after the promotion of a standby.
  ///
  /// The store must have one session: another that is still connecting would store the real timeline again.
  private func failOver(_ raw: RawPostgres) throws {
    try raw.query("UPDATE meta SET value = '0' WHERE key = 'timeline'")
    try raw.query(
      """
      SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity
      WHERE datname = current_database() AND application_name = 'stonepot'
      """)
  }

  private func mark(_ store: PostgresStore) async throws {
    try await store.records(.urgentWrite) { connection, history in try history.mark(on: connection) }
  }

  private func writeRecord(to store: PostgresStore) async throws {
    _ = try await store.writeRecords { try $0.run("UPDATE meta SET value = '7' WHERE key = 'probe'") }
  }

  @Test func aMarkIsAWitnessOfAllThatWasToldBeforeIt() async throws {
    let store = try await open { $0.sessions = 1 }
    let a = room("a")
    let raw = try RawPostgres(url)
    func historyAfterFailover() async throws -> String {
      try failOver(raw)
      try await store.checkHealth()
      return store.identity.history
    }
    #expect(try await historyAfterFailover() == "first.1", "nobody can tell what was there")
    try await writeRecord(to: store)
    try await mark(store)
    #expect(try await historyAfterFailover() == "first.1")

    // A missing journal was deleted or trimmed, not lost, if a later mark is there.
    var writer = Writer(store)
    try await writer.claim(a)
    #expect(await writer.commit(a, 1) == .committed)
    try await mark(store)
    try raw.query("DELETE FROM journal")
    #expect(try await historyAfterFailover() == "first.1")

    // The mark does not cover commits after it.
    #expect(await writer.commit(a, 1) == .committed)
    try raw.query("DELETE FROM journal")
    #expect(try await historyAfterFailover() == "first.2")
    try await mark(store)
    try raw.query("UPDATE heartbeats SET at = at - 1 WHERE kind = 'mark'")
    #expect(try await historyAfterFailover() == "first.3")

    // The epoch of a claim may be lost even if all earlier commits are there.
    #expect(await writer.commit(a, 1) == .committed)
    #expect(try await historyAfterFailover() == "first.3")
    try await writer.claim(a)
    #expect(try await historyAfterFailover() == "first.4")
    #expect(await writer.commit(a, 2) == .committed)
    #expect(try await historyAfterFailover() == "first.4")

    // The database was rewound to before the start of that history.
    try raw.query("UPDATE meta SET value = 'first.2' WHERE key = 'history'")
    #expect(try await historyAfterFailover() == "first.5")

    // Without a synchronous standby, nothing shows that a record after the last witness has arrived.
    try await mark(store)
    #expect(await writer.commit(a, 3) == .committed)
    try await writeRecord(to: store)
    #expect(try await historyAfterFailover() == "first.6")
    await store.close()
  }

  @Test func aStoreThatLostWhatItToldGetsANewHistoryAndAllNodesHearOfIt() async throws {
    let heard = Mutex([[String]](repeating: [], count: 2))
    try await open().close()
    let stores = try await [
      open {
        $0.history = "second"
        $0.sessions = 1
        $0.historyChanged = { identity in heard.withLock { $0[0].append(identity.history) } }
      },
      open {
        $0.history = "third"
        $0.sessions = 1
        $0.historyChanged = { identity in heard.withLock { $0[1].append(identity.history) } }
      },
    ]
    let a = room("a")
    var writer = Writer(stores[0])
    try await writer.claim(a)
    #expect(await writer.commit(a, 1) == .committed)
    #expect(await writer.commit(a, 2) == .committed)
    let raw = try RawPostgres(url)
    try failOver(raw)
    #expect(await writer.commit(a, 3) == .committed)
    #expect(stores.map(\.identity.history) == ["first", "first"], "nothing was lost")
    #expect(try raw.query("SELECT value FROM meta WHERE key = 'timeline'") == ["1"])

    try raw.query("DELETE FROM journal WHERE first = 3")
    try failOver(raw)
    #expect(await writer.commit(a, 3, text: "\"another\"") == .committed)
    #expect(stores[0].identity.history == "second")
    try await mark(stores[1])
    #expect(stores[1].identity.history == "second")
    #expect(heard.withLock { $0 } == [["second"], ["second"]])
    for store in stores { await store.close() }
  }

  @Test func theProcessThatMadeTheStoreGivesItNewHistoriesAsWell() async throws {
    let heard = Mutex<[String]>([])
    let store = try await open {
      $0.sessions = 1
      $0.historyChanged = { identity in heard.withLock { $0.append(identity.history) } }
    }
    let a = room("a")
    var writer = Writer(store)
    let raw = try RawPostgres(url)
    for number in 1...Int64(3) {
      try await writer.claim(a)
      #expect(await writer.commit(a, 1) == .committed)
      try raw.query("DELETE FROM journal")
      try failOver(raw)
      try await store.checkHealth()
      #expect(store.identity.history == "first.\(number)")
    }
    #expect(heard.withLock { $0 } == ["first.1", "first.2", "first.3"])
    await store.close()
  }

  @Test func aHotStandbyIsNotTakenAndGivesANewHistoryWhenItIsPromoted() async throws {
    let primary = try await PostgresServer()
    let url = try primary.makeDatabase()
    let name = String(url.dropFirst("postgres:///".count).prefix { $0 != "?" })
    let store = try await open(url)
    var writer = Writer(store)
    let a = room("a")
    try await writer.claim(a)
    #expect(await writer.commit(a, 1) == .committed)
    let standby = try await PostgresServer(standbyOf: primary)
    let there = standby.url(of: name)
    await #expect {
      try await open(there).close()
    } throws: { error in
      guard case .unavailable(let reason) = error as? StoreError else { return false }
      return reason.contains("hot standby")
    }
    #expect(await writer.commit(a, 2) == .committed)
    await store.close()
    let raw = try RawPostgres(there)
    try await eventually("the standby to have all") { try raw.query("SELECT count(*) FROM journal") == ["2"] }
    await primary.stop()
    #expect(try raw.query("SELECT pg_promote()") == ["t"])
    let promoted = try await open(there) { $0.history = "second" }
    #expect(promoted.identity.history == "second")
    #expect(try await promoted.load(a)?.head == SequenceNumber(2))
    await promoted.close()
    let upgraded = try await PostgresServer()
    try RawPostgres(upgraded.url(of: "postgres")).query("CREATE DATABASE \(name) TEMPLATE template0")
    try await open(upgraded.url(of: name)) { $0.history = "fourth" }.close()
    let both = "postgres:///\(name)?host=\(standby.directory),\(upgraded.directory)&user=stonepot"
    let again = try await open(both) { $0.history = "third" }
    #expect(again.identity.history == "second")
    // A new server in its place, as after an upgrade, starts at timeline 1.
    await standby.stop()
    try await eventually("a connection to the other server") { (try? await again.checkHealth()) != nil }
    #expect(again.identity.history == "fourth")
    await again.close()
  }

  @Test func aSynchronousStandbyKeepsTheHistoryAlsoForWhoeverStartsThere() async throws {
    let old = try await PostgresServer()
    let url = try old.makeDatabase()
    let name = String(url.dropFirst("postgres:///".count).prefix { $0 != "?" })
    let new = try await PostgresServer(standbyOf: old)
    let both = "postgres:///\(name)?host=\(old.directory),\(new.directory)&user=stonepot&target_session_attrs=primary"
    let rawOld = try RawPostgres(url)
    try rawOld.query("ALTER SYSTEM SET synchronous_standby_names = '*'")
    try rawOld.query("SELECT pg_reload_conf()")
    try await eventually("a synchronous standby") {
      try rawOld.query("SELECT sync_state FROM pg_stat_replication") == ["sync"]
    }
    let gateway = try await open(both)
    try await mark(gateway)
    try await writeRecord(to: gateway)
    await old.stop()
    let raw = try RawPostgres(new.url(of: "postgres"))
    #expect(try raw.query("SELECT pg_promote()") == ["t"])
    async let starting = open(both) { $0.history = "second" }
    try await eventually("the new process to ask") {
      try raw.query("SELECT count(*) FROM pg_stat_activity WHERE application_name = 'stonepot'") != ["0"]
    }
    try await gateway.checkHealth()
    for store in [gateway, try await starting] {
      #expect(store.identity.history == "first")
      await store.close()
    }
  }

  @Test func anIdleProcessHearsOfANewHistory() async throws {
    let store = try await open { $0.markInterval = .milliseconds(10) }
    try RawPostgres(url).query("UPDATE meta SET value = 'another' WHERE key = 'history'")
    try await eventually("the new history") { store.identity.history == "another" }
    await store.close()
  }

  @Test func whatAPrimaryThatNobodyFencedAnswersCountsForNothing() async throws {
    let old = try await PostgresServer()
    let url = try old.makeDatabase()
    let name = String(url.dropFirst("postgres:///".count).prefix { $0 != "?" })
    let new = try await PostgresServer(standbyOf: old)
    let store = try await open("postgres:///\(name)?host=\(old.directory),\(new.directory)&user=stonepot")
    var writer = Writer(store)
    let a = room("a")
    try await writer.claim(a)
    #expect(await writer.commit(a, 1) == .committed)
    let rawOld = try RawPostgres(url)
    try await eventually("the standby to have all") {
      try rawOld.query("SELECT count(*) FROM pg_stat_replication WHERE replay_lsn = pg_current_wal_lsn()") == ["1"]
    }
    let rawNew = try RawPostgres(new.url(of: name))
    #expect(try rawNew.query("SELECT first FROM journal") == ["1"])

    // New connections to the old server fail. Existing ones continue.
    try FileManager.default.removeItem(atPath: old.directory + "/.s.PGSQL.5432")
    #expect(try rawNew.query("SELECT pg_promote()") == ["t"])
    try rawOld.query(
      """
      SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity
      WHERE datname = current_database() AND application_name = 'stonepot'
        AND query NOT LIKE '%INSERT INTO journal%'
      """)
    try await store.checkHealth()
    #expect(await writer.commit(a, 2) == .committed)
    #expect(try rawNew.query("SELECT first FROM journal ORDER BY first") == ["1", "2"])
    #expect(try rawOld.query("SELECT first FROM journal") == ["1"])
    #expect(store.identity.history == "first")
    await store.close()
  }
}
