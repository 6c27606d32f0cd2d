import Ordering

/// Warnings for a file whose rows were each read without doubt, but which is unlikely as a whole.
enum Plausibility {
  /// About what a dish costs, in major units.
  private static let usualPrices: [(price: Int64, currencies: Set<String>)] = [
    (10, wordSet("USD EUR GBP CHF CAD AUD NZD SGD")), (30, wordSet("AED SAR QAR MYR BRL PLN ILS CNY")),
    (200, wordSet("INR NPR BDT PHP THB MXN ZAR SEK NOK DKK CZK TRY")),
  ]
  /// Cents that are read as whole units are a hundred times too much, which a cheap menu must still exceed.
  private static let maxRatio: Int64 = 20

  static func warnings(for dishes: [Menu.Dish], present: Menu?, _ currency: Currency) -> [MenuWarning] {
    var warnings: [MenuWarning] = []
    let soldOut = dishes.count { !$0.isAvailable && present?.dish(named: $0.name)?.isAvailable != false }
    if soldOut > 1, soldOut * 3 >= dishes.count {
      warnings.append(
        MenuWarning(
          .availability, "\(soldOut) of \(dishes.count) dishes are sold out: see whether the right column says that"))
    }
    let known = present?.currency == currency ? median(of: present?.dishes ?? []) : nil
    let usual = known ?? usualPrices.first { $0.currencies.contains(currency.code.folded) }.map { $0.price * 100 }
    guard let price = median(of: dishes), let usual else { return warnings }
    let (isTooHigh, isTooLow) = (price >= usual * maxRatio, known != nil && usual >= price * maxRatio)
    if isTooHigh || isTooLow {
      let (typical, expected) = (
        currency.text(of: Money(minorUnits: price)), currency.text(of: Money(minorUnits: usual))
      )
      warnings.append(
        MenuWarning(
          .price,
          "a typical dish costs \(typical), where about \(expected) is usual: see whether the prices are in another unit, such as cents"
        ))
    }
    return warnings
  }

  /// - Parameter count: the rows of the table that have given a dish or a size.
  static func warning(for table: MenuTable, dishRows count: Int) -> MenuWarning? {
    let rows = table.columns.rowCount
    guard rows >= 10, count * 3 < rows else { return nil }
    return MenuWarning(.columns, "only \(count) of \(rows) rows have given a dish: see whether the columns are right")
  }

  private static func median(of dishes: [Menu.Dish]) -> Int64? {
    let prices = dishes.map(\.price.minorUnits).filter { $0 > 0 }.sorted()
    return prices.count < 3 ? nil : prices[prices.count / 2]
  }
}
