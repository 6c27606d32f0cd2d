import Ordering
package import RoomCore
import Store

extension Directory {
  /// Removes, reduces or replaces a line. Shares, bill and invoices follow. Removing the last line cancels the order.
  ///
  /// - Throws: `order_not_found`, `version_mismatch`, `invalid_transition`, `invalid_field`, `dish_unavailable`,
  ///   `limit_exceeded`, `forbidden`.
  package func changeLine(
    _ tenant: TenantID, _ id: String, _ index: Int, _ asked: LineRequest, by staff: StaffMember? = nil,
    if condition: Precondition = .none
  ) async throws -> PlacedOrder {
    try await writeNow(tenant) { records, now in
      let order = try records.requireOrder(tenant, id)
      try condition.check(order.version)
      try records.changeLine(index, of: order, asked, sample: sampleMenu, by: staff, at: now)
      return try records.requireOrder(tenant, id)
    }
  }
}

/// A change begins with the record of the cart, which knows whose line it is and how the order is split. The placed orders
/// and the bill then get the differences.
extension RecordTransaction {
  /// - Parameter sample: the menu of its tenant until that has its own.
  func changeLine(
    _ index: Int, of order: PlacedOrder, _ asked: LineRequest, sample: Menu?, by staff: StaffMember?, at now: Timestamp
  ) throws {
    try requireMayChangeBill(of: order, by: staff, to: "change it")
    guard order.status != .cancelled else { throw RecordRejection(.invalidTransition, "the order is cancelled") }
    let line = try order.line(index)
    let menu = try menu(order.tenant, or: sample).flatMap { $0.currency == order.currency ? $0 : nil }
    let change = LineChange(at: now, reason: asked.reason, before: line, after: try asked.applied(to: line, menu: menu))
    let all = try ordersOfCart(with: order)
    let standing = all.filter { $0.status != .cancelled }
    if change.after == nil, standing.reduce(0, { $0 + $1.items.count }) == 1 {
      for one in standing { try withdraw(one, because: asked.reason, by: staff, at: now) }
      return
    }
    var changed = order
    try changed.record(change, ofLine: index)
    if let id = order.collaborativeOrder, let cart = try collaborativeOrder(order.tenant, id) {
      try amend(cart, all, line: index, of: changed, at: now)
    } else {
      changed.follow(order)
      try store(&changed, at: now)
      try notify(.changed, of: changed, at: now)
    }
    try log(StaffAction(.orderChanged, order.id), by: staff, at: now)
    try reconcileInvoices(of: changed, issuing: false, at: now)
  }

  /// The order itself, and the others if its cart has become one for each participant.
  func ordersOfCart(with order: PlacedOrder) throws -> [PlacedOrder] {
    try order.collaborativeOrder.map { try ordersPlaced(order.tenant, by: $0) } ?? [order]
  }

  /// Stores and publishes a change of anything but the status.
  func store(_ order: inout PlacedOrder, at now: Timestamp) throws {
    order.touch(at: now)
    try update(order)
    try publish(RecordEvent(.orderUpdated, of: order))
  }

  /// - Parameters:
  ///   - all: the cart's placed orders, as they are stored.
  ///   - changed: one of them with its new line.
  private func amend(
    _ cart: CollaborativeOrderRecord, _ all: [PlacedOrder], line: Int, of changed: PlacedOrder, at now: Timestamp
  ) throws {
    guard var state = cart.state, let change = changed.changes.last, let place = state.place(ofLine: line, in: changed)
    else { throw StoreError.corrupt("order \(changed.id) has a line that its cart has not") }
    let item = state.items[place]
    let amendment = state.amend(place, to: change.after.map { item.replaced(by: $0) })
    var cart = cart
    cart.state = state
    cart.touch(at: now)
    try update(cart)

    var cancelled: [(before: PlacedOrder, after: PlacedOrder)] = []
    for before in all {
      var order = before.id == changed.id ? changed : before
      order.follow(amendment, of: state)
      guard order != before else { continue }
      try store(&order, at: now)
      if order.status == .cancelled {
        cancelled.append((before, order))
      } else if order.items.isEmpty, order.total == .zero {
        order.withdraw(because: change.reason, at: now)
        try updateStatus(of: order)
        try publish(RecordEvent(.orderStatusUpdated, of: order))
      }
    }
    if changed.sitting != nil {
      try roundChanged(changed, at: now)
    } else if let bill = try bill(cart.tenant, cart.id) {
      try self.change(bill, at: now) { bill in
        // A cancelled order is taken off the bill with its total, so it must be taken off anew.
        for (order, _) in cancelled { bill.restore(order: order, of: state.share(of: order)?.participant, at: now) }
        bill.reprice(by: amendment.shares, cause: "\(changed.id)/changed/\(changed.changes.count)", at: now)
        for (_, order) in cancelled { bill.waive(order: order, of: state.share(of: order)?.participant, at: now) }
      }
    }
    guard !cart.isOfCounter else { return try notify(.changed, of: changed, at: now) }
    try notify(.changed, of: cart, to: Set(amendment.shares.keys).union([state.eater(of: item)]).sorted(), at: now)
  }
}

