public import RoomCore

/// A tenant's dishes and prices.
///
/// A class, so that a decision copies only a reference.
public final class Menu: Equatable, Sendable {
  public static let maxDishes = 2000
  public static let maxOptions = 50
  package static let maxSizes = 20
  package static let maxGroups = 20

  public let tenant: TenantID
  public let currency: Currency
  /// In display order.
  public let dishes: [Dish]
  /// Charges for each order: tax and discount always, delivery only for deliveries.
  public let charges: Charges
  /// The taxes that its prices include. They are no charge.
  public let includedTaxes: [TaxRate]
  public let updatedAt: Timestamp
  /// Counts changes, from 1.
  public let version: Int64
  /// The position of each dish by its exact, lowercase and folded name.
  private let places: [String: Int]

  public init(
    tenant: TenantID, currency: Currency, dishes: [Dish], charges: Charges = Charges(),
    includedTaxes: [TaxRate] = [], updatedAt: Timestamp, version: Int64
  ) {
    self.tenant = tenant
    self.currency = currency
    self.dishes = dishes
    self.charges = charges
    self.includedTaxes = includedTaxes
    self.updatedAt = updatedAt
    self.version = version
    var places = Dictionary(
      dishes.enumerated().map { ($0.element.name, $0.offset) }, uniquingKeysWith: { first, _ in first })
    for name in [{ $0.lowercased() }, \.folded] as [(String) -> String] {
      for (place, dish) in dishes.enumerated() where places[name(dish.name)] == nil { places[name(dish.name)] = place }
    }
    self.places = places
  }

  public static func == (left: Menu, right: Menu) -> Bool {
    (left.tenant, left.currency, left.updatedAt, left.version) == (
      right.tenant, right.currency, right.updatedAt, right.version
    )
      && (left.dishes, left.charges, left.includedTaxes) == (right.dishes, right.charges, right.includedTaxes)
  }

  /// The dish of this name, however it is typed.
  ///
  /// Old menus may contain names that differ only in what folding ignores. Then the closest one wins, which is usually
  /// the exact name.
  public func dish(named name: String) -> Dish? {
    // Folding is expensive, and no dish has such a long name.
    guard name.utf8.count <= TextRule.name.maxLength * 4 else { return nil }
    return (places[name] ?? places[name.lowercased()] ?? places[name.folded]).map { dishes[$0] }
  }
}
