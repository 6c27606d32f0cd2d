import Outgoing
package import RecordTypes
package import RoomCore
package import Store

/// Tenants' webhooks and the deliveries to them.
///
/// Events are added in the transactions that cause them (`publish`), and sent by workers (`claim`, `settle`).
package struct Webhooks: Sendable {
  let directory: Directory
  /// Whether receivers may be in the operator's own network, and use plain HTTP.
  private let allowsPrivateAddresses: Bool

  package init(_ directory: Directory, allowsPrivateAddresses: Bool) {
    self.directory = directory
    self.allowsPrivateAddresses = allowsPrivateAddresses
  }

  /// - Parameter id: the webhook's id, derived from the idempotency key so that a retry creates nothing; nil: a new
  ///   one.
  /// - Throws: `invalid_field`, `limit_exceeded`, `idempotency_conflict`.
  package func create(_ tenant: TenantID, _ draft: WebhookDraft, id: String? = nil) async throws -> WebhookEndpoint {
    try require(draft.url)
    let now = directory.now()
    let endpoint = WebhookEndpoint(
      id: id ?? directory.makeID(), tenant: tenant, url: draft.url, events: draft.events.map(\.rawValue),
      secret: draft.secret ?? WebhookSecret(random: directory.makeSecret()), createdAt: now, updatedAt: now)
    return try await directory.write(tenant) { records in
      let all = try records.webhooks(of: tenant)
      if id != nil, let known = all.first(where: { $0.id == endpoint.id }) {
        guard known.url == draft.url, known.events == endpoint.events, draft.secret ?? known.secret == known.secret
        else {
          throw RecordRejection(otherRequest: "a webhook")
        }
        return known
      }
      guard all.count < WebhookEndpoint.maxPerTenant else {
        throw RecordRejection(.limitExceeded, "a tenant has at most \(WebhookEndpoint.maxPerTenant) webhooks")
      }
      try records.insert(endpoint)
      return endpoint
    }
  }

  /// A tenant's webhooks, newest first.
  package func endpoints(
    _ tenant: TenantID, size: Int = 20, after: PageToken? = nil
  ) async throws -> Page<WebhookEndpoint> {
    try await directory.store.readRecords { records in
      try records.page(WebhookQueries.endpointsOfTenant, tenant, size: size, after: after)
    }
  }

  /// - Throws: `webhook_not_found`.
  package func endpoint(_ tenant: TenantID, _ id: String) async throws -> WebhookEndpoint {
    try await directory.store.readRecords { try $0.requireWebhook(tenant, id) }
  }

  /// Changes a webhook. Disabling it cancels its waiting deliveries.
  ///
  /// - Throws: `webhook_not_found`, `invalid_field`, `version_mismatch`.
  package func change(
    _ tenant: TenantID, _ id: String, _ change: WebhookChange, if condition: Precondition = .none
  ) async throws -> WebhookEndpoint {
    if let url = change.url { try require(url) }
    let now = directory.now()
    let endpoint = try await directory.write(tenant) { records in
      var endpoint = try records.requireWebhook(tenant, id)
      try condition.check(endpoint.version)
      if endpoint.apply(change, at: now) { try records.update(endpoint) }
      return endpoint
    }
    if !endpoint.isEnabled { try await cancelWaiting(for: id) }
    return endpoint
  }

  /// Creates a new secret. The previous one also signs for a day.
  ///
  /// - Throws: `webhook_not_found`, `version_mismatch`.
  package func rotate(_ tenant: TenantID, _ id: String, if condition: Precondition = .none) async throws
    -> WebhookEndpoint
  {
    let (now, secret) = (directory.now(), WebhookSecret(random: directory.makeSecret()))
    return try await directory.write(tenant) { records in
      var endpoint = try records.requireWebhook(tenant, id)
      try condition.check(endpoint.version)
      endpoint.rotate(to: secret, at: now)
      try records.update(endpoint)
      return endpoint
    }
  }

  /// Deletes a webhook and its deliveries. If it is interrupted, the worker removes the remaining ones later.
  ///
  /// - Throws: `webhook_not_found`, `version_mismatch`.
  package func delete(_ tenant: TenantID, _ id: String, if condition: Precondition = .none) async throws {
    try await directory.write(tenant) { records in
      try condition.check(try records.requireWebhook(tenant, id).version)
      try records.run("DELETE FROM webhook_endpoints WHERE id = $1", id)
    }
    let sql = """
      DELETE FROM webhook_deliveries WHERE endpoint = $1 AND event IN (
        SELECT event FROM webhook_deliveries WHERE endpoint = $1 ORDER BY at, event LIMIT \(Directory.batchSize))
      RETURNING event
      """
    while try await directory.releaseEventBodies(sql, id) == Directory.batchSize {}
  }

  private func require(_ url: OutgoingURL) throws(RecordRejection) {
    guard url.isSecure || allowsPrivateAddresses else {
      throw RecordRejection(
        .invalidField, "url must begin with https://, unless the server runs with --webhook-private-addresses")
    }
  }
}

