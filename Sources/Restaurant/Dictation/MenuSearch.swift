package import RecordCore
import RecordTypes
package import RoomCore
import Store
import Tenants
package import Understanding

/// Tenants' menus, prepared for search. Copies share one cache.
package struct MenuSearch: Sendable {
  let directory: Directory
  private let cache = MenuIndexes()

  package init(_ directory: Directory) { self.directory = directory }

  /// The tenant's present menu, or the sample menu, prepared for finding dishes in what people say. Its dishes are only
  /// read after they have changed.
  ///
  /// - Returns: nil if the tenant has no menu.
  package func menuIndex(_ tenant: TenantID) async throws -> MenuIndex? { try await preparedMenu(tenant)?.index }

  /// - Throws: `menu_not_found`.
  package func requireMenuIndex(_ tenant: TenantID) async throws -> MenuIndex {
    guard let index = try await menuIndex(tenant) else { throw RecordRejection.noMenu }
    return index
  }

  /// Reads no dish.
  ///
  /// - Throws: `menu_not_found`.
  package func requireAnyMenu(_ tenant: TenantID) async throws {
    guard try await menuEdition(tenant) != nil || directory.menus.sample(of: tenant) != nil else {
      throw RecordRejection.noMenu
    }
  }

  func preparedMenu(_ tenant: TenantID) async throws -> PreparedMenu? {
    let edition = try await menuEdition(tenant)
    guard edition != nil || directory.menus.sample(of: tenant) != nil else { return nil }
    return try await cache.menu(of: tenant, edition) { try await directory.menus.findOrSample(tenant) }
  }

  private func menuEdition(_ tenant: TenantID) async throws -> MenuIndexes.Edition? {
    try await directory.store.readWithOneStatement { records in
      try records.run("SELECT version, updated_at FROM menus WHERE tenant = $1", tenant).first.map {
        try MenuIndexes.Edition(version: $0["version"], updatedAt: $0["updated_at"])
      }
    }
  }
}
