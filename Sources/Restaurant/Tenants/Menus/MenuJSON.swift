package import JSONText
package import Ordering
import RecordTypes
import RoomCore
package import Wire

/// `{dishes, currency?}`; a dish is `{id, name, type, price, …}`, prices in major units.
package struct MenuRequest: Equatable, Sendable {
  package let dishes: [Menu.Dish]
  package let currency: Currency
  /// The ids of the dishes that came without `allergens`, as those of programs before 0.4.0 do.
  package let idsWithoutAllergens: Set<String>

  /// - Parameters:
  ///   - present: the existing menu's currency, which stays unless the request names another.
  ///   - new: the currency of new menus.
  package init(_ body: [UInt8], present: Currency?, new: Currency) throws(WireError) {
    // The page's sample menu has its restaurant's name, and included taxes are set with the charges.
    let readOnly = Set.recordFields.union(["name", "includedTaxes"])
    var idsWithoutAllergens: Set<String> = []
    (currency, dishes) = try readRequest(body, readOnly: readOnly) {
      body throws(WireError) -> (Currency, [Menu.Dish]) in
      let currency = try Self.currency(
        try body.optional("currency", emptyIsAbsent: true), present: present, new: new)
      let dishes = try body.objects("dishes", atMost: Menu.maxDishes, readOnly: ["price"]) {
        object throws(WireError) -> Menu.Dish in
        var dish = try Menu.Dish(from: &object, currency)
        let allergens = try Allergens.read(from: &object)
        if let allergens { dish.allergens = allergens } else { idsWithoutAllergens.insert(dish.id) }
        return dish
      }
      guard let dishes else { throw WireError(.invalidMessage, "dishes is missing") }
      return (currency, dishes)
    }
    self.idsWithoutAllergens = idsWithoutAllergens
  }

  private static func currency(_ name: String?, present: Currency?, new: Currency) throws(WireError) -> Currency {
    guard let name else { return present ?? new }
    if let named = [new, present].compactMap({ $0 }).first(where: { $0.code == name }) { return named }
    let others = present.map { $0.code == new.code ? "" : ", or \($0.code) as the menu has been" } ?? ""
    throw WireError(.invalidMessage, "currency must be \(new.code), as the settings or --currency say\(others)")
  }
}

/// `{tax?, delivery?, tip?, discount?}`, each an amount or `{amount, allocation}`.
package struct TenantsCharges: RecordRequest, Equatable {
  package static let isStrict = true

  package let request: OrderCommand.ChargesRequest

  package init(from body: inout InputObject) throws(WireError) {
    try body.requireOnlyCharges()
    let tax = try body.charge("tax")
    request = try body.charges(withTax: tax)
  }
}

extension Menu.Diet: FieldValue {}

extension Menu.Dish {
  /// If there are sizes, the dish's price is the first size's.
  fileprivate init(from dish: inout InputObject, _ currency: Currency) throws(WireError) {
    let id: String = try dish.required("id")
    let (name, type): (String, DishType) = (try dish.required("name"), try dish.required("type"))
    let sizes = try dish.objects("sizes", atMost: Menu.maxOptions) { size throws(WireError) in
      Menu.Size(
        name: try size.required("name"), price: try size.money("price", in: currency),
        aliases: try size.aliases() ?? [])
    }
    let groups = try dish.objects("optionGroups", atMost: Menu.maxOptions) { group throws(WireError) in
      let name: String = try group.required("name")
      let (least, most): (Int64?, Int64?) = (try group.optional("min"), try group.optional("max"))
      return Menu.OptionGroup(
        name: name, least: Int(least ?? 0), most: most.map { Int($0) },
        options: try group.dishOptions(in: currency))
    }
    let price = if let first = sizes?.first { first.price } else { try dish.money("price", in: currency) }
    self.init(
      id: id, name: name, type: type, price: price, options: try dish.dishOptions(in: currency),
      isAvailable: try dish.optional("available") ?? true, section: try dish.optional("section", emptyIsAbsent: true),
      description: try dish.optional("description", emptyIsAbsent: true),
      image: try dish.optional("image", emptyIsAbsent: true), diet: try dish.optional("diet", emptyIsAbsent: true),
      isSpicy: try dish.optional("spicy") ?? false, sizes: sizes ?? [], groups: groups ?? [],
      aliases: try dish.aliases() ?? [])
    // A program that does not know the field sends it back beside the mark that it has set.
    isUnmarked = (try dish.optional("unmarked") ?? false) && type == .nonVeg && diet == nil
  }
}