enum WebhookQueries {
  static let endpointsOfTenant = WebhookEndpoint.pages(where: "tenant = $1")
  static let deliveries = pages(where: "endpoint = $1")
  static let deliveriesInStatus = pages(where: "endpoint = $1 AND status = $2")

  static let data = "\(SharedEventBodies.data(of: "webhook_deliveries.event")) AS data"
  static let selectDeliveries = "SELECT \(deliveryColumns.joined(separator: ", ")) FROM webhook_deliveries"
  private static let deliveryColumns = WebhookDelivery.sqlTable.names.map { $0 == "data" ? data : $0 }

  private static func pages(where condition: String) -> PageQuery<WebhookDelivery> {
    WebhookDelivery.pages(select: selectDeliveries, where: condition, by: "at", "event")
  }

  static let ended = """
    SELECT endpoint, event FROM webhook_deliveries WHERE ended_at < $1 ORDER BY ended_at LIMIT $2
    """
}

extension RecordTransaction {
  func requireWebhook(_ tenant: TenantID, _ id: String) throws -> WebhookEndpoint {
    guard let endpoint = try webhook(id), endpoint.tenant == tenant else {
      throw RecordRejection(.webhookNotFound, "there is no such webhook")
    }
    return endpoint
  }

  func webhook(_ id: String) throws -> WebhookEndpoint? {
    try select(WebhookEndpoint.self, "WHERE id = $1", id).first
  }

  /// All of them, as there are few.
  package func webhooks(of tenant: TenantID) throws -> [WebhookEndpoint] {
    try page(WebhookQueries.endpointsOfTenant, tenant, size: WebhookEndpoint.maxPerTenant).entries
  }
}

extension WebhookEndpoint: StoredRecord {
  package enum Column: Int, TableColumn {
    case id, tenant, url, events, secret, version, oldSecrets, disabledReason, createdAt, updatedAt
  }

  package static let sqlTable = Table<Column>("webhook_endpoints", key: [.id], fixed: [.tenant, .createdAt])

  package func value(of column: Column) -> any ColumnValue {
    switch column {
    case .id: id
    case .tenant: tenant
    case .url: url.text
    case .events: events
    case .secret: secret.text
    case .version: version
    case .oldSecrets: oldSecrets
    case .disabledReason: disabledReason
    case .createdAt: createdAt
    case .updatedAt: updatedAt
    }
  }

  package init(_ row: Row<Column>) throws {
    let id: String = try row[.id]
    do {
      try self.init(
        id: id, tenant: row[.tenant], url: OutgoingURL(row[.url]), events: row[.events],
        secret: WebhookSecret(row[.secret]), oldSecrets: row[.oldSecrets], disabledReason: row[.disabledReason],
        createdAt: row[.createdAt], updatedAt: row[.updatedAt], version: row[.version])
    } catch let rejection as RecordRejection {
      throw StoreError.corrupt("the stored webhook \(id) is none: \(rejection.message)")
    }
  }
}
