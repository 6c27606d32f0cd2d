import BackOffice
import Billing
import Customers
import JSONText
import Ordering
import Orders
import Outgoing
import RecordCore
import RecordTypes
import RecordsTesting
import RoomCore
import Rooms
import Store
import StoreTesting
import Synchronization
import TestSupport
import Testing
import Wire

/// Rooms whose reports the records have not processed yet, or never will.
@Suite("Orders that rooms and records do not agree on yet", .timeLimit(.minutes(10)))
struct UnprojectedOrderTests {
  private let asha: PhoneNumber
  private let ravi: PhoneNumber

  init() throws {
    asha = try PhoneNumber("9876543210")
    ravi = try PhoneNumber("9876543211")
  }

  /// A circle of two. Asha is the owner.
  private func circle(_ directory: Directory) async throws -> Circle {
    for (phone, name) in [(asha, "Asha"), (ravi, "Ravi")] {
      _ = try await directory.customers.upsert("t", phone, CustomerChange(name: name))
    }
    let circle = try await directory.circles.create("t", name: "Home", kind: .family, owner: asha)
    return try await directory.circles.invite("t", circle.id, ravi, name: nil, by: asha)
  }

  private static let dal = OrderCommand.addItem(
    OrderCommand.NewItem(dishName: "Dal", dishType: .veg, quantity: 1, price: 10))

  /// Sends commands as the participant's own client would.
  private func act(
    _ participant: ParticipantID, _ commands: [OrderCommand], in room: RoomID, of node: TestNode
  ) async throws {
    for (number, command) in commands.enumerated() {
      let operation = Operation(
        id: OperationID(participant: participant, value: "\(number)"), after: nil, command: command)
      guard case .stands = await node.registry.ask(RoomQuestion(operation), of: room) else {
        Issue.record("the room has refused operation \(number)")
        return
      }
    }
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
    "an order that has ended cannot be joined, even before the records know, and the next one is started",
    arguments: Engine.allCases)
  func endedUnheard(engine: Engine) async throws {
    let node = try await TestNode(
      try await RecordPlace(engine, records: DirectorySchema.migrations), projects: false)
    let circle = try await circle(node.directory)
    let seat = try await node.orders.start("t", circle: circle.id, by: asha)
    // More reports than are processed at once come before the end.
    let turns = (0..<60).flatMap { _ in [OrderCommand.lock, .unlock] }
    try await act(seat.participant.id, [Self.dal] + turns + [.finalize()], in: seat.order.room, of: node)
    #expect(try await node.directory.carts.get("t", seat.order.id).status == .active)

    #expect(try await code { _ = try await node.orders.join("t", seat.order.id, by: ravi) } == "order_finalized")
    let next = try await node.orders.start("t", circle: circle.id, by: ravi)
    #expect(next.isNew && next.order.id != seat.order.id)
    #expect(next.view.state.participants.map(\.name) == ["Ravi"])
    #expect(try await node.directory.carts.get("t", seat.order.id).status == .finalized)
    #expect(try await node.directory.carts.orders("t", placedBy: seat.order.id).count == 1)
    await node.stop()
  }

  @Test(
    "an order whose initiator is erased before its room was opened does not block the next one",
    arguments: Engine.allCases)
  func initiatorErased(engine: Engine) async throws {
    let node = try await TestNode(try await RecordPlace(engine, records: DirectorySchema.migrations))
    let circle = try await circle(node.directory)
    let left = try await node.directory.carts.startOrder("t", circle: circle.id, by: ravi, kind: .dineIn)
    try await node.directory.personalData.eraseCustomer("t", ravi)
    #expect(try await node.directory.carts.unopenedOrders(of: "t", before: Timestamp(millis: .max)).isEmpty)
    #expect(try await code { _ = try await node.orders.join("t", left.order.id, by: asha) } == "order_ended")
    let seat = try await node.orders.start("t", circle: circle.id, by: asha)
    #expect(seat.isNew && seat.order.id != left.order.id)
    #expect(seat.view.state.participants.map(\.name) == ["Asha"])
    await node.stop()
  }

