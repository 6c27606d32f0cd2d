import JSONText
import RoomCore
import Testing

@testable import Ordering

@Suite("With a menu, the tenant decides prices and charges")
struct BindingTests {
  private typealias Charges = OrderCommand.ChargesRequest

  private static func menu(charges: Ordering.Charges = Ordering.Charges(), currency: Currency = .inr) -> Menu {
    Menu(
      tenant: "stonepot", currency: currency,
      dishes: [
        Menu.Dish(id: "r", name: "Roti", type: .veg, price: rupees(10)),
        Menu.Dish(
          id: "l", name: "Lobster", type: .nonVeg, price: rupees(2500),
          options: [Menu.Option(name: "butter", price: rupees(100))]),
        Menu.Dish(id: "k", name: "Kulfi", type: .veg, price: rupees(80), isAvailable: false),
      ], charges: charges, updatedAt: Timestamp(millis: 0), version: 1)
  }

  /// Ana owns the order, Ben has joined, and there is one roti.
  private func table(_ menu: Menu? = menu()) throws -> Scene {
    let scene = Scene(ana, ben, context: TenantContext(menu: menu))
    try scene.play(.dish("a", "Roti", 10), by: ben)
    return scene
  }

  struct Word: Sendable, CustomTestStringConvertible {
    let command: OrderCommand
    /// Nil if the command is accepted.
    let refusal: OrderRejection.Kind?
    /// In rupees.
    let total: Int64
    var testDescription: String { "\(command)" }
  }

