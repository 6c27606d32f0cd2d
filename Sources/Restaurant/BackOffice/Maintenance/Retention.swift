import RecordCore
import RoomCore
import Store
import Tenants

/// Deletes what a tenant's `RetentionSettings` no longer keep.
enum Retention {
  /// Partial indexes of the rows that retention can still delete.
  static let migration = RecordMigration(
    number: 30,
    sql: """
      CREATE INDEX collaborative_orders_abandoned ON collaborative_orders (tenant, updated_at)
        WHERE status IN ('cancelled', 'expired');
      CREATE INDEX orders_with_address ON orders (tenant, created_at) WHERE order_type = 'delivery' AND contact IS NOT NULL;
      CREATE INDEX customers_with_address ON customers (tenant, updated_at, phone) WHERE addresses <> '[]';
      """)

  fileprivate static let deleteCarts = """
    DELETE FROM collaborative_orders WHERE id IN (
      SELECT id FROM collaborative_orders WHERE tenant = $1 AND status IN ('cancelled', 'expired') AND updated_at < $2
      ORDER BY updated_at LIMIT $3)
    RETURNING id
    """

  fileprivate static let deleteContacts = """
    UPDATE orders SET contact = NULL, version = version + 1 WHERE id IN (
      SELECT id FROM orders WHERE tenant = $1 AND order_type = 'delivery' AND contact IS NOT NULL AND created_at < $2
        AND status_updated_at < $2 AND status || '' IN ('delivered', 'cancelled') ORDER BY created_at LIMIT $3)
    RETURNING collaborative_order
    """

  fileprivate static let customers = PageQuery<String>(
    "SELECT updated_at, phone FROM customers", where: "tenant = $1 AND addresses <> '[]'", by: "updated_at", "phone"
  ) { try $0["phone"] }

  fileprivate static func deleteAddresses(in records: TenantTurn) -> String {
    """
    UPDATE customers SET addresses = '[]', version = version + 1
    WHERE tenant = $1 AND phone \(records.indexedIn(RowList.select("$3", "wanted text"))) AND NOT EXISTS (
      SELECT 1 FROM orders o WHERE o.tenant = $1 AND o.phone = customers.phone AND o.created_at >= $2)
    """
  }
}

extension MaintenanceService {
  func applyRetention(of tenant: TenantID) async throws {
    let settings = try await directory.store.readRecords { try $0.settings(of: tenant).retention }
    let cutoff = { (days: Int64) in directory.now().advanced(by: .seconds(-86400 * days)) }
    if let cutoff = settings.abandonedCartDays.map(cutoff) {
      try await delete(
        Retention.deleteCarts, of: tenant, before: cutoff, with: ["order_participants", "order_contacts"])
    }
    guard let cutoff = settings.addressDays.map(cutoff) else { return }
    try await delete(Retention.deleteContacts, of: tenant, before: cutoff, with: ["order_contacts"])
    var token: PageToken? = PageToken(time: cutoff.millis, id: "")
    while let current = token, !Task.isCancelled {
      token = try await directory.write(tenant) { records in
        let page = try records.page(Retention.customers, tenant, size: Directory.batchSize, after: current)
        try records.run(Retention.deleteAddresses(in: records), tenant, cutoff, RowList(page.entries.map { [$0] }).text)
        return page.next
      }
    }
  }

  /// Repeats a statement in batches.
  ///
  /// - Parameter tables: lose their rows of the carts that the statement returns.
  private func delete(_ sql: String, of tenant: TenantID, before cutoff: Timestamp, with tables: [String]) async throws
  {
    var count = Directory.batchSize
    while count == Directory.batchSize, !Task.isCancelled {
      count = try await directory.write(tenant) { records in
        let carts = try records.values(String?.self, sql, tenant, cutoff, Directory.batchSize)
        for table in tables {
          try records.run(
            "DELETE FROM \(table) WHERE collaborative_order \(records.indexedIn(RowList.select("$1", "cart text")))",
            RowList(carts.map { [$0] }).text)
        }
        return carts.count
      }
    }
  }
}
