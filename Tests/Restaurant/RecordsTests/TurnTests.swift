import Link
import Logging
import RoomCore
import Store
import StoreTesting
import Synchronization
import Testing

@testable import BackOffice
@testable import RecordCore

@Suite("Tenants' turns, in each store", .timeLimit(.minutes(10)))
struct TurnTests {
  private struct Refused: Error {}

  private final class Tally: Sendable { let count = Mutex(0) }

  private static let add = "INSERT INTO secrets (name, value) VALUES ($1, $2)"

  @Test("changes of a tenant in two processes see each other, and none is repeated", arguments: Engine.allCases)
  func oneAfterAnother(engine: Engine) async throws {
    let place = try await RecordPlace(engine, records: DirectorySchema.migrations)
    let stores = [try await place.open(), try await place.open()]
    let directories = stores.map { Directory(store: $0, now: { Timestamp(millis: 0) }, makeID: { "id" }) }
    let runs = Tally()
    try await withThrowingTaskGroup(of: Void.self) { group in
      for client in 0..<8 {
        group.addTask {
          for step in 0..<10 {
            try await directories[client % 2].write("t") { records in
              runs.count.withLock { $0 += 1 }
              // No two change the same row, so only the turn keeps them from counting the same.
              let count = try records.first(Int.self, "SELECT count(*) FROM secrets") ?? 0
              try records.run(Self.add, "\(client)/\(step)", "\(count)")
            }
          }
        }
      }
      try await group.waitForAll()
    }
    let counts = try await stores[0].readRecords { try $0.values(String.self, "SELECT value FROM secrets") }
    let total = runs.count.withLock { $0 }
    #expect(counts.compactMap { Int($0) }.sorted() == Array(0..<80) && total == 80)
    for store in stores { await store.close() }
  }

  @Test("a slow node leaves background work to the tenant's new owner, and still serves requests")
  func yielding() async throws {
    let place = try await RecordPlace(.sqlite, records: DirectorySchema.migrations)
    let store = try await place.open()
    let turns = TenantTurns(
      store: store, news: NewsExchange(), isYielding: { true }, executor: nil, now: { Timestamp(millis: 0) })
    let write: @Sendable (String) async throws -> Void = { name in
      try await turns.write("t", needsFreshSnapshot: false) { _ = try $0.run(Self.add, name, "") }
    }
    let work = TenantWork("test", mostAtOnce: 1, logger: Logger(label: "test"))
    work.wake("t")
    let (results, finish) = AsyncStream<Void>.makeStream()
    let worker = Task {
      await work.run(clock: ContinuousClock()) { _ in
        await #expect(throws: StoreError.self) { try await write("background") }
        finish.finish()
        return false
      }
    }
    for await _ in results {}
    worker.cancel()
    try await write("request")
    let names = try await store.readRecords { try $0.values(String.self, "SELECT name FROM secrets") }
    #expect(names == ["request"])
    await store.close()
    withExtendedLifetime(place) {}
  }

  @Test(
    "background work that has begun gives up the tenant's lock when the node yields, and waiting requests still run")
  func yieldingMidway() async throws {
    let place = try await RecordPlace(.postgres, records: DirectorySchema.migrations)
    let store = try await place.open()
    let (roundTrips, hasBegun) = (Tally(), Latch<Void>())
    let turns = TenantTurns(
      store: store, news: NewsExchange(), isYielding: { roundTrips.count.withLock { $0 > 0 } }, executor: nil,
      now: { Timestamp(millis: 0) })
    async let background: Void = TenantWork.$isRunning.withValue(true) {
      try await turns.write("t", needsFreshSnapshot: false) { records in
        hasBegun.open()
        try records.run(Self.add, "background", "")
        for step in 0..<4 {
          try records.run("SELECT \(step) FROM pg_sleep(0.2)")
          roundTrips.count.withLock { $0 += 1 }
        }
      }
    }
    _ = await hasBegun.wait()
    try await turns.write("t", needsFreshSnapshot: false) { _ = try $0.run(Self.add, "request", "") }
    do {
      try await background
      Issue.record("the background work was committed")
    } catch StoreError.unavailable {
      #expect(roundTrips.count.withLock { $0 } == 1)
    }
    let names = try await store.readRecords { try $0.values(String.self, "SELECT name FROM secrets") }
    let locks = try await store.readRecords {
      try $0.first(
        Int.self,
        """
        SELECT count(*) FROM pg_locks JOIN pg_database ON pg_database.oid = database
        WHERE locktype = 'advisory' AND datname = current_database()
        """)
    }
    #expect(names == ["request"] && locks == 0)
    await store.close()
    withExtendedLifetime(place) {}
  }

