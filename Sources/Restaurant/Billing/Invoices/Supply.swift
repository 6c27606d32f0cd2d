package import Ordering

/// What was sold, as an invoice shows it. Supplies can be added and subtracted, so any amount may be negative.
package struct Supply: Equatable, Sendable {
  /// It has neither a note nor a name, so an invoice has no personal data.
  package struct Line: Equatable, Sendable {
    package internal(set) var dishName: String
    package let choice: DishChoice?
    package let price: Money
    package internal(set) var quantity: Int

    package var amount: Money { Money(minorUnits: price.minorUnits * Int64(quantity)) }
  }

  package struct Tax: Equatable, Sendable {
    /// Nil for a fixed amount.
    package let rate: TaxRate?
    /// Whether the lines' prices include it.
    package let isIncluded: Bool
    package internal(set) var amount: Money
  }

  /// The dishes and fees that have the same rates.
  package struct TaxGroup: Equatable, Sendable {
    package let rates: [TaxRate]
    package internal(set) var taxableValue: Money
    package internal(set) var tax: Money

    var isEmpty: Bool { taxableValue == .zero && tax == .zero }
  }

  package internal(set) var lines: [Line] = []
  package internal(set) var discount = Money.zero
  /// What the dishes cost in the end, without any tax.
  package internal(set) var taxableValue = Money.zero
  package internal(set) var taxes: [Tax] = []
  /// Without any tax.
  package internal(set) var delivery = Money.zero
  package internal(set) var tip = Money.zero
  package internal(set) var taxGroups: [TaxGroup] = []
  /// The tax that the delivery fee included.
  package internal(set) var deliveryTax = Money.zero

  /// Whether all taxes are on `taxableValue`, so that the groups say nothing new.
  package var hasUniformTax: Bool { taxGroups == uniformTaxGroups }

  /// Whether each tax is what its rate gives, but for rounding.
  package var hasTaxByRates: Bool {
    taxGroups.allSatisfy { $0.rates.isEmpty || ($0.tax - $0.rates.tax(on: max(.zero, $0.taxableValue))).isRounding }
  }

  var uniformTaxGroups: [TaxGroup] {
    let rates = taxes.filter { $0.amount != .zero }.compactMap(\.rate)
    return [TaxGroup(rates: rates, taxableValue: taxableValue, tax: tax)].filter { !$0.isEmpty }
  }

  package var itemsTotal: Money { lines.reduce(.zero) { $0 + $1.amount } }
  package var tax: Money { taxes.reduce(.zero) { $0 + $1.amount } }
  package var total: Money { taxableValue + tax + delivery + tip }

  /// The part of the taxable value that lines and discount do not explain, such as money that was given back.
  package var adjustment: Money {
    taxes.reduce(taxableValue - itemsTotal + discount - deliveryTax) { $1.isIncluded ? $0 + $1.amount : $0 }
  }

  /// Whether any money or tax is due, or is to be taken back.
  package var hasValue: Bool { !taxes.isEmpty || [taxableValue, delivery, tip].contains { $0 != .zero } }
}

extension Supply: AdditiveArithmetic {
  package static let zero = Supply()

  /// The same dish at the same price becomes one line. Lines and taxes of which nothing is left are dropped.
  package static func + (left: Supply, right: Supply) -> Supply {
    var sum = left
    for line in right.lines {
      let same = sum.lines.firstIndex {
        ($0.price, $0.dishName) == (line.price, line.dishName) && $0.choice == line.choice
      }
      if let same { sum.lines[same].quantity += line.quantity } else { sum.lines.append(line) }
    }
    for tax in right.taxes {
      let same = sum.taxes.firstIndex { $0.rate == tax.rate && $0.isIncluded == tax.isIncluded }
      if let same { sum.taxes[same].amount += tax.amount } else { sum.taxes.append(tax) }
    }
    for group in right.taxGroups {
      if let same = sum.taxGroups.firstIndex(where: { $0.rates == group.rates }) {
        sum.taxGroups[same].taxableValue += group.taxableValue
        sum.taxGroups[same].tax += group.tax
      } else {
        sum.taxGroups.append(group)
      }
    }
    sum.taxGroups.removeAll(where: \.isEmpty)
    sum.lines.removeAll { $0.quantity == 0 }
    sum.taxes.removeAll { $0.amount == .zero }
    sum.discount += right.discount
    sum.taxableValue += right.taxableValue
    sum.delivery += right.delivery
    sum.deliveryTax += right.deliveryTax
    sum.tip += right.tip
    return sum
  }

  package static func - (left: Supply, right: Supply) -> Supply { left + right.negated }

  var negated: Supply {
    Supply(
      lines: lines.map { Line(dishName: $0.dishName, choice: $0.choice, price: $0.price, quantity: -$0.quantity) },
      discount: .zero - discount, taxableValue: .zero - taxableValue,
      taxes: taxes.map { Tax(rate: $0.rate, isIncluded: $0.isIncluded, amount: .zero - $0.amount) },
      delivery: .zero - delivery, tip: .zero - tip,
      taxGroups: taxGroups.map {
        TaxGroup(rates: $0.rates, taxableValue: .zero - $0.taxableValue, tax: .zero - $0.tax)
      }, deliveryTax: .zero - deliveryTax)
  }
}