  @Test(
    "guests can change the total only by choosing dishes and by the tip",
    arguments: [
      Word(command: .setCharges(Charges(discount: .init(amount: 9000))), refusal: .invalidCharge, total: 10),
      Word(command: .setCharges(Charges(tax: .init(amount: 1))), refusal: .invalidCharge, total: 10),
      Word(command: .setCharges(Charges(delivery: .init(amount: 1))), refusal: .invalidCharge, total: 10),
      Word(
        command: .setCharges(Charges(discount: .init(amount: 0, allocation: .equal))), refusal: .invalidCharge,
        total: 10),
      // If one charge is refused, none is set.
      Word(
        command: .setCharges(Charges(tip: .init(amount: 5), discount: .init(amount: 5))), refusal: .invalidCharge,
        total: 10),
      Word(command: .setCharges(Charges(tip: .init(amount: 5))), refusal: nil, total: 15),
      // A form that sends all its fields.
      Word(
        command: .setCharges(
          Charges(
            tax: .init(amount: 0), delivery: .init(amount: 0), tip: .init(amount: 5), discount: .init(amount: 0))),
        refusal: nil, total: 15),
      Word(command: .updateItem(id: "a", .init(dishName: "Lobster")), refusal: .invalidPrice, total: 10),
      Word(command: .updateItem(id: "a", .init(dishName: "Lobster", price: 2500)), refusal: nil, total: 2500),
      Word(command: .updateItem(id: "a", .init(price: 1)), refusal: .invalidPrice, total: 10),
      Word(command: .updateItem(id: "a", .init(dishName: "Pizza")), refusal: .invalidItem, total: 10),
      Word(command: .dish(nil, "Pizza", 10), refusal: .invalidItem, total: 10),
      Word(command: .dish(nil, "Lobster", 10), refusal: .invalidPrice, total: 10),
      Word(command: .dish(nil, "Lobster", 2500, "butter"), refusal: .invalidPrice, total: 10),
      Word(command: .dish(nil, "Lobster", 2600, "butter"), refusal: nil, total: 2610),
      Word(command: .dish(nil, "Kulfi", 80), refusal: .dishUnavailable, total: 10),
      Word(command: .updateSplit(.custom([ana: 0, ben: 0])), refusal: .invalidSplit, total: 10),
    ])
  func guests(word: Word) throws {
    let scene = try table()
    let rejection = scene.rejection(word.command, by: ana)
    #expect(rejection?.kind == word.refusal)
    #expect(scene.order.total == rupees(word.total))
    if rejection?.kind == .invalidCharge { #expect(rejection?.message.contains("restaurant") == true) }
  }

  @Test("an option that is added later is charged, too, and a dish has the name and type from the menu")
  func updates() throws {
    let scene = try table()
    try scene.play(.dish("b", "lobster", 2500), by: ana)
    #expect(scene.refusal(.updateItem(id: "b", .init(customization: "butter")), by: ana) == .invalidPrice)
    try scene.play(.updateItem(id: "b", .init(dishType: .veg, quantity: 2)), by: ana)
    #expect(scene.order.item("b")?.dishType == .nonVeg && scene.order.item("b")?.dishName == "Lobster")
  }

  @Test("the tenant can set any charge, through the owner of the order")
  func tenants() throws {
    let scene = try table()
    let discount = OrderCommand.setCharges(Charges(discount: .init(amount: 4), isTenants: true))
    #expect(scene.refusal(discount, by: ben) == .notOwner)
    try scene.play(discount, by: ana)
    // The discount stays after later changes.
    try scene.play(.setCharges(Charges(tip: .init(amount: 1))), by: ana)
    try scene.play(.dish(nil, "Roti", 10), by: ben)
    #expect(scene.order.total == rupees(17))
  }

  @Test("an order starts with the tenant's charges, and keeps them")
  func beginning() throws {
    var charges = Ordering.Charges()
    charges.tax.amount = rupees(20)
    charges.delivery.amount = rupees(40)
    charges.discount.amount = rupees(5)
    let scene = try table(Self.menu(charges: charges))
    // A room does not know whether the order is delivered, so it adds no delivery charge.
    #expect(scene.order.totals.tax == rupees(20) && scene.order.totals.delivery == .zero)
    #expect(scene.order.total == rupees(25))
    guard case .chargesSet(let told) = scene.records[2].event else {
      Issue.record("who counts by the events is not told of charges: \(scene.records[2].event)")
      return
    }
    #expect(told == scene.order.charges)
    scene.context.menu = Self.menu()
    try scene.play(.dish(nil, "Roti", 10), by: ana)
    #expect(scene.order.total == rupees(35))
  }

  @Test("a menu that is set later changes nothing by itself, but applies to every later change")
  func laterMenu() throws {
    let scene = Scene(ana, ben)
    try scene.play(.dish("l", "lobster", 1, "butter"), by: ana)
    try scene.play(.dish("p", "Pizza", 50), by: ben)
    try scene.play(.updateQuantity(id: "l", quantity: 3), by: ben)
    try scene.play(.setCharges(Charges(tax: .init(amount: 4), discount: .init(amount: 2))), by: ana)
    scene.context.menu = Self.menu()
    try scene.play(.setCharges(Charges(tip: .init(amount: 7))), by: ana)
    #expect(scene.order.total == rupees(62))
    #expect(scene.refusal(.setCharges(Charges(discount: .init(amount: 3))), by: ana) == .invalidCharge)
    // Reducing a quantity does not count as ordering the dish, increasing it does.
    try scene.play(.updateQuantity(id: "l", quantity: 1), by: ben)
    #expect(scene.order.total == rupees(60))
    #expect(scene.refusal(.updateQuantity(id: "p", quantity: 2), by: ben) == .invalidItem)
    try scene.play(.updateQuantity(id: "l", quantity: 2), by: ana)
    #expect(scene.order.total == rupees(5259))
    try scene.play(.updateItem(id: "l", .init(quantity: 3)), by: ana)
    #expect(scene.order.total == rupees(7859))
    #expect(scene.refusal(.finalize(), by: ana) == .dishUnavailable)
    try scene.play(.removeItem(id: "p"), by: ben)
    try scene.play(.finalize(), by: ana)
  }

  @Test("an item restored by undo gets the current price")
  func undo() throws {
    let scene = Scene(ana)
    try scene.play(.dish("l", "Lobster", 1), by: ana)
    try scene.play(.removeItem(id: "l"), by: ana)
    scene.context.menu = Self.menu()
    try scene.play(.undo, by: ana)
    #expect(scene.order.total == rupees(2500))

    let other = Scene(ana)
    try other.play(.dish("l", "Lobster", 1), by: ana)
    try other.play(.updateQuantity(id: "l", quantity: 9), by: ana)
    try other.play(.updateQuantity(id: "l", quantity: 1), by: ana)
    other.context.menu = Self.menu()
    try other.play(.undo, by: ana)
    #expect(other.order.total == rupees(9 * 2500))
  }

  @Test("an order in another currency than the menu's cannot be continued")
  func otherCurrency() throws {
    let scene = try table()
    scene.context.menu = Self.menu(currency: Currency(code: "USD", minorDigits: 2))
    let refusal = try #require(scene.rejection(.dish(nil, "Roti", 10), by: ana))
    #expect(refusal.message.contains("USD") && refusal.message.contains("INR"))
    // Items ordered with the old menu stay.
    try scene.play(.finalize(), by: ana)
    #expect(scene.order.total == rupees(10))
  }

  @Test("without a menu, guests can set any price and charge")
  func without() throws {
    let scene = try table(nil)
    try scene.play(.setCharges(Charges(discount: .init(amount: 4))), by: ana)
    try scene.play(.updateItem(id: "a", .init(dishName: "Lobster")), by: ana)
    #expect(scene.order.total == rupees(6))
    try scene.play(.finalize(), by: ana)
  }

  @Test(
    "the parts of each charge add up to it exactly",
    arguments: [OrderCommand.SplitRequest.equal, .itemized, .shares([ana: 1, ben: 2])], Allocation.allCases)
  func parts(split: OrderCommand.SplitRequest, allocation: Allocation) throws {
    let scene = Scene(ana, ben, cal)
    try scene.play(.dish(nil, "Dal", 100), by: ana)
    try scene.play(.dish(nil, "Roti", 33), by: ben)
    let charge = Charges.Charge(amount: decimal(1001, 2), allocation: allocation)
    try scene.play(.setCharges(Charges(tax: charge, delivery: charge, tip: charge, discount: charge)), by: ana)
    try scene.play(.updateSplit(split), by: ana)
    let parts = OrderLogic.dividedCharges(of: scene.order)
    for line in [\Ordering.Charges.tax, \.delivery, \.tip, \.discount] {
      #expect(parts.reduce(0) { $0 + $1[keyPath: line].amount.minorUnits } == 1001)
      #expect(parts.allSatisfy { $0[keyPath: line].amount >= .zero })
    }
  }
}

extension OrderCommand {
  fileprivate static func dish(
    _ id: String?, _ name: String, _ price: Int64, _ customization: String? = nil
  ) -> OrderCommand {
    .addItem(
      NewItem(
        id: id, dishName: name, dishType: .veg, quantity: 1, price: .init(significand: price),
        customization: customization))
  }
}
