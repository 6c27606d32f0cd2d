import Logging
import Ordering
import RoomCore
import Store
import StoreTesting
import Testing

@testable import BackOffice
@testable import Billing
@testable import Customers
@testable import Link
@testable import LinkTests
@testable import Orders
@testable import RecordCore
@testable import RecordTypes

@Suite("Events for streams, in each store", .timeLimit(.minutes(10)))
struct EventFeedTests {
  private static let asha = DirectoryHarness.phone(1)
  private static let dal = PlacedOrder.Item(dishName: "Dal", quantity: 1, price: Money(minorUnits: 100))

  private static func place(_ directory: Directory, _ tenant: TenantID = "t") async throws -> PlacedOrder {
    let draft = OrderDraft(kind: .takeaway, items: [Self.dal])
    return try await directory.orders.create(tenant, Self.asha, draft, currency: .inr)
  }

  private static func feed(
    _ directory: Directory, connectionTimeout: Duration = .seconds(600),
    checkConnection: @escaping @Sendable () async -> Void = {}
  ) -> EventFeed {
    EventFeed(
      directory: directory, history: "history", logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() },
      connectionTimeout: connectionTimeout, checkConnection: checkConnection)
  }

  /// A store whose reads wait while `isOpen` has no value.
  private struct GatedStore: RecordStore {
    let inner: any RecordStore
    let isOpen = Latch<Void>()

    func readRecords<Value: Sendable>(
      _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
    ) async throws -> Value {
      await isOpen.wait()
      return try await inner.readRecords(body)
    }

    func writeRecords<Value: Sendable>(
      _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
    ) async throws -> Value { try await inner.writeRecords(body) }
  }

  private func withFeed(_ engine: Engine, _ body: (Directory, EventFeed) async throws -> Void) async throws {
    let harness = try await DirectoryHarness(engine)
    for tenant: TenantID in ["t", "u"] {
      _ = try await harness.directory.customers.upsert(tenant, Self.asha, CustomerChange(name: "Asha"))
    }
    let feed = Self.feed(harness.directory)
    let running = Task { await feed.run(clock: ContinuousClock()) }
    defer { running.cancel() }
    try await body(harness.directory, feed)
    await harness.store.close()
  }

  private static func stored(_ directory: Directory, _ tenant: TenantID = "t") async throws -> [RecordEvent] {
    try await directory.events.list(of: tenant, after: .start, limit: 1000)?.compactMap(\.event) ?? []
  }

  /// Fewer if the stream ends.
  private static func read(_ count: Int, from stream: EventStream) async throws -> [RecordEvent] {
    var seen: [RecordEvent] = []
    while seen.count < count, let events = try await stream.next() { seen += events }
    return seen
  }

  private static func event(_ key: String, at millis: Int64 = 5, of tenant: TenantID = "t") -> RecordEvent {
    RecordEvent(.menuUpdated, tenant: tenant, key: key, at: Timestamp(millis: millis), data: Array("{}".utf8))
  }

  @Test("peers are asked for a tenant's events while it has a stream")
  func subscription() async throws {
    try await withFeed(.sqlite) { directory, feed in
      let (line, news) = (RecordingLine(), TenantNews(tenant: "t", topics: .events))
      directory.news.subscriptions.received(news, on: line)
      try await feed.following("t", after: nil) { _ in directory.news.subscriptions.received(news, on: line) }
      directory.news.subscriptions.received(news, on: line)
      #expect(line.takeFrames() == [false, true, false].map { PeerFrame.subscription("t", isWanted: $0) })
    }
  }

  @Test("ids of events keep their form, and grow with time")
  func ids() {
    let ids = [0, 15, 16, 1_798_000_000_000, 1_798_000_000_001].map { Self.event("\($0 % 7)", at: $0).id }
    #expect(ids == ids.sorted() && ids.allSatisfy { $0.wholeMatch(of: /evt_[0-9a-f]{32}/) != nil })
    #expect(Set([Self.event("a"), Self.event("a"), Self.event("b"), Self.event("a", of: "u")].map(\.id)).count == 3)
  }

  @Test("an order that is placed again after lost commits is announced under its first id")
  func placedAgain() {
    for millis: Int64 in [5, 6] {
      let event = RecordEvent(.orderCreated, tenant: "t", key: "order/1", at: Timestamp(millis: millis), data: [])
      #expect(event.id == "evt_" + shortDigest("t\norder.created\norder/1"))
    }
  }

  @Test("each event of concurrent transactions comes once, and only to its own tenant", arguments: Engine.allCases)
  func order(engine: Engine) async throws {
    try await withFeed(engine) { directory, feed in
      let beginning = try await feed.begin("t", after: nil)
      #expect(beginning.event == "0" && !beginning.hasGap)
      // As another process, whose news does not arrive.
      let other = Directory(store: directory.store, now: directory.now, makeID: directory.makeID)
      async let seen = feed.following(beginning) { try await Self.read(30, from: $0) }
      let numbers = try await withThrowingTaskGroup(of: Int64?.self) { group in
        for client in 0..<40 {
          let tenant: TenantID = client < 10 ? "u" : "t"
          group.addTask { try await Self.place(client.isMultiple(of: 2) ? directory : other, tenant).number }
        }
        return try await group.reduce(into: [Int64]()) { $0.append($1 ?? 0) }
      }
      #expect(numbers.sorted() == (Array(1...10) + Array(1...30)).sorted())
      let stored = try await Self.stored(directory)
      #expect(try await seen == stored && Set(stored.map(\.id)).count == 30)
    }
  }

  @Test("news brings events without a read, unless one before them is missing", arguments: Engine.allCases)
  func news(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    let (directory, events) = (harness.directory, ["a", "b", "c", "d"].map { Self.event($0) })
    // It reads nothing until it runs.
    let feed = Self.feed(directory)
    try await feed.following("t", after: nil) { stream in
      try await directory.write("t") { for event in events[..<2] { try $0.publish(event) } }
      #expect(try await stream.next() == Array(events[..<2]))
      let other = Directory(store: directory.store, now: directory.now, makeID: directory.makeID)
      try await other.write("t") { try $0.publish(events[2]) }
      try await directory.write("t") { try $0.publish(events[3]) }
      async let _ = feed.run(clock: ContinuousClock())
      #expect(try await Self.read(2, from: stream) == Array(events[2...]))
    }
    await harness.store.close()
  }

  @Test("an erasure shows in a stream, so that followers forget what they have cached")
  func erasure() async throws {
    try await withFeed(.sqlite) { directory, feed in
      try await feed.following("t", after: nil) { stream in
        _ = try await directory.personalData.eraseCustomer("t", Self.asha)
        while !stream.hasHiddenChange { try #require(try await stream.next() == []) }
      }
    }
  }

  @Test("a tail takes each event once, in whatever order news and reads come")
  func overlapping() {
    let all = EventBatch(previous: .start, events: ["a", "b", "c"].map { Self.event($0) }).logged
    let tail = EventTail(of: "t", at: .start)
    #expect(!tail.add([all[1]], after: all[0].mark))
    #expect(tail.add([all[0]], after: .start))
    #expect(!tail.add([all[1]], after: EventMark(position: 1, id: "of another history")))
    #expect(tail.add(all, after: .start))
    #expect(!tail.add([all[1]], after: all[0].mark))
    let taken: [LoggedEvent] = if case .ready(let events) = tail.step(after: 0) { Array(events) } else { [] }
    #expect(taken == all)
  }

  @Test("a batch that is cut off is refused, and one that is too large for news is left out")
  func batches() throws {
    var batch = EventBatch(previous: EventMark(position: 7, id: "evt_7"), events: [Self.event("a")])
    batch.events[0].attachment = [1, 2]
    let bytes = batch.encoded()
    #expect(try EventBatch(bytes, of: "t") == batch)
    for count in bytes.indices { #expect(throws: BinaryError.self) { try EventBatch(Array(bytes[..<count]), of: "t") } }
    batch.events[0].attachment = Array(repeating: 0, count: 1 << 18)
    #expect(batch.encoded().isEmpty)
  }

  @Test("a stream gets more events than one read has, live and afterwards")
  func many() async throws {
    try await withFeed(.sqlite) { directory, feed in
      let events = (0..<EventFeed.mostAtOnce * 6).map { Self.event("\($0)") }
      let live = try await feed.following("t", after: nil) { stream in
        try await directory.write("t") { for event in events { try $0.publish(event) } }
        return try await Self.read(events.count, from: stream)
      }
      let later = try await feed.following("t", after: "0") { try await Self.read(events.count, from: $0) }
      #expect(live == events && later == events)
    }
  }

  @Test("a client continues after its last event, and is told if events are missing", arguments: Engine.allCases)
  func resuming(engine: Engine) async throws {
    try await withFeed(engine) { directory, feed in
      for _ in 0..<3 { _ = try await Self.place(directory) }
      let all = try await Self.stored(directory)
      let later = try await feed.begin("t", after: all[0].id)
      #expect(!later.hasGap && later.event == nil)
      #expect(try await feed.following(later) { try await Self.read(2, from: $0) } == Array(all.dropFirst()))
      let fresh = try await feed.begin("t", after: nil)
      #expect(fresh.event == all[2].id && !fresh.hasGap)
      #expect(try await feed.begin("t", after: "0").mark == .start)
      #expect(try await feed.begin("t", after: "evt_nothing").hasGap)
      #expect(try await feed.begin("u", after: all[0].id).hasGap)
      // Of the last event the place stays, so that a client can continue after it.
      #expect(try await directory.events.deleteExpired(olderThan: .seconds(-3600)) == 3)
      #expect(try await directory.events.deleteExpired(olderThan: .seconds(-3600)) == 0)
      #expect(try await Self.stored(directory).isEmpty)
      for id in [all[0].id, "0"] { #expect(try await feed.begin("t", after: id).hasGap) }
      let next = try await Self.place(directory)
      try await feed.following("t", after: all[2].id) { stream in
        let events = try await Self.read(1, from: stream)
        #expect(events.map { $0.data.contains(next.id) } == [true] && !stream.hasGap)
      }
    }
  }

  @Test("events of released programs come in their order, and their ids keep working", arguments: Engine.allCases)
  func released(engine: Engine) async throws {
    let place = try await RecordPlace(engine, records: DirectorySchema.migrations, isMigrated: false)
    let old = try await place.open(DirectorySchema.migrations.filter { $0.number < EventSchema.migration.number })
    @Sendable func write(_ event: RecordEvent, number: Int?) async throws {
      _ = try await old.writeRecords { records in
        try records.run(
          "INSERT INTO events (id, tenant, type, at, data, number) VALUES ($1, $2, $3, $4, $5, $6)", event.id,
          event.tenant, event.type.rawValue, event.at, event.data, number)
      }
    }
    let events = ["a", "b", "c", "d"].enumerated().map { Self.event($1, at: 9 - Int64($0)) }
    let others = Self.event("a", of: "u")
    for (event, number) in [(events[0], 7), (others, 8), (events[1], 9), (events[2], nil)] {
      try await write(event, number: number)
    }
    let store = try await place.open()
    let feed = Self.feed(Directory(store: WatchedPlans(store), now: { Timestamp(millis: 0) }, makeID: { "id" }))
    let running = Task { await feed.run(clock: ContinuousClock()) }
    defer { running.cancel() }
    // The released program still runs.
    try await write(events[3], number: nil)
    for id in [events[0].id, others.id] {
      #expect(try await feed.following("t", after: id) { try await Self.read(3, from: $0) } == Array(events[1...]))
    }
    #expect(try await feed.begin("t", after: "0").hasGap)
    // One of its events is found by an open stream, and one comes before the next event of this program.
    let later = ["e", "f", "g"].map { Self.event($0) }
    let seen = try await feed.following("t", after: nil) { stream in
      try await write(later[0], number: nil)
      let first = try await Self.read(1, from: stream)
      try await write(later[1], number: nil)
      try await feed.directory.write("t") { try $0.publish(later[2]) }
      return try await first + Self.read(2, from: stream)
    }
    #expect(seen == later)
    // A released gateway numbers them in another order.
    for (number, event) in (events[2...] + later.reversed()).enumerated() {
      _ = try await old.writeRecords {
        try $0.run("UPDATE events SET number = $1 WHERE id = $2", 10 + number, event.id)
      }
    }
    #expect(
      try await feed.following("t", after: later[0].id) { try await Self.read(2, from: $0) } == Array(later[1...]))
    await old.close()
    await store.close()
  }

  @Test("a stream ends with a gap if the store has lost its last event, also if another has its place")
  func lostCommits() async throws {
    try await withFeed(.sqlite) { directory, feed in
      try await feed.following("t", after: nil) { stream in
        _ = try await Self.place(directory)
        let first = try await Self.read(1, from: stream)
        _ = try await directory.store.writeRecords {
          try $0.run("UPDATE events SET id = 'other' WHERE id = $1", first.first?.id)
        }
        let rest = try await Self.read(1, from: stream)
        #expect(first.count == 1 && rest.isEmpty && stream.hasGap)
      }
    }
  }

  @Test("a new history ends streams with a gap; a store that is gone and a process that stops end them without")
  func endings() async throws {
    try await withFeed(.sqlite) { directory, feed in
      let early = try await feed.begin("t", after: nil)
      func hasGap(_ beginning: EventFeed.Beginning, after cause: () async -> Void) async throws -> Bool {
        try await feed.following(beginning) { stream in
          await cause()
          let events = try await Self.read(1, from: stream)
          #expect(events.isEmpty)
          return stream.hasGap
        }
      }
      #expect(try await hasGap(early) { feed.beginAnew(in: "next") })
      #expect(try await hasGap(early) {})
      let late = try await feed.begin("t", after: nil)
      #expect(late.history == "next")
      _ = try await directory.store.writeRecords { try $0.run("ALTER TABLE events RENAME TO gone") }
      #expect(try await !hasGap(late) { for _ in 0..<2 { await feed.look() } })
      #expect(try await !hasGap(late) { feed.finish() })
    }
  }

  /// Gives `body` a stream whose feed's reads hang.
  private func withHangingReads(
    connectionTimeout: Duration, checkConnection: @escaping @Sendable () async -> Void,
    _ body: (EventStream) async throws -> Void
  ) async throws {
    let harness = try await DirectoryHarness(.sqlite)
    let store = GatedStore(inner: harness.store)
    store.isOpen.open(())
    let directory = Directory(store: store, now: { Timestamp(millis: 0) }, makeID: { "id" })
    let feed = Self.feed(directory, connectionTimeout: connectionTimeout, checkConnection: checkConnection)
    try await feed.following("t", after: nil) { stream in
      store.isOpen.reset()
      async let _ = feed.run(clock: ContinuousClock())
      try await body(stream)
    }
    await harness.store.close()
  }

  @Test("a stream ends if the store is cut off, even while it waits for a read of its own")
  func cutOff() async throws {
    let mended = Latch<Void>()
    defer { mended.open(()) }
    try await withHangingReads(connectionTimeout: .zero) {
      await mended.wait()
    } _: { stream in
      #expect(await stream.unlessStoreIsUnavailable { await mended.wait() != nil } == nil)
      let events = try await stream.next()
      #expect(events == nil && stream.isStoreUnavailable && !stream.hasGap)
    }
  }

  @Test("a stream stays open if reads only wait behind others")
  func busyStore() async throws {
    let (firstCheck, secondCheck) = (Latch<Void>(), Latch<Void>())
    try await withHangingReads(connectionTimeout: .seconds(600)) {
      if !firstCheck.open(()) { secondCheck.open(()) }
    } _: { stream in
      await secondCheck.wait()
      let events = try await stream.next()
      #expect(events?.isEmpty == true)
    }
  }

  @Test("webhooks without a list get events of orders only")
  func webhooks() async throws {
    #expect(
      RecordEventType.allCases.filter { !$0.isOfOrders } == [
        .menuUpdated, .settingsUpdated, .billUpdated, .guestNotified, .orderUpdated, .sittingUpdated, .invoiceIssued,
      ])
  }

  @Test("who only cooks does not see the customer's number")
  func kitchen() async throws {
    try await withFeed(.sqlite) { directory, _ in
      _ = try await Self.place(directory)
      let event = try #require(try await Self.stored(directory).first)
      let (whole, part) = (try event.body(), try event.body(showsCustomer: false))
      #expect(String(decoding: whole, as: UTF8.self).contains(Self.asha.text))
      let text = String(decoding: part, as: UTF8.self)
      #expect(!text.contains(Self.asha.text) && text.contains(#""customerName":"Asha""#) && text.contains("Dal"))
    }
  }
}
