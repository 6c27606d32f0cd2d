package import JSONText
package import Ordering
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
  /// What staff have taken off the orders that are not cancelled, and why.
  package var discount: (amount: Money, reason: String?) {
    let active = orders.filter { $0.status != .cancelled }
    let direct = active.map { ($0.charges ?? Charges()).staffDiscount(on: $0.items) }
    let amounts = carts.isEmpty ? direct : carts.map { staffDiscount(of: $0) }
    return (amounts.reduce(.zero, +), active.lazy.compactMap(\.discountReason).first)
  }

  /// Replaces the discount on all that is ordered so far, in proportion to each cart's price. Zero removes it.
  ///
  /// Who has paid in full may have left, and must not owe again. If they would, their carts keep at least the discount that
  /// they have, and the others get what is left of the new one.
  ///
  /// - Throws: `invalid_transition`, `invalid_field`.
  package mutating func setDiscount(_ discount: Discount, because reason: String, at now: Timestamp)
    throws(RecordRejection)
  {
    guard let first = orders.first(where: { $0.status != .cancelled }) else {
      throw RecordRejection(.invalidTransition, "the order is cancelled")
    }
    guard !carts.isEmpty else { return try setDiscount(discount, ofDirect: first, because: reason, at: now) }
    let total = try discount.amount(
      of: carts.reduce(.zero) { $0 + discountablePrices(of: $1).active }, in: first.currency)
    let (before, paidUp) = (self, bill?.paidUp ?? [])
    let theirs = carts.indices.filter { carts[$0].state?.participants.contains { paidUp.contains($0.id) } == true }
    // With a split of the whole table, they have also paid for carts in which they had no part.
    for protected in [[], theirs, Array(carts.indices)] {
      self = before
      divideDiscount(total, protecting: Set(protected), because: reason, at: now)
      if paidUp.allSatisfy({ bill?.owesNothing($0) == true }) { return }
    }
    guard let old = before.bill else { return }
    changeBill(at: now) { $0.keepPaidUp(paidUp, since: old, at: now) }
  }

  /// - Parameter protected: the positions of the carts whose discount does not shrink.
  private mutating func divideDiscount(
    _ total: Money, protecting protected: Set<Int>, because reason: String, at now: Timestamp
  ) {
    let (prices, old) = (carts.map(discountablePrices), carts.map { staffDiscount(of: $0) })
    var (open, rest) = (Array(carts.indices), total)
    var amounts: [(cart: Int, amount: Money)] = []
    while !open.isEmpty {
      amounts = Array(zip(open, Apportionment.divide(rest, by: open.map { prices[$0].active.minorUnits })))
      let kept = amounts.filter { protected.contains($0.cart) && $0.amount < old[$0.cart] }.map(\.cart)
      guard !kept.isEmpty else { break }
      open.removeAll(where: kept.contains)
      (amounts, rest) = ([], max(.zero, kept.reduce(rest) { $0 - old[$1] }))
    }
    // Those that get dearer come first, or the bill could be settled in between, which would end its sitting.
    for (index, amount) in amounts.filter({ $0.amount < old[$0.cart] }) + amounts.filter({ $0.amount >= old[$0.cart] })
    {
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

  /// Without the part of its cancelled orders.
  private func staffDiscount(of cart: CollaborativeOrderRecord) -> Money {
    guard let state = cart.state else { return .zero }
    let prices = discountablePrices(of: cart)
    return state.charges.staffDiscount(on: state.items).part(prices.active.minorUnits, of: prices.all.minorUnits)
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

  fileprivate func staffDiscount(on lines: [some TaxableLine]) -> Money {
    max(.zero, min(discount.amount, lines.subtotal) - discounted(by: .zero, on: lines).discount.amount)
  }
}