extension InputObject {
  /// An unknown field is refused: `PUT /menu/charges` removes charges that are left out, so a misspelt one would be
  /// lost. Released clients expect `invalid_charge` for it, which `UnknownFields` does not give.
  func requireOnlyCharges() throws(WireError) {
    for name in try allNames() where !["tax", "delivery", "tip", "discount"].contains(name) {
      throw WireError(.invalidCharge, "\(name) is not a charge; there are tax, delivery, tip and discount")
    }
  }

  private func allNames() throws(WireError) -> [String] {
    do throws(JSONError) { return try names() } catch { throw WireError(error) }
  }

  fileprivate mutating func dishOptions(in currency: Currency) throws(WireError) -> [Menu.Option] {
    try objects("options", atMost: Menu.maxOptions) { option throws(WireError) in
      Menu.Option(
        name: try option.required("name"), price: try option.money("price", in: currency),
        isAvailable: try option.optional("available") ?? true, aliases: try option.aliases() ?? [])
    } ?? []
  }
}

extension JSONWriter {
  /// - Parameter withAliases: false for guests, whose pages do not need them.
  package mutating func menu(_ menu: Menu, withAliases: Bool = true) {
    field("tenantId", menu.tenant)
    field("currency", menu.currency.code)
    dishes(withAliases ? menu.dishes : menu.dishes.map(\.withoutAliases), menu.currency)
    if !menu.includedTaxes.isEmpty { rates("includedTaxes", menu.includedTaxes) }
    field("updatedAt", menu.updatedAt.millis)
    field("version", menu.version)
  }

  package mutating func dishes(_ dishes: [Menu.Dish], _ currency: Currency) {
    objects("dishes", dishes) { writer, dish in writer.fields(of: dish, currency) }
  }

  mutating func fields(of dish: Menu.Dish, _ currency: Currency) {
    field("id", dish.id)
    field("name", dish.name)
    field("type", dish.type.rawValue)
    money("price", dish.price, currency)
    options(dish.options, currency)
    field("available", dish.isAvailable)
    description(of: dish, currency)
  }

  private mutating func options(_ options: [Menu.Option], _ currency: Currency) {
    objects("options", options) { writer, option in
      writer.field("name", option.name)
      writer.money("price", option.price, currency)
      if !option.isAvailable { writer.field("available", false) }
      writer.aliases(option.aliases)
    }
  }

  private mutating func aliases(_ aliases: [String]) {
    if !aliases.isEmpty { field("aliases", aliases) }
  }

  /// The optional fields.
  private mutating func description(of dish: Menu.Dish, _ currency: Currency) {
    field("section", dish.section)
    field("description", dish.description)
    field("image", dish.image)
    field("diet", dish.diet?.rawValue)
    if dish.isUnmarked { field("unmarked", true) }
    if dish.isSpicy { field("spicy", true) }
    if !dish.allergens.isEmpty { field("allergens", dish.allergens) }
    aliases(dish.aliases)
    if !dish.sizes.isEmpty {
      objects("sizes", dish.sizes) { writer, size in
        writer.field("name", size.name)
        writer.money("price", size.price, currency)
        writer.aliases(size.aliases)
      }
    }
    guard !dish.groups.isEmpty else { return }
    objects("optionGroups", dish.groups) { writer, group in
      writer.field("name", group.name)
      writer.field("min", group.least)
      writer.field("max", group.most)
      writer.options(group.options, currency)
    }
  }

  /// The charges for a menu's orders.
  package mutating func charges(of menu: Menu) {
    field("currency", menu.currency.code)
    object("tax") { writer in
      let (tax, isIncluded) = (menu.charges.tax, !menu.includedTaxes.isEmpty)
      writer.money("amount", tax.amount, menu.currency)
      writer.field("allocation", tax.allocation.rawValue)
      if isIncluded || !tax.rates.isEmpty { writer.rates("rates", isIncluded ? menu.includedTaxes : tax.rates) }
      if isIncluded { writer.field("included", true) }
      if let rules = menu.charges.taxRules { writer.menuFields(of: rules) }
    }
    charge("delivery", menu.charges.delivery, menu.currency)
    charge("discount", menu.charges.discount, menu.currency)
  }
}
