import JSONText
import Ordering
import Outgoing
import RecordsTesting
import RoomCore
import Store
import StoreTesting
import Testing

@testable import BackOffice
@testable import Billing
@testable import Customers
@testable import Orders
@testable import RecordCore
@testable import RecordTypes
@testable import Tenants

@Suite("Where and when an order is wanted", .timeLimit(.minutes(10)))
struct FulfilmentTests {
  private typealias Scene = FulfilmentScene

  private let meera: PhoneNumber
  private let home = Address(street: "12 Lake Road", pincode: "560001")
  private let brother = ParticipantID("brother")

  init() throws { meera = try PhoneNumber("9876543210") }

  private static func dals(_ count: Int) -> [PlacedOrder.Item] {
    [PlacedOrder.Item(dishName: "Dal", quantity: count, price: Money(minorUnits: 100_00))]
  }

  @Test("a family orders a delivery for later while it is closed", arguments: Engine.allCases, KitchenOrders.allCases)
  func family(engine: Engine, orders: KitchenOrders) async throws {
    let scene = try await Scene(engine, #""refusesWhileClosed":true"#)
    await scene.go(to: "17:40")
    let room = try await scene.begin("family", dals: 3)
    #expect(try await Scene.refusal { try await scene.hold(room) } == "restaurant_closed")
    #expect(try await Scene.refusal { try await scene.finalize(room) } == "restaurant_closed")
    let unknown = try await scene.choose(.delivery, at: "19:30", contact: "{}", in: room)
    #expect(unknown.fee == .zero && !unknown.fulfilment.isComplete)
    let early = try await scene.choose(
      .delivery, at: "19:30", contact: #"{"name":"","deliveryAddress":{"pincode":"560001"}}"#, in: room)
    #expect(early.fee.minorUnits == 40_00 && early.fulfilment.minimum.minorUnits == 400_00)
    #expect(try await Scene.refusal { try await scene.finalize(room) } == "below_minimum")
    try await scene.act(in: room, as: brother, .join(.init(name: "Ravi", tenant: "t", circle: "family")))
    try await scene.act(in: room, as: brother, .addItem(.init(dishName: "Dal", dishType: nil, quantity: 1, price: nil)))
    #expect(try await Scene.refusal { try await scene.finalize(room) } == "contact_missing")

    let contact = Contact(name: "Meera", phone: meera, address: home, note: "Ring twice")
    #expect(try await scene.choose(.delivery, at: "19:30", in: room).contact == contact)
    let state = try await scene.state(room)
    #expect(try await scene.directory.fulfilment.get(in: room, state, shownTo: brother).contact == nil)
    #expect(try await scene.directory.fulfilment.contact(in: room, state, shownTo: brother) == nil)
    #expect(try await scene.tables(with: "Lake Road") == ["order_contacts"])
    #expect(try await scene.hold(room) == Scene.time("19:30"))

    let placed = try await scene.finalize(room, orders)
    #expect(placed.reduce(0) { $0 + $1.total.minorUnits } == 440_00)
    for order in placed {
      #expect(order.kind == .delivery && order.contact == contact)
      #expect([order.wantedAt, order.startAt, order.expectedAt] == ["19:30", "18:50", "19:30"].map { Scene.time($0) })
    }
    #expect(placed.map(\.orderer) == (orders == .group ? [.customer(meera)] : [.customer(meera), .unknown]))
    let customer = try await scene.directory.customers.get("t", meera)
    #expect(customer.name == "Meera" && customer.addresses == [] && !customer.isVerified)
    #expect(try await scene.directory.fulfilment.contact(in: room, state, shownTo: Scene.host) == contact)
    #expect(try await Scene.refusal { try await scene.choose(.takeaway, in: room) } == "order_ended")
    await scene.node.stop()
  }

  @Test("fee and minimum follow type and address, and what is refused changes nothing")
  func choices() async throws {
    let scene = try await Scene(.sqlite)
    let room = try await scene.begin("room")
    func choose(_ pincode: String) async throws -> ShownFulfilment {
      try await scene.choose(.delivery, contact: Scene.meera.replacing("560001", with: pincode), in: room)
    }
    #expect(try await choose("560002").fee.minorUnits == 60_50)
    let before = try await scene.state(room)
    #expect(try await Scene.refusal { _ = try await choose("560099") } == "outside_area")
    #expect(try await Scene.refusal { try await scene.choose(.delivery, at: "18:30", in: room) } == "time_unavailable")
    #expect(
      try await Scene.refusal { try await scene.choose(.delivery, contact: #"{"phone":"1"}"#, in: room) }
        == "invalid_field")
    #expect(try await scene.state(room) == before)
    #expect(try await scene.tables(with: "560099").isEmpty)
    let table = try await scene.begin("table-4.a")
    #expect(try await Scene.refusal { try await scene.choose(.takeaway, in: table) } == "type_not_offered")
    await #expect(throws: RecordRejection.self) {
      try await scene.change(#"{"service":{"deliveryAreas":[{"pincodes":["1"],"fee":0.001}]}}"#)
    }

    try await scene.change(#"{"service":{"orderTypes":["delivery"]}}"#)
    #expect(try await choose("560099").fee.minorUnits == 25_00)
    #expect(try await Scene.refusal { try await scene.choose(.takeaway, in: room) } == "type_not_offered")
    try await scene.change(#"{"service":{"orderTypes":["takeaway"]}}"#)
    #expect(try await Scene.refusal { try await scene.hold(room) } == "type_not_offered")
    let kept = try await scene.choose(.takeaway, contact: nil, in: room)
    #expect(kept.fee == .zero && kept.fulfilment.isComplete && kept.contact?.phone == meera)
    #expect(try await scene.finalize(room).map(\.contact) == [Contact(name: "Meera", phone: meera)])
    #expect(try await scene.tables(with: "Lake Road").isEmpty)
    await scene.node.stop()
  }

  @Test("a typed number does not change its customer, who does not see the typed address")
  func known() async throws {
    let scene = try await Scene(.sqlite)
    let change = CustomerChange(name: "Asha", deliveryAddress: Address(street: "1 Hill Road"))
    let asha = try await scene.directory.customers.upsert("t", meera, change).customer
    let room = try await scene.begin("room")
    try await scene.choose(.delivery, in: room)
    let placed = try #require(try await scene.finalize(room).first)
    #expect(placed.orderer == .customer(meera) && placed.contact?.address == home)
    #expect(try await scene.directory.customers.get("t", meera) == asha)
    #expect(try await scene.directory.orders.ordersWithPart("t", of: meera).entries.map(\.contact) == [nil])
    await scene.node.stop()
  }

  @Test("a new menu, a pause and its end each count as a recent change for a minute", arguments: Engine.allCases)
  func recentChange(engine: Engine) async throws {
    let scene = try await Scene(engine)
    let cache = scene.node.menuCache
    func expectRecentChange(at time: String, butNotAt later: String) async {
      await scene.go(to: time)
      #expect(cache.hasRecentChange("t"), "\(time)")
      await scene.go(to: later)
      #expect(!cache.hasRecentChange("t"), "\(later)")
    }
    await cache.fetch("t")
    await expectRecentChange(at: "18:11", butNotAt: "18:12")
    _ = try await scene.directory.menus.putCharges("t", .init(delivery: .init(amount: 30)))
    await expectRecentChange(at: "18:13", butNotAt: "18:14")
    _ = try await scene.directory.fulfilment.pauseOrders(of: "t", minutes: 20)
    await expectRecentChange(at: "18:15", butNotAt: "18:16")
    await expectRecentChange(at: "18:34", butNotAt: "18:36")
    await scene.node.stop()
  }

  @Test("a pause reaches rooms and ends by itself, while tables go on ordering", arguments: Engine.allCases)
  func pause(engine: Engine) async throws {
    let scene = try await Scene(engine)
    let (room, later) = (try await scene.takeaway("now"), try await scene.takeaway("later", at: "19:30"))
    var changes = scene.node.menuCache.changes.makeAsyncIterator()
    _ = try await scene.directory.fulfilment.pauseOrders(of: "t", minutes: 20)
    await scene.go(to: "18:11")
    #expect(await changes.next() == "t")
    #expect(try await Scene.refusal { try await scene.hold(room) } == "orders_paused")
    #expect(try await Scene.refusal { try await scene.finalize(room) } == "orders_paused")
    #expect(try await scene.finalize(later).count == 1)
    let table = try await scene.begin("table-4.a")
    try await scene.hold(table)
    #expect(try await scene.finalize(table).count == 1)
    await scene.go(to: "18:30")
    #expect(await changes.next() == "t")
    #expect(scene.node.menuCache.context(of: "t")?.closure == nil)
    _ = try await scene.directory.fulfilment.pauseOrders(of: "t", minutes: 20)
    #expect(try await scene.directory.fulfilment.resumeOrders(of: "t").settings.pausedUntil == nil)
    await scene.go(to: "18:31")
    #expect(try await scene.finalize(room).count == 1)
    await scene.node.stop()
  }

  @Test("a program's order follows the settings once they are on, and staff are refused nothing")
  func programs() async throws {
    let scene = try await Scene(.sqlite, #""ordersPerQuarter":1,"refusesWhileClosed":true"#)
    let directory = scene.directory
    let manager = try await directory.staff.add("t", name: "Tara", role: .manager).member
    func order(_ type: OrderType, dals: Int = 4, by staff: StaffMember? = nil) async throws -> PlacedOrder {
      try await directory.orders.create(
        "t", meera, OrderDraft(kind: type, items: Self.dals(dals)), currency: .inr, by: staff)
    }
    _ = try await directory.customers.upsert("t", meera, CustomerChange(name: "Meera"))
    #expect(try await Scene.refusal { _ = try await order(.delivery) } == "outside_area")
    _ = try await directory.customers.upsert("t", meera, CustomerChange(deliveryAddress: home))
    #expect(try await Scene.refusal { _ = try await order(.delivery, dals: 3) } == "below_minimum")
    let first = try await order(.delivery)
    #expect(first.total.minorUnits == 440_00 && first.contact == Contact(name: "Meera", phone: meera, address: home))
    #expect(first.expectedAt == Scene.time("18:50") && first.wantedAt == nil)
    let again = try await directory.orders.reorder("t", first.id)
    #expect(again.total == first.total && again.wantedAt == Scene.time("19:15"))
    _ = try await directory.fulfilment.pauseOrders(of: "t", minutes: 5)
    #expect(try await Scene.refusal { _ = try await order(.takeaway) } == "orders_paused")
    #expect(try await order(.delivery, dals: 1, by: manager).expectedAt == Scene.time("18:50"))
    await scene.go(to: "12:00")
    _ = try await directory.fulfilment.resumeOrders(of: "t")
    #expect(try await Scene.refusal { _ = try await order(.takeaway) } == "restaurant_closed")
    try await scene.change(#"{"service":{"orderTypes":["takeaway"]}}"#)
    #expect(try await Scene.refusal { _ = try await order(.delivery) } == "type_not_offered")
    try await scene.change(#"{"service":{}}"#)
    let plain = try await order(.delivery, dals: 1)
    #expect(plain.total.minorUnits == 125_00 && plain.contact?.address == home)
    await scene.node.stop()
  }

  @Test("a circle's delivery goes to its initiator's stored address", arguments: [true, false])
  func circle(hasAreas: Bool) async throws {
    let scene = try await Scene(.sqlite)
    let (directory, orders) = (scene.directory, scene.node.orders)
    _ = try await directory.customers.upsert("t", meera, CustomerChange(name: "Meera"))
    let circle = try await directory.circles.create("t", name: "Home", kind: .family, owner: meera).id
    let refusal = try await Scene.refusal {
      _ = try await orders.start("t", circle: circle, by: meera, kind: .delivery)
    }
    #expect(refusal == "outside_area")
    _ = try await directory.customers.upsert("t", meera, CustomerChange(deliveryAddress: home))
    if !hasAreas { try await scene.change(#"{"service":{}}"#) }
    let seat = try await orders.start("t", circle: circle, by: meera, kind: .delivery)
    #expect((seat.view.state.fulfilment != nil) == hasAreas)
    let dal = OrderCommand.addItem(.init(dishName: "Dal", dishType: nil, quantity: 4, price: nil))
    _ = try await orders.perform("t", seat.order.id, dal, by: meera, operation: "dal")
    _ = try await orders.perform("t", seat.order.id, .finalize(), by: meera, operation: "end")
    let placed = try #require(try await directory.carts.orders("t", placedBy: seat.order.id).first)
    #expect(placed.total.minorUnits == (hasAreas ? 440_00 : 425_00) && placed.contact?.address == home)
    await scene.node.stop()
  }

  @Test("the contact of an order that has ended without the kitchen is deleted", arguments: Engine.allCases)
  func unused(engine: Engine) async throws {
    let scene = try await Scene(engine)
    let room = try await scene.begin("room")
    try await scene.choose(.delivery, in: room)
    try await scene.node.orders.update(room)
    try await scene.directory.fulfilment.deleteUnusedContacts()
    #expect(try await scene.tables(with: "Lake Road") == ["order_contacts"])
    try await scene.act(in: room, .cancel)
    try await scene.node.orders.update(room)
    try await scene.directory.fulfilment.deleteUnusedContacts()
    #expect(try await scene.tables(with: "Lake Road").isEmpty)
    await scene.node.stop()
  }

  @Test("an erased customer's contact is nowhere, also after a change of number", arguments: Engine.allCases)
  func erasure(engine: Engine) async throws {
    let scene = try await Scene(engine)
    let directory = scene.directory
    let receiver = try await Receiver.start()
    _ = try await Webhooks(directory, allowsPrivateAddresses: true)
      .create("t", WebhookDraft(url: try OutgoingURL(receiver.url("/hook")), events: RecordEventType.allCases))
    let (room, running) = (try await scene.begin("family"), try await scene.takeaway("running"))
    try await scene.act(in: room, as: brother, .join(.init(name: "Ravi", tenant: "t", circle: "family")))
    try await scene.choose(.delivery, in: room)
    #expect(try await scene.finalize(room, .individual).count == 2)
    #expect(try await scene.tables(with: "Ring twice") == ["order_contacts", "orders", "event_bodies"])
    let new = try PhoneNumber("9000000001")
    _ = try await directory.personalData.changeNumber("t", from: meera, to: new)
    #expect(try await scene.tables(with: meera.text).isEmpty)
    let export = try await directory.personalData.exportCustomer("t", new)
    #expect(
      export.contacts.map(\.note) == ["Ring twice", "Ring twice"] && export.orders.map(\.contact?.phone) == [new])

    try await directory.personalData.eraseCustomer("t", new)
    for text in ["Lake Road", "Ring twice", "Meera", new.text] {
      #expect(try await scene.tables(with: text) == [], "\(text)")
    }
    #expect(try await Scene.refusal { try await scene.hold(running) } == "contact_missing")
    try await scene.node.orders.update(running)
    #expect(try await scene.tables(with: "Hostess").subtracting(["journal", "snapshots"]) == [])
    try await receiver.stop()
    await scene.node.stop()
  }
}
