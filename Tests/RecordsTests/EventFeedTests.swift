import Logging
import Ordering
import RoomCore
import Store
import StoreTesting
import Testing

@testable import Records

@Suite("Events for streams, in each store", .timeLimit(.minutes(10)))
struct EventFeedTests {
  private static let asha = DirectoryHarness.phone(1)
  private static let dal = PlacedOrder.Item(dishName: "Dal", quantity: 1, price: Money(minorUnits: 100))

  private static func place(_ directory: Directory, _ tenant: TenantID = "t") async throws -> PlacedOrder {
    let draft = OrderDraft(kind: .takeaway, items: [Self.dal])
    return try await directory.createOrder(tenant, Self.asha, draft, currency: .inr)
  }

  private func withFeed(_ engine: Engine, _ body: (Directory, EventFeed) async throws -> Void) async throws {
    let harness = try await DirectoryHarness(engine)
    for tenant: TenantID in ["t", "u"] {
      _ = try await harness.directory.upsertCustomer(tenant, Self.asha, CustomerChange(name: "Asha"))
    }
    let feed = EventFeed(
      directory: harness.directory, logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
    try await feed.streaming { try await body(harness.directory, feed) }
    await harness.store.close()
  }

  @Test("each event of concurrent transactions comes once, and only to its own tenant", arguments: Engine.allCases)
  func order(engine: Engine) async throws {
    try await withFeed(engine) { directory, feed in
      let beginning = try await feed.begin(after: nil)
      #expect(beginning.event == "0" && !beginning.hasGap)
      await feed.look()
      let placed = try await withThrowingTaskGroup(of: [String].self) { group in
        for client in 0..<4 {
          group.addTask {
            var ids: [String] = []
            for _ in 0..<10 { ids.append(try await Self.place(directory, client == 0 ? "u" : "t").id) }
            return client == 0 ? [] : ids
          }
        }
        group.addTask {
          for _ in 0..<20 { await feed.look() }
          return []
        }
        return try await group.reduce(into: []) { $0 += $1 }
      }
      await feed.look()
      var (seen, number) = ([RecordEvent](), beginning.number)
      while seen.count < 30, let batch = try await feed.next(of: "t", after: number) {
        seen += batch.events
        number = batch.end
      }
      #expect(seen.count == 30 && Set(seen.map(\.id)).count == 30 && seen.allSatisfy { $0.tenant == "t" })
      for id in placed { #expect(seen.contains { $0.data.contains(id) }) }
      // The same events from the store, as after a restart.
      let again = try await directory.events(of: "t", after: beginning.number, limit: 100)
      #expect(again.events.map(\.event) == seen && again.end >= number)
    }
  }

  @Test("a client continues after its last event, and is told if events are missing", arguments: Engine.allCases)
  func resuming(engine: Engine) async throws {
    try await withFeed(engine) { directory, feed in
      for _ in 0..<3 { _ = try await Self.place(directory) }
      let all = try await directory.events(after: 0, limit: 10).events
      let later = try await feed.begin(after: all[0].event.id)
      #expect(later.number == all[0].number && !later.hasGap && later.event == nil)
      await feed.look()
      #expect(try await feed.next(of: "t", after: later.number)?.events == all.dropFirst().map(\.event))
      let fresh = try await feed.begin(after: nil)
      #expect(fresh.number == all[2].number && fresh.event == all[2].event.id && !fresh.hasGap)
      #expect(try await feed.begin(after: "0") == EventFeed.Beginning(number: 0, event: nil, hasGap: false))
      #expect(try await feed.begin(after: "evt_nothing").hasGap)
      // The last event stays, so that later ones get higher numbers.
      #expect(try await directory.deleteEvents(olderThan: .seconds(-3600)) == 2)
      for id in [all[0].event.id, "0"] { #expect(try await feed.begin(after: id).hasGap) }
      _ = try await Self.place(directory)
      #expect(
        try await directory.events(after: 0, limit: 10).events.map(\.number) == [all[2].number, all[2].number + 1])
    }
  }

  @Test("a stream waits for its tenant's next event, and ends with the process")
  func waiting() async throws {
    try await withFeed(.sqlite) { directory, feed in
      await feed.look()
      async let next = feed.next(of: "t", after: 0)
      _ = try await Self.place(directory, "u")
      await feed.look()
      let wanted = try await Self.place(directory)
      await feed.look()
      let batch = try #require(try await next)
      #expect(batch.events.count == 1 && batch.events[0].data.contains(wanted.id))
      async let end = feed.next(of: "t", after: batch.end)
      feed.finish()
      #expect(try await end == nil)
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
      let event = try #require(try await directory.events(after: 0, limit: 1).events.first?.event)
      let (whole, part) = (try event.body(), try event.body(showsCustomer: false))
      #expect(String(decoding: whole, as: UTF8.self).contains(Self.asha.text))
      let text = String(decoding: part, as: UTF8.self)
      #expect(!text.contains(Self.asha.text) && text.contains(#""customerName":"Asha""#) && text.contains("Dal"))
    }
  }
}
