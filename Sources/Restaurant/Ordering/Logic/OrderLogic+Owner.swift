import JSONText
import RoomCore

extension Decision {
  /// Also fixes the shares.
  func finalize(as kitchenOrders: KitchenOrders, seen: SequenceNumber?) throws(OrderRejection) -> [OrderEvent] {
    try requireOwner(to: "finalize the order")
    guard seen.map({ moment.lastChange <= $0 && $0 < moment.sequence }) ?? true else {
      throw OrderRejection(.orderChanged, "the order has changed since it was seen")
    }
    guard !order.items.isEmpty else { throw OrderRejection(.emptyOrder, "an order without items cannot be finalized") }
    try context.menu?.requireAvailable(order.items)
    if let obstacle = order.obstacle(in: room, context.closure, at: moment.now) { throw obstacle }
    return [.finalized(try OrderLogic.previewShares(of: order), kitchenOrders)]
  }

  func lock() throws(OrderRejection) -> [OrderEvent] {
    try requireOwner(to: "lock the order")
    return order.status == .locked ? [.unchanged] : [.locked]
  }

  func unlock() throws(OrderRejection) -> [OrderEvent] {
    try requireOwner(to: "unlock the order")
    return order.status == .active ? [.unchanged] : [.unlocked]
  }

  func cancel() throws(OrderRejection) -> [OrderEvent] {
    try requireOwner(to: "cancel the order")
    return [.cancelled]
  }

  /// How far in the future a deadline may be.
  private static let deadlineHorizon = Duration.seconds(30 * 24 * 3600)

  /// The owner may set an earlier deadline than the tenant's, but not a later one. Removing it restores the tenant's.
  func setDeadline(_ wanted: Timestamp?) throws(OrderRejection) -> [OrderEvent] {
    try requireOwner(to: "set the deadline")
    let tenants = context.deadlineAfterStart.map { order.createdAt.advanced(by: $0) }
    let deadline = wanted ?? tenants
    if deadline == order.deadline { return [.unchanged] }
    if let deadline {
      guard deadline > moment.now else {
        throw OrderRejection(
          .invalidDeadline, "data.deadline must be in the future" + deadline.adviceIfSeconds(at: moment.now))
      }
      if let tenants, deadline > tenants {
        throw OrderRejection(.invalidDeadline, "data.deadline may not be after the tenant's own, \(tenants.millis)")
      }
      guard deadline <= moment.now.advanced(by: Self.deadlineHorizon) || wanted == nil else {
        throw OrderRejection(.invalidDeadline, "data.deadline may be at most 30 days ahead")
      }
    }
    return [.deadlineSet(deadline)]
  }

  /// A limit may not exceed the tenant's or be below what is in the order.
  func setLimits(_ request: OrderCommand.LimitsRequest) throws(OrderRejection) -> [OrderEvent] {
    try requireOwner(to: "set limits")
    var limits = order.limits
    if let count = request.maxItems {
      try requireLimit(count, "data.maxItems", present: order.items.count, tenants: context.limits.maxItems)
      limits.maxItems = count
    }
    if let count = request.maxParticipants {
      try requireLimit(
        count, "data.maxParticipants", present: order.participants.count, tenants: context.limits.maxParticipants)
      limits.maxParticipants = count
    }
    if let number = request.maxTotal { limits.maxTotal = try maxTotal(number) }
    if let number = request.maxPerPerson {
      let amount = try order.currency.amount(number, "data.maxPerPerson", atMost: Totals.ceiling, else: .invalidLimit)
      // This limit may be below what somebody has: they can remove items, or the owner can raise it again.
      limits.maxPerPerson = amount > .zero ? amount : context.limits.maxPerPerson
    }
    if let rule = request.atDeadline { limits.atDeadline = rule }
    let editing = request.editing ?? order.editing
    return limits == order.limits && editing == order.editing ? [.unchanged] : [.limitsSet(limits, editing)]
  }

  private func requireLimit(
    _ count: Int, _ field: String, present: Int, tenants: Int
  ) throws(OrderRejection) {
    guard count >= max(present, 1), count <= tenants else {
      throw OrderRejection(
        .invalidLimit, "\(field) must be at least \(max(present, 1)), and at most the tenant's \(tenants)")
    }
  }

  /// 0 removes the owner's limit and restores the tenant's.
  private func maxTotal(_ number: DecimalNumber) throws(OrderRejection) -> Money? {
    let tenants = context.limits.maxTotal
    let limit = min(tenants ?? Totals.ceiling, Totals.ceiling)
    let amount = try order.currency.amount(number, "data.maxTotal", atMost: limit, else: .invalidLimit)
    guard amount > .zero else { return tenants }
    guard amount >= order.total else {
      throw OrderRejection(
        .invalidLimit, "data.maxTotal may not be below the present total, \(order.currency.text(of: order.total))")
    }
    return amount
  }

  /// Allowed in a locked order, because that is when the owner learns the charges. With a menu the tenant sets them.
  func setCharges(_ request: OrderCommand.ChargesRequest) throws(OrderRejection) -> [OrderEvent] {
    try requireOwner(to: "set charges")
    var charges = Charges(
      tax: try order.charges.tax.changed(by: request.tax, "data.tax", in: order.currency),
      delivery: try order.charges.delivery.changed(by: request.delivery, "data.delivery", in: order.currency),
      tip: try order.charges.tip.changed(by: request.tip, "data.tip", in: order.currency),
      discount: try order.charges.discount.changed(by: request.discount, "data.discount", in: order.currency))
    charges.taxRules = charges.tax == order.charges.tax ? order.charges.taxRules : nil
    if request.isTenants {
      // The tenant's amount counts even if it is the present one: 0 for an order without items means no tax at all.
      if request.tax != nil { (charges.tax.rates, charges.taxRules) = ([], nil) }
    } else {
      try requireMaySet(charges)
    }
    charges = charges.taxed(on: order.items)
    guard charges != order.charges else { return [.unchanged] }
    try requireTotal(charges)
    return [.chargesSet(charges)]
  }
}

extension Charge {
  /// An amount replaces the rates, unless it only repeats the present one, as forms with all fields do.
  ///
  /// - Parameter request: nil leaves the charge unchanged.
  package func changed(
    by request: OrderCommand.ChargesRequest.Charge?, _ field: String, in currency: Currency
  ) throws(OrderRejection) -> Charge {
    guard let request else { return self }
    let changed = Charge(
      amount: try currency.amount(request.amount, field, else: .invalidCharge),
      allocation: request.allocation ?? allocation)
    return changed.amount == amount && changed.allocation == allocation ? self : changed
  }
}
