package import Billing
import Orders
import RecordCore
import RecordTypes
package import RoomCore
import Store

extension AuditService {
  /// Bills in the order of their ids, each with all that belongs to it at the same moment.
  ///
  /// - Parameters:
  ///   - tenant: nil for all.
  ///   - period: in which they were created.
  ///   - last: the last bill of the page before.
  package func bills(
    of tenant: TenantID?, in period: Range<Timestamp> = .always, after last: String, atMost count: Int = 100
  ) async throws -> [AuditedBill] {
    try await directory.store.readRecords { records in
      let rows = try records.run(
        """
        SELECT \(OrderBill.sqlTable.columns) FROM bills WHERE id > $1 \(tenant == nil ? "" : "AND \(SQL.unindexedTenant) = $5")
          AND created_at >= $3 AND created_at < $4 ORDER BY id LIMIT $2
        """, with: [last, count, period.lowerBound, period.upperBound] + (tenant.map { [$0] } ?? []))
      return try rows.map { row in
        let bill = try records.withParts(OrderBill(row: row))
        return AuditedBill(
          bill: bill, order: try records.collaborativeOrder(bill.tenant, bill.id),
          placed: try records.ordersPlaced(bill.tenant, by: bill.id),
          sitting: bill.terms.isOfSitting
            ? try records.sitting(bill.tenant, bill.id).map { try records.view(of: $0) } : nil)
      }
    }
  }
}
