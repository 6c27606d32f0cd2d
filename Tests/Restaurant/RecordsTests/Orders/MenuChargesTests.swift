import JSONText
import Ordering
import RecordsTesting
import RoomCore
import Rooms
import StoreTesting
import Testing

@testable import BackOffice
@testable import Billing
@testable import Customers
@testable import Orders
@testable import RecordCore
@testable import RecordTypes
@testable import Tenants

@Suite("A tenant's charges", .timeLimit(.minutes(10)))
struct MenuChargesTests {
  private static let rupee = Int64(100)

  /// Creates a customer with a circle, and a menu of dal at 100 with tax 20, delivery 40 and a discount of 5.
  private func begin(_ directory: Directory) async throws -> (phone: PhoneNumber, circle: String) {
    let phone = try PhoneNumber("9876543210")
    _ = try await directory.customers.upsert("t", phone, CustomerChange(name: "Asha"))
    let dal = Menu.Dish(id: "dal", name: "Dal", type: .veg, price: Money(minorUnits: 100 * Self.rupee))
    _ = try await directory.menus.put("t", [dal], currency: .inr)
    let menu = try await directory.menus.putCharges(
      "t",
      OrderCommand.ChargesRequest(tax: .init(amount: 20), delivery: .init(amount: 40), discount: .init(amount: 5)))
    #expect(menu.version == 2)
    return (phone, try await directory.circles.create("t", name: "Home", kind: .family, owner: phone).id)
  }

  private let dal = OrderCommand.addItem(.init(dishName: "Dal", dishType: nil, quantity: 1, price: nil))

  @Test(
    "only delivered orders have a delivery charge, and the placed order lists all charges",
    arguments: [(OrderType.delivery, Int64(155)), (.takeaway, 115)], KitchenOrders.allCases)
  func placed(kind: (OrderType, Int64), kitchenOrders: KitchenOrders) async throws {
    let node = try await TestNode(try await RecordPlace(.sqlite, records: DirectorySchema.migrations))
    let (phone, circle) = try await begin(node.directory)
    let order = try await node.orders.start("t", circle: circle, by: phone, kind: kind.0).order.id
    _ = try await node.orders.perform("t", order, dal, by: phone, operation: "dal")
    _ = try await node.orders.setCharges("t", order, .init(tip: .init(amount: 1), isTenants: true), operation: "tip")
    _ = try await node.orders.perform("t", order, .finalize(kitchenOrders), by: phone, operation: "end")
    let placed = try await node.directory.carts.orders("t", placedBy: order)
    #expect(placed.map(\.total.minorUnits) == [(kind.1 + 1) * Self.rupee])
    let charges = try #require(placed.first?.charges)
    #expect(
      [charges.tax, charges.delivery, charges.tip, charges.discount].map(\.amount.minorUnits)
        == [20, kind.0 == .delivery ? 40 : 0, 1, 5].map { $0 * Self.rupee })

    let again = try await node.directory.orders.reorder("t", try #require(placed.first?.id))
    #expect(again.total.minorUnits == kind.1 * Self.rupee && again.charges?.tip.amount == .zero)
    let item = PlacedOrder.Item(dishName: "Dal", quantity: 1, price: Money(minorUnits: 100 * Self.rupee))
    let own = try await node.directory.orders.create(
      "t", phone, OrderDraft(kind: kind.0, items: [item]), currency: .inr)
    #expect(own.total == again.total && own.charges == again.charges)
    await node.stop()
  }

  @Test("a tax in percent follows the dishes in every kind of order", arguments: KitchenOrders.allCases)
  func rates(kitchenOrders: KitchenOrders) async throws {
    let node = try await TestNode(try await RecordPlace(.sqlite, records: DirectorySchema.migrations))
    let (phone, circle) = try await begin(node.directory)
    let rates = [TaxRate(name: "CGST", milliPercent: 2500), TaxRate(name: "SGST", milliPercent: 2500)]
    _ = try await node.directory.menus.putCharges("t", .init(discount: .init(amount: 1)), taxRates: rates)
    let order = try await node.orders.start("t", circle: circle, by: phone).order.id
    // 2.475 for each rate.
    let view = try await node.orders.perform("t", order, dal, by: phone, operation: "dal")
    #expect(view.state.total.minorUnits == 99_00 + 2 * 248)
    _ = try await node.orders.perform("t", order, .finalize(kitchenOrders), by: phone, operation: "end")
    let placed = try #require(try await node.directory.carts.orders("t", placedBy: order).first)
    #expect(placed.total.minorUnits == 103_96)
    #expect(placed.charges?.tax == Charge(amount: Money(minorUnits: 496), allocation: .proportional, rates: rates))
    let again = try await node.directory.orders.reorder("t", placed.id)
    let item = PlacedOrder.Item(dishName: "Dal", quantity: 1, price: Money(minorUnits: 100 * Self.rupee))
    let own = try await node.directory.orders.create(
      "t", phone, OrderDraft(kind: .dineIn, items: [item]), currency: .inr)
    for order in [again, own] { #expect(order.total == placed.total && order.charges == placed.charges) }
    await node.stop()
  }

  @Test("a tenant with a menu keeps its currency when the default currency changes")
  func currency() async throws {
    let place = try await RecordPlace(.sqlite, records: DirectorySchema.migrations)
    let yen = Currency(code: "JPY", minorDigits: 0)
    let node = try await TestNode(place, tenant: TenantContext(currency: yen))
    let (phone, circle) = try await begin(node.directory)
    let seat = try await node.orders.start("t", circle: circle, by: phone)
    #expect(seat.view.state.currency == .inr)
    let view = try await node.orders.perform("t", seat.order.id, dal, by: phone, operation: "dal")
    #expect(view.state.itemsTotal.minorUnits == 100 * Self.rupee)
    #expect(try await node.directory.menus.countByCurrency(except: yen).map(\.currency) == ["INR/2"])
    #expect(try await node.directory.menus.countByCurrency(except: .inr).isEmpty)
    // The currency of existing amounts cannot be changed.
    await #expect(throws: RecordRejection.self) { _ = try await node.directory.menus.put("t", [], currency: yen) }
    _ = try await node.directory.menus.putCharges("t", .init())
    _ = try await node.directory.menus.put("t", [], currency: yen)
    #expect(try await node.directory.tenants.currency(of: "t") == yen)
    await node.stop()
  }
}
