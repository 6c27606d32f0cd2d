import BackOffice
import Billing
import Customers
import JSONText
import Ordering
import Orders
import RecordCore
import RecordTypes
import RecordsTesting
import RoomCore
import Rooms
import Store
import StoreTesting
import Tenants
import TestSupport
import Testing
import Wire

@Suite("Collaborative orders between rooms and records", .timeLimit(.minutes(10)))
struct CollaborativeOrderTests {
  private static func phone(_ last: Int) throws -> PhoneNumber { try PhoneNumber("987654321\(last)") }

  /// A circle of three. The first is the owner.
  private static func circle(_ directory: Directory) async throws -> Circle {
    for (last, name) in ["Asha", "Ravi", "Mina"].enumerated() {
      _ = try await directory.customers.upsert("t", try phone(last), CustomerChange(name: name))
    }
    let circle = try await directory.circles.create("t", name: "Home", kind: .family, owner: try phone(0))
    for last in 1...2 {
      _ = try await directory.circles.invite("t", circle.id, try phone(last), name: nil, by: try phone(0))
    }
    return try await directory.circles.get("t", circle.id)
  }

  private static func dish(_ name: String, _ price: Int64, id: String? = nil, count: Int64 = 1) -> OrderCommand {
    .addItem(
      OrderCommand.NewItem(
        id: id, dishName: name, dishType: .veg, quantity: DecimalNumber(significand: count),
        price: DecimalNumber(significand: price)))
  }

  private func code(_ body: () async throws -> Void) async throws -> String? {
    do {
      try await body()
      return nil
    } catch let rejection as RecordRejection {
      return rejection.code.rawValue
    } catch let notice as RefusalNotice {
      return notice.code
    }
  }

