import Foundation
import Ordering
import Outgoing
import RecordsTesting
import RoomCore
import Store
import StoreTesting
import Testing

@testable import Billing
@testable import Orders
@testable import RecordCore
@testable import RecordTypes

@Suite("The limit for a quarter of an hour", .timeLimit(.minutes(10)))
struct QuarterTests {
  private typealias Scene = FulfilmentScene

  /// Runs `work` for all rooms at once, through three directories with connections of their own.
  private func atOnce<Value: Sendable>(
    _ rooms: [RoomID], _ scene: Scene, _ work: @escaping @Sendable (Directory, RoomID) async throws -> Value
  ) async throws -> [Value] {
    var stores: [any RoomStore & RecordStore] = []
    for _ in 0..<3 { stores.append(try await scene.place.open()) }
    let directories = stores.map { Directory(store: $0, now: { scene.clock.now() }, makeID: { UUID().uuidString }) }
    let values = try await withThrowingTaskGroup(of: Value.self) { group in
      for (index, room) in rooms.enumerated() {
        group.addTask {
          while true {
            // On a slow machine a transaction may run out of time for its retries.
            do { return try await work(directories[index % 3], room) } catch StoreError.unavailable {}
          }
        }
      }
      return try await group.reduce(into: [Value]()) { $0.append($1) }
    }
    for store in stores { await store.close() }
    return values
  }

  private func takeaways(_ count: Int, _ scene: Scene) async throws -> [RoomID] {
    var rooms: [RoomID] = []
    for number in 0..<count { rooms.append(try await scene.takeaway("room-\(number)", at: "19:30")) }
    return rooms
  }

