import RecordCore
package import RoomCore
import Store
import Tenants

/// A tenant with a record or a menu. The sample is one only if an owner has made it their restaurant.
package struct ListedRestaurant: Equatable, Sendable {
  package let id: TenantID
  package let name: String
  /// Whether a manager is signed in on a device that has used its token. If not, nobody may be able to open the desk.
  package let hasManager: Bool
}

extension SetupService {
  /// The first ones, by id.
  package func restaurants(atMost limit: Int) async throws -> [ListedRestaurant] {
    let now = directory.now()
    return try await directory.store.readRecords { records in
      var ids = try Set(records.tenantsWithRecord(atMost: limit) + records.tenantsWithMenu(atMost: limit))
      if try records.isSampleInUse() { ids.insert(Tenant.sample) }
      return try ids.sorted { $0.value < $1.value }.prefix(limit).map { id in
        let sessions = try records.openSessions(of: id)
        return ListedRestaurant(
          id: id, name: try records.name(ofTenant: id),
          hasManager: sessions.contains { $0.member.role == .manager && $0.wasUsed && $0.isGood(at: now) })
      }
    }
  }

  /// The restaurant at the server's own address; the sample if there is none, and nil if there are several.
  package func frontTenant() async throws -> TenantID? {
    try await directory.store.readRecords { try $0.frontTenant() }
  }
}

extension RecordTransaction {
  /// Lets the restaurant at the server's own address stay there, because people have printed and saved that address.
  /// Call it before a new restaurant is stored. If that is the first, the address becomes its own.
  func keepFrontTenant(adding new: TenantID) throws {
    guard try keptFrontTenant() == nil, let only = try onlyTenant() else { return }
    let isFree = try only == Tenant.sample && !isSampleInUse()
    if isFree, try !tenantsWithRecord(atMost: 1).isEmpty { return }
    try run("INSERT INTO front_tenant (tenant) VALUES ($1)", isFree ? new : only)
  }

  fileprivate func frontTenant() throws -> TenantID? { try keptFrontTenant() ?? onlyTenant() }

  /// A changed menu counts only at the server's own address. Elsewhere it is left over from trying things out.
  fileprivate func isSampleInUse() throws -> Bool {
    if try !staff(of: Tenant.sample).isEmpty { return true }
    return try menu(Tenant.sample, withDishes: false) != nil && frontTenant() == Tenant.sample
  }

  fileprivate func keptFrontTenant() throws -> TenantID? {
    try first(TenantID.self, "SELECT tenant FROM front_tenant ORDER BY tenant LIMIT 1")
  }

  /// Only those with a menu count, so one that is being prepared does not take the address from one that serves guests.
  fileprivate func onlyTenant() throws -> TenantID? {
    let serving = try tenantsWithMenu(atMost: 2)
    return serving.count > 1 ? nil : serving.first ?? Tenant.sample
  }

  fileprivate func tenantsWithMenu(atMost limit: Int) throws -> [TenantID] {
    try values(
      TenantID.self, "SELECT tenant FROM menus WHERE tenant <> $1 ORDER BY tenant LIMIT $2", Tenant.sample, limit)
  }

  fileprivate func tenantsWithRecord(atMost limit: Int) throws -> [TenantID] {
    try values(TenantID.self, "SELECT id FROM tenants WHERE id <> $1 ORDER BY id LIMIT $2", Tenant.sample, limit)
  }
}
