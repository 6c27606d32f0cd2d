import Crypto
package import RecordCore
import RecordTypes
package import RoomCore
import Store

extension CredentialService {
  /// Creates a key. Its text is returned here only and not stored.
  ///
  /// - Throws: `tenant_not_found`.
  package func issueKey(
    _ tenant: TenantID, label: String, expiresAt: Timestamp? = nil
  ) async throws -> (key: ApiKey, text: CredentialText) {
    let key = try ApiKey.make(
      id: credentialID(), tenant: tenant, label: label, expiresAt: expiresAt, at: directory.now())
    let text = CredentialText(.apiKey, id: key.id, secret: directory.makeSecret())
    try await directory.write(tenant) { records in
      _ = try records.requireTenant(tenant)
      try records.insert(KeyRow(key: key, digest: Base64URL.text(of: text.digest)))
    }
    return (key, text)
  }

  /// A tenant's keys, newest first, expired and revoked ones included.
  package func keys(of tenant: TenantID, size: Int = 20, after: PageToken? = nil) async throws -> Page<ApiKey> {
    try await directory.store.readRecords { records in
      _ = try records.requireTenant(tenant)
      return try records.page(KeyRow.ofTenant, tenant, size: size, after: after).map(\.key)
    }
  }

  /// Revokes a key. Doing it again changes nothing.
  ///
  /// - Throws: `key_not_found`.
  package func revokeKey(_ tenant: TenantID, _ id: String) async throws -> ApiKey {
    try await directory.writeNow(tenant) { records, now in
      guard var key = try records.key(id)?.key, key.tenant == tenant else {
        throw RecordRejection(.keyNotFound, "there is no such API key")
      }
      guard key.revokedAt == nil else { return key }
      key.revokedAt = now
      try records.run("UPDATE api_keys SET revoked_at = $1 WHERE id = $2", now, id)
      return key
    }
  }
}

extension RecordTransaction {
  func key(_ id: String) throws -> KeyRow? { try select(KeyRow.self, "WHERE id = $1", id).first }
}

struct KeyRow {
  let key: ApiKey
  let digest: String

  static let ofTenant = pages(where: "tenant = $1")
}

extension KeyRow: StoredRecord {
  enum Column: Int, TableColumn {
    case hash, id, tenant, label, createdAt, expiresAt, revokedAt, lastUsedAt
  }

  static let sqlTable = Table<Column>("api_keys", key: [.id])

  func value(of column: Column) -> any ColumnValue {
    switch column {
    case .hash: digest
    case .id: key.id
    case .tenant: key.tenant
    case .label: key.label
    case .createdAt: key.createdAt
    case .expiresAt: key.expiresAt
    case .revokedAt: key.revokedAt
    case .lastUsedAt: key.lastUsedAt
    }
  }

  init(_ row: Row<Column>) throws {
    digest = try row[.hash]
    key = try ApiKey(
      id: row[.id], tenant: row[.tenant], label: row[.label], createdAt: row[.createdAt], expiresAt: row[.expiresAt],
      revokedAt: row[.revokedAt], lastUsedAt: row[.lastUsedAt])
  }
}
