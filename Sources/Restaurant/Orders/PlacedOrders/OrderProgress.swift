package import Billing
import Ordering
import RecordCore
package import RecordTypes
package import RoomCore
package import Tenants

/// What the kitchen does with a placed order.
extension OrderService {
  /// - Parameters:
  ///   - isUndo: whether the order returns to this status, because the last step was a mistake.
  ///   - reason: why it is cancelled, for its guests.
  ///   - staff: who does it, if it is a member of the tenant's staff.
  /// - Throws: `order_not_found`, `invalid_transition`, `version_mismatch`, `forbidden`, `invalid_field`.
  package func updateStatus(
    _ tenant: TenantID, _ id: String, to status: PlacedOrder.Status, isUndo: Bool = false,
    because reason: String? = nil, by staff: StaffMember? = nil, if condition: Precondition = .none
  ) async throws -> PlacedOrder {
    if let reason, status == .cancelled { try TextRule.reason.require(reason, "reason") }
    return try await directory.writeNow(tenant) { records, now in
      try records.expectEvents()
      var order = try records.requireOrder(tenant, id)
      try condition.check(order.version)
      let old = order
      if try isUndo ? order.goBack(to: status, at: now) : order.transition(to: status, because: reason, at: now) {
        try records.changeStatus(from: old, to: order, by: staff, at: now)
        if order.status == .ready, !isUndo { try records.notify(.ready, of: order, at: now) }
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
    try await directory.writeNow(tenant) { records, now in
      try records.expectEvents()
      var order = try records.requireOrder(tenant, id)
      try condition.check(order.version)
      if let seen = asked.changes, seen != order.changes.count {
        throw RecordRejection(.versionMismatch, "a line of the order has been changed meanwhile")
      }
      guard try order.line(index).isDone != asked.isDone else { return order }
      order.items[index].isDone = asked.isDone
      order.touch(at: now)
      try records.publish(records.write(.details, of: order))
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
    return try await directory.writeNow(tenant) { records, now in
      try records.expectEvents()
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
      order.touch(at: now)
      try records.publish(records.write(.details, of: order))
      return order
    }
  }
}

extension TenantTurn {
  /// Stores an order's new status. Most steps in the kitchen concern no money, and do not load the sale.
  ///
  /// - Throws: `forbidden`.
  func changeStatus(from old: PlacedOrder, to order: PlacedOrder, by staff: StaffMember?, at now: Timestamp) throws {
    if Sale.isAffected(by: order, from: old.status) {
      try expectInvoice(of: order.invoiceSubject)
      var sale = try sale(of: old)
      if order.status == .cancelled || old.status == .cancelled {
        try staff?.requireMayChange(sale, to: "cancel it, or take that back")
      }
      sale.changeStatus(of: order, at: now)
      try save(&sale, at: now)
    } else {
      try publish(write(.status, of: order))
      try finishErasure(after: order)
    }
    try log(StaffAction(.orderStatus, order.id, order.status.rawValue), by: staff, at: now)
  }
}