  @Test("one address holds at most two quarters, and can still order", arguments: Engine.allCases)
  func share(engine: Engine) async throws {
    let scene = try await Scene(engine, #""ordersPerQuarter":1"#)
    var rooms: [RoomID] = []
    for (time, address, isHeld) in [
      ("19:30", "a", true), ("19:45", "a", true), ("20:00", "a", false), ("20:15", "b", true),
    ] {
      let room = try await scene.takeaway("room-\(rooms.count)", at: time)
      rooms.append(room)
      _ = try await scene.directory.fulfilment.holdTime(
        in: room, try await scene.state(room), by: Scene.host, from: address)
      #expect(try await scene.isFull(time) == isHeld)
    }
    #expect(try await scene.finalize(rooms[2]).map(\.wantedAt) == [Scene.time("20:00")])
    await scene.node.stop()
  }

  @Test("empty carts hold at most two quarters, from any number of addresses", arguments: Engine.allCases)
  func emptyCarts(engine: Engine) async throws {
    let scene = try await Scene(engine, #""ordersPerQuarter":1"#)
    for (name, time, isHeld) in [("a", "19:30", true), ("b", "19:45", true), ("c", "20:00", false)] {
      let room = try #require(RoomID(name))
      try await scene.act(in: room, .join(.init(name: "Hostess", tenant: "t", circle: name)))
      try await scene.choose(.takeaway, at: time, in: room)
      _ = try await scene.directory.fulfilment.holdTime(
        in: room, try await scene.state(room), by: Scene.host, from: name)
      #expect(try await scene.isFull(time) == isHeld)
    }
    await scene.node.stop()
  }

  @Test("of fifty orders that are placed at once on several nodes, three get each quarter", arguments: Engine.allCases)
  func fifty(engine: Engine) async throws {
    let scene = try await Scene(engine, #""ordersPerQuarter":3"#)
    let rooms = try await takeaways(50, scene)
    for room in rooms { try await scene.act(in: room, .finalize()) }
    _ = try await atOnce(rooms, scene) { try await $0.carts.project($1) }
    let placed = try await scene.directory.orders.list("t", in: .pending, size: 100).entries
    let wanted = (0..<50).map { Scene.time("19:30").advanced(by: .seconds($0 / 3 * 900)) }
    #expect(placed.compactMap(\.expectedAt).sorted() == wanted)
    #expect(
      placed.allSatisfy { $0.wantedAt == $0.expectedAt && $0.startAt?.advanced(by: .seconds(1200)) == $0.wantedAt })
    await scene.node.stop()
  }

  @Test("of ten who want the last three places at once, seven are told that it is full", arguments: Engine.allCases)
  func ten(engine: Engine) async throws {
    let scene = try await Scene(engine, #""ordersPerQuarter":4"#)
    try await scene.finalize(try await scene.takeaway("early", at: "19:30"))
    let answers = try await atOnce(try await takeaways(10, scene), scene) { directory, room in
      let state = try await scene.state(room)
      return (
        room, try await Scene.refusal { _ = try await directory.fulfilment.holdTime(in: room, state, by: Scene.host) }
      )
    }
    #expect(answers.compactMap(\.1) == Array(repeating: "time_full", count: 7))
    #expect(try await [scene.isFull("19:30"), scene.isFull("19:45")] == [true, false])
    // Those without a hold come first, and get nobody's place.
    for (room, refusal) in answers.sorted(by: { $0.1 != nil && $1.1 == nil }) {
      let placed = try await scene.finalize(room)
      #expect((placed.first?.expectedAt == Scene.time("19:30")) == (refusal == nil))
    }
    await scene.node.stop()
  }

  @Test("a hold ends after three minutes, and a cancelled order frees its place", arguments: Engine.allCases)
  func freed(engine: Engine) async throws {
    let scene = try await Scene(engine, #""ordersPerQuarter":1"#)
    let rooms = try await takeaways(2, scene)
    try await scene.hold(rooms[0])
    try await scene.hold(rooms[0])
    #expect(try await Scene.refusal { try await scene.hold(rooms[1]) } == "time_full")
    await scene.go(to: "18:13")
    try await scene.hold(rooms[1])
    #expect(try await scene.finalize(rooms[0]).map(\.wantedAt) == [Scene.time("19:45")])
    let placed = try #require(try await scene.finalize(rooms[1]).first)
    await scene.go(to: "18:30")
    #expect(try await scene.isFull("19:30") == true)
    _ = try await scene.directory.orders.updateStatus("t", placed.id, to: .cancelled)
    #expect(try await scene.isFull("19:30") == false)
    _ = try await scene.directory.orders.updateStatus("t", placed.id, to: .pending, isUndo: true)
    #expect(try await scene.isFull("19:30") == true)

    try await scene.directory.fulfilment.deletePlaces()
    #expect(try await scene.isFull("19:30") == true)
    await scene.go(to: "2026-12-27T19:40:00+05:30")
    try await scene.directory.fulfilment.deletePlaces()
    #expect(try await !scene.tables(with: try await scene.id(rooms[1])).contains("quarter_places"))
    await scene.node.stop()
  }

  @Test("an order that the records hear of late does not get back a place that was given away")
  func lateReport() async throws {
    let scene = try await Scene(.sqlite, #""ordersPerQuarter":1"#)
    let rooms = try await takeaways(2, scene)
    try await scene.hold(rooms[0])
    try await scene.act(in: rooms[0], .finalize())
    await scene.go(to: "18:20")
    try await scene.hold(rooms[1])
    try await scene.node.orders.update(rooms[0])
    let late = try await scene.directory.carts.orders("t", placedBy: try await scene.id(rooms[0]))
    #expect(late.map(\.wantedAt) == [Scene.time("19:45")])
    await scene.node.stop()
  }

  @Test(
    "while the kitchen waits for payment the place is kept, unless the bill is cancelled", arguments: Engine.allCases)
  func waiting(engine: Engine) async throws {
    let scene = try await Scene(engine, #""ordersPerQuarter":2"#)
    let payments = Payments(scene.directory, box: { nil }, send: { _ in .failure(.cancelled) })
    _ = try await payments.change(
      "t", try PaymentSettingsRequest(Array(#"{"ways":["till"],"kitchenBegins":"paid"}"#.utf8)))
    let rooms = try await takeaways(2, scene)
    for room in rooms {
      try await scene.hold(room)
      #expect(try await scene.finalize(room).isEmpty)
    }
    await scene.go(to: "18:20")
    try await scene.directory.fulfilment.deleteUnusedContacts()
    #expect(try await scene.isFull("19:30") == true)
    let paid = try await scene.id(rooms[0])
    _ = try await scene.directory.bills.change("t", paid) {
      try $0.take(TillPayment(from: Scene.host, in: .cash), id: "cash", at: $1)
    }
    let placed = try #require(try await scene.directory.carts.orders("t", placedBy: paid).first)
    #expect(placed.expectedAt == Scene.time("19:30") && placed.contact?.name == "Meera")
    #expect(try await scene.isFull("19:30") == true)
    _ = try await scene.directory.bills.cancel("t", try await scene.id(rooms[1]))
    #expect(try await scene.isFull("19:30") == false)
    await scene.node.stop()
  }

  @Test("an order that waits for a payment at the till keeps its place only until the deadline")
  func atTheTill() async throws {
    let scene = try await Scene(.sqlite, #""ordersPerQuarter":1"#)
    let payments = Payments(scene.directory, box: { nil }, send: { _ in .failure(.cancelled) })
    _ = try await payments.change(
      "t", try PaymentSettingsRequest(Array(#"{"ways":["till"],"kitchenBegins":"paid"}"#.utf8)))
    let room = try await takeaways(1, scene)[0]
    try await scene.hold(room)
    try await scene.finalize(room)
    await scene.go(to: "18:20")
    #expect(try await scene.isFull("19:30") == true)
    let shown = try await scene.directory.bills.change("t", try await scene.id(room)) { bill, now in
      _ = try bill.beginPayment(by: Scene.host, with: .cash, id: "cash", at: now)
      bill.expire(at: bill.dueAt ?? now)
    }
    #expect(shown.bill.status == .open)
    #expect(try await scene.isFull("19:30") == false)
    await scene.node.stop()
  }

  @Test("orders for now count in the quarter in which they are ready, but those of tables do not")
  func forNow() async throws {
    let scene = try await Scene(.sqlite, #""ordersPerQuarter":1"#)
    try await scene.finalize(try await scene.begin("table-4.a"))
    let room = try await scene.takeaway("first")
    #expect(try await scene.hold(room) == Scene.time("18:30"))
    // Its quarter is over by the time that it is placed.
    await scene.go(to: "18:11")
    let placed = try #require(try await scene.finalize(room).first)
    #expect(placed.expectedAt == Scene.time("18:31") && placed.wantedAt == nil && placed.startAt == nil)
    try await scene.finalize(try await scene.takeaway("second"))
    #expect(
      try await scene.directory.fulfilment.orderTimes(of: "t", for: .takeaway).now == .full(until: Scene.time("18:26")))
    let third = try await scene.takeaway("third")
    #expect(try await Scene.refusal { try await scene.hold(third) } == "time_full")
    #expect(try await scene.finalize(try await scene.begin("table-5.a")).map(\.expectedAt) == [Scene.time("18:31")])
    await scene.go(to: "18:26")
    #expect(try await scene.hold(third) == Scene.time("18:46"))
    await scene.node.stop()
  }
}
