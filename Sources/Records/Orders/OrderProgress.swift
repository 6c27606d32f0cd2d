package import RoomCore
import Store

/// What the kitchen does with a placed order.
extension Directory {
  /// - Parameters:
  ///   - takesBack: whether the order returns to this status, because the last step was a mistake.
  ///   - staff: who does it, if it is a member of the tenant's staff.
  /// - Throws: `order_not_found`, `invalid_transition`, `version_mismatch`, `forbidden`.
  package func updateOrderStatus(
    _ tenant: TenantID, _ id: String, to status: PlacedOrder.Status, takesBack: Bool = false,
    by staff: StaffMember? = nil, if condition: Precondition = .none
  ) async throws -> PlacedOrder {
    try await writeNow { records, now in
      var order = try records.requireOrder(tenant, id)
      try condition.check(order.version)
      let before = order.status
      if try takesBack ? order.goBack(to: status, at: now) : order.become(status, at: now) {
        try records.requireMayMove(order, from: before, by: staff)
        try records.updateStatus(of: order)
        try records.placedOrderChanged(order, from: before, at: now)
        try records.log(StaffAction(.orderStatus, order.id, order.status.rawValue), by: staff, at: now)
        try records.publish(RecordEvent(.orderStatusUpdated, of: order))
        if order.status == .ready, !takesBack { try records.notify(.ready, of: order, at: now) }
      }
      return order
    }
  }
}

extension RecordTransaction {
  /// Stores an order's new status.
  func updateStatus(of order: PlacedOrder) throws {
    // The notes of an erased customer go when the order ends.
    let isErased = if case .erased = order.orderer { true } else { false }
    try update(order, by: isErased ? nil : PlacedOrder.statusUpdate)
  }
}
