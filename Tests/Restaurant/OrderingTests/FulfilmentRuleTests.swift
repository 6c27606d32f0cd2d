import JSONText
import Ordering
import RoomCore
import Testing

@Suite("Where and when an order is wanted")
struct FulfilmentRuleTests {
  private static let fee = Charge(amount: rupees(40), allocation: .equal)
  private static let home = Fulfilment(type: .delivery, minimum: rupees(400), contact: "c1")

  @Test("the owner's choice brings its fee, also in a locked order, and a repeated one changes nothing")
  func setting() throws {
    let scene = Scene(ana, ben)
    try scene.play(.adding("a", 400), by: ana)
    try scene.play(.lock, by: ana)
    let delivery = OrderCommand.setFulfilment(Self.home, delivery: Self.fee)
    #expect(scene.refusal(delivery, by: ben) == .notOwner)
    #expect(try scene.play(delivery, by: ana) == [.fulfilmentSet(Self.home), .chargesSet(Charges(delivery: Self.fee))])
    #expect(try scene.shares == [22000, 22000])
    #expect(try scene.play(delivery, by: ana) == [.unchanged])
    try scene.play(.setFulfilment(Fulfilment(type: .takeaway), delivery: Charges().delivery), by: ana)
    #expect(scene.order.fulfilment?.type == .takeaway && scene.order.total == rupees(400))
  }

  @Test("a fee is refused if it breaks the order's limit, or could not be stored")
  func limits() throws {
    let scene = Scene(ana, context: TenantContext(limits: OrderLimits(maxTotal: rupees(420))))
    try scene.play(.adding("a", 400), by: ana)
    #expect(scene.refusal(.setFulfilment(Self.home, delivery: Self.fee), by: ana) == .limitExceeded)
    let negative = Charge(amount: rupees(-1), allocation: .equal)
    #expect(scene.refusal(.setFulfilment(Self.home, delivery: negative), by: ana) == .invalidCharge)
  }

  struct Placing: Sendable {
    var dishes: Int64 = 400
    var isComplete = true
    /// In minutes from the moment of placing, like the closure's end.
    var wanted: Int?
    var closure: Closure.Reason?
    var until = 20
    var room = "dinner"
    var refusal: OrderRejection.Kind?
  }

  static let placings = [
    Placing(), Placing(dishes: 399, refusal: .belowMinimum), Placing(isComplete: false, refusal: .contactMissing),
    Placing(closure: .closed, refusal: .restaurantClosed), Placing(wanted: 90, closure: .closed),
    Placing(wanted: -1, closure: .closed, refusal: .restaurantClosed), Placing(closure: .closed, until: 0),
    Placing(closure: .paused, refusal: .ordersPaused), Placing(wanted: 19, closure: .paused, refusal: .ordersPaused),
    Placing(wanted: 20, closure: .paused), Placing(closure: .paused, room: "table-4.abc"),
    Placing(closure: .closed, room: "table-4.abc:2"),
  ]

  /// An order that is placed in a minute, with the deadline then if `byDeadline`.
  private func scene(_ placing: Placing, byDeadline: Bool) throws -> Scene {
    let scene = Scene()
    scene.machine = RoomMachine(room: try #require(RoomID(placing.room)))
    let end = scene.now.advanced(by: .seconds(60))
    try scene.play(.joining(ana), by: ana)
    try scene.play(.adding("a", DecimalNumber(significand: placing.dishes)), by: ana)
    var fulfilment = Self.home
    fulfilment.isComplete = placing.isComplete
    fulfilment.wantedAt = placing.wanted.map { end.advanced(by: .seconds($0 * 60)) }
    try scene.play(.setFulfilment(fulfilment, delivery: Self.fee), by: ana)
    if byDeadline {
      try scene.play(.setLimits(.init(atDeadline: .finalize)), by: ana)
      try scene.play(.setDeadline(end), by: ana)
    }
    scene.context.closure = placing.closure.map { Closure($0, until: end.advanced(by: .seconds(placing.until * 60))) }
    scene.now = end
    return scene
  }

  @Test("the owner places an order only if the restaurant takes it", arguments: placings)
  func byOwner(_ placing: Placing) throws {
    #expect(try scene(placing, byDeadline: false).refusal(.finalize(), by: ana) == placing.refusal)
  }

  @Test("at its deadline an order that the restaurant does not take expires", arguments: placings)
  func byDeadline(_ placing: Placing) throws {
    let scene = try scene(placing, byDeadline: true)
    _ = try scene.tick()
    #expect(scene.order.status == (placing.refusal == nil ? .finalized : .expired))
  }

  @Test("an order without a fulfilment is for now")
  func withoutFulfilment() throws {
    let scene = Scene(ana)
    try scene.play(.adding("a"), by: ana)
    scene.context.closure = Closure(.paused, until: scene.now.advanced(by: .seconds(60)))
    #expect(scene.refusal(.finalize(), by: ana) == .ordersPaused)
  }
}
