import JSONText
import RoomCore
import Testing

@testable import Ordering

@Suite("A tax in percent")
struct TaxTests {
  private typealias Charges = OrderCommand.ChargesRequest

  private static let gst = [TaxRate(name: "CGST", milliPercent: 2500), TaxRate(name: "SGST", milliPercent: 2500)]

  private static func menu(_ rates: [TaxRate] = gst, discount: Money = .zero) -> Menu {
    Menu(
      tenant: "stonepot", currency: .inr,
      dishes: [
        Menu.Dish(id: "d", name: "Dal", type: .veg, price: rupees(299)),
        Menu.Dish(id: "r", name: "Roti", type: .veg, price: rupees(10)),
      ],
      charges: Ordering.Charges(
        tax: Charge(amount: .zero, allocation: .proportional, rates: rates),
        discount: Charge(amount: discount, allocation: .proportional)), updatedAt: Timestamp(millis: 0), version: 1)
  }

  private static func adding(_ id: String?, _ dish: String, quantity: DecimalNumber = 1) -> OrderCommand {
    .addItem(.init(id: id, dishName: dish, dishType: nil, quantity: quantity, price: nil))
  }

  /// Ana owns the order and has a roti, Ben a dal.
  private func table(_ menu: Menu = menu()) throws -> Scene {
    let scene = Scene(ana, ben, context: TenantContext(menu: menu))
    try scene.play(Self.adding("r", "Roti"), by: ana)
    try scene.play(Self.adding("d", "Dal"), by: ben)
    return scene
  }

  @Test(
    "is rounded half up to a minor unit",
    arguments: [
      (2500, 29900, 748), (2500, 100, 3), (2500, 20, 1), (2500, 19, 0), (2500, 0, 0), (0, 29900, 0), (100_000, 7, 7),
      (1, 50_000, 1), (1, 49_999, 0), (99_999, Totals.ceiling.minorUnits, 999_990_000_000_000),
    ] as [(Int64, Int64, Int64)])
  func rounding(rate: Int64, amount: Int64, tax: Int64) {
    #expect(TaxRate(name: "VAT", milliPercent: rate).tax(on: Money(minorUnits: amount)).minorUnits == tax)
  }

  struct Step: Sendable, CustomTestStringConvertible {
    let command: OrderCommand
    var by = ana
    let events: [String]
    /// In minor units, after the command.
    let tax: Int64
    var testDescription: String { "\(command)" }
  }

  // 309.00 of dishes: 7.725 for each rate.
  @Test(
    "follows each change of the cart, in the last event of the command",
    arguments: [
      Step(command: adding("x", "Roti"), events: ["item_added", "charges_set"], tax: 1596),
      Step(command: adding("r", "Roti"), events: ["unchanged"], tax: 1546),
      Step(command: .removeItem(id: "d"), events: ["item_removed", "charges_set"], tax: 50),
      Step(command: .updateQuantity(id: "d", quantity: 2), events: ["quantity_updated", "charges_set"], tax: 3040),
      Step(command: .updateItem(id: "r", .init(customization: "hot")), events: ["item_updated"], tax: 1546),
      Step(command: .undo, by: ben, events: ["item_removed", "undone", "charges_set"], tax: 50),
      Step(
        command: .removeParticipant(ben, removeItems: true),
        events: ["item_removed", "participant_left", "charges_set"], tax: 50),
      Step(command: .removeParticipant(ben, removeItems: false), events: ["participant_left"], tax: 1546),
      Step(
        command: .leave(removeItems: true),
        events: ["item_removed", "ownership_transferred", "participant_left", "charges_set"], tax: 1496),
      Step(command: .setCharges(.init(tip: .init(amount: 5))), events: ["charges_set"], tax: 1546),
      Step(
        command: .setCharges(.init(discount: .init(amount: 109), isTenants: true)), events: ["charges_set"], tax: 1000),
      Step(
        command: .setCharges(.init(discount: .init(amount: 999), isTenants: true)), events: ["charges_set"], tax: 0),
      Step(command: .ready(true), events: ["ready_changed"], tax: 1546),
      Step(command: .finalize(), events: ["order_finalized"], tax: 1546),
    ])
  func following(step: Step) throws {
    let scene = try table()
    let events = try scene.play(step.command, by: step.by)
    #expect(events.map { "\($0.word)" } == step.events)
    #expect(
      scene.order.charges.tax == Charge(amount: Money(minorUnits: step.tax), allocation: .proportional, rates: Self.gst)
    )
    if case .chargesSet(let told) = events.last { #expect(told == scene.order.charges) }
  }

  @Test("an order starts with the menu's rates, and keeps them")
  func beginning() throws {
    let scene = Scene(ana, context: TenantContext(menu: Self.menu()))
    #expect(scene.order.charges.tax.rates == Self.gst && scene.order.total == .zero)
    scene.context.menu = Self.menu([])
    try scene.play(Self.adding(nil, "Dal"), by: ana)
    #expect(scene.order.total == Money(minorUnits: 29900 + 2 * 748))
  }

  @Test("a retry of a command with two events is settled at the second")
  func retry() throws {
    let scene = try table()
    let id = OperationID(participant: ana, value: "once")
    let operation = RoomCore.Operation(id: id, after: scene.machine.head, command: Self.adding(nil, "Dal"))
    guard case .accepted(let records) = scene.machine.decide(operation, context: scene.context, now: scene.now) else {
      Issue.record("the dish is refused")
      return
    }
    for record in records { scene.machine.apply(record) }
    #expect(records.count == 2 && records.allSatisfy { $0.cause?.operation == id })
    guard case .settled(records[1].sequence) = scene.machine.decide(operation, context: scene.context, now: scene.now)
    else {
      Issue.record("the retry is not settled at \(records[1].sequence)")
      return
    }
  }

  @Test("an amount that the tenant sets for one order replaces the rates, even if it is the present one")
  func amounts() throws {
    let scene = Scene(ana, context: TenantContext(menu: Self.menu()))
    let none = OrderCommand.setCharges(Charges(tax: .init(amount: 0)))
    #expect(try scene.play(none, by: ana) == [.unchanged])
    #expect(scene.refusal(.setCharges(Charges(tax: .init(amount: 1))), by: ana) == .invalidCharge)
    try scene.play(.setCharges(Charges(tax: .init(amount: 0), isTenants: true)), by: ana)
    #expect(try scene.play(Self.adding(nil, "Dal"), by: ana).count == 1)
    #expect(scene.order.total == rupees(299))
  }

  @Test("counts for the limit on the total")
  func limit() throws {
    let scene = Scene(ana, context: TenantContext(menu: Self.menu()))
    try scene.play(.setLimits(.init(maxTotal: decimal(31395, 2))), by: ana)
    #expect(scene.refusal(Self.adding(nil, "Dal"), by: ana) == .limitExceeded)
    try scene.play(.setLimits(.init(maxTotal: decimal(31396, 2))), by: ana)
    try scene.play(Self.adding("d", "Dal"), by: ana)
    #expect(scene.refusal(Self.adding(nil, "Roti"), by: ana) == .limitExceeded)
  }

  @Test("equal rates give equal parts", arguments: 0..<200)
  func equalParts(amount: Int64) {
    let charges = Self.menu().charges.taxedUniformly(on: Money(minorUnits: amount))
    let alone = Self.menu([Self.gst[0]]).charges.taxedUniformly(on: Money(minorUnits: amount))
    #expect(charges.tax.amount == alone.tax.amount + alone.tax.amount)
  }
}