  @Test(
    "members fill a cart, the owner finalizes it, and the records have the placed order", arguments: Engine.allCases)
  func flow(engine: Engine) async throws {
    let node = try await TestNode(try await RecordPlace(engine, records: DirectorySchema.migrations))
    let (orders, directory) = (node.orders, node.directory)
    let circle = try await Self.circle(directory)
    let asha = try await orders.start("t", circle: circle.id, by: try Self.phone(0), kind: .delivery)
    #expect(asha.isNew && asha.view.state.owner == asha.participant.id)
    let id = asha.order.id
    #expect(try await directory.circles.get("t", circle.id).activeOrders == [id])
    // Starting again returns the running order and admits the member who asked.
    let ravi = try await orders.start("t", circle: circle.id, by: try Self.phone(1))
    #expect(!ravi.isNew && ravi.order.id == id && ravi.view.state.participants.map(\.name) == ["Asha", "Ravi"])
    let again = try await orders.join("t", id, by: try Self.phone(1))
    #expect(again.participant == ravi.participant && again.view.state.participants.count == 2)
    // The ids of participants contain no personal data.
    #expect(!"\(again.view.state)".contains("98765432"))

    for _ in 0..<2 {
      let view = try await orders.perform(
        "t", id, Self.dish("Dal", 120, count: 2), by: try Self.phone(1), operation: "one")
      #expect(view.state.items.map(\.total.minorUnits) == [24_000])
    }
    _ = try await orders.perform("t", id, Self.dish("Roti", 30), by: try Self.phone(0), operation: "one")
    #expect(
      try await code { _ = try await orders.perform("t", id, .finalize(), by: try Self.phone(1), operation: "f") }
        == "not_owner")
    let final = try await orders.perform(
      "t", id, .finalize(.individual), by: try Self.phone(0), operation: "f")
    #expect(final.order.status == .finalized && final.state.total.minorUnits == 27_000)
    let placed = try await directory.carts.orders("t", placedBy: id)
    #expect(placed.map(\.orderer) == [.customer(try Self.phone(0)), .customer(try Self.phone(1))])
    #expect(placed.map(\.total.minorUnits) == [13_500, 13_500] && placed.allSatisfy { $0.kind == .delivery })
    #expect(placed.map { $0.items.map(\.dishName) } == [["Roti"], ["Dal"]])
    #expect(try await directory.orders.list("t", of: try Self.phone(1)).entries == [placed[1]])
    #expect(try await directory.circles.get("t", circle.id).activeOrders == [])
    #expect(try await directory.carts.list("t", of: circle.id, in: .finalized).entries.map(\.id) == [id])
    // After the end, a new order is started.
    let next = try await orders.start("t", circle: circle.id, by: try Self.phone(2))
    #expect(next.isNew && next.order.id != id)
    await node.stop()
  }

  @Test("only members take part, and a member who leaves the circle also leaves its order")
  func membership() async throws {
    let node = try await TestNode(try await RecordPlace(.sqlite, records: DirectorySchema.migrations))
    let (orders, directory) = (node.orders, node.directory)
    let circle = try await Self.circle(directory)
    let stranger = try PhoneNumber("1111111111")
    _ = try await directory.customers.upsert("t", stranger, CustomerChange(name: "Stranger"))
    #expect(
      try await code { _ = try await orders.start("t", circle: circle.id, by: stranger) } == "not_member")
    let seat = try await orders.start("t", circle: circle.id, by: try Self.phone(0))
    #expect(try await code { _ = try await orders.join("t", seat.order.id, by: stranger) } == "not_member")
    #expect(
      try await code { _ = try await orders.join("u", seat.order.id, by: try Self.phone(1)) } == "order_not_found")
    #expect(
      try await code {
        _ = try await orders.perform("t", seat.order.id, Self.dish("Dal", 1), by: try Self.phone(1), operation: "x")
      } == "not_joined")
    // The room itself refuses a client that was not admitted, and tells it nothing about the order.
    let client = Operation(
      id: OperationID(participant: ParticipantID("t_9876543211"), value: "join"), after: nil,
      command: OrderCommand.join(OrderCommand.Join(name: "Ravi", tenant: "t", circle: circle.id)))
    guard case .refused(let notice) = await node.registry.ask(RoomQuestion(client), of: seat.order.room) else {
      Issue.record("the room has let a stranger in")
      return
    }
    #expect(notice.code == "not_member")

    for round in 0..<2 {
      _ = try await orders.join("t", seat.order.id, by: try Self.phone(1))
      _ = try await orders.removeFromCircle("t", circle.id, try Self.phone(1), by: try Self.phone(0))
      let view = try await orders.view("t", seat.order.id)
      #expect(view.state.participants.map(\.name) == ["Asha"], "round \(round)")
      _ = try await directory.circles.invite("t", circle.id, try Self.phone(1), name: nil, by: try Self.phone(0))
    }
    await node.stop()
  }

  @Test("the next process completes what the last one left unfinished, once", arguments: Engine.allCases)
  func resumes(engine: Engine) async throws {
    let place = try await RecordPlace(engine, records: DirectorySchema.migrations)
    let first = try await TestNode(place, projects: false)
    let circle = try await Self.circle(first.directory)
    let seat = try await first.orders.start("t", circle: circle.id, by: try Self.phone(0))
    let id = OperationID(participant: seat.participant.id, value: "a")
    for (name, command) in [("a", Self.dish("Dal", 10)), ("f", OrderCommand.finalize())] {
      let operation = Operation(
        id: OperationID(participant: id.participant, value: name), after: nil, command: command)
      _ = await first.registry.ask(RoomQuestion(operation), of: seat.order.room)
    }
    // The order was finalized, but the records do not know it yet.
    #expect(try await first.directory.carts.get("t", seat.order.id).status == .active)
    await first.stop()

    let nodes = [try await TestNode(place), try await TestNode(place)]
    try await eventually("the order to be placed") {
      try await !nodes[0].directory.carts.orders("t", placedBy: seat.order.id).isEmpty
    }
    for node in nodes { try await node.projector.project(seat.order.room) }
    #expect(try await nodes[0].directory.carts.orders("t", placedBy: seat.order.id).count == 1)
    #expect(try await nodes[1].directory.carts.get("t", seat.order.id).status == .finalized)
    for node in nodes { await node.stop() }
  }

  @Test("an order whose room was not opened is opened when a member joins")
  func unopened() async throws {
    let node = try await TestNode(try await RecordPlace(.sqlite, records: DirectorySchema.migrations))
    let circle = try await Self.circle(node.directory)
    let left = try await node.directory.carts.startOrder("t", circle: circle.id, by: try Self.phone(0), kind: .dineIn)
    #expect(
      try await node.directory.carts.unopenedOrders(of: "t", before: Timestamp(millis: .max)).map(\.order.id) == [
        left.order.id
      ])
    let seat = try await node.orders.join("t", left.order.id, by: try Self.phone(1))
    #expect(seat.view.state.participants.map(\.name) == ["Asha", "Ravi"])
    #expect(seat.view.state.owner == left.participant.id)
    #expect(try await node.directory.carts.unopenedOrders(of: "t", before: Timestamp(millis: .max)).isEmpty)
    await node.stop()
  }

  @Test("an order that was started without the records is placed too", arguments: [false, true])
  func claimed(withRewrittenPhones isRewritten: Bool) async throws {
    let node = try await TestNode(try await RecordPlace(.sqlite, records: DirectorySchema.migrations))
    _ = try await node.directory.customers.upsert("t", try Self.phone(0), CustomerChange(name: "Asha"))
    var asha = try Self.phone(0)
    if isRewritten {
      _ = try await node.directory.personalData.rewritePhones(to: .e164, countryCode: "91")
      asha = try #require(asha.inOtherForm)
    }
    let room = try #require(RoomID("table-7"))
    let people = ["t_9876543210", "t_9876543211"].map { ParticipantID($0) }
    for (index, participant) in people.enumerated() {
      for (name, command) in [
        ("j", OrderCommand.join(.init(name: "P\(index)", tenant: "t", circle: "c"))), ("a", Self.dish("Dal", 10)),
      ] {
        let operation = Operation(
          id: OperationID(participant: participant, value: name), after: nil, command: command)
        _ = await node.registry.ask(RoomQuestion(operation), of: room)
      }
    }
    let end = Operation(
      id: OperationID(participant: people[0], value: "f"), after: nil,
      command: OrderCommand.finalize(.individual))
    _ = await node.registry.ask(RoomQuestion(end), of: room)
    try await eventually("the orders to be placed") {
      try await node.directory.orders.list("t", in: .pending).entries.count == 2
    }
    // Only one of them is a customer.
    let placed = try await node.directory.orders.list("t", in: .pending).entries
    #expect(Set(placed.map(\.orderer)) == [.customer(asha), .unknown])
    await node.stop()
  }

  @Test("names and prices come from the tenant's menu, and changes of it take effect soon")
  func menus() async throws {
    let node = try await TestNode(try await RecordPlace(.sqlite, records: DirectorySchema.migrations))
    let (orders, directory) = (node.orders, node.directory)
    let circle = try await Self.circle(directory)
    var dal = Menu.Dish(
      id: "1", name: "Dal", type: .veg, price: Money(minorUnits: 12_000),
      options: [Menu.Option(name: "Ghee", price: Money(minorUnits: 1000))])
    _ = try await directory.menus.put("t", [dal], currency: .inr)
    let id = try await orders.start("t", circle: circle.id, by: try Self.phone(0)).order.id
    func add(_ item: OrderCommand.NewItem) async throws -> String? {
      try await code {
        _ = try await orders.perform("t", id, .addItem(item), by: try Self.phone(0), operation: "\(item)")
      }
    }
    #expect(try await add(OrderCommand.NewItem(dishName: "dal", dishType: nil, quantity: 1, price: nil)) == nil)
    #expect(
      try await add(
        OrderCommand.NewItem(dishName: "Dal", dishType: nil, quantity: 1, price: nil, customization: "ghee, no salt"))
        == nil)
    #expect(
      try await orders.view("t", id).state.items.map { [$0.dishName, "\($0.price.minorUnits)"] }
        == [["Dal", "12000"], ["Dal", "13000"]])
    #expect(
      try await add(OrderCommand.NewItem(dishName: "Dal", dishType: .veg, quantity: 1, price: 100)) == "invalid_price")
    #expect(
      try await add(OrderCommand.NewItem(dishName: "Naan", dishType: .veg, quantity: 1, price: 100)) == "invalid_item")

    dal.isAvailable = false
    _ = try await directory.menus.put("t", [dal], currency: .inr)
    await node.menuCache.look()
    #expect(
      try await add(OrderCommand.NewItem(dishName: "DAL", dishType: nil, quantity: 1, price: nil)) == "dish_unavailable"
    )
    // Another tenant has no menu.
    #expect(node.menuCache.context(of: "t")?.menu != nil)

    // Guests who only look at the menu keep it.
    for look in 0...2000 {
      if look.isMultiple(of: 1000) { node.menuCache.keep(["t"]) }
      await node.menuCache.look()
    }
    #expect(node.menuCache.context(of: "t") != nil)
    for _ in 0...1200 { await node.menuCache.look() }
    #expect(node.menuCache.context(of: "t") == nil)
    await node.stop()
  }
}
