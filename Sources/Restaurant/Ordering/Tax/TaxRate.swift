/// A tax as a percentage of the items minus the discount, such as India's CGST.
public struct TaxRate: Sendable, Hashable {
  /// How many rates a tax may have.
  package static let maxCount = 10
  /// In thousandths of a percent.
  package static let range: ClosedRange<Int64> = 0...whole
  /// 100 %.
  private static let whole: Int64 = 100_000

  public var name: String
  /// In thousandths of a percent: 2500 is 2.5 %.
  public var milliPercent: Int64

  public init(name: String, milliPercent: Int64) {
    self.name = name
    self.milliPercent = milliPercent
  }

  /// The tax on an amount that is not negative, rounded half up.
  package func tax(on amount: Money) -> Money {
    // The product of both could overflow.
    let (wholes, rest) = amount.minorUnits.quotientAndRemainder(dividingBy: Self.whole)
    return Money(minorUnits: wholes * milliPercent + (rest * milliPercent + Self.whole / 2) / Self.whole)
  }
}

extension [TaxRate] {
  /// Each rate is rounded by itself.
  package func tax(on amount: Money) -> Money { reduce(.zero) { $0 + $1.tax(on: amount) } }
}

extension Charges {
  /// Whether the tax follows the items, instead of being a fixed amount.
  var calculatesTax: Bool { !tax.rates.isEmpty || taxRules?.isIncluded == false }

  /// The charges of an order with these lines.
  package func taxed(on lines: [some TaxableLine]) -> Charges {
    guard let taxRules, !taxRules.isIncluded else { return taxedUniformly(on: lines.subtotal) }
    var charges = self
    charges.tax.amount = taxRules.bases(of: lines, self).reduce(.zero) { $0 + $1.rates.tax(on: $1.amount) }
    return charges
  }

  /// The same without tax rules, where only the price of the items matters.
  package func taxedUniformly(on items: Money) -> Charges {
    guard !tax.rates.isEmpty else { return self }
    var charges = self
    charges.tax.amount = tax.rates.tax(on: items - min(discount.amount, items))
    return charges
  }
}