  @Test("a request is committed although background work in its transaction is refused")
  func yieldingInGroup() async throws {
    let place = try await RecordPlace(.postgres, records: DirectorySchema.migrations)
    let store = try await place.open()
    let hasBegun = Latch<Void>()
    let turns = TenantTurns(
      store: store, news: NewsExchange(), isYielding: { true }, executor: nil, now: { Timestamp(millis: 0) })
    async let request: Void = turns.write("t", needsFreshSnapshot: false) { records in
      hasBegun.open()
      try records.run("SELECT 1 FROM pg_sleep(0.5)")
      // To send two writes together, a new connection reads the catalog before the commit.
      for name in ["first", "second"] { try records.run(Self.add, name, "") }
    }
    _ = await hasBegun.wait()
    await #expect(throws: StoreError.self) {
      try await TenantWork.$isRunning.withValue(true) {
        try await turns.write("t", needsFreshSnapshot: false) { _ = try $0.run(Self.add, "background", "") }
      }
    }
    try await request
    let names = try await store.readRecords { try $0.values(String.self, "SELECT name FROM secrets ORDER BY name") }
    #expect(names == ["first", "second"])
    await store.close()
    withExtendedLifetime(place) {}
  }

  @Test("a change that needs a fresh snapshot sees what was committed after the running turn began")
  func freshSnapshot() async throws {
    let harness = try await DirectoryHarness(.postgres)
    let count = "SELECT count(*) FROM secrets"
    let hasSnapshot = Latch<Void>()
    async let running: Void = harness.directory.write("t") { records in
      _ = try records.run(count)
      hasSnapshot.open()
      _ = try records.run("SELECT 1 FROM pg_sleep(0.5)")
    }
    _ = await hasSnapshot.wait()
    _ = try await harness.store.writeWithOneStatement { try $0.run(Self.add, "outside", "") }
    #expect(try await harness.directory.write("t", needsFreshSnapshot: true) { try $0.first(Int.self, count) } == 1)
    try await running
    await harness.store.close()
  }

  @Test("changes that wait share a transaction, and one that fails takes no other with it", arguments: Engine.allCases)
  func shared(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    let told = Tally()
    let directory = harness.directory
    directory.news.listen(to: .notices) { _ in told.count.withLock { $0 += 1 } }
    let failed = await withTaskGroup(of: Int?.self) { group in
      for number in 0..<60 {
        group.addTask {
          do {
            try await directory.write("t") { records in
              if number % 10 == 1 { throw Refused() }
              try records.run(Self.add, "\(number)", number == 33 ? nil : "" as String?)
              records.tell(.notices)
              if number == 52 { throw Refused() }
            }
            return nil
          } catch {
            #expect(number == 33 ? error is StoreError : error is Refused)
            return number
          }
        }
      }
      return await group.reduce(into: Set<Int>()) { if let number = $1 { $0.insert(number) } }
    }
    #expect(failed == [1, 11, 21, 31, 33, 41, 51, 52])
    let names = try await harness.store.readRecords { try $0.values(String.self, "SELECT name FROM secrets") }
    #expect(Set(names.compactMap { Int($0) }) == Set(0..<60).subtracting(failed))
    #expect(told.count.withLock { $0 } > 0)
    await harness.store.close()
  }
}
