package import JSONText
package import Ordering
import RecordCore
package import RecordTypes
package import RoomCore
package import Wire

/// What changes about a dish during the day: `{available?, price?, sizes?, aliases?}`. Missing fields stay unchanged,
/// and so do sizes that are not in the list.
package struct DishChange: RecordRequest {
  package static let readOnlyFields: Set<String> = ["id"]

  private let isAvailable: Bool?
  private let price: DecimalNumber?
  private let sizes: [(name: String, price: DecimalNumber, aliases: [String]?)]?
  private let aliases: [String]?

  package init(from body: inout InputObject) throws(WireError) {
    isAvailable = try body.optional("available")
    price = try body.optional("price")
    sizes = try body.objects("sizes", atMost: Menu.maxSizes) { size throws(WireError) in
      (try size.required("name"), try size.required("price"), try size.aliases())
    }
    aliases = try body.aliases()
    guard isAvailable != nil || price != nil || sizes?.isEmpty == false || aliases != nil else {
      throw WireError(.invalidMessage, "the body must have one of available, price, sizes and aliases")
    }
  }

  package var changesOnlyAvailability: Bool { !changesPrices && aliases == nil }

  private var changesPrices: Bool { price != nil || sizes != nil }

  /// For the log of staff: `Dal: sold out`.
  fileprivate func summary(of dish: Menu.Dish, _ currency: Currency) -> String {
    let prices = dish.sizes.isEmpty ? [dish.price] : dish.sizes.map(\.price)
    let parts = [
      isAvailable.map { $0 ? "available" : "sold out" },
      changesPrices ? prices.map { currency.text(of: $0) }.joined(separator: ", ") : nil,
      aliases.map { _ in "aliases" },
    ]
    return "\(dish.name): \(parts.compactMap(\.self).joined(separator: ", "))"
  }

  /// - Throws: `invalid_field`.
  func apply(to dish: inout Menu.Dish, in currency: Currency) throws(RecordRejection) {
    if let isAvailable { dish.isAvailable = isAvailable }
    if let aliases {
      try aliases.checkAsAliases("aliases")
      dish.aliases = aliases
    }
    let names = dish.sizes.map(\.name).joined(separator: ", ")
    if let price {
      guard dish.sizes.isEmpty else {
        throw RecordRejection(.invalidField, "price: the dish has one for each size: send sizes with \(names)")
      }
      dish.price = try Self.amount(price, "price", in: currency)
    }
    for (index, size) in (sizes ?? []).enumerated() {
      guard let place = dish.sizes.firstIndex(where: { $0.name.folded == size.name.folded }) else {
        throw RecordRejection(
          .invalidField,
          "sizes[\(index)].name must be a size of the dish\(names.isEmpty ? ", which has none" : ": \(names)")")
      }
      dish.sizes[place].price = try Self.amount(size.price, "sizes[\(index)].price", in: currency)
      if let aliases = size.aliases {
        try aliases.checkAsAliases("sizes[\(index)].aliases")
        dish.sizes[place].aliases = aliases
      }
    }
    if let first = dish.sizes.first { dish.price = first.price }
  }

  private static func amount(
    _ number: DecimalNumber, _ field: String, in currency: Currency
  ) throws(RecordRejection) -> Money {
    guard let units = number.scaled(byDigits: currency.minorDigits) else {
      throw RecordRejection(.invalidField, "\(field) must be an amount with at most \(currency.minorDigits) decimals")
    }
    try currency.require(Money(minorUnits: units), field)
    return Money(minorUnits: units)
  }
}

extension MenuService {
  /// Changes one dish, whatever else changes at the same time.
  ///
  /// - Returns: nil if the menu has no dish with this id.
  /// - Throws: `menu_not_found`, `version_mismatch`, `invalid_field`.
  package func changeDish(
    _ tenant: TenantID, _ id: String, _ change: DishChange, by staff: StaffMember? = nil,
    if condition: Precondition = .none
  ) async throws -> (dish: Menu.Dish, menu: Menu)? {
    try await directory.writeNow(tenant) { records, now in
      let known = try records.requireMenu(tenant)
      try condition.check(known.version)
      var dishes = known.dishes
      guard let place = dishes.firstIndex(where: { $0.id == id }) else { return nil }
      try change.apply(to: &dishes[place], in: known.currency)
      let menu = Menu(
        tenant: tenant, currency: known.currency, dishes: dishes, charges: known.charges,
        includedTaxes: known.includedTaxes,
        updatedAt: max(known.updatedAt, now), version: known.version + 1)
      if !change.changesOnlyAvailability { try menu.requireFewAliases() }
      try records.save(menu, by: staff, change.summary(of: dishes[place], menu.currency))
      return (dishes[place], menu)
    }
  }
}

extension JSONWriter {
  /// A dish, beside its menu's version.
  package mutating func dish(_ dish: Menu.Dish, of menu: Menu) {
    object("dish") { $0.fields(of: dish, menu.currency) }
    field("version", menu.version)
  }
}
