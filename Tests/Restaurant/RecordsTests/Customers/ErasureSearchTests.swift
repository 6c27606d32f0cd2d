import Foundation
import JSONText
import Ordering
import Outgoing
import RecordsTesting
import RoomCore
import Rooms
import Store
import StoreTesting
import TestSupport
import Testing

@testable import BackOffice
@testable import Billing
@testable import Customers
@testable import Orders
@testable import RecordCore
@testable import RecordTypes

@Suite("Searching the whole store for an erased customer", .timeLimit(.minutes(10)))
struct ErasureSearchTests {
  private static let (asha, zeb) = (DirectoryHarness.phone(1), DirectoryHarness.phone(2))
  /// His name, an earlier one, one that he types as a guest, his number, his browsers, and a note on a served dish.
  private static let traces = ["Zebulon", "Zeb Old", "Zorro", zeb.text, "his-browser", "coeliac"]

  private struct Day {
    let engine: Engine
    let scene: NoticeScene
    var directory: Directory { scene.node.directory }
    var orders: CollaborativeOrders { scene.node.orders }

    /// The tables, except those of rooms, that have a text as it is or inside a link's code.
    func tables(with text: String) async throws -> Set<String> {
      let rows = try await DirectoryHarness.everything(in: scene.node.store, engine).filter { row in
        // The regex is slow, and few rows have a link.
        let links = row.row.utf8.contains(UInt8(ascii: "#")) ? row.row.matches(of: /#([\w-]{30,})\./) : []
        let codes = links.compactMap { Base64URL.bytes(of: $0.output.1) }
        return row.row.contains(text) || codes.contains { String(decoding: $0, as: UTF8.self).contains(text) }
      }
      return Set(rows.map(\.table)).subtracting(["journal", "snapshots"])
    }

    func act(_ participant: ParticipantID, in room: RoomID, _ commands: OrderCommand...) async throws {
      for command in commands { _ = try await orders.ask(orders.operation(command, by: participant), room) }
    }

    /// Lets the records hear of everything, and turns notices into pushes and deliveries.
    func catchUp() async throws {
      for (room, _, _) in try await directory.carts.reportingRooms(after: 0, limit: 100) {
        try await orders.update(room)
      }
      try await scene.notices.passOn("t")
    }

    func serve(_ order: PlacedOrder) async throws {
      for status in [PlacedOrder.Status.confirmed, .preparing, .ready, .delivered] {
        _ = try await directory.orders.updateStatus("t", order.id, to: status)
      }
    }

    /// Zebulon joins an order as a guest, with his link.
    func enter(_ room: RoomID) async throws -> ParticipantID {
      let entry = Entry(tenant: "t", room: room, key: "his secret")
      try await directory.invitations.note(entry, is: ErasureSearchTests.zeb)
      _ = try await scene.subscribe(.participant(entry.participant, in: room), "/his-browser/\(room.name)")
      return entry.participant
    }
  }

  private static func dish(_ note: String? = nil) -> OrderCommand {
    .addItem(OrderCommand.NewItem(dishName: "Dal", dishType: .veg, quantity: 1, price: 10, customization: note))
  }

  private static func join(_ name: String) -> OrderCommand { .join(.init(name: name, tenant: "t", circle: "c")) }

