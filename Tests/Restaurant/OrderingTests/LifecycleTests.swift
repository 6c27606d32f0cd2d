import JSONText
import Ordering
import RoomCore
import Testing

@Suite struct LifecycleTests {
  private static let ownersCommands: [OrderCommand] = [
    .finalize(), .lock, .unlock, .cancel, .removeParticipant(ana, removeItems: false), .transferOwnership(to: ben),
    .setDeadline(nil), .setLimits(.init()), .setCharges(.init()),
  ]

  @Test(arguments: ownersCommands)
  func isForTheOwnerOnly(command: OrderCommand) {
    #expect(Scene(ana, ben).refusal(command, by: ben) == .notOwner)
  }

  @Test func lockFreezesTheCart() throws {
    let scene = Scene(ana, ben)
    try scene.play(.adding("a"), by: ana)
    #expect(try scene.play(.unlock, by: ana) == [.unchanged])
    #expect(try scene.play(.lock, by: ana) == [.locked])
    #expect(try scene.play(.lock, by: ana) == [.unchanged])
    let frozen: [OrderCommand] = [
      .adding("b"), .removeItem(id: "a"), .updateQuantity(id: "a", quantity: 2), .updateItem(id: "a", .init()),
      .updateSplit(.itemized), .undo,
    ]
    for command in frozen { #expect(scene.refusal(command, by: ana) == .orderLocked, "\(command)") }
    try scene.play(.setCharges(.init(delivery: .init(amount: 40))), by: ana)
    #expect(try scene.play(.finalize(), by: ana) == [.finalized(try OrderLogic.previewShares(of: scene.order), .group)])
    #expect(scene.order.total == rupees(140))
  }

  @Test(
    "finalizing is refused only if the order has changed since it was seen",
    arguments: [
      ([], nil), ([.joining(ben)], nil), ([.ready(false), .joining(ben)], nil), ([.adding("b")], .orderChanged),
      ([.adding("b"), .joining(ben)], .orderChanged), ([.adding("b"), .undo], .orderChanged),
    ] as [([OrderCommand], OrderRejection.Kind?)])
  func finalizingWhatWasSeen(since: [OrderCommand], refusal: OrderRejection.Kind?) throws {
    let scene = Scene(ana, ben)
    try scene.play(.adding("a"), by: ana)
    let seen = scene.machine.head
    for command in since { try scene.play(command, by: ben) }
    #expect(scene.refusal(.finalize(seen: scene.machine.head.next), by: ana) == .orderChanged)
    #expect(scene.refusal(.finalize(seen: seen), by: ana) == refusal)
  }

  @Test("a client of dialect full, which is not sent `undone`, can finalize after an undo")
  func finalizingAfterAnUndo() throws {
    let scene = Scene(ana, ben)
    try scene.play(.adding("a"), by: ana)
    try scene.play(.adding("b"), by: ben)
    let removal = scene.machine.head.next
    #expect(try scene.play(.undo, by: ben) == [.itemRemoved(id: "b"), .undone(ben)])
    #expect(scene.refusal(.finalize(seen: removal), by: ana) == nil)
  }

  @Test("a change that was not seen is remembered through a snapshot, and forgotten when it is rolled back")
  func unseenChange() throws {
    let scene = Scene(ana, ben)
    try scene.play(.adding("a"), by: ana)
    let seen = scene.machine.checkpoint
    try scene.play(.adding("b"), by: ben)
    scene.machine = try RoomMachine(room: scene.machine.room, snapshot: scene.machine.snapshot())
    #expect(scene.refusal(.finalize(seen: seen.head), by: ana) == .orderChanged)
    scene.machine.rollBack(to: seen)
    #expect(scene.refusal(.finalize(seen: seen.head), by: ana) == nil)
  }

  @Test func finalizingFreezesTheShares() throws {
    let scene = Scene(ana, ben)
    #expect(scene.refusal(.finalize(), by: ana) == .emptyOrder)
    try scene.play(.adding("a", decimal(9999, 2)), by: ana)
    try scene.play(.finalize(), by: ana)
    #expect(scene.order.shares?.map(\.amount.minorUnits) == [5_000, 4_999])
    #expect(scene.order.finalizedAt == scene.now)
    #expect(try scene.play(.finalize(), by: ana) == [])
    #expect(scene.refusal(.finalize(), by: ben) == .orderFinalized)
  }

  @Test(arguments: [
    ([OrderCommand.adding("a"), .finalize()], OrderRejection.Kind.orderFinalized), ([.cancel], .orderCancelled),
  ])
  func theEndIsTheEnd(ending: [OrderCommand], kind: OrderRejection.Kind) throws {
    let scene = Scene(ana, ben)
    for command in ending { try scene.play(command, by: ana) }
    #expect(OrderLogic.hasEnded(scene.machine.state))
    #expect(OrderLogic.timerDue(scene.machine.state) == nil)
    let commands: [OrderCommand] =
      Self.ownersCommands + [
        .adding("z"), .removeItem(id: "a"), .undo, .leave(removeItems: false), .ready(true), .updateSplit(.equal),
      ]
    for command in commands where command != .finalize() {
      #expect(scene.refusal(command, by: ana) == kind, "\(command)")
    }
    scene.wait(.seconds(1_000_000))
    #expect(try scene.tick() == [])
  }

  @Test func anIdleOrderExpires() throws {
    let scene = Scene(ana)
    let due = scene.now.advanced(by: .seconds(24 * 3600))
    #expect(OrderLogic.timerDue(scene.machine.state) == due)
    scene.wait(.seconds(3600))
    try scene.play(.unlock, by: ana)
    #expect(OrderLogic.timerDue(scene.machine.state) == scene.now.advanced(by: .seconds(24 * 3600)))
    scene.wait(.milliseconds(24 * 3600 * 1000 - 1))
    #expect(try scene.tick() == [])
    scene.wait(.milliseconds(1))
    #expect(scene.refusal(.lock, by: ana) == .orderExpired)
    #expect(scene.order.status == .active)
    #expect(try scene.tick() == [.expired(.idle)])
    #expect(scene.refusal(.lock, by: ana) == .orderExpired)
  }

  @Test func aDeadlineExpiresABusyOrder() throws {
    let scene = Scene(ana)
    let deadline = scene.now.advanced(by: .seconds(60))
    try scene.play(.setDeadline(deadline), by: ana)
    #expect(try scene.play(.setDeadline(deadline), by: ana) == [.unchanged])
    #expect(OrderLogic.timerDue(scene.machine.state) == deadline)
    scene.wait(.seconds(60))
    #expect(scene.refusal(.adding("a"), by: ana) == .orderExpired)
    #expect(try scene.tick() == [.expired(.deadline)])
  }

  @Test func anOrderIsPlacedAtItsDeadlineIfItsOwnerWantsThat() throws {
    for (hasItems, end) in [(true, OrderStatus.finalized), (false, .expired)] {
      let scene = Scene(ana, ben)
      if hasItems { try scene.play(.adding("a"), by: ben) }
      try scene.play(.setLimits(.init(atDeadline: .finalize)), by: ana)
      try scene.play(.setDeadline(scene.now.advanced(by: .seconds(60))), by: ana)
      scene.wait(.seconds(60))
      #expect(scene.refusal(.adding("b"), by: ben) == .orderExpired)
      #expect(try scene.tick().count == 1)
      #expect(scene.order.status == end)
      #expect(scene.order.shares?.map(\.amount) == (hasItems ? [rupees(50), rupees(50)] : nil))
    }
    let late = Scene(ana)
    try late.play(.adding("a"), by: ana)
    try late.play(.setLimits(.init(atDeadline: .finalize)), by: ana)
    try late.play(.setDeadline(late.now.advanced(by: .seconds(60))), by: ana)
    late.wait(.seconds(3600))
    #expect(try late.tick() == [.expired(.deadline)])
    // An idle order expires, even if it would be finalized at its deadline.
    let scene = Scene(ana, context: TenantContext(idleLimit: .seconds(60)))
    try scene.play(.adding("a"), by: ana)
    try scene.play(.setLimits(.init(atDeadline: .finalize)), by: ana)
    scene.wait(.seconds(60))
    #expect(try scene.tick() == [.expired(.idle)])
  }

  @Test func ifAmountsNoLongerAddUpAtTheDeadlineEachPaysTheirOwn() throws {
    let scene = Scene(ana, ben)
    try scene.play(.adding("a"), by: ana)
    try scene.play(.updateSplit(.custom([ana: 100])), by: ana)
    try scene.play(.adding("b"), by: ben)
    try scene.play(.setLimits(.init(atDeadline: .finalize)), by: ana)
    try scene.play(.setDeadline(scene.now.advanced(by: .seconds(60))), by: ana)
    scene.wait(.seconds(60))
    #expect(try scene.tick().first == .splitUpdated(.itemized))
    #expect(scene.order.status == .finalized)
    #expect(scene.order.shares?.map(\.amount) == [rupees(100), rupees(100)])
  }

  @Test func whatOnePersonAddsStaysBelowTheirLimit() throws {
    let scene = Scene(ana, ben)
    for id in ["a", "b"] { try scene.play(.adding(id), by: ana) }
    #expect(scene.refusal(.setLimits(.init(maxPerPerson: -1)), by: ana) == .invalidLimit)
    #expect(scene.refusal(.setLimits(.init(maxPerPerson: 100)), by: ben) == .notOwner)
    try scene.play(.setLimits(.init(maxPerPerson: 150)), by: ana)
    // Ana is already above the limit, so she can only remove items.
    #expect(scene.refusal(.updateQuantity(id: "a", quantity: 2), by: ana) == .limitExceeded)
    try scene.play(.removeItem(id: "b"), by: ana)
    #expect(scene.refusal(.adding("c"), by: ana) == .limitExceeded)
    try scene.play(.adding("c"), by: ben)
    #expect(scene.refusal(.updateQuantity(id: "c", quantity: 2), by: ana) == .limitExceeded)
    try scene.play(.setLimits(.init(maxPerPerson: 0)), by: ana)
    try scene.play(.updateQuantity(id: "c", quantity: 2), by: ana)
  }

  @Test func aDeadlineLiesAheadButNotTooFar() throws {
    let scene = Scene(ana)
    for deadline in [scene.now, Timestamp(millis: .min), Timestamp(millis: .max)] {
      #expect(scene.refusal(.setDeadline(deadline), by: ana) == .invalidDeadline)
    }
    let horizon = scene.now.advanced(by: .seconds(30 * 24 * 3600))
    #expect(scene.refusal(.setDeadline(Timestamp(millis: horizon.millis + 1)), by: ana) == .invalidDeadline)
    try scene.play(.setDeadline(horizon), by: ana)
    #expect(try scene.play(.setDeadline(nil), by: ana) == [.deadlineSet(nil)])
  }

  @Test func theOwnerCannotPutOffTheTenantsDeadline() throws {
    let scene = Scene(ana, context: TenantContext(deadlineAfterStart: .seconds(3600)))
    let tenants = scene.now.advanced(by: .seconds(3600))
    #expect(scene.order.deadline == tenants)
    #expect(scene.refusal(.setDeadline(tenants.advanced(by: .seconds(1))), by: ana) == .invalidDeadline)
    try scene.play(.setDeadline(scene.now.advanced(by: .seconds(60))), by: ana)
    #expect(try scene.play(.setDeadline(nil), by: ana) == [.deadlineSet(tenants)])
  }

  @Test func endlessDurationsDoNotOverflow() {
    let forever = Duration.seconds(Int64.max)
    let scene = Scene(ana, context: TenantContext(idleLimit: forever, deadlineAfterStart: forever))
    #expect(OrderLogic.timerDue(scene.machine.state) == Timestamp(millis: .max))
  }

  @Test func limitsStayBetweenWhatIsThereAndTheTenants() throws {
    let limits = OrderLimits(maxItems: 5, maxParticipants: 5, maxTotal: rupees(1000))
    let scene = Scene(ana, ben, context: TenantContext(limits: limits))
    for id in ["a", "b"] { try scene.play(.adding(id), by: ana) }
    let refused: [OrderCommand.LimitsRequest] = [
      .init(maxItems: 1), .init(maxItems: 6), .init(maxItems: .min), .init(maxParticipants: 1),
      .init(maxParticipants: .max), .init(maxTotal: 199), .init(maxTotal: 1001), .init(maxTotal: -1),
      .init(maxTotal: .beyondRange), .init(maxTotal: decimal(300_001, 3)),
    ]
    for request in refused { #expect(scene.refusal(.setLimits(request), by: ana) == .invalidLimit, "\(request)") }
    #expect(try scene.play(.setLimits(.init(maxItems: 5)), by: ana) == [.unchanged])
    try scene.play(.setLimits(.init(maxItems: 2, maxParticipants: 2, maxTotal: 200)), by: ana)
    #expect(scene.order.limits == OrderLimits(maxItems: 2, maxParticipants: 2, maxTotal: rupees(200)))
    try scene.play(.setLimits(.init(maxTotal: 0, editing: .own)), by: ana)
    #expect(scene.order.limits.maxTotal == rupees(1000) && scene.order.editing == .own)
  }

  @Test func chargesAreAmounts() throws {
    let scene = Scene(ana)
    for amount: DecimalNumber in [-1, decimal(1, 3), .beyondRange, 10_000_001] {
      #expect(scene.refusal(.setCharges(.init(tax: .init(amount: amount))), by: ana) == .invalidCharge)
    }
    #expect(try scene.play(.setCharges(.init(tax: .init(amount: 0))), by: ana) == [.unchanged])
    try scene.play(.setCharges(.init(delivery: .init(amount: 40), discount: .init(amount: 10))), by: ana)
    #expect(scene.order.charges.delivery == Charge(amount: rupees(40), allocation: .equal))
    #expect(scene.order.total == rupees(40))
    try scene.play(.adding("a", 100), by: ana)
    #expect(scene.order.total == rupees(130))
  }
}
