/// The fixed charges of a placed order, with the price of the items for which they were set.
///
/// Each change starts from these, and not from the last change's result. So a change and its reverse cancel out.
struct FixedAmounts: Sendable, Equatable {
  let items: Money
  let discount: Money
  let tax: Money
  var staffDiscount = Money.zero
  var itemsAtStaffDiscount = Money.zero
}

extension Charges {
  /// The charges of a placed order whose lines change.
  ///
  /// What goes takes its part of the discount and of the tax with it. Delivery and tip stay, and no fixed amount grows
  /// beyond what it was.
  package func following<Line: TaxableLine>(_ before: [Line], to after: [Line]) -> Charges {
    let isSame = before.elementsEqual(after) { $0.total == $1.total && $0.taxClass == $1.taxClass }
    return isSame ? self : applying(fixedAmounts(of: before.subtotal), to: after)
  }

  /// With a discount by staff in place of their last one. It is added to the discount with which the order was placed.
  package func discounted(by amount: Money, on lines: [some TaxableLine]) -> Charges {
    var fixed = fixedAmounts(of: lines.subtotal)
    (fixed.staffDiscount, fixed.itemsAtStaffDiscount) = (amount, lines.subtotal)
    return applying(fixed, to: lines)
  }

  private func fixedAmounts(of items: Money) -> FixedAmounts {
    fixedAmounts ?? FixedAmounts(items: items, discount: min(discount.amount, items), tax: tax.amount)
  }

  private func applying(_ fixed: FixedAmounts, to lines: [some TaxableLine]) -> Charges {
    let items = lines.subtotal
    func rest(of amount: Money, setFor whole: Money) -> Money {
      items < whole ? Apportionment.divide(amount, by: [items.minorUnits, (whole - items).minorUnits])[0] : amount
    }
    var charges = self
    charges.fixedAmounts = fixed
    let byStaff = rest(of: fixed.staffDiscount, setFor: fixed.itemsAtStaffDiscount)
    charges.discount.amount = min(items, rest(of: fixed.discount, setFor: fixed.items) + byStaff)
    if tax.allocation == .proportional { charges.tax.amount = rest(of: fixed.tax, setFor: fixed.items) }
    return charges.taxed(on: lines)
  }
}