  /// A restaurant that takes payments and has a webhook for all events.
  private func withDay(_ engine: Engine, _ body: (Day) async throws -> Void) async throws {
    try await withNotices(engine) { scene in
      let day = Day(engine: engine, scene: scene)
      _ = try await Payments(day.directory, box: { nil }, send: { _ in .failure(.cancelled) })
        .change("t", try PaymentSettingsRequest(Array(#"{"ways": ["till"], "kitchenBegins": "finalized"}"#.utf8)))
      let hook = WebhookDraft(url: try OutgoingURL(scene.service.url("/hook")), events: RecordEventType.allCases)
      _ = try await scene.webhooks.create("t", hook)
      _ = try await day.directory.customers.upsert("t", Self.asha, CustomerChange(name: "Asha"))
      _ = try await day.directory.customers.upsert("t", Self.zeb, CustomerChange(name: "Zeb Old"))
      try await body(day)
    }
  }

  @Test("nothing of a customer's finished orders, notices and conversations is left", arguments: Engine.allCases)
  func finished(engine: Engine) async throws {
    try await withDay(engine) { day in
      let (directory, orders, asha, zeb) = (day.directory, day.orders, Self.asha, Self.zeb)
      let item = PlacedOrder.Item(dishName: "Dal", quantity: 1, price: Money(minorUnits: 100), customization: "coeliac")
      try await day.serve(
        try await directory.orders.create("t", zeb, .init(kind: .takeaway, items: [item]), currency: .inr))
      let customer = try await directory.customers.upsert("t", zeb, CustomerChange(name: "Zebulon")).customer
      _ = try await day.scene.subscribe(.customer(zeb, of: "t"), "/his-browser/own")
      let circle = try await directory.circles.create("t", name: "Home", kind: .family, owner: asha)
      _ = try await directory.circles.invite("t", circle.id, zeb, name: nil, by: asha)
      for kitchenOrders in KitchenOrders.allCases {
        let host = try await orders.start("t", circle: circle.id, by: asha)
        let (room, him) = (host.order.room, try await orders.join("t", host.order.id, by: zeb).participant.id)
        _ = try await day.scene.subscribe(.participant(him, in: room), "/his-browser/\(room.name)")
        _ = try await day.scene.subscribe(.participant(host.participant.id, in: room), "/her-browser")
        try await day.act(him, in: room, Self.dish("coeliac"), Self.dish(), .setDietaryNote("coeliac, strictly"))
        try await day.act(host.participant.id, in: room, Self.dish("mild, as for Zebulon"), .finalize(kitchenOrders))
        try await day.catchUp()
        for placed in try await directory.carts.orders("t", placedBy: host.order.id) { try await day.serve(placed) }
      }
      let (table, own) = (try #require(RoomID("table-7.x")), try #require(RoomID("own-client")))
      for (room, him) in [(table, try await day.enter(table)), (own, ParticipantID(customer.id))] {
        _ = try await day.scene.subscribe(.participant(him, in: room), "/his-browser/\(room.name)")
        try await day.act(ParticipantID("host"), in: room, Self.join("Meera"))
        try await day.act(
          him, in: room, Self.join("Zorro"), Self.dish("coeliac"), Self.dish(), .setDietaryNote("coeliac, strictly"))
        try await day.act(ParticipantID("host"), in: room, .finalize())
      }
      try await day.catchUp()
      for placed in try await directory.orders.list("t", in: .pending).entries { try await day.serve(placed) }
      try await day.catchUp()
      // A conversation that has gone on with somebody else.
      let session = try await directory.conversations.beginSession("t", phone: asha, orderState: "{}")
      let link = CustomerLinks(secret: "secret").url(to: customer, on: "", now: directory.now()).text
      for (id, result) in [("link", #"{"url":"\#(link)"}"#), ("who", #"{"message":"Zebulon has a Dal."}"#)] {
        _ = try await directory.conversations.answer(
          "t", AnsweredCall(id: id, fingerprint: "", result: result), in: session.id
        ) {
          ($0, $1)
        }
      }
      for claim in try await day.scene.webhooks.claim(200) {
        let echo = claim.type == RecordEventType.guestNotified.rawValue && claim.data.contains("Zebulon")
        let attempt = DeliveryAttempt(at: directory.now(), status: 200, response: echo ? "sent to Zebulon" : "ok")
        _ = try await day.scene.webhooks.settle(claim, attempt, as: .delivered)
      }

      for trace in Self.traces { #expect(try await !day.tables(with: trace).isEmpty, "\(trace)") }
      #expect(
        try await day.tables(with: "Zebulon").isSuperset(of: ["event_bodies", "assistant_calls"]))
      let others = ["Asha", asha.text, "Meera", "her-browser", "mild, as for"]
      func counts() async throws -> [Int] {
        let rows = try await DirectoryHarness.everything(in: day.scene.node.store, engine)
        return others.map { text in rows.count { $0.row.contains(text) } }
      }
      let before = try await counts()
      try await orders.eraseCustomer("t", zeb)
      for trace in Self.traces { #expect(try await day.tables(with: trace) == [], "\(trace)") }
      #expect(try await counts() == before, "the others lose nothing")
      #expect(try await directory.conversations.session("t", session.id, answering: "who").answered != nil)
    }
  }

  @Test(
    "orders that were running do not bring the customer back, and the kitchen gets their notes",
    arguments: Engine.allCases, [true, false])
  func running(engine: Engine, isKnown: Bool) async throws {
    try await withDay(engine) { day in
      let (directory, orders, asha, zeb) = (day.directory, day.orders, Self.asha, Self.zeb)
      let customer = try await directory.customers.upsert("t", zeb, CustomerChange(name: "Zebulon")).customer
      let circle = try await directory.circles.create("t", name: "Home", kind: .family, owner: asha)
      _ = try await directory.circles.invite("t", circle.id, zeb, name: nil, by: asha)
      let host = try await orders.start("t", circle: circle.id, by: asha)
      let member = try await orders.join("t", host.order.id, by: zeb).participant.id
      try await day.act(member, in: host.order.room, Self.dish("no nuts for Zebulon, \(zeb.text)"))
      let (table, own) = (try #require(RoomID("table-7.x")), try #require(RoomID("own-client")))
      let places = [(table, try await day.enter(table)), (own, ParticipantID(customer.id))]
      for (room, him) in places {
        try await day.act(him, in: room, Self.join("Zorro"), Self.dish("no nuts for Zorro, \(zeb.text)"))
      }
      if isKnown { try await day.catchUp() }

      try await orders.eraseCustomer("t", zeb)
      for (room, him) in places + [(host.order.room, host.participant.id)] {
        try await day.act(him, in: room, .finalize())
      }
      try await day.catchUp()
      for trace in Self.traces { #expect(try await day.tables(with: trace) == [], "\(trace)") }
      let notes = try await directory.orders.list("t", in: .pending).entries.flatMap(\.items).compactMap(
        \.customization)
      #expect(notes.count == 3 && notes.allSatisfy { $0.hasPrefix("no nuts for erased_") })
      let rows = try await DirectoryHarness.everything(in: day.scene.node.store, engine)
      #expect(!rows.contains { $0.table == "erased_participants" })
    }
  }

  @Test("a guest who shows their link only after the order's end is erased from it", arguments: Engine.allCases)
  func late(engine: Engine) async throws {
    try await withDay(engine) { day in
      let room = try #require(RoomID("table-7.x"))
      let him = Entry(tenant: "t", room: room, key: "his secret").participant
      try await day.act(him, in: room, Self.join("Zorro"), Self.dish(), .finalize())
      try await day.catchUp()
      #expect(try await day.enter(room) == him)
      try await day.orders.eraseCustomer("t", Self.zeb)
      for trace in Self.traces { #expect(try await day.tables(with: trace) == [], "\(trace)") }
    }
  }

  @Test("an event loses only what is about the customer, and keeps its form")
  func event() throws {
    let redaction = Redaction(
      tenant: "t", numbers: ["9876543210"], pseudonym: Pseudonym("x"), names: ["Asha"],
      participants: [ParticipantID("p1")], openOrders: ["open"])
    for (before, after) in [
      (
        #"{"total":1.50,"participants":[{"id":"p1","name":"A","phone":"***10"},{"id":"p2","name":"Asha"}]}"#,
        #"{"total":1.50,"participants":[{"id":"p1","name":"Guest"},{"id":"p2","name":"Asha"}]}"#
      ),
      (
        #"{"id":"o","customerId":"t_9876543210","customerName":"A","items":[{"customization":"hot"}]}"#,
        #"{"id":"o","customerId":"t_erased_x","customerName":"erased_x","items":[{}]}"#
      ),
      (
        #"{"id":"open","customerId":"t_9000000001","customerName":"Asha","items":[{"customization":"hot","addedBy":"Asha"}]}"#,
        #"{"id":"open","customerId":"t_9000000001","customerName":"Asha","items":[{"customization":"hot","addedBy":"erased_x"}]}"#
      ),
    ] {
      #expect(try redaction.event(before) == after)
    }
  }
}
