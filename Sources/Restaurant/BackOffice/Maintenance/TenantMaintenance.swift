package import Logging
package import Ordering
import Orders
import RecordCore
import RoomCore
import Store

extension MaintenanceService {
  /// Does each tenant's hourly work, one tenant after the other. One tenant's failure does not stop the others.
  ///
  /// - Parameter currency: that of tenants without one.
  package func maintainTenants(currency: Currency, logger: Logger) async throws {
    let tenants = try await directory.store.readWithOneStatement {
      try $0.values(TenantID.self, "SELECT id FROM tenants UNION SELECT tenant FROM order_numbers")
    }
    func forEachTenant(_ task: String, _ work: (TenantID) async throws -> Void) async {
      for tenant in tenants where !Task.isCancelled {
        do {
          try await work(tenant)
        } catch {
          logger.warning("\(task) has failed", metadata: ["tenant": "\(tenant)", "reason": "\(error)"])
        }
      }
    }
    await forEachTenant("finishing erasures", directory.carts.finishErasures)
    await forEachTenant("retention", applyRetention)
    await forEachTenant("building sales rollups") {
      try await directory.reports.buildSalesRollups(of: $0, orIn: currency)
    }
  }
}
