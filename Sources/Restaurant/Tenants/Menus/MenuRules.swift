package import Ordering
package import RecordTypes

extension Menu {
  /// - Throws: if a dish is invalid, or two have the same name or id.
  package func check() throws(RecordRejection) {
    guard dishes.count <= Self.maxDishes else {
      throw RecordRejection(.limitExceeded, "a menu has at most \(Self.maxDishes) dishes")
    }
    var ids: Set<String> = []
    var names: [String: String] = [:]
    for (index, dish) in dishes.enumerated() {
      let field = "dishes[\(index)]"
      do throws(RecordRejection) {
        try dish.check(field, currency)
      } catch {
        throw dish.name.isBlank ? error : RecordRejection(error.code, "\(error.message) (\(dish.name.prefix(120)))")
      }
      guard ids.insert(dish.id).inserted else {
        throw RecordRejection(.invalidField, "\(field).id is used for another dish, too")
      }
      if let other = names.updateValue(dish.id, forKey: dish.name.folded) {
        throw RecordRejection(
          .invalidField,
          "\(field).name, \(dish.name), is also the name of the dish with the id \(other): customers must be able to tell "
            + "them apart, as by (small) and (large)")
      }
    }
    try requireFewAliases()
  }
}

extension Menu.Dish {
  package func check(_ field: String, _ currency: Currency) throws(RecordRejection) {
    try TextRule.identifier.require(id, "\(field).id")
    try TextRule.name.require(name, "\(field).name")
    try currency.require(price, "\(field).price")
    if let section { try TextRule.name.require(section, "\(field).section") }
    if let description { try TextRule.note.require(description, "\(field).description") }
    if let image { try requirePicture(image, "\(field).image") }
    if let diet, diet.type != type {
      throw RecordRejection(
        .invalidField, "\(field).diet is \(diet.rawValue), which is not possible for type \(type.rawValue)")
    }
    try aliases.checkAsAliases("\(field).aliases")
    try Allergens.check(allergens, "\(field).allergens")
    try requireSizes("\(field).sizes", currency)
    try options.check("\(field).options", currency)
    try requireGroups("\(field).optionGroups", currency)
  }

  /// Pages show the picture, so only image URLs and the server's own pictures are allowed.
  private func requirePicture(_ address: String, _ field: String) throws(RecordRejection) {
    if PictureAddress(path: address) != nil { return }
    guard address.utf8.count <= 2000, address.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7F }),
      address.wholeMatch(of: /https:\/\/[0-9A-Za-z][0-9A-Za-z._:-]*([\/?#].*)?/) != nil
    else {
      throw RecordRejection(
        .invalidField, "\(field) must be a URL that begins with https://, or the url of a picture that was sent")
    }
  }

  private func requireSizes(_ field: String, _ currency: Currency) throws(RecordRejection) {
    guard sizes.count <= Menu.maxSizes else {
      throw RecordRejection(.limitExceeded, "\(field) must have at most \(Menu.maxSizes) entries")
    }
    var names: Set<String> = []
    for (index, size) in sizes.enumerated() {
      try TextRule.name.require(size.name, "\(field)[\(index)].name")
      try currency.require(size.price, "\(field)[\(index)].price")
      try size.aliases.checkAsAliases("\(field)[\(index)].aliases")
      guard names.insert(size.name.folded).inserted else {
        throw RecordRejection(.invalidField, "\(field)[\(index)].name is used for another size, too")
      }
    }
  }

  private func requireGroups(_ field: String, _ currency: Currency) throws(RecordRejection) {
    guard groups.count <= Menu.maxGroups else {
      throw RecordRejection(.limitExceeded, "\(field) must have at most \(Menu.maxGroups) entries")
    }
    var names: Set<String> = []
    for (index, group) in groups.enumerated() {
      let field = "\(field)[\(index)]"
      try TextRule.name.require(group.name, "\(field).name")
      guard names.insert(group.name.folded).inserted else {
        throw RecordRejection(.invalidField, "\(field).name is used for another group, too")
      }
      guard !group.options.isEmpty else { throw RecordRejection(.invalidField, "\(field).options must have an entry") }
      guard group.least <= group.most, group.most >= 1, group.least <= group.options.count else {
        throw RecordRejection(
          .invalidField, "\(field).min and max must let people choose: 0 to \(group.options.count), min not above max")
      }
      try group.options.check("\(field).options", currency)
    }
  }
}

extension [Menu.Option] {
  fileprivate func check(_ field: String, _ currency: Currency) throws(RecordRejection) {
    guard count <= Menu.maxOptions else {
      throw RecordRejection(.limitExceeded, "\(field) must have at most \(Menu.maxOptions) entries")
    }
    var prices: [[UInt8]: Money] = [:]
    for (index, option) in enumerated() {
      try TextRule.name.require(option.name, "\(field)[\(index)].name")
      guard !option.name.contains(",") else {
        throw RecordRejection(.invalidField, "\(field)[\(index)].name must not have a comma")
      }
      try currency.require(option.price, "\(field)[\(index)].price")
      try option.aliases.checkAsAliases("\(field)[\(index)].aliases")
      guard prices.updateValue(option.price, forKey: option.letters) ?? option.price == option.price else {
        throw RecordRejection(
          .invalidField, "\(field)[\(index)].name is another option's as well, which has another price")
      }
    }
  }
}

extension Charges {
  /// The charges that a tenant adds to its orders.
  ///
  /// - Throws: if an amount does not fit the currency, there is a tip, or two tax rates have the same name.
  init(
    ofMenu request: OrderCommand.ChargesRequest, _ taxRates: [TaxRate], in currency: Currency
  ) throws(RecordRejection) {
    guard request.tip == nil else {
      throw RecordRejection(.invalidField, "tip is set by the participants, not by the menu")
    }
    self.init()
    do throws(OrderRejection) {
      tax = try tax.changed(by: request.tax, "tax", in: currency)
      delivery = try delivery.changed(by: request.delivery, "delivery", in: currency)
      discount = try discount.changed(by: request.discount, "discount", in: currency)
    } catch {
      throw RecordRejection(.invalidField, error.message)
    }
    try taxRates.check("tax.rates")
    tax.rates = taxRates
  }
}
