import Billing
package import Logging
import Ordering
import RecordCore
import RecordTypes
import RoomCore
import Store

/// Tells participants that their order's deadline is near.
///
/// A room reports its deadline when it is set, and does no more. The tenant's node then finds the order in the records,
/// asks the room who is still choosing, and writes the notices down together with the deadline of which they tell.
extension CollaborativeOrders {
  private static let lead = Duration.seconds(10 * 60)
  private static let lookInterval = Duration.seconds(10)

  /// Runs until the task is cancelled.
  package func watchDeadlines(clock: some Clock<Duration>, logger: Logger) async {
    await TenantWork("deadlines", mostAtOnce: 4, logger: logger).run(clock: clock, every: Self.lookInterval) {
      let now = directory.now()
      return try await directory.ownTenants(
        "SELECT DISTINCT \(SQL.unindexedTenant) AS tenant FROM collaborative_orders WHERE \(CartService.endsUntold)",
        now,
        now.advanced(by: Self.lead))
    } work: { tenant in
      try await tellOfDeadlines(of: tenant, logger: logger)
      return false
    }
  }

  func tellOfDeadlines(of tenant: TenantID, logger: Logger) async throws {
    for order in try await directory.carts.ordersEnding(of: tenant, within: Self.lead) where !Task.isCancelled {
      do {
        try await directory.carts.tellOfDeadline(order, try await ask(nil, order.room).state)
      } catch {
        // The next look tries again while there is time.
        logger.warning("a deadline cannot be told yet", metadata: ["order": "\(order.id)", "reason": "\(error)"])
      }
    }
  }
}

extension CartService {
  /// Running orders whose participants have not been told of their deadline, which is between `$1` and `$2`.
  fileprivate static let endsUntold = """
    deadline > $1 AND deadline <= $2 AND status IN ('active', 'locked')
      AND (deadline_told IS NULL OR deadline_told <> deadline)
    """

  func ordersEnding(of tenant: TenantID, within time: Duration, atMost limit: Int = 100) async throws
    -> [CollaborativeOrderRecord]
  {
    let now = directory.now()
    return try await directory.store.readWithOneStatement { records in
      try records.select(
        CollaborativeOrderRecord.self,
        "WHERE \(Self.endsUntold) AND \(SQL.unindexedTenant) = $4 ORDER BY deadline LIMIT $3", now,
        now.advanced(by: time), limit, tenant)
    }
  }

  /// - Parameter state: the room's present state.
  func tellOfDeadline(_ order: CollaborativeOrderRecord, _ state: CollaborativeOrder?) async throws {
    try await directory.writeNow(order.tenant) { records, now in
      let told = try records.first(
        Timestamp.self,
        """
        UPDATE collaborative_orders SET deadline_told = deadline
        WHERE id = $1 AND deadline IS NOT NULL AND (deadline_told IS NULL OR deadline_told <> deadline) RETURNING deadline
        """, order.id)
      // If the host has just moved the deadline, the room's next report has the new one.
      guard let state, !state.status.isTerminal, let told, told == state.deadline else { return }
      try records.notify(.deadline, of: order, to: state.participants.filter { !$0.isReady }.map(\.id), at: now)
    }
  }
}
