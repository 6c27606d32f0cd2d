import Link
import Ordering
import Outgoing
import RoomCore
import Store
import StoreTesting
import Synchronization
import Testing

@testable import RecordCore
@testable import RecordTypes

@Suite("Records of webhooks, in each store", .timeLimit(.minutes(10)))
struct WebhookTests {
  /// Webhooks in a harness's store, with a clock that the test sets.
  private struct Scene {
    let harness: DirectoryHarness
    let webhooks: Webhooks
    let time: Time

    final class Time: Sendable {
      let millis = Mutex<Int64>(1_000_000)
      var now: Timestamp { Timestamp(millis: millis.withLock { $0 }) }
    }

    init(_ engine: Engine, allowsPrivate: Bool = false) async throws {
      harness = try await DirectoryHarness(engine)
      let time = Time()
      let number = Mutex(0)
      let directory = Directory(
        store: harness.store,
        now: {
          time.millis.withLock { $0 += 1 }
          return time.now
        },
        makeID: {
          number.withLock {
            $0 += 1
            return "id-\($0)"
          }
        }, makeSecret: { Array(0..<32) })
      webhooks = Webhooks(directory, allowsPrivateAddresses: allowsPrivate)
      self.time = time
    }

    func endpoint(_ tenant: TenantID = "t", _ events: [RecordEventType] = []) async throws -> WebhookEndpoint {
      try await webhooks.create(
        tenant, WebhookDraft(url: try OutgoingURL("https://example.com/hook"), events: events))
    }

    func enqueue(_ key: String, _ type: RecordEventType = .orderCreated, tenant: TenantID = "t") async throws {
      let event = RecordEvent(type, tenant: tenant, key: key, at: time.now, data: Array("{}".utf8))
      try await harness.store.writeRecords { try $0.publish(event) }
    }

    func refusal(_ body: () async throws -> Void) async throws -> RecordRejection.Code? {
      try await DirectoryHarness.refusal(body)
    }
  }

