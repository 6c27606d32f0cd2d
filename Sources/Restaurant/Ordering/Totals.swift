import RoomCore

/// What an order comes to: `total = items + tax + delivery + tip − discount`.
public struct Totals: Sendable, Equatable {
  /// The maximum total of any order, whatever its limits: 10^15 minor units. Sums of lines cannot overflow, and it is
  /// below 2^53, so that clients' floating-point numbers represent it exactly.
  public static let ceiling = Money(minorUnits: 1_000_000_000_000_000)

  public let items: Money
  public let tax: Money
  public let delivery: Money
  public let tip: Money
  /// The applied discount, which is at most the price of the items, so that neither the total nor a share is negative.
  /// If items are added later, more of the discount applies.
  public let discount: Money

  public init(items: Money, charges: Charges) {
    self.items = items
    tax = charges.tax.amount
    delivery = charges.delivery.amount
    tip = charges.tip.amount
    discount = min(charges.discount.amount, items)
  }

  public var total: Money { items + tax + delivery + tip - discount }
}

extension Charges {
  /// The charges with the applied discount.
  package func taken(in totals: Totals) -> Charges {
    var taken = self
    taken.discount.amount = totals.discount
    return taken
  }
}

extension CollaborativeOrder {
  public var itemsTotal: Money { items.subtotal }
  public var totals: Totals { Totals(items: itemsTotal, charges: charges) }
  public var total: Money { totals.total }
}
