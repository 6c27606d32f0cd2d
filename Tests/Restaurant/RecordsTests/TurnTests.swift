import Foundation
import Link
import Logging
import RoomCore
import Store
import StoreTesting
import Synchronization
import TestSupport
import Testing

@testable import BackOffice
@testable import RecordCore

@Suite("Tenants' turns, in each store", .timeLimit(.minutes(10)))
struct TurnTests {
  private struct Refused: Error {}

  private final class Tally: Sendable { let count = Mutex(0) }

  private static let add = "INSERT INTO secrets (name, value) VALUES ($1, $2)"

  /// Runs `body` with the turns of a new store, on a node that yields unless `isYielding` says otherwise.
  ///
  /// - Returns: the names of the secrets that were committed.
  private func namesCommitted(
    in engine: Engine, isYielding: @escaping @Sendable () -> Bool = { true },
    by body: (TenantTurns, any RecordStore) async throws -> Void
  ) async throws -> [String] {
    let place = try await RecordPlace(engine, records: DirectorySchema.migrations)
    let store = try await place.open()
    let turns = TenantTurns(
      store: store, news: NewsExchange(), isYielding: isYielding, executor: nil, now: { Timestamp(millis: 0) })
    try await body(turns, store)
    let names = try await store.readRecords { try $0.values(String.self, "SELECT name FROM secrets ORDER BY name") }
    await store.close()
    withExtendedLifetime(place) {}
    return names
  }

  /// Runs `body` when a change is blocked at the gate, and opens the gate when `body` has queued another change.
  private func queue(behind gate: Gate, in turns: TenantTurns, by body: () async throws -> Void) async throws {
    defer { gate.open() }
    try await eventually("a change at the gate") { gate.waiting > 0 }
    async let opened: Void = {
      defer { gate.open() }
      try await eventually("a queued change") { turns.queueLength(of: "t") > 0 }
    }()
    try await body()
    try await opened
  }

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
    let names = try await namesCommitted(in: .sqlite) { turns, _ in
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
    }
    #expect(names == ["request"])
  }

  @Test(
    "background work that has begun gives up the tenant's lock when the node yields, and waiting requests still run")
  func yieldingMidway() async throws {
    let (roundTrips, gate) = (Tally(), Gate())
    gate.shut()
    let isYielding: @Sendable () -> Bool = { roundTrips.count.withLock { $0 > 0 } }
    let names = try await namesCommitted(in: .postgres, isYielding: isYielding) { turns, store in
      async let background: Void = TenantWork.$isRunning.withValue(true) {
        try await turns.write("t", needsFreshSnapshot: false) { records in
          gate.pass()
          try records.run(Self.add, "background", "")
          for step in 0..<4 {
            try records.run("SELECT \(step)")
            roundTrips.count.withLock { $0 += 1 }
          }
        }
      }
      try await queue(behind: gate, in: turns) {
        try await turns.write("t", needsFreshSnapshot: false) { _ = try $0.run(Self.add, "request", "") }
      }
      do {
        try await background
        Issue.record("the background work was committed")
      } catch StoreError.unavailable {
        #expect(roundTrips.count.withLock { $0 } == 1)
      }
      let locks = try await store.readRecords {
        try $0.first(
          Int.self,
          """
          SELECT count(*) FROM pg_locks JOIN pg_database ON pg_database.oid = database
          WHERE locktype = 'advisory' AND datname = current_database()
          """)
      }
      #expect(locks == 0)
    }
    #expect(names == ["request"])
  }

  @Test("a request is committed although background work in its transaction is refused")
  func yieldingInGroup() async throws {
    let gate = Gate()
    gate.shut()
    let names = try await namesCommitted(in: .postgres) { turns, _ in
      async let request: Void = turns.write("t", needsFreshSnapshot: false) { records in
        gate.pass()
        // To send two writes together, a new connection reads the catalog before the commit.
        for name in ["first", "second"] { try records.run(Self.add, name, "") }
      }
      try await queue(behind: gate, in: turns) {
        await #expect(throws: StoreError.self) {
          try await TenantWork.$isRunning.withValue(true) {
            try await turns.write("t", needsFreshSnapshot: false) { _ = try $0.run(Self.add, "background", "") }
          }
        }
      }
      try await request
    }
    #expect(names == ["first", "second"])
  }

  @Test("a change that needs a fresh snapshot sees what was committed after the running turn began")
  func freshSnapshot() async throws {
    let harness = try await DirectoryHarness(.postgres)
    let count = "SELECT count(*) FROM secrets"
    let gate = Gate()
    gate.shut()
    async let running: Void = harness.directory.write("t") { records in
      _ = try records.run(count)
      gate.pass()
    }
    try await queue(behind: gate, in: harness.directory.turns) {
      _ = try await harness.store.writeWithOneStatement { try $0.run(Self.add, "outside", "") }
      let seen = try await harness.directory.write("t", needsFreshSnapshot: true) { try $0.first(Int.self, count) }
      #expect(seen == 1)
    }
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
