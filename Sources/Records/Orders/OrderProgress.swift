import Ordering
package import RoomCore
import Store

/// What the kitchen does with a placed order.
extension Directory {
  /// - Parameters:
  ///   - takesBack: whether the order returns to this status, because the last step was a mistake.
  ///   - reason: why it is cancelled, for its guests.
  ///   - staff: who does it, if it is a member of the tenant's staff.
  /// - Throws: `order_not_found`, `invalid_transition`, `version_mismatch`, `forbidden`, `invalid_field`.
  package func updateOrderStatus(
    _ tenant: TenantID, _ id: String, to status: PlacedOrder.Status, takesBack: Bool = false,
    because reason: String? = nil, by staff: StaffMember? = nil, if condition: Precondition = .none
  ) async throws -> PlacedOrder {
    if let reason, status == .cancelled { try TextRule.reason.require(reason, "reason") }
    return try await writeNow(tenant) { records, now in
      try records.turn?.expectEvents()
      var order = try records.requireOrder(tenant, id)
      try condition.check(order.version)
      let before = order.status
      if try takesBack ? order.goBack(to: status, at: now) : order.become(status, because: reason, at: now) {
        try records.statusChanged(of: order, from: before, by: staff, at: now)
        if order.status == .ready, !takesBack { try records.notify(.ready, of: order, at: now) }
      }
      return order
    }
  }

  /// Ticks a line off, or takes that back. It needs no version, so cooks who tick at once do not stop each other.
  ///
  /// - Throws: `order_not_found`; `version_mismatch` if the cook has not seen a change, which may have moved the line.
  package func tickLine(
    _ tenant: TenantID, _ id: String, _ index: Int, _ asked: TickRequest, if condition: Precondition = .none
  ) async throws -> PlacedOrder {
    try await writeNow(tenant) { records, now in
      try records.turn?.expectEvents()
      var order = try records.requireOrder(tenant, id)
      try condition.check(order.version)
      if let seen = asked.changes, seen != order.changes.count {
        throw RecordRejection(.versionMismatch, "a line of the order has been changed meanwhile")
      }
      guard try order.line(index).isDone != asked.isDone else { return order }
      order.items[index].isDone = asked.isDone
      try records.store(&order, at: now)
      return order
    }
  }

  /// Sets when the guests can expect an order.
  ///
  /// - Throws: `order_not_found`, `version_mismatch`, `invalid_transition`, `invalid_field`.
  package func setEstimate(
    _ tenant: TenantID, _ id: String, _ asked: EstimateRequest, if condition: Precondition = .none
  ) async throws -> PlacedOrder {
    let time = Timestamp(millis: asked.millis)
    return try await writeNow(tenant) { records, now in
      try records.turn?.expectEvents()
      var order = try records.requireOrder(tenant, id)
      try condition.check(order.version)
      guard !order.status.isEnd else {
        throw RecordRejection(.invalidTransition, "an order that is \(order.status.rawValue) has no estimate")
      }
      guard order.createdAt <= time, time <= max(now, order.wantedAt ?? now).advanced(by: .seconds(24 * 3600)) else {
        throw RecordRejection(
          .invalidField,
          "expectedAt must be after the order was placed, and within a day of when it is wanted"
            + time.adviceIfSeconds(at: now))
      }
      guard time != order.expectedAt else { return order }
      order.expectedAt = time
      try records.store(&order, at: now)
      return order
    }
  }
}

extension RecordTransaction {
  /// Stores an order's new status, with what follows for its bill, its invoice and its guests.
  ///
  /// - Throws: `forbidden`.
  func statusChanged(
    of order: PlacedOrder, from before: PlacedOrder.Status, by staff: StaffMember?, at now: Timestamp
  ) throws {
    let changesSales = order.status == .cancelled || before == .cancelled
    if changesSales { try requireMayChangeBill(of: order, by: staff, to: "cancel it, or take that back") }
    try updateStatus(of: order)
    try placedOrderChanged(order, from: before, at: now)
    try log(StaffAction(.orderStatus, order.id, order.status.rawValue), by: staff, at: now)
    try publish(RecordEvent(.orderStatusUpdated, of: order))
    // A sitting gets its invoice when it ends.
    let issues = order.status == .delivered && order.sitting == nil
    if issues || changesSales { try reconcileInvoices(of: order, issuing: issues, at: now) }
    if changesSales { try notify(order.status == .cancelled ? .cancelled : .placed, of: order, at: now) }
    try finishErasure(after: order)
  }

  /// Cancels an order of which nothing is left, also one that is ready or delivered.
  func withdraw(_ order: PlacedOrder, because reason: String, by staff: StaffMember?, at now: Timestamp) throws {
    var cancelled = order
    cancelled.withdraw(because: reason, at: now)
    try statusChanged(of: cancelled, from: order.status, by: staff, at: now)
  }

  /// Stores an order's new status.
  func updateStatus(of order: PlacedOrder) throws {
    // The notes of an erased customer go when the order ends.
    let isErased = if case .erased = order.orderer { true } else { false }
    let hasErasedGuest = (order.items + order.changes.map(\.before)).contains(where: \.isOfErasedGuest)
    try update(order, by: isErased || hasErasedGuest ? nil : PlacedOrder.statusUpdate)
  }
}
