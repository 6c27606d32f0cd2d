import JSONText
import RecordTypes
import RecordsTesting
import RoomCore
import StoreTesting
import Testing

@testable import BackOffice
@testable import Billing
@testable import Ordering
@testable import Orders
@testable import RecordCore
@testable import Tenants

@Suite("Tax classes", .timeLimit(.minutes(5)))
struct TaxClassTests {
  /// The first dish is in the section `Food`, the second in `Other`. Amounts are in minor units.
  struct City: Sendable, CustomTestStringConvertible {
    let testDescription: String
    let charges: String
    let type: OrderType
    let prices: [Int64]
    /// Taxable value and tax for each rate, calculated with decimal arithmetic apart from this program.
    let groups: [[Int64]]
    let total: Int64
  }

  private static let bengaluru = """
    {"delivery": 40, "tax": {"rates": [{"name": "CGST", "rate": 2.5}, {"name": "SGST", "rate": 2.5}],
     "deliveryFee": "standard", "classes": [{"name": "Alcohol", "rates": [], "sections": ["Other"]}]}}
    """
  private static let berlin = """
    {"delivery": 2.9, "tax": {"rates": [{"name": "USt", "rate": 7}], "included": true, "deliveryFee": "proportional",
     "classes": [{"name": "Drinks", "rates": [{"name": "USt", "rate": 19}], "sections": ["Other"]}]}}
    """
  private static let london = """
    {"tax": {"rates": [{"name": "VAT", "rate": 20}], "included": true, "classes": [{"name": "Cold", "dishes": ["1"],
     "rates": [{"name": "VAT", "rate": 20}], "takeawayRates": [{"name": "VAT", "rate": 0}]}]}}
    """
  private static let newYork =
    #"{"delivery": 4.99, "tax": {"rates": [{"name": "Sales tax", "rate": 8.875}], "deliveryFee": "standard"}}"#

  static let cities = [
    City(
      testDescription: "Bengaluru", charges: bengaluru, type: .delivery, prices: [88900, 55000],
      groups: [[92900, 4646], [55000, 0]], total: 152546),
    City(
      testDescription: "Berlin", charges: berlin, type: .dineIn, prices: [2580, 1350],
      groups: [[2411, 169], [1134, 216]], total: 3930),
    City(
      testDescription: "Berlin, delivered", charges: berlin, type: .delivery, prices: [2580, 1350],
      groups: [[2589, 181], [1218, 232]], total: 4220),
    City(
      testDescription: "London", charges: london, type: .dineIn, prices: [650, 850], groups: [[1250, 250]], total: 1500),
    City(
      testDescription: "London, to go", charges: london, type: .takeaway, prices: [650, 850],
      groups: [[542, 108], [850, 0]], total: 1500),
    City(
      testDescription: "New York", charges: newYork, type: .delivery, prices: [3790, 350], groups: [[4639, 412]],
      total: 5051),
  ]

  @discardableResult
  private func offer(_ prices: [Int64], _ charges: String, in scene: TableScene) async throws -> Menu {
    let dishes = prices.enumerated().map {
      Menu.Dish(
        id: "\($0)", name: "Dish \($0)", type: .veg, price: Money(minorUnits: $1), section: ["Food", "Other"][$0])
    }
    _ = try await scene.directory.menus.put("t", dishes, currency: .inr)
    let request = try MenuChargesRequest(Array(charges.utf8))
    return try await scene.directory.menus.putCharges(
      "t", request.amounts, taxRates: request.taxRates, areIncluded: request.areIncluded, taxRules: request.taxRules)
  }

  /// The same order by staff, directly, and in a room.
  private func place(_ type: OrderType, from menu: Menu, in scene: TableScene) async throws {
    let body = """
      {"orderType": "\(type.rawValue)", "phone": "9000012345", "name": "Asha",
       "contact": {"deliveryAddress": {"street": "1 Hill Road"}}, "items": [{"dishName": "Dish 0"}, {"dishName": "Dish 1"}]}
      """
    let first = try await scene.directory.orders.placeAtCounter(
      "t", try CounterRequest(Array(body.utf8)), rule: .tenDigits
    ).order
    _ = try await scene.directory.orders.create(
      "t", try #require(first.contact?.phone), OrderDraft(kind: type, items: first.draft.items), currency: .inr)
    let room = try #require(RoomID("room"))
    try await scene.fill(room, [("asha", 0)])
    for dish in menu.dishes {
      try await scene.send(
        .addItem(.init(dishName: dish.name, dishType: nil, quantity: 1, price: nil)), as: "asha", in: room)
    }
    try await scene.send(
      .setFulfilment(Fulfilment(type: type), delivery: menu.charges(of: type).delivery), as: "asha", in: room)
    try await scene.place(room, as: "asha")
  }

  @Test("an invoice has a taxable value for each rate, however the order was placed", arguments: cities)
  func invoice(city: City) async throws {
    try await TableScene.with { scene in
      try await place(city.type, from: offer(city.prices, city.charges, in: scene), in: scene)
      let orders = try await scene.directory.orders.list("t", in: .pending).entries
      #expect(orders.map(\.total.minorUnits) == [city.total, city.total, city.total])
      for order in orders {
        let supply = try await scene.directory.invoices.issue("t", for: order.id).balance
        #expect(supply.taxGroups.map { [$0.taxableValue.minorUnits, $0.tax.minorUnits] } == city.groups)
        #expect(supply.total == order.total && supply.adjustment == .zero)
        try await scene.change(line: 1, of: order, to: nil)
        #expect(try await scene.directory.invoices.list("t", ofOrder: order.id).balance.taxGroups.count == 1)
      }
      #expect(try await scene.faults() == [])
    }
  }

  @Test("a dish keeps its class when its section is renamed or its id changes", arguments: [berlin, london])
  func renamed(charges: String) async throws {
    try await TableScene.with { scene in
      var dishes = try await offer([100, 200], charges, in: scene).dishes
      (dishes[1].section, dishes[1].id) = ("Bar", "new")
      let menu = try await scene.directory.menus.put("t", dishes, currency: .inr)
      #expect(dishes.map { menu.taxClass(of: $0) != nil } == [false, true])
    }
  }

  @Test("a misspelt section is refused")
  func misspelt() async throws {
    try await TableScene.with { scene in
      let charges = Self.berlin.replacing("Other", with: "Ohter")
      let refusal = try await scene.refusal { try await offer([100, 200], charges, in: scene) }
      #expect(refusal == "invalid_field")
    }
  }
}
