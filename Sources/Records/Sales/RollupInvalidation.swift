import RoomCore
import Store

extension RecordTransaction {
  /// Half a day early, because the builder's clock may be ahead.
  func deleteSalesRollups(of tenant: TenantID, _ days: Set<ClosedRange<Int64>>, at now: Timestamp) throws {
    for range in days where range.lowerBound < now.advanced(by: .seconds(-12 * 3600)).utcDay {
      try run(
        "DELETE FROM sales_rollups WHERE tenant = $1 AND day >= $2 AND day <= $3", tenant, range.lowerBound,
        range.upperBound)
    }
  }
}

extension PlacedOrder {
  var salesDays: ClosedRange<Int64>? { createdAt.utcDay...createdAt.utcDay }
}

extension Invoice {
  var salesDays: ClosedRange<Int64>? { orderedAt.utcDay...orderedAt.utcDay }
}

extension OrderBill {
  /// What is taken off a bill changes the sales of its orders. Each of them has a due, or was placed by the bill.
  var salesDays: ClosedRange<Int64>? {
    let days = ([createdAt, placedAt ?? createdAt] + entries.filter { $0.kind == .due }.map(\.at)).map(\.utcDay)
    return days.reduce(createdAt.utcDay, min)...days.reduce(createdAt.utcDay, max)
  }
}
