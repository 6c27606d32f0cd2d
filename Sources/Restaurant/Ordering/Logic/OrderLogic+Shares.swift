package import RoomCore

extension OrderLogic {
  /// What each participant owes now, in joining order; the frozen shares if the order is finalized.
  ///
  /// Each line of the bill is divided once, by its own rule. The items follow the split: equal parts, basis points,
  /// weights, or the price of each participant's items. A charge is either equal, or proportional and follows the
  /// items. Lines with the same rule are added up before they are divided, so that there is one rounding per rule: an
  /// equal split of 100.00 and 5.00 tax among three is 35.00 each, not 35.01, 35.00 and 34.99. Custom amounts cover the
  /// whole bill.
  ///
  /// Items of participants who left count as the owner's until they return. If nobody's items cost anything,
  /// proportional charges are divided equally. An equal discount takes from nobody more than they pay. At the end,
  /// payers take over the amounts of those they pay for.
  ///
  /// - Throws: `invalid_split` if custom amounts do not add up to the total, or if nobody is left to pay.
  public static func previewShares(of order: CollaborativeOrder) throws(OrderRejection) -> [Share] {
    if let frozen = order.shares { return frozen }
    guard !order.participants.isEmpty else { throw OrderRejection(.invalidSplit, "the order has no participants") }
    let amounts: [Money]
    if case .custom(let parts) = order.split {
      try require(parts, toBe: order.total, in: order.currency)
      amounts = order.participants.map { parts[$0.id] ?? .zero }
    } else {
      amounts = divide(order, with: order.charges)
    }
    return zip(order.participants, order.paid(amounts)).map { participant, amount in
      Share(participant: participant.id, name: participant.name, amount: amount)
    }
  }

  /// The shares of a final order whose total has changed, in joining order. Custom amounts count as weights.
  static func redividedShares(of order: CollaborativeOrder) -> [Money] {
    guard case .custom(let parts) = order.split else { return order.paid(divide(order, with: order.charges)) }
    return order.paid(Apportionment.divide(order.total, by: order.participants.map { parts[$0.id]?.minorUnits ?? 0 }))
  }

  /// Each participant's part of the charges, in joining order. The parts of a charge add up to it.
  package static func dividedCharges(of order: CollaborativeOrder) -> [Charges] {
    if order.excludesOnlookers { return order.withoutOnlookers(whoGet: Charges(), dividedCharges) }
    let (totals, weights, charges) = (order.totals, order.weights, order.charges)
    func parts(_ amount: Money, _ charge: Charge) -> [Money] {
      Apportionment.divide(amount, by: charge.allocation == .equal ? weights.map { _ in 1 } : weights)
    }
    var undiscounted = charges
    undiscounted.discount.amount = .zero
    let discounts =
      charges.discount.allocation == .proportional
      ? parts(totals.discount, charges.discount)
      : Apportionment.take(
        totals.discount,
        equallyFrom: divide(order, with: undiscounted))
    let (taxes, deliveries) = (
      order.itemizedTaxes ?? parts(totals.tax, charges.tax), parts(totals.delivery, charges.delivery)
    )
    let tips = parts(totals.tip, charges.tip)
    return order.participants.indices.map { index in
      var part = charges
      part.tax.amount = taxes[index]
      part.delivery.amount = deliveries[index]
      part.tip.amount = tips[index]
      part.discount.amount = discounts[index]
      return part
    }
  }

  private static func divide(_ order: CollaborativeOrder, with charges: Charges) -> [Money] {
    if order.excludesOnlookers { return order.withoutOnlookers(whoGet: .zero) { divide($0, with: charges) } }
    let taxes = order.itemizedTaxes
    var charges = charges
    if taxes != nil { charges.tax.amount = .zero }
    let amounts = divide(Totals(items: order.itemsTotal, charges: charges), among: order.weights, charges: charges)
    return taxes.map { zip(amounts, $0).map { $0 + $1 } } ?? amounts
  }

  private static func divide(_ totals: Totals, among weights: [Int64], charges: Charges) -> [Money] {
    guard weights.contains(where: { $0 != weights[0] }) else { return Apportionment.divide(totals.total, by: weights) }
    var following = totals.items
    var equal = Money.zero
    for (amount, charge) in [(totals.tax, charges.tax), (totals.delivery, charges.delivery), (totals.tip, charges.tip)]
    {
      switch charge.allocation {
      case .proportional: following += amount
      case .equal: equal += amount
      }
    }
    if charges.discount.allocation == .proportional { following -= totals.discount }
    var amounts = Apportionment.divide(following, by: weights)
    amounts = zip(amounts, Apportionment.divide(equal, by: weights.map { _ in 1 })).map { $0 + $1 }
    if charges.discount.allocation == .equal {
      amounts = zip(amounts, Apportionment.take(totals.discount, equallyFrom: amounts)).map { $0 - $1 }
    }
    return amounts
  }
}

