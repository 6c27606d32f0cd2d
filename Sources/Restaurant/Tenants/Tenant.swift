package import Ordering
package import RecordTypes
package import RoomCore

/// A restaurant.
package struct Tenant: Versioned, Equatable, Sendable {
  package let id: TenantID
  package var name: String
  /// Nil if it is not set.
  package var guests: GuestRule?
  package var settings = TenantSettings()
  /// Nil if it is not set. A menu always has the same.
  package var currency: Currency?
  package let createdAt: Timestamp
  package var updatedAt: Timestamp
  /// Counts changes, from 1.
  package var version: Int64

  /// The tenant of the sample menu. No other tenant can have this name.
  package static let sample: TenantID = "~sample"

  /// What people call a tenant that has no record.
  package static func nameWithoutRecord(_ id: TenantID) -> String { id == sample ? "Stonepot Kitchen" : id.value }

  /// What a tenant has before anything is stored of it.
  package static func unsaved(_ id: TenantID, at now: Timestamp) throws(RecordRejection) -> Tenant {
    try make(id: id, name: nameWithoutRecord(id), at: now)
  }

  package static func make(
    id: TenantID, name: String, guests: GuestRule? = nil, at now: Timestamp
  ) throws(RecordRejection) -> Tenant {
    try TextRule.name.require(name, "name")
    return Tenant(id: id, name: name, guests: guests, createdAt: now, updatedAt: now, version: 1)
  }

  /// - Parameters:
  ///   - guests: nil leaves it unchanged.
  ///   - settings: nil leaves them unchanged.
  ///   - currency: nil leaves it unchanged, `.some(nil)` removes it.
  /// - Returns: whether anything has changed.
  package mutating func change(
    name: String, guests: GuestRule? = nil, settings: TenantSettings? = nil, currency: Currency?? = nil,
    at now: Timestamp
  ) throws(RecordRejection) -> Bool {
    try TextRule.name.require(name, "name")
    try settings?.check(replacing: self.settings)
    let before = self
    self.name = name
    self.guests = guests ?? self.guests
    self.settings = settings ?? self.settings
    if let currency { self.currency = currency }
    guard self != before else { return false }
    touch(at: now)
    return true
  }
}

/// Identifies a tenant's servers. Only they have the secret.
package struct ApiKey: Equatable, Sendable {
  package let id: String
  package let tenant: TenantID
  /// Says where the key is used.
  package let label: String
  package let createdAt: Timestamp
  /// Nil: never.
  package let expiresAt: Timestamp?
  package var revokedAt: Timestamp?
  /// Approximate, because it is not stored at each use.
  package internal(set) var lastUsedAt: Timestamp?

  package static func make(
    id: String, tenant: TenantID, label: String, expiresAt: Timestamp?, at now: Timestamp
  ) throws(RecordRejection) -> ApiKey {
    try TextRule.name.require(label, "label")
    try expiresAt?.requireToCome(at: now)
    return ApiKey(id: id, tenant: tenant, label: label, createdAt: now, expiresAt: expiresAt)
  }

  package func isGood(at now: Timestamp) -> Bool {
    guard revokedAt == nil else { return false }
    guard let expiresAt else { return true }
    return now < expiresAt
  }
}

/// Who may take part in a tenant's orders without an account.
package enum GuestRule: String, Equatable, Sendable, CaseIterable {
  case nobody
  /// Only people with an invitation.
  case invited
  /// Everybody, and visitors of the tenant's page may start orders.
  case anybody
}
