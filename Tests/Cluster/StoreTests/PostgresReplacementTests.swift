import Foundation
import RoomCore
import StoreTesting
import TestSupport
import Testing

@testable import Store

@Suite("Another PostgreSQL server under a running process", .serialized, .timeLimit(.minutes(10)))
struct PostgresReplacementTests {
  private let old: PostgresServer
  private let a = room("a")

  init() async throws { old = try await PostgresServer() }

  private func open(on servers: PostgresServer..., named name: String = "first") async throws
    -> PostgresStore
  {
    let hosts = servers.map(\.directory).joined(separator: ",")
    var configuration = PostgresConfiguration.patient(
      "postgres:///postgres?host=\(hosts)&user=stonepot&target_session_attrs=primary&connect_timeout=100", history: name
    )
    configuration.sessions = 1
    configuration.failoverTimeout = .zero
    let store = try await PostgresStore.open(configuration)
    try await mark(store)
    return store
  }

  private func mark(_ store: PostgresStore) async throws {
    try await store.records(.urgentWrite) { connection, history in try history.mark(on: connection) }
  }

  private func query(_ server: PostgresServer, _ sql: String) throws -> [String] {
    try RawPostgres(server.url(of: "postgres")).query(sql)
  }

  private func commit(_ number: Int64, to store: PostgresStore) async throws {
    var writer = Writer(store)
    try await writer.claim(a)
    #expect(await writer.commit(a, number) == .committed)
  }

  /// Also ends the connections to the old server.
  private func promote(_ standby: PostgresServer) async throws {
    try await eventually("the standby to have all") {
      try query(old, "SELECT count(*) FROM pg_stat_replication WHERE replay_lsn = pg_current_wal_lsn()") == ["1"]
    }
    #expect(try query(standby, "SELECT pg_promote()") == ["t"])
    _ = try query(
      old, "SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE application_name = 'stonepot'")
  }

  @Test func aDiskSnapshotThatComesBackIsALoss() async throws {
    let store = try await open(on: old)
    await old.stop()
    try await old.start()
    try await commit(1, to: store)
    #expect(store.statistics.historyChanges == 0, "a crash loses nothing")
    try await old.perform(.snapshot)
    try await commit(2, to: store)
    try await mark(store)
    try await old.perform(.restore)
    #expect(try await store.load(a)?.head == SequenceNumber(1))
    #expect(store.identity.history == "first.1" && store.statistics.historyChanges == 1)
    await store.close()
  }

  @Test func pgUpgradeLosesNothing() async throws {
    let running = try await open(on: old)
    try await commit(1, to: running)
    _ = try await running.writeRecords { try $0.run("UPDATE meta SET value = '7' WHERE key = 'probe'") }
    try await old.perform(.upgrade)
    let starting = try await open(on: old, named: "second")
    try await commit(2, to: running)
    for store in [starting, running] {
      #expect(store.identity.history == "first" && store.statistics.historyChanges == 0)
      await store.close()
    }
  }

  @Test func aStandbyThatIsPromotedBesideAWorkingPrimaryGetsNothing() async throws {
    let wrong = try await PostgresServer(standbyOf: old)
    let running = try await open(on: wrong, old)
    try await promote(wrong)
    let starting = try await open(on: wrong, old, named: "second")
    try await commit(1, to: running)
    try await commit(2, to: starting)
    #expect(try query(old, "SELECT count(*) FROM journal") == ["2"])
    for store in [starting, running] {
      #expect(store.identity.history == "first" && store.statistics.hasTwoPrimaries)
      await store.close()
    }
  }

  @Test func anOldPrimaryThatComesBackDoesNotHideTheNewOne() async throws {
    let new = try await PostgresServer(standbyOf: old)
    let store = try await open(on: old, new)
    try await promote(new)
    await old.stop()
    try await commit(1, to: store)
    try await old.start()
    await new.stop()
    try await new.start()
    try await commit(2, to: store)
    #expect(try query(old, "SELECT count(*) FROM journal") == ["0"])
    await store.close()
  }

  @Test func aHostThatClosesEachConnectionDoesNotHideTheNextOne() async throws {
    let proxy = try await DroppingProxy(before: old)
    try proxy.drop(above: 0)
    let store = try await PostgresStore.open(
      .patient("postgres:///postgres?host=\(proxy.directory),\(old.directory)&user=stonepot&connect_timeout=100"))
    try await commit(1, to: store)
    await store.close()
  }

  /// Two processes move to a promoted standby, which then goes away while the old primary comes back.
  private func failOverAndLoseTheNewPrimary(
    after body: (PostgresStore) async throws -> Void
  ) async throws -> [PostgresStore] {
    let new = try await PostgresServer(standbyOf: old)
    let stores = try await [open(on: new, old, named: "one"), open(on: new, old, named: "other")]
    try await promote(new)
    await old.stop()
    for store in stores { try await mark(store) }
    try await body(stores[0])
    await new.stop()
    try await old.start()
    return stores
  }

  private func expectRefusal(by store: PostgresStore) async {
    await #expect {
      try await store.checkHealth()
    } throws: { "\($0)".contains("stonepot store new-history") }
    #expect(store.statistics.isOnOldPrimary)
  }

  @Test func processesThatHaveWrittenNothingGoBackWhenAllOfThemAsk() async throws {
    let stores = try await failOverAndLoseTheNewPrimary { store in
      try await store.writeDisposable { try $0.run("UPDATE meta SET value = '7' WHERE key = 'probe'") }
      _ = try await store.writeWithOneStatement { try $0.run("DELETE FROM outbox") }
    }
    // The other one might still reach the new primary.
    await expectRefusal(by: stores[0])
    for store in stores.reversed() { try await store.checkHealth() }
    #expect(stores[0].identity == stores[1].identity && !stores[0].statistics.isOnOldPrimary)
    try await commit(1, to: stores[0])
    for store in stores { await store.close() }
  }

  @Test func afterAWriteOnlyAnOperatorTakesThemBack() async throws {
    let stores = try await failOverAndLoseTheNewPrimary { try await commit(1, to: $0) }
    for store in stores + stores { await expectRefusal(by: store) }
    let command = try await open(on: old, named: "command")
    try await command.renewHistory("chosen")
    for store in stores + [command] {
      try await mark(store)
      #expect(store.identity.history == "chosen")
      await store.close()
    }
  }
}
