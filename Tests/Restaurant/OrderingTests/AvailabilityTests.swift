import JSONText
import RoomCore
import Testing

@testable import Ordering

@Suite("What is sold out or gone is not placed")
struct AvailabilityTests {
  enum Change: CaseIterable {
    case dishSoldOut, dishGone, sizeGone, optionSoldOut, optionGone, groupGone, notedOptionSoldOut, notedOptionGone
  }

  private static func menu(after change: Change? = nil) -> Menu {
    let cashews = Menu.Option(name: "cashews", price: rupees(30), isAvailable: change != .optionSoldOut)
    let ghee = Menu.Option(name: "ghee", price: rupees(10), isAvailable: change != .notedOptionSoldOut)
    let curry = Menu.Dish(
      id: "c", name: "Curry", type: .veg, price: rupees(150),
      options: (change == .optionGone ? [] : [cashews]) + (change == .notedOptionGone ? [] : [ghee]),
      isAvailable: change != .dishSoldOut,
      sizes: [.init(name: "Small", price: rupees(150))]
        + (change == .sizeGone ? [] : [.init(name: "Large", price: rupees(240))]),
      groups: change == .groupGone ? [] : [.init(name: "Bread", options: [.init(name: "naan", price: rupees(20))])])
    let tax = Charge(amount: .zero, allocation: .proportional, rates: [TaxRate(name: "GST", milliPercent: 5000)])
    return Menu(
      tenant: "stonepot", currency: .inr,
      dishes: [.init(id: "r", name: "Rice", type: .veg, price: rupees(100))] + (change == .dishGone ? [] : [curry]),
      charges: Charges(tax: tax), updatedAt: Timestamp(millis: 0), version: 1)
  }

  /// Ana has rice and Ben a curry with everything. The deadline places the order in a minute.
  private func table(then change: Change?) throws -> Scene {
    let scene = Scene(ana, ben, context: TenantContext(menu: Self.menu()))
    try scene.play(.addItem(.init(id: "r", dishName: "Rice", dishType: nil, quantity: 1, price: nil)), by: ana)
    let choice = DishChoice(size: "Large", options: [.init(name: "cashews"), .init(name: "naan")])
    let curry = OrderCommand.NewItem(
      id: "c", dishName: "Curry", dishType: nil, quantity: 1, price: nil, customization: "with ghee", choice: choice)
    try scene.play(.addItem(curry), by: ben)
    try scene.play(.setLimits(.init(atDeadline: .finalize)), by: ana)
    try scene.play(.setDeadline(scene.now.advanced(by: .seconds(60))), by: ana)
    scene.context.menu = Self.menu(after: change)
    return scene
  }

  @Test("the owner must remove or replace it first", arguments: Change.allCases)
  func byOwner(change: Change) throws {
    let scene = try table(then: change)
    let refusal = try #require(scene.rejection(.finalize(), by: ana))
    #expect(refusal.kind == .dishUnavailable && refusal.message.contains("Curry") && !refusal.message.contains("Rice"))
    try scene.play(.removeItem(id: "c"), by: ben)
    try scene.play(.finalize(), by: ana)
    #expect(scene.order.total == rupees(105) && scene.order.leftOut.isEmpty)
  }

  @Test("the deadline leaves it out, and nobody pays for it or its tax", arguments: Change.allCases)
  func atDeadline(change: Change) throws {
    let scene = try table(then: change)
    try scene.play(.updateSplit(.custom([ana: 105, ben: 315])), by: ana)
    scene.wait(.seconds(60))
    #expect(try scene.tick().first == .itemLeftOut(id: "c"))
    #expect(scene.order.status == .finalized && scene.order.items.map(\.id) == ["r"])
    #expect(scene.order.shares?.map(\.amount) == [rupees(105), .zero])
    #expect(scene.order.leftOut.map(\.addedBy) == [ben])
    let restored = try RoomMachine<OrderLogic>(room: scene.machine.room, snapshot: scene.machine.snapshot())
    #expect(restored.state == scene.machine.state)
  }

  @Test("with an unchanged menu everything is placed")
  func unchanged() throws {
    let scene = try table(then: nil)
    scene.wait(.seconds(60))
    #expect(try scene.tick().count == 1)
    #expect(scene.order.status == .finalized && scene.order.total == rupees(420))
  }

  @Test("an order of which nothing is left expires at its deadline")
  func nothingLeft() throws {
    let scene = try table(then: .dishSoldOut)
    try scene.play(.removeItem(id: "r"), by: ana)
    scene.wait(.seconds(60))
    #expect(try scene.tick().last == .expired(.deadline))
    #expect(scene.order.leftOut.map(\.id) == ["c"])
  }
}
