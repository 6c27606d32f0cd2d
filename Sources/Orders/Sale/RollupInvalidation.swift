package import Billing
import RecordTypes

extension PlacedOrder {
  package var salesDays: ClosedRange<Int64>? { createdAt.utcDay...createdAt.utcDay }
}

extension Invoice {
  package var salesDays: ClosedRange<Int64>? { orderedAt.utcDay...orderedAt.utcDay }
}

extension OrderBill {
  /// What is taken off a bill changes the sales of its orders. Each of them has a due, or was placed by the bill.
  package var salesDays: ClosedRange<Int64>? {
    let days = ([createdAt, placedAt ?? createdAt] + entries.filter { $0.kind == .due }.map(\.at)).map(\.utcDay)
    return days.reduce(createdAt.utcDay, min)...days.reduce(createdAt.utcDay, max)
  }
}