  @Test(
    "an endpoint can be created, changed, rotated and deleted, with the same result in each store",
    arguments: Engine.allCases)
  func endpoints(engine: Engine) async throws {
    let scene = try await Scene(engine)
    let webhooks = scene.webhooks
    let made = try await scene.endpoint("t", [.orderCreated, .collaborativeOrderExpired])
    #expect(made.secret.text == "whsec_AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=" && made.version == 1)
    #expect(try await webhooks.endpoint("t", made.id) == made)
    #expect(made.wants(.orderCreated) && !made.wants(.orderStatusUpdated))
    let url = try OutgoingURL("https://example.com/other")
    let changed = try await webhooks.change("t", made.id, WebhookChange(url: url, events: []), if: .isAt(1))
    #expect(changed.url == url && changed.wants(.orderStatusUpdated) && changed.version == 2)
    #expect(
      try await scene.refusal { _ = try await webhooks.change("t", made.id, WebhookChange(), if: .isAt(1)) }
        == .versionMismatch)
    let disabled = try await webhooks.change("t", made.id, WebhookChange(isEnabled: false))
    #expect(!disabled.isEnabled && disabled.version == 3)
    #expect(try await webhooks.change("t", made.id, WebhookChange(isEnabled: false)) == disabled)
    #expect(try await webhooks.change("t", made.id, WebhookChange(isEnabled: true)).isEnabled)
    let rotated = try await webhooks.rotate("t", made.id)
    #expect(rotated.oldSecrets.map(\.secret) == [made.secret])
    #expect(try await webhooks.endpoint("t", made.id) == rotated)
    try await webhooks.delete("t", made.id, if: .isAt(rotated.version))
    #expect(try await scene.refusal { _ = try await webhooks.endpoint("t", made.id) } == .webhookNotFound)
    await scene.harness.store.close()
  }

  @Test("a retried request creates one endpoint, and a tenant has at most twenty", arguments: Engine.allCases)
  func creation(engine: Engine) async throws {
    let scene = try await Scene(engine)
    let (webhooks, url) = (scene.webhooks, try OutgoingURL("https://example.com/"))
    let secret = try WebhookSecret("whsec_" + String(repeating: "A", count: 32))
    let first = try await webhooks.create("t", WebhookDraft(url: url), id: "named")
    #expect(try await webhooks.create("t", WebhookDraft(url: url), id: "named") == first)
    for draft in [
      WebhookDraft(url: try OutgoingURL("https://example.com/x")), WebhookDraft(url: url, events: [.orderCreated]),
      WebhookDraft(url: url, secret: secret),
    ] {
      #expect(
        try await scene.refusal { _ = try await webhooks.create("t", draft, id: "named") } == .idempotencyConflict)
    }
    for _ in 1..<20 { _ = try await webhooks.create("t", WebhookDraft(url: url, secret: secret)) }
    #expect(try await scene.refusal { _ = try await webhooks.create("t", WebhookDraft(url: url)) } == .limitExceeded)
    #expect(try await webhooks.create("u", WebhookDraft(url: url)).isEnabled)
    let page = try await webhooks.endpoints("t", size: 15)
    let rest = try await webhooks.endpoints("t", size: 15, after: page.next)
    #expect(page.entries.count == 15 && rest.entries.count == 5 && rest.entries.last == first && rest.next == nil)
    await scene.harness.store.close()
  }

  @Test("plain http needs the setting that allows private addresses")
  func plain() async throws {
    let url = try OutgoingURL("http://127.0.0.1:8080/hook")
    let careful = try await Scene(.sqlite)
    #expect(
      try await careful.refusal { _ = try await careful.webhooks.create("t", WebhookDraft(url: url)) } == .invalidField)
    let endpoint = try await careful.endpoint()
    #expect(
      try await careful.refusal { _ = try await careful.webhooks.change("t", endpoint.id, WebhookChange(url: url)) }
        == .invalidField)
    await careful.harness.store.close()
    let open = try await Scene(.sqlite, allowsPrivate: true)
    #expect(try await open.webhooks.create("t", WebhookDraft(url: url)).url == url)
    await open.harness.store.close()
  }

  @Test("a tenant cannot see the webhooks of another", arguments: Engine.allCases)
  func tenants(engine: Engine) async throws {
    let scene = try await Scene(engine)
    let webhooks = scene.webhooks
    let endpoint = try await scene.endpoint()
    try await scene.enqueue("1")
    try await scene.enqueue("2", tenant: "u")
    let delivery = try #require(try await webhooks.deliveries("t", endpoint.id).entries.first)
    let refusals: [RecordRejection.Code?] = try await [
      scene.refusal { _ = try await webhooks.endpoint("u", endpoint.id) },
      scene.refusal { _ = try await webhooks.change("u", endpoint.id, WebhookChange(isEnabled: false)) },
      scene.refusal { _ = try await webhooks.rotate("u", endpoint.id) },
      scene.refusal { try await webhooks.delete("u", endpoint.id) },
      scene.refusal { _ = try await webhooks.deliveries("u", endpoint.id) },
      scene.refusal { _ = try await webhooks.delivery("u", endpoint.id, delivery.event) },
      scene.refusal { _ = try await webhooks.redeliver("u", endpoint.id, delivery.event) },
    ]
    #expect(refusals == Array(repeating: .webhookNotFound, count: 7))
    #expect(try await webhooks.endpoints("u").entries.isEmpty)
    #expect(try await webhooks.deliveries("t", endpoint.id).entries == [delivery])
    #expect(
      try await scene.refusal { _ = try await webhooks.delivery("t", endpoint.id, "nothing") } == .deliveryNotFound)
    #expect(
      try await scene.refusal { _ = try await webhooks.redeliver("t", endpoint.id, "nothing") } == .deliveryNotFound)
    await scene.harness.store.close()
  }

  private struct Abandoned: Error {}

  @Test("an event is recorded once, in the transaction that causes it", arguments: Engine.allCases)
  func outbox(engine: Engine) async throws {
    let scene = try await Scene(engine)
    let webhooks = scene.webhooks
    let all = try await scene.endpoint()
    let some = try await scene.endpoint("t", [.orderCreated])
    let disabled = try await scene.endpoint()
    _ = try await webhooks.change("t", disabled.id, WebhookChange(isEnabled: false))
    for _ in 0..<3 { try await scene.enqueue("room/1") }
    try await scene.enqueue("room/1", .orderStatusUpdated)
    let event = RecordEvent(.orderCreated, tenant: "t", key: "lost", at: scene.time.now, data: Array("{}".utf8))
    await #expect(throws: Abandoned.self) {
      try await scene.harness.store.writeRecords { records in
        try records.publish(event)
        throw Abandoned()
      }
    }
    let (first, second) = try await (webhooks.deliveries("t", all.id), webhooks.deliveries("t", some.id))
    #expect(Set(first.entries.map(\.type)) == ["order.created", "order.status_updated"] && first.entries.count == 2)
    #expect(second.entries.map(\.type) == ["order.created"])
    #expect(first.entries.map(\.event).contains(second.entries[0].event))
    #expect(second.entries[0].event.wholeMatch(of: /evt_[0-9a-f]{32}/) != nil)
    #expect(try await webhooks.deliveries("t", disabled.id).entries.isEmpty)
    let backlog = try await webhooks.backlog()
    #expect(backlog.waiting == 3 && backlog.oldestDue == second.entries[0].at)
    await scene.harness.store.close()
  }

  @Test("deliveries are listed in pages, newest first, all or by status", arguments: Engine.allCases)
  func log(engine: Engine) async throws {
    let scene = try await Scene(engine)
    let webhooks = scene.webhooks
    let endpoint = try await scene.endpoint()
    for number in 0..<7 {
      try await scene.enqueue("\(number)")
      // Some events have the same time.
      if number % 2 == 0 { scene.time.millis.withLock { $0 += 1 } }
    }
    for claim in try await webhooks.claim(3) {
      #expect(try await webhooks.settle(claim, DeliveryAttempt(at: scene.time.now, status: 200), as: .delivered))
    }
    for (status, count) in [(WebhookDelivery.Status?.none, 7), (.waiting, 4), (.delivered, 3), (.failed, 0)] {
      var (seen, token): ([WebhookDelivery], PageToken?) = ([], nil)
      repeat {
        let page = try await webhooks.deliveries("t", endpoint.id, in: status, size: 2, after: token)
        seen += page.entries
        token = try page.next.map { try PageToken(text: $0.text) }
      } while token != nil
      #expect(seen.count == count && Set(seen.map(\.event)).count == count)
      #expect(seen.allSatisfy { status == nil || $0.status == status })
      #expect(zip(seen, seen.dropFirst()).allSatisfy { $0.at >= $1.at })
    }
    await scene.harness.store.close()
  }

  @Test("a node sees its own tenants' lanes, and claims of each what it asks for", arguments: Engine.allCases)
  func lanes(engine: Engine) async throws {
    let scene = try await Scene(engine)
    let webhooks = scene.webhooks
    let (long, short) = try await (scene.endpoint(), scene.endpoint("u"))
    for number in 0..<9 { try await scene.enqueue("\(number)") }
    scene.time.millis.withLock { $0 += 1 }
    for number in 0..<2 { try await scene.enqueue("\(number)", tenant: "u") }
    let (first, second) = (DeliveryLane(tenant: "t", receiver: long.id), DeliveryLane(tenant: "u", receiver: short.id))
    #expect(Set(try await webhooks.dueLanes()) == [first, second])
    let time = scene.time.now
    let node = Directory(
      store: WatchedPlans(scene.harness.store), now: { time }, makeID: { "other" },
      news: NewsExchange { $0 == Slot(ofTenant: "u") })
    let other = Webhooks(node, allowsPrivateAddresses: false)
    #expect(try await other.dueLanes() == [second] && !other.doesChores)

    let claims = try await other.claim([first: 3, second: 3], lease: .seconds(60))
    #expect(claims.map(\.lane) == [first, first, first, second, second])
    #expect(try await webhooks.dueLanes() == [first])
    #expect(try await other.backlog().waiting == 11)
    // What is given back is due again, and was no attempt.
    let results = [
      DeliveryResult(claims[3], .released),
      DeliveryResult(claims[4], .attempted(DeliveryAttempt(at: time, status: 200), .delivered)),
    ]
    #expect(try await other.settle(results) == [.stored, .stored])
    #expect(try await other.settle(results) == [.lost, .lost])
    let released = try await webhooks.delivery("u", short.id, claims[3].event)
    #expect(released.status == .waiting && released.attemptCount == 0 && released.attempts.isEmpty)
    #expect(try await other.claim(9).map { "\($0.event) \($0.number)" } == ["\(claims[3].event) 1"])
    await scene.harness.store.close()
  }

  @Test("when an endpoint is disabled or deleted, its waiting deliveries end", arguments: Engine.allCases)
  func ends(engine: Engine) async throws {
    let scene = try await Scene(engine)
    let webhooks = scene.webhooks
    let (first, second) = try await (scene.endpoint(), scene.endpoint())
    let time = scene.time.now
    try await scene.harness.store.writeRecords { records in
      for number in 0..<450 {
        try records.publish(RecordEvent(.orderCreated, tenant: "t", key: "\(number)", at: time, data: [0x31]))
      }
    }
    let underWay = try #require(
      try await webhooks.claim([DeliveryLane(tenant: "t", receiver: first.id): 1], lease: .seconds(60)).first)
    #expect(underWay.endpoint.id == first.id)
    _ = try await webhooks.change("t", first.id, WebhookChange(isEnabled: false))
    #expect(try await webhooks.backlog().waiting == 451)
    #expect(try await webhooks.settle(underWay, DeliveryAttempt(at: time), as: .retry(at: time)))
    #expect(try await webhooks.backlog().waiting == 450)
    #expect(try await webhooks.deliveries("t", first.id, in: .waiting).entries.isEmpty)
    let cancelled = try #require(try await webhooks.deliveries("t", first.id, in: .cancelled).entries.first)
    // After the endpoint is enabled again, the delivery can be sent.
    _ = try await webhooks.change("t", first.id, WebhookChange(isEnabled: true))
    #expect(try await webhooks.redeliver("t", first.id, cancelled.event).status == .waiting)
    for id in [first.id, second.id] { try await webhooks.delete("t", id) }
    #expect(try await webhooks.backlog().waiting == 0)
    let left = try await scene.harness.store.readRecords { try $0.run("SELECT event FROM webhook_deliveries").count }
    #expect(left == 0)
    await scene.harness.store.close()
  }

  @Test("the next worker cleans up after an interrupted disabling or deletion", arguments: Engine.allCases)
  func interrupted(engine: Engine) async throws {
    let scene = try await Scene(engine)
    let webhooks = scene.webhooks
    let (disabled, deleted) = try await (scene.endpoint(), scene.endpoint())
    for number in 0..<20 { try await scene.enqueue("\(number)") }
    try await scene.harness.store.writeRecords { records in
      try records.run("UPDATE webhook_endpoints SET disabled_reason = 'x' WHERE id = $1", disabled.id)
      try records.run("DELETE FROM webhook_endpoints WHERE id = $1", deleted.id)
    }
    #expect(try await webhooks.claim(16).isEmpty)
    #expect(try await webhooks.backlog().waiting == 0)
    #expect(try await webhooks.deliveries("t", disabled.id, in: .cancelled, size: 50).entries.count == 20)
    let left = try await scene.harness.store.readRecords { try $0.run("SELECT event FROM webhook_deliveries").count }
    #expect(left == 20)
    await scene.harness.store.close()
  }

  @Test("each list uses an index and reads no more than one page", arguments: Engine.allCases)
  func plans(engine: Engine) async throws {
    let scene = try await Scene(engine)
    try await scene.harness.store.writeRecords { records in
      for number in 0..<10_000 {
        try records.run(
          """
          INSERT INTO webhook_deliveries (
            endpoint, event, type, at, data, status, due_at, tries, attempt_count, attempts, ended_at)
          VALUES ($1, $2, 'order.created', $3, '{}', $4, $5, 0, 0, '[]', $6)
          """,
          "e-\(number % 10)", "evt-\(number)", number, number % 2 == 0 ? "waiting" : "delivered",
          number % 2 == 0 ? number as Int? : nil, number % 2 == 0 ? nil : number as Int?)
      }
      if engine == .postgres { try records.run("ANALYZE webhook_deliveries") }
    }
    let plans: [(String, String, [String])] = [
      (WebhookQueries.deliveries.sql, "webhook_deliveries_by_time", ["'e-3'", "5000", "'evt-5000'", "21"]),
      (
        WebhookQueries.deliveriesInStatus.sql, "webhook_deliveries_by_status",
        ["'e-3'", "'delivered'", "5000", "'evt-5000'", "21"]
      ),
      (WebhookQueries.ended, "webhook_deliveries_by_end", ["5000", "200"]),
    ]
    for (query, index, values) in plans {
      var sql = query
      for (place, value) in values.enumerated().reversed() { sql = sql.replacing("$\(place + 1)", with: value) }
      let explained = (engine == .sqlite ? "EXPLAIN QUERY PLAN " : "EXPLAIN ") + sql
      let plan = try await scene.harness.store.readRecords { records in
        try records.run(explained).map { $0.values.compactMap(\.text).joined() }.joined(separator: "\n")
      }
      #expect(plan.contains(index), "\(plan)")
      #expect(!plan.lowercased().contains("temp b-tree") && !plan.contains("Sort"), "\(plan)")
      #expect(!plan.contains("Seq Scan") && !plan.contains("Bitmap"), "\(plan)")
    }
    await scene.harness.store.close()
  }
}