extension CollaborativeOrder {
  /// The positions of the items that one of its placed orders has.
  func places(of placed: PlacedOrder) -> [Int] {
    let person = share(of: placed)?.participant
    return items.indices.filter { person == nil || eater(of: items[$0]) == person }
  }

  fileprivate func place(ofLine line: Int, in placed: PlacedOrder) -> Int? { places(of: placed).dropFirst(line).first }
}

extension OrderItem {
  /// The same person's item, with a line's dish.
  fileprivate func replaced(by line: PlacedOrder.Item) -> OrderItem {
    var item = self
    if line.dishName != dishName || line.choice != choice { item.notedOptions = [] }
    // Nothing is called vegetarian by guess.
    item.dishType = line.dishType ?? .nonVeg
    (item.dishName, item.quantity, item.price) = (line.dishName, line.quantity, line.price)
    (item.choice, item.customization) = (line.choice, line.customization)
    return item
  }
}

extension PlacedOrder {
  static let maxChanges = 100

  /// - Throws: `order_not_found`.
  func line(_ index: Int) throws(RecordRejection) -> Item {
    guard items.indices.contains(index) else { throw RecordRejection(.orderNotFound, "the order has no such line") }
    return items[index]
  }

  fileprivate mutating func record(_ change: LineChange, ofLine index: Int) throws(RecordRejection) {
    guard changes.count < Self.maxChanges else {
      throw RecordRejection(.limitExceeded, "an order is changed at most \(Self.maxChanges) times")
    }
    items.replaceSubrange(index...index, with: change.after.map { [$0] } ?? [])
    changes.append(change)
  }

  /// Charges and total of an order that was placed directly follow its lines.
  fileprivate mutating func follow(_ before: PlacedOrder) {
    let (old, new) = (before.itemsTotal, itemsTotal)
    charges = charges?.following(old, to: new)
    total = charges.map { Totals(items: new, charges: $0).total } ?? total + new - old
  }

  /// - Parameter state: its cart after the change.
  fileprivate mutating func follow(_ amendment: Amendment, of state: CollaborativeOrder) {
    guard let share = state.share(of: self) else {
      (charges, total) = (state.charges.taken(in: state.totals), state.total)
      return
    }
    total = share.amount
    guard var own = charges else { return }
    own.tax.amount = max(.zero, own.tax.amount + (amendment.taxes[share.participant] ?? .zero))
    own.discount.amount = max(.zero, own.discount.amount + (amendment.discounts[share.participant] ?? .zero))
    charges = own
  }
}

extension CollaborativeOrderRecord {
  /// For the audit: where the placed orders of a cart that staff have changed do not agree with it.
  func faults(ofChanged placed: [PlacedOrder]) -> [String] {
    guard let state, placed.contains(where: { !$0.changes.isEmpty }) else { return [] }
    let text = state.currency.text(of:)
    let shares = (state.shares ?? []).reduce(Money.zero) { $0 + $1.amount }
    var faults =
      shares == state.total
      ? [] : ["after its changes it costs \(text(state.total)), and its shares are \(text(shares))"]
    for order in placed {
      let total = state.share(of: order)?.amount ?? state.total
      if order.total != total {
        faults.append("\(order.id) costs \(text(order.total)), and by its cart \(text(total))")
      }
      if order.items.map(\.total) != state.places(of: order).map({ state.items[$0].total }) {
        faults.append("\(order.id) has other lines than its cart")
      }
    }
    return faults
  }
}
