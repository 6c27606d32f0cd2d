import Ordering
import RoomCore

/// Checks the rules that every order must satisfy after any command. It shares no code with the implementation.
struct OrderChecker {
  /// - Returns: the first rule that is broken.
  static func fault(in order: CollaborativeOrder) -> String? {
    let ids = Set(order.participants.map(\.id))
    if ids.count != order.participants.count { return "a participant is there twice" }
    if !ids.isEmpty, !ids.contains(order.owner) { return "the owner \(order.owner) is not there" }
    if Set(order.items.map(\.id)).count != order.items.count { return "an item is there twice" }
    if !order.items.allSatisfy({ (1...99).contains($0.quantity) && $0.price >= .zero }) { return "a wrong item" }
    if !order.undoable.keys.allSatisfy(ids.contains) { return "somebody who left could undo" }
    if order.status == .finalized, let wanted = order.fulfilment,
      !wanted.isComplete || order.itemsTotal < wanted.minimum
    {
      return "placed without a contact, or below the minimum"
    }
    return faultInLimits(of: order) ?? faultInSplit(of: order, ids) ?? faultInShares(of: order)
      ?? faultInPayers(of: order, ids) ?? faultInTax(of: order)
  }

  private static func faultInLimits(of order: CollaborativeOrder) -> String? {
    if order.items.count > order.limits.maxItems { return "too many items" }
    if order.participants.count > order.limits.maxParticipants { return "too many participants" }
    if let limit = order.limits.maxTotal, order.total > limit { return "a total above the limit" }
    return nil
  }

  private static func faultInTax(of order: CollaborativeOrder) -> String? {
    let tax = order.charges.tax
    if tax.rates.isEmpty { return nil }
    let items: Int64 = order.items.reduce(0) { $0 + $1.price.minorUnits * Int64($1.quantity) }
    let taxable = max(items - order.charges.discount.amount.minorUnits, 0)
    let due: Int64 = tax.rates.reduce(0) { sum, rate in
      let (whole, rest) = (taxable * rate.milliPercent).quotientAndRemainder(dividingBy: 100_000)
      return sum + whole + (rest >= 50_000 ? 1 : 0)
    }
    return tax.amount.minorUnits == due ? nil : "a tax of \(tax.amount.minorUnits), not \(due)"
  }

  private static func faultInSplit(of order: CollaborativeOrder, _ ids: Set<ParticipantID>) -> String? {
    let named: [ParticipantID]
    switch order.split {
    case .equal, .itemized: named = []
    case .custom(let parts): named = Array(parts.keys)
    case .percentage(let parts):
      named = Array(parts.keys)
      if parts.values.reduce(0, +) != 10_000 { return "percentages of \(parts.values)" }
    case .shares(let parts):
      named = Array(parts.keys)
      if parts.values.allSatisfy({ $0 == 0 }) { return "shares of nothing" }
    }
    let mayPay = ids.isEmpty ? [order.owner] : ids
    return named.allSatisfy(mayPay.contains) ? nil : "a part of the bill is nobody's"
  }

  /// Who pays for others owes their shares and their own. All other shares are unchanged.
  private static func faultInPayers(of order: CollaborativeOrder, _ ids: Set<ParticipantID>) -> String? {
    if !ids.isSuperset(of: order.payers.keys) || !ids.isSuperset(of: order.payers.values) { return "a stranger pays" }
    if order.payers.values.contains(where: { order.payers[$0] != nil }) {
      return "somebody is paid for and pays for others"
    }
    let alone = order.withoutPayers
    guard let own = try? OrderLogic.previewShares(of: alone), let paid = try? OrderLogic.previewShares(of: order) else {
      return nil
    }
    for share in paid {
      let due = own.filter { (order.payers[$0.participant] ?? $0.participant) == share.participant }
      if share.amount != due.reduce(.zero, { $0 + $1.amount }) { return "\(share) for \(due)" }
    }
    return nil
  }

  private static func faultInShares(of whole: CollaborativeOrder) -> String? {
    let order = whole.withoutPayers
    var items: Int64 = 0
    for item in order.items { items += item.price.minorUnits * Int64(item.quantity) }
    let charges = order.charges
    let total =
      items + charges.tax.amount.minorUnits + charges.delivery.amount.minorUnits + charges.tip.amount.minorUnits
      - min(charges.discount.amount.minorUnits, items)
    if order.total.minorUnits != total { return "a total of \(order.total.minorUnits), not \(total)" }

    guard let shares = try? OrderLogic.previewShares(of: order) else {
      if order.participants.isEmpty { return nil }
      guard case .custom(let parts) = order.split else { return "no shares" }
      return parts.values.reduce(0) { $0 + $1.minorUnits } == total ? "no shares of what adds up" : nil
    }
    let amounts = shares.map(\.amount.minorUnits)
    if shares.map(\.participant) != order.participants.map(\.id) { return "shares of others" }
    if amounts.reduce(0, +) != total { return "shares of \(amounts), not \(total)" }
    if amounts.contains(where: { $0 < 0 }) { return "a negative share in \(amounts)" }
    if order.split == .equal, let least = amounts.min(), let most = amounts.max(), most - least > 1 {
      return "unequal shares \(amounts)"
    }
    return order.split == .itemized ? faultInItemized(amounts, of: order) : nil
  }

  /// Without charges, each participant pays exactly for their own items.
  private static func faultInItemized(_ amounts: [Int64], of order: CollaborativeOrder) -> String? {
    let charges = [order.charges.tax, order.charges.delivery, order.charges.tip, order.charges.discount]
    guard order.itemsTotal > .zero, charges.allSatisfy({ $0.amount == .zero }) else { return nil }
    for (participant, amount) in zip(order.participants, amounts) {
      var own: Int64 = 0
      for item in order.items {
        let payer = order.participants.contains { $0.id == item.addedBy } ? item.addedBy : order.owner
        if payer == participant.id { own += item.total.minorUnits }
      }
      if own != amount { return "\(participant.id) pays \(amount), not \(own)" }
    }
    return nil
  }
}

extension CollaborativeOrder {
  /// The same order, with everybody paying for themselves.
  fileprivate var withoutPayers: CollaborativeOrder {
    guard !payers.isEmpty else { return self }
    var order = self
    order.payers = [:]
    // The frozen shares include who paid for whom.
    order.shares = nil
    return order
  }
}