extension CollaborativeOrder {
  /// Those who pay no share: they have no item, have not said that they are done, and nobody pays for them.
  var onlookers: Set<ParticipantID> {
    guard excludesOnlookers else { return [] }
    let idle = participants.filter { !$0.isReady && $0.id != owner && payers[$0.id] == nil }
    return Set(idle.map(\.id)).subtracting(items.map(\.addedBy))
  }

  /// Divides as if the onlookers had not come.
  ///
  /// - Returns: a part for each participant, in joining order.
  fileprivate func withoutOnlookers<Part>(whoGet nothing: Part, _ divide: (CollaborativeOrder) -> [Part]) -> [Part] {
    let onlookers = onlookers
    var order = self
    order.excludesOnlookers = false
    order.participants.removeAll { onlookers.contains($0.id) }
    guard !order.participants.isEmpty else { return participants.map { _ in nothing } }
    var parts = divide(order)[...]
    return participants.map { onlookers.contains($0.id) ? nothing : parts.removeFirst() }
  }

  /// The participants' weights for the items, in joining order. Not used for custom amounts.
  fileprivate var weights: [Int64] {
    switch split {
    case .equal, .custom: participants.map { _ in 1 }
    case .itemized: sums(of: \.total)
    case .percentage(let parts), .shares(let parts): participants.map { Int64(parts[$0.id] ?? 0) }
    }
  }

  /// Amounts per participant, with who pays them.
  fileprivate func paid(_ amounts: [Money]) -> [Money] {
    var paid = amounts
    for (index, participant) in participants.enumerated() {
      guard let payer = payers[participant.id], let place = participantIndex(of: payer) else {
        continue
      }
      paid[place] += amounts[index]
      paid[index] = .zero
    }
    return paid
  }

  /// With tax classes, who pays for their own dishes pays those dishes' tax. Nil if the tax follows its allocation.
  fileprivate var itemizedTaxes: [Money]? {
    guard charges.taxRules?.classes.isEmpty == false, split == .itemized, charges.tax.allocation == .proportional else {
      return nil
    }
    return Apportionment.divide(charges.tax.amount, by: sums(of: classTax))
  }

  /// What tax rules add to an item, before any discount.
  package func classTax(on item: OrderItem) -> Money {
    guard let rules = charges.taxRules, !rules.isIncluded else { return .zero }
    return rules.rates(ofClass: item.taxClass).tax(on: item.total)
  }

  /// An amount of each participant's items, in joining order.
  private func sums(of amount: (OrderItem) -> Money) -> [Int64] {
    var indices: [ParticipantID: Int] = [:]
    for (index, participant) in participants.enumerated() { indices[participant.id] = index }
    var costs = participants.map { _ in Int64(0) }
    for item in items {
      guard let index = indices[item.addedBy] ?? indices[owner] else { continue }
      costs[index] += amount(item).minorUnits
    }
    return costs
  }
}

extension OrderLogic {
  /// Checks that custom amounts add up.
  ///
  /// - Throws: `invalid_split`, with the difference.
  package static func require(
    _ parts: [ParticipantID: Money], toBe total: Money, in currency: Currency
  ) throws(OrderRejection) {
    let sum = parts.values.reduce(Money.zero) { sum, part in
      let (result, overflow) = sum.minorUnits.addingReportingOverflow(part.minorUnits)
      return Money(minorUnits: overflow ? .max : result)
    }
    guard sum != total else { return }
    guard !parts.isEmpty else {
      throw OrderRejection(
        .invalidSplit,
        "what each participant pays is missing: the split is custom, so update_split must give data.amounts that add up "
          + "to the total of \(currency.text(of: total)), or another data.splitType")
    }
    let difference = currency.text(of: sum < total ? total - sum : sum - total)
    throw OrderRejection(
      .invalidSplit,
      "custom amounts must add up to the total of \(currency.text(of: total)); they come to \(difference) "
        + (sum < total ? "less" : "more"))
  }
}