extension Supply {
  /// What one cart has sold.
  ///
  /// - Parameter kept: what the restaurant gets for it. If that is less than its price, the dishes with their tax bear the
  ///   difference first, then the delivery, then the tip. A taxed fee counts with the dishes.
  package init(_ items: [PlacedOrder.Item], _ charges: Charges, including includedTaxes: [TaxRate], for kept: Money) {
    self.init(
      lines: items.map { Line(dishName: $0.dishName, choice: $0.choice, price: $0.price, quantity: $0.quantity) },
      discount: charges.discount.amount)
    tip = min(charges.tip.amount, kept)
    if charges.taxRules?.deliveryFee ?? .untaxed == .untaxed { delivery = min(charges.delivery.amount, kept - tip) }
    let food = kept - tip - delivery
    if let rules = charges.taxRules {
      add(rules.bases(of: items, charges), charged: rules.isIncluded ? nil : charges.tax.amount, for: food)
      return
    }
    taxes =
      charges.tax.isNone
      ? Self.taxes(includedTaxes, within: food, areIncluded: true)
      : Self.taxes(charges.tax, on: max(.zero, itemsTotal - discount), within: food)
    taxableValue = food - tax
    taxGroups = uniformTaxGroups
  }

  /// Divides what the restaurant gets among the parts with different rates.
  ///
  /// - Parameter charged: the tax that was added; nil if prices include it.
  private mutating func add(_ bases: [TaxBase], charged: Money?, for kept: Money) {
    let added = Apportionment.divide(charged ?? .zero, by: bases.map { $0.rates.tax(on: $0.amount).minorUnits })
    let grosses = Apportionment.divide(kept, by: zip(bases, added).map { ($0.amount + $1).minorUnits })
    for (index, base) in bases.enumerated() where grosses[index] > .zero {
      let (gross, charge) = (grosses[index], Charge(amount: added[index], allocation: .proportional, rates: base.rates))
      var part = Supply()
      part.taxes =
        charged == nil
        ? Self.taxes(base.rates, within: gross, areIncluded: true) : Self.taxes(charge, on: base.amount, within: gross)
      let net = gross - part.tax
      let fee = { (whole: Money) in whole.part(base.fee.minorUnits, of: base.amount.minorUnits) }
      (part.taxableValue, part.delivery) = (net - fee(net), fee(net))
      if charged == nil { part.deliveryTax = fee(gross) - fee(net) }
      part.taxGroups = [TaxGroup(rates: base.rates, taxableValue: net, tax: part.tax)]
      self += part
    }
  }

  /// A tax that was added to a price: as it was charged if the price was paid, else its part of what was.
  private static func taxes(_ charge: Charge, on price: Money, within food: Money) -> [Tax] {
    let rates = charge.rates
    guard let highest = rates.indices.max(by: { rates[$0].milliPercent < rates[$1].milliPercent }) else {
      let part = food.part(charge.amount.minorUnits, of: (price + charge.amount).minorUnits)
      return [Tax(rate: nil, isIncluded: false, amount: part)]
    }
    var charged = rates.map { Tax(rate: $0, isIncluded: false, amount: $0.tax(on: price)) }
    // After a change, the tax may differ from its rates by what was rounded. It differs by more if it was divided equally
    // among guests whose dishes bear different taxes, and the order of one of them is cancelled.
    let rounded = charged.reduce(charge.amount) { $0 - $1.amount }
    charged[highest].amount += rounded
    let isAsCharged = food == price + charge.amount && charged[highest].amount >= .zero && rounded.isRounding
    return isAsCharged ? charged : taxes(rates, within: food, areIncluded: false)
  }

  /// Each is rounded by itself, so that equal rates have equal amounts.
  private static func taxes(_ rates: [TaxRate], within gross: Money, areIncluded: Bool) -> [Tax] {
    let whole = rates.reduce(TaxRate.range.upperBound) { $0 + $1.milliPercent }
    var rest = gross
    return rates.map { rate in
      let amount = min(rest, gross.part(rate.milliPercent, of: whole))
      rest -= amount
      return Tax(rate: rate, isIncluded: areIncluded, amount: amount)
    }
  }
}

extension Money {
  /// Whether the roundings of ten rates and of a share can come to it.
  fileprivate var isRounding: Bool { abs(minorUnits) <= 12 }

  /// A fraction of at most 1, rounded half up.
  func part(_ weight: Int64, of whole: Int64) -> Money {
    guard weight > 0 else { return .zero }
    return Money(minorUnits: Int64((Int128(minorUnits) * Int128(weight) + Int128(whole / 2)) / Int128(whole)))
  }
}
