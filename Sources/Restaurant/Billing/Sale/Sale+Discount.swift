package import JSONText
import Ordering
package import RecordTypes
package import RoomCore

/// What a manager takes off the dishes of a sale. A tax that is added to prices follows.
package enum Discount: Equatable, Sendable {
  /// In major units.
  case amount(DecimalNumber)
  case basisPoints(Int64)

  /// - Throws: `invalid_field` if it is more than the price.
  fileprivate func amount(of price: Money, in currency: Currency) throws(RecordRejection) -> Money {
    switch self {
    case .basisPoints(let points): price.part(points, of: 10_000)
    case .amount(let number): try currency.money(number, "amount", atMost: price)
    }
  }
}

extension Sale {
  /// Replaces the discount on all that is ordered so far, in proportion to each cart's price. Zero removes it.
  ///
  /// - Throws: `invalid_transition`, `invalid_field`.
  package mutating func setDiscount(_ discount: Discount, because reason: String, at now: Timestamp)
    throws(RecordRejection)
  {
    guard let first = orders.first(where: { $0.status != .cancelled }) else {
      throw RecordRejection(.invalidTransition, "the order is cancelled")
    }
    guard !carts.isEmpty else { return try setDiscount(discount, ofDirect: first, because: reason, at: now) }
    let prices = carts.map(discountablePrices)
    let total = try discount.amount(of: prices.reduce(.zero) { $0 + $1.active }, in: first.currency)
    for (index, amount) in Apportionment.divide(total, by: prices.map(\.active.minorUnits)).enumerated() {
      guard var state = carts[index].state else { continue }
      // A participant's cancelled order gets the same percentage, so that the others get all of the amount.
      let amendment = state.setStaffDiscount(
        prices[index].all.part(amount.minorUnits, of: prices[index].active.minorUnits))
      let parts = zip(state.participants, OrderLogic.dividedCharges(of: state))
      let cause = "\(carts[index].id)/discount/\(carts[index].version)"
      apply(amendment, of: state, toCart: index, cause: cause, at: now) { order in
        order.discountReason = amount > .zero ? reason : nil
        guard !amendment.shares.isEmpty, let person = state.share(of: order)?.participant else { return }
        order.charges = parts.first { $0.0.id == person }?.1
      }
    }
  }

  /// What a cart's dishes cost without a discount by staff, and the part of that which is not cancelled.
  private func discountablePrices(of cart: CollaborativeOrderRecord) -> (all: Money, active: Money) {
    guard var state = cart.state else { return (.zero, .zero) }
    _ = state.setStaffDiscount(.zero)
    let all = state.charges.discountablePrice(of: state.items)
    let active = orders.filter { $0.collaborativeOrder == cart.id && $0.status != .cancelled }
      .reduce(Money.zero) { $0 + (state.share(of: $1)?.amount ?? state.total) }
    return (all, all.part(active.minorUnits, of: state.total.minorUnits))
  }

  private mutating func setDiscount(
    _ discount: Discount, ofDirect order: PlacedOrder, because reason: String, at now: Timestamp
  ) throws(RecordRejection) {
    let old = order.charges ?? Charges()
    let amount = try discount.amount(of: old.discountablePrice(of: order.items), in: order.currency)
    let charges = old.discounted(by: amount, on: order.items)
    changeOrders(at: now) { order in
      (order.charges, order.total) = (charges, Totals(items: order.items.subtotal, charges: charges).total)
      order.discountReason = amount > .zero ? reason : nil
    }
    requestInvoice(.correct)
  }
}

extension Charges {
  fileprivate func discountablePrice(of lines: [some TaxableLine]) -> Money {
    lines.subtotal - discounted(by: .zero, on: lines).discount.amount
  }
}
