package import Logging
package import Ordering
import RoomCore
import Store

extension Directory {
  /// Does each tenant's hourly work, one tenant after the other. One tenant's damaged record does not stop the others.
  ///
  /// - Parameter currency: that of tenants without one.
  package func maintainTenants(currency: Currency, logger: Logger) async throws {
    let tenants = try await store.readWithOneStatement {
      try $0.values(TenantID.self, "SELECT id FROM tenants UNION SELECT tenant FROM order_numbers")
    }
    for tenant in tenants where !Task.isCancelled {
      do {
        try await applyRetention(of: tenant)
        try await buildSalesRollups(of: tenant, orIn: currency)
      } catch let error as StoreError where error.concernsContent {
        logger.error(
          "a tenant's records cannot be maintained", metadata: ["tenant": "\(tenant)", "reason": "\(error)"])
      }
    }
  }
}
