package import RoomCore

/// What a change of a final order means for each participant. Amounts are differences.
///
/// Only the difference is divided, by the order's split. To divide the whole order again would move a paisa between
/// people whom the change does not concern, and who may have paid.
package struct Amendment: Sendable, Equatable {
  /// By who pays.
  package fileprivate(set) var shares: [ParticipantID: Money] = [:]
  /// By who eats, as `OrderLogic.dividedCharges` has them.
  package fileprivate(set) var taxes: [ParticipantID: Money] = [:]
  package fileprivate(set) var discounts: [ParticipantID: Money] = [:]
}

extension CollaborativeOrder {
  /// Whose item it is. Those of participants who have left are the owner's.
  package func eater(of item: OrderItem) -> ParticipantID { participant(item.addedBy)?.id ?? owner }

  /// Replaces an item of a final order. Charges and shares follow, and still add up.
  ///
  /// - Parameter new: nil removes the item.
  package mutating func amend(_ index: Int, to new: OrderItem?) -> Amendment {
    guard let frozen = shares, !frozen.isEmpty else { preconditionFailure("an order that is \(status) has no shares") }
    let (before, eater) = (self, eater(of: items[index]))
    // Losing their last item must not make an onlooker of somebody who has a share.
    if excludesOnlookers, let place = participantIndex(of: eater) {
      participants[place].isReady = true
    }
    items.replaceSubrange(index...index, with: new.map { [$0] } ?? [])
    charges = charges.following(before.items, to: items)
    if split == .itemized, let share = frozen.first(where: { $0.participant == payer(of: eater) }) {
      fitCharges(to: share, before: before)
    }
    let (people, onlookers) = (frozen.map(\.participant), onlookers)
    let weights = people.map { onlookers.contains($0) ? 0 : weight(of: $0, inChangeFor: eater) }
    func parts(_ amount: Money) -> [ParticipantID: Money] {
      let sizes = Apportionment.divide(max(amount, .zero - amount), by: weights)
      return Dictionary(zip(people, sizes.map { amount < .zero ? .zero - $0 : $0 }), uniquingKeysWith: +)
        .filter { $0.value != .zero }
    }
    let own = parts(total - before.total)
    if case .custom(let amounts) = split {
      split = .custom(amounts.merging(own, uniquingKeysWith: +).mapValues { max(.zero, $0) })
    }
    var amendment = Amendment(
      taxes: parts(totals.tax - before.totals.tax), discounts: parts(totals.discount - before.totals.discount))
    // A share above zero needs a placed order that bears it.
    let wanted = Dictionary(
      own.map { person, part in (before.hasPlacedOrder(payer(of: person)) ? payer(of: person) : eater, part) },
      uniquingKeysWith: +)
    let amounts = Apportionment.withoutDebts(frozen.map { $0.amount + (wanted[$0.participant] ?? .zero) })
    shares = zip(frozen, amounts).map { Share(participant: $0.participant, name: $0.name, amount: $1) }
    for (share, amount) in zip(frozen, amounts) where amount != share.amount {
      amendment.shares[share.participant] = amount - share.amount
    }
    return amendment
  }

  /// Sets the discount that staff give on a final order. It concerns everybody, so the whole order is divided anew, and
  /// no earlier discount leaves a trace.
  package mutating func setStaffDiscount(_ amount: Money) -> Amendment {
    let discounted = charges.discounted(by: amount, on: items)
    charges.fixedAmounts = discounted.fixedAmounts
    guard let frozen = shares, discounted.discount != charges.discount else { return Amendment() }
    charges = discounted
    let amounts = OrderLogic.redividedShares(of: self)
    shares = zip(frozen, amounts).map { Share(participant: $0.participant, name: $0.name, amount: $1) }
    return Amendment(
      shares: Dictionary(zip(frozen, amounts).map { ($0.participant, $1 - $0.amount) }, uniquingKeysWith: +))
  }

  private func payer(of person: ParticipantID) -> ParticipantID {
    payers[person].flatMap { participant($0)?.id } ?? person
  }

  private func hasPlacedOrder(_ person: ParticipantID) -> Bool {
    kitchenOrders == .group || items.contains { eater(of: $0) == person }
      || shares?.contains { $0.participant == person && $0.amount > .zero } == true
  }

  private func weight(of person: ParticipantID, inChangeFor eater: ParticipantID) -> Int64 {
    switch split {
    case .equal: 1
    case .itemized: person == eater ? 1 : 0
    case .custom(let amounts): amounts[person]?.minorUnits ?? 0
    case .percentage(let parts), .shares(let parts): Int64(parts[person] ?? 0)
    }
  }

  /// More than the roundings of ten rates and of a share come to.
  private static let rounding = Money(minorUnits: 12)

  /// Tax and discount are rounded for the whole order, so an item's part of them may differ a little from what its payer
  /// was charged. The charges bear that: nobody gets more back than their share, and who has no item left pays only
  /// their delivery and tip.
  private mutating func fitCharges(to share: Share, before: CollaborativeOrder) {
    guard total < before.total, before.totals.tax + before.totals.discount > .zero else { return }
    let rest = share.amount + total - before.total
    let kept = zip(participants, OrderLogic.dividedCharges(of: before))
      .filter { payer(of: $0.0.id) == share.participant }
      .reduce(Money.zero) { $0 + $1.1.delivery.amount + $1.1.tip.amount }
    let hasItems = items.contains { $0.total > .zero && payer(of: eater(of: $0)) == share.participant }
    let isRounding = !hasItems && max(rest - kept, kept - rest) <= Self.rounding
    let missing = (isRounding ? kept : max(rest, .zero)) - rest
    let discount = totals.discount
    let lapsed = discount > .zero ? max(min(missing, discount), discount - itemsTotal) : .zero
    charges.discount.amount -= lapsed
    charges.tax.amount = max(.zero, charges.tax.amount + missing - lapsed)
  }
}

extension Apportionment {
  /// Amounts with the same sum of which none is negative: the others make up for those.
  fileprivate static func withoutDebts(_ amounts: [Money]) -> [Money] {
    let pots = amounts.map { max($0, .zero) }
    let debts = pots.reduce(.zero, +) - max(.zero, amounts.reduce(.zero, +))
    return zip(pots, take(debts, equallyFrom: pots)).map { $0 - $1 }
  }
}

extension CollaborativeOrder {
  /// A final order that no room has seen, as staff take it. Everybody pays for their own items.
  package init(
    _ tenant: TenantID, circle: String, of guest: Participant, with others: [Participant] = [], items: [OrderItem],
    charges: Charges,
    currency: Currency, at now: Timestamp
  ) throws(OrderRejection) {
    self.init(
      OrderEvent.Creation(
        tenant: tenant, circle: circle, currency: currency, owner: guest.id, isForMembers: false, isUnreported: false,
        limits: OrderLimits(), editing: .everyone, deadline: nil, idleLimitMillis: 0), at: now)
    participants = [guest] + others
    self.items = items
    self.charges = charges.taxed(on: items)
    split = .itemized
    apply(.finalized(try OrderLogic.previewShares(of: self), .group), by: guest.id, at: now)
  }
}