  @Test("a member stays in the circle while its order cannot be reached, and leaves both by the same request again")
  func leavesAgain() async throws {
    let node = try await TestNode(try await RecordPlace(.sqlite, records: DirectorySchema.migrations))
    let circle = try await circle(node.directory)
    let seat = try await node.orders.start("t", circle: circle.id, by: asha)
    _ = try await node.orders.join("t", seat.order.id, by: ravi)
    node.link.refuse(with: .storeUnavailable)
    #expect(
      try await code { _ = try await node.orders.removeFromCircle("t", circle.id, ravi, by: ravi) }
        == "store_unavailable")
    #expect(try await node.directory.circles.get("t", circle.id)[ravi] != nil)
    node.link.refuse(with: nil)
    #expect(try await node.orders.removeFromCircle("t", circle.id, ravi, by: ravi)[ravi] == nil)
    #expect(try await node.orders.view("t", seat.order.id).state.participants.map(\.name) == ["Asha"])
    await node.stop()
  }

  /// A clock whose sleeps never end.
  private final class StoppedClock: Clock {
    let waits = Atomic(0)
    var now: ContinuousClock.Instant { .now }
    var minimumResolution: Duration { .zero }
    func sleep(until deadline: ContinuousClock.Instant, tolerance: Duration?) async throws {
      waits.add(1, ordering: .relaxed)
      try await Task.sleep(for: .seconds(3600))
    }
  }

  @Test("the first beginning is processed at once, later ones gather, and the end of an order does not wait for them")
  func gathering() async throws {
    let clock = StoppedClock()
    let node = try await TestNode(try await RecordPlace(.sqlite, records: DirectorySchema.migrations), clock: clock)
    try await eventually("the first look to end") { clock.waits.load(ordering: .relaxed) == 1 }
    func waiting() async throws -> [String] {
      try await node.directory.carts.reportingRooms(after: 0, limit: 10).map(\.room.name)
    }
    let join = OrderCommand.join(OrderCommand.Join(name: "Asha", tenant: "t", circle: "c", authority: .none))
    try await act(ParticipantID("p"), [join], in: try #require(RoomID("first")), of: node)
    try await eventually("the first order's record") { try await waiting().isEmpty }
    try await act(ParticipantID("p"), [join], in: try #require(RoomID("second")), of: node)
    try await act(ParticipantID("p"), [join, Self.dal, .finalize()], in: try #require(RoomID("third")), of: node)
    try await eventually("the third order to be placed") { try await !waiting().contains("third") }
    #expect(try await waiting() == ["second"])

    // The room cannot run while its lane is busy, so it begins and ends in one turn.
    let fourth = try #require(RoomID("fourth"))
    await withCheckedContinuation { (placed: CheckedContinuation<Void, Never>) in
      node.lane.post {
        for (number, command) in [join, Self.dal, .finalize()].enumerated() {
          let id = OperationID(participant: ParticipantID("p"), value: "\(number)")
          node.registry.ask(RoomQuestion(Operation(id: id, after: nil, command: command)), of: fourth) { _ in
            if number == 2 { placed.resume() }
          }
        }
      }
    }
    #expect(try await node.store.journal(of: fourth, after: .zero, through: SequenceNumber(.max))?.count == 1)
    try await eventually("the fourth order to be placed") { try await waiting() == ["second"] }
    await node.stop()
  }

  @Test("orders that were joined with a room token without a tenant are not reported to the records")
  func unreported() async throws {
    let node = try await TestNode(
      try await RecordPlace(.sqlite, records: DirectorySchema.migrations), projects: false)
    for (authority, name) in [(OrderCommand.JoinAuthority.room, "keyed"), (.none, "open")] {
      let join = OrderCommand.Join(name: "Asha", tenant: "t", circle: "c", authority: authority)
      try await act(
        ParticipantID("p"), [.join(join), Self.dal, .finalize()], in: try #require(RoomID(name)), of: node)
    }
    let reporting = try await node.directory.carts.reportingRooms(after: 0, limit: 10)
    #expect(Set(reporting.map(\.room.name)) == ["open"])
    await node.stop()
  }

  @Test("an order that was started without the records loses the names of erased customers", arguments: Engine.allCases)
  func guestErased(engine: Engine) async throws {
    let node = try await TestNode(try await RecordPlace(engine, records: DirectorySchema.migrations))
    _ = try await node.directory.customers.upsert("t", asha, CustomerChange(name: "Asha Rao"))
    _ = try await Payments(node.directory, box: { nil }, send: { _ in .failure(.cancelled) })
      .change("t", try PaymentSettingsRequest(Array(#"{"ways": ["till"]}"#.utf8)))
    let room = try #require(RoomID("table-7"))
    let join = OrderCommand.join(.init(name: "Asha Rao", tenant: "t", circle: "c"))
    try await act(ParticipantID("t_9876543210"), [join, Self.dal, .finalize()], in: room, of: node)
    try await eventually("the order to be placed") {
      try await !node.directory.orders.list("t", in: .pending).entries.isEmpty
    }
    let id = try #require(try await node.directory.orders.list("t", in: .pending).entries.first?.collaborativeOrder)
    #expect("\(try await node.directory.carts.get("t", id))".contains("Asha Rao"))
    #expect("\(try await node.directory.bills.get("t", id).bill)".contains("9876543210"))
    try await node.directory.personalData.eraseCustomer("t", asha)
    let order = "\(try await node.directory.carts.get("t", id))"
    #expect(!order.contains("Asha Rao") && !order.contains("9876543210"))
    let placed = "\(try await node.directory.carts.orders("t", placedBy: id))"
    #expect(!placed.contains("Asha Rao") && !placed.contains("9876543210"))
    #expect(!"\(try await node.directory.bills.get("t", id))".contains("9876543210"))
    await node.stop()
  }
}
