package import JSONText
import RecordTypes
package import RoomCore
package import Wire

/// `{name, guests?}`
package struct TenantRequest: RecordRequest, Equatable {
  package static let readOnlyFields = Set.recordFields

  package let name: String
  /// Nil leaves it unchanged.
  package let guests: GuestRule?

  package init(from body: inout InputObject) throws(WireError) {
    name = try body.required("name")
    guests = try body.optional("guests", emptyIsAbsent: true)
  }
}

/// `{label, expiresAt?}`
package struct KeyRequest: RecordRequest, Equatable {
  package let label: String
  package let expiresAt: Timestamp?

  package init(from body: inout InputObject) throws(WireError) {
    label = try body.required("label")
    let end: TimeText? = try body.optional("expiresAt")
    expiresAt = end?.time
  }
}

extension GuestRule: FieldValue {}

extension JSONWriter {
  package mutating func tenant(_ tenant: Tenant) {
    field("id", tenant.id)
    field("name", tenant.name)
    field("guests", tenant.guests?.rawValue)
    times(tenant.createdAt, tenant.updatedAt, tenant.version)
  }

  /// - Parameter text: the key itself, which is only returned when it is created.
  package mutating func apiKey(_ key: ApiKey, text: String? = nil) {
    field("id", key.id)
    field("tenantId", key.tenant)
    field("label", key.label)
    field("key", text)
    field("createdAt", key.createdAt.millis)
    if let time = key.expiresAt { field("expiresAt", time.millis) }
    if let time = key.revokedAt { field("revokedAt", time.millis) }
    if let time = key.lastUsedAt { field("lastUsedAt", time.millis) }
  }
}
