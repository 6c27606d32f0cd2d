import Link
import Outgoing
import RecordTypes
package import RoomCore
package import Store
import Traces

extension Webhooks {
  /// A webhook's deliveries, newest first.
  ///
  /// - Parameter status: nil for all.
  /// - Throws: `webhook_not_found`.
  package func deliveries(
    _ tenant: TenantID, _ endpoint: String, in status: WebhookDelivery.Status? = nil, size: Int = 20,
    after: PageToken? = nil
  ) async throws -> Page<WebhookDelivery> {
    try await directory.store.readRecords { records in
      _ = try records.requireWebhook(tenant, endpoint)
      guard let status else { return try records.page(WebhookQueries.deliveries, endpoint, size: size, after: after) }
      return try records.page(WebhookQueries.deliveriesInStatus, endpoint, status, size: size, after: after)
    }
  }

  /// - Throws: `webhook_not_found`, `delivery_not_found`.
  package func delivery(_ tenant: TenantID, _ endpoint: String, _ event: String) async throws -> WebhookDelivery {
    try await directory.store.readRecords { records in
      _ = try records.requireWebhook(tenant, endpoint)
      return try records.requireDelivery(endpoint, event)
    }
  }

  /// Sends an event again, under the same id. Earlier attempts are kept. A delivery that is being sent now is not
  /// changed.
  ///
  /// - Throws: `webhook_not_found`, `delivery_not_found`, `webhook_disabled`.
  package func redeliver(_ tenant: TenantID, _ endpoint: String, _ event: String) async throws -> WebhookDelivery {
    try await directory.writeNow(tenant) { records, now in
      guard try records.requireWebhook(tenant, endpoint).isEnabled else {
        throw RecordRejection(.webhookDisabled, "the webhook is disabled")
      }
      // Workers only append attempts, and those that nobody sees any more are dropped here.
      let attempts = try records.requireDelivery(endpoint, event).attempts
      try records.run(
        """
        UPDATE webhook_deliveries SET status = 'waiting', due_at = $3, owner = NULL, tries = 0, ended_at = NULL,
          attempts = $4, traceparent = $5
        WHERE endpoint = $1 AND event = $2 AND (owner IS NULL OR due_at <= $3)
        """, endpoint, event, now, attempts, TraceParent.current?.text)
      records.tellOfDelivery(to: endpoint)
      return try records.requireDelivery(endpoint, event)
    }
  }
}

extension RecordTransaction {
  fileprivate func requireDelivery(_ endpoint: String, _ event: String) throws -> WebhookDelivery {
    guard
      let row = try run("\(WebhookQueries.selectDeliveries) WHERE endpoint = $1 AND event = $2", endpoint, event).first
    else {
      throw RecordRejection(.deliveryNotFound, "there is no such delivery")
    }
    return try WebhookDelivery(row: row)
  }
}

/// Only a new one is written whole. `owner` and `tries` belong to the workers.
extension WebhookDelivery: StoredRecord {
  package enum Column: Int, TableColumn {
    case endpoint, event, type, at, data, status, attempts, owner, tries, attemptCount, dueAt, traceparent
  }

  package static let sqlTable = Table<Column>("webhook_deliveries", key: [.endpoint, .event])

  package func value(of column: Column) -> any ColumnValue {
    switch column {
    case .endpoint: endpoint
    case .event: event
    case .type: type
    case .at: at
    case .data: data
    case .status: status
    case .attempts: attempts
    case .owner: RecordValue.null
    case .tries: 0
    case .attemptCount: attemptCount
    case .dueAt: nextAttemptAt
    case .traceparent: trace?.text
    }
  }

  package init(_ row: Row<Column>) throws {
    let worker: String? = try row[.owner]
    try self.init(
      endpoint: row[.endpoint], event: row[.event], type: row[.type], at: row[.at], data: row[.data],
      status: row[.status], nextAttemptAt: worker == nil ? row[.dueAt] as Timestamp? : nil,
      attemptCount: row[.attemptCount], attempts: (row[.attempts] as [DeliveryAttempt]).suffix(DeliveryAttempt.maxKept),
      trace: (row[.traceparent] as String?).flatMap { TraceParent($0) })
  }
}
