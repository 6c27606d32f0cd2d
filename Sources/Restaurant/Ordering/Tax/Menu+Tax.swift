extension Menu {
  /// The charges with which an order begins.
  package func charges(of type: OrderType) -> Charges {
    var own = Charges(tax: charges.tax, delivery: charges.delivery, discount: charges.discount)
    if type != .delivery { own.delivery.amount = .zero }
    guard var rules = charges.taxRules,
      !rules.classes.isEmpty || rules.standard.takeawayRates != nil || rules.deliveryFee != .untaxed
    else { return own }
    rules.classes = rules.classes.map { TaxClass(name: $0.name, rates: $0.rates, takeawayRates: $0.takeawayRates) }
    rules.isTakeaway = type != .dineIn
    // Released clients would apply the rates to all dishes. Without rates they take the amount as it comes.
    (own.tax.rates, own.taxRules) = ([], rules)
    return own
  }

  /// The dish's own class, or else its section's; nil for the standard rates.
  package func taxClass(of dish: Dish) -> String? {
    guard let classes = charges.taxRules?.classes else { return nil }
    let own = classes.first { $0.dishIDs.contains(dish.id) }
    return (own ?? classes.first { dish.section.map($0.sections.contains) == true })?.name
  }
}
