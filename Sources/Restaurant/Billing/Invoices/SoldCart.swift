package import Ordering
import RoomCore

/// The placed orders of one cart that are not cancelled. There are several if the kitchen gets one for each participant.
package struct SoldCart: Sendable {
  /// The id of the first of them.
  package let order: String
  /// The sum of their totals.
  package let ordered: Money
  package let supply: Supply

  package init(order: String, ordered: Money, supply: Supply) {
    self.order = order
    self.ordered = ordered
    self.supply = supply
  }

  /// - Parameters:
  ///   - orders: all that share an invoice, oldest first.
  ///   - entries: of their bill. The last carts bear what was taken off it, and the last has its tips.
  package static func all(of orders: [PlacedOrder], entries: [LedgerEntry]) -> [SoldCart] {
    guard let bill = orders.first?.invoiceSubject else { return [] }
    let salesEntries = entries.filter { $0.account == .sales && !$0.isBadDebt(of: bill) }
    let tips = salesEntries.reduce(Money.zero) { $1.isTip(of: bill) ? $0 - $1.amount : $0 }
    let standing = orders.filter { $0.status != .cancelled }
    let carts = Dictionary(grouping: standing) { $0.collaborativeOrder ?? $0.id }
    let isReduced = salesEntries.contains { $0.kind != .due }
    var left = isReduced ? max(.zero, salesEntries.reduce(Money.zero) { $0 - $1.amount }) : nil
    return standing.compactMap { first in
      guard let parts = carts[first.collaborativeOrder ?? first.id], parts.first?.id == first.id else { return nil }
      var charges = first.charges ?? Charges()
      for other in parts.dropFirst().compactMap(\.charges) {
        charges.tax.amount += other.tax.amount
        charges.delivery.amount += other.delivery.amount
        charges.tip.amount += other.tip.amount
        charges.discount.amount += other.discount.amount
      }
      let tip = parts.last?.id == standing.last?.id ? tips : .zero
      charges.tip.amount += tip
      let ordered = parts.reduce(tip) { $0 + $1.total }
      let kept = min(ordered, left ?? ordered)
      left = left.map { $0 - kept }
      let supply = Supply(parts.flatMap(\.items), charges, including: first.includedTaxes, for: kept)
      return SoldCart(order: first.id, ordered: ordered, supply: supply)
    }
  }
}

extension [SoldCart] {
  package var supply: Supply { reduce(.zero) { $0 + $1.supply } }
}

extension [PlacedOrder] {
  package var oldestFirst: [PlacedOrder] { sorted { ($0.createdAt, $0.id) < ($1.createdAt, $1.id) } }
}
