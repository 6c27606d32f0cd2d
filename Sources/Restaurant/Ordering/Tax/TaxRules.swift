/// The rates of some dishes, such as alcohol or cold food.
package struct TaxClass: Sendable, Equatable {
  package static let maxCount = 10

  package let name: String
  /// Empty if these dishes are exempt.
  package let rates: [TaxRate]
  /// For takeaway and delivery; nil: the same.
  package let takeawayRates: [TaxRate]?
  /// Only a menu's classes have members. An order's items name their class.
  package var sections: Set<String>
  package var dishIDs: Set<String>

  package init(
    name: String, rates: [TaxRate], takeawayRates: [TaxRate]? = nil, sections: Set<String> = [],
    dishIDs: Set<String> = []
  ) {
    (self.name, self.rates, self.takeawayRates) = (name, rates, takeawayRates)
    (self.sections, self.dishIDs) = (sections, dishIDs)
  }
}

/// A tax that is more than one set of rates on all dishes.
package struct TaxRules: Sendable, Equatable {
  package enum DeliveryFee: String, Sendable, CaseIterable {
    case untaxed
    case standard
    /// At the rates of the dishes, in proportion to their prices.
    case proportional
  }

  /// For dishes without a class.
  package let standard: TaxClass
  package var classes: [TaxClass]
  package let deliveryFee: DeliveryFee
  /// Whether prices and a taxed fee include the tax.
  package let isIncluded: Bool
  /// Whether the order leaves the restaurant.
  var isTakeaway = false

  package init(standard: TaxClass, classes: [TaxClass], deliveryFee: DeliveryFee, isIncluded: Bool) {
    (self.standard, self.classes, self.deliveryFee, self.isIncluded) = (standard, classes, deliveryFee, isIncluded)
  }

  package func rates(ofClass name: String?) -> [TaxRate] {
    let found = classes.first { $0.name == name } ?? standard
    return isTakeaway ? found.takeawayRates ?? found.rates : found.rates
  }

  /// Divides an order by its rates. A discount lowers each part in proportion.
  ///
  /// - Returns: at least the part with the standard rates, which comes first.
  package func bases(of lines: [some TaxableLine], _ charges: Charges) -> [TaxBase] {
    var sets = [rates(ofClass: nil)]
    for own in classes.map({ rates(ofClass: $0.name) }) where !sets.contains(own) { sets.append(own) }
    let prices = sets.map { set in lines.filter { rates(ofClass: $0.taxClass) == set }.subtotal.minorUnits }
    let dishes = Apportionment.divide(max(.zero, lines.subtotal - charges.discount.amount), by: prices)
    let followsDishes = deliveryFee == .proportional && lines.subtotal > .zero
    let fees = Apportionment.divide(
      deliveryFee == .untaxed ? .zero : charges.delivery.amount,
      by: followsDishes ? prices : sets.indices.map { $0 == 0 ? 1 : 0 })
    return sets.indices.map { TaxBase(rates: sets[$0], fee: fees[$0], amount: dishes[$0] + fees[$0]) }
  }
}

/// The part of an order that has the same rates.
package struct TaxBase: Sendable {
  package let rates: [TaxRate]
  package let fee: Money
  /// The dishes after the discount, and the fee.
  package let amount: Money

}

package protocol TaxableLine {
  var total: Money { get }
  var taxClass: String? { get }
}

extension OrderItem: TaxableLine {}

extension Array where Element: TaxableLine {
  package var subtotal: Money { indices.reduce(.zero) { $0 + self[$1].total } }
}
