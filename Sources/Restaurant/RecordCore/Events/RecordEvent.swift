import Link
import RecordTypes
package import RoomCore
package import Store
import Traces

/// The events that streams carry and webhooks can subscribe to.
package enum RecordEventType: String, Sendable, CaseIterable {
  case orderCreated = "order.created"
  case orderStatusUpdated = "order.status_updated"
  case collaborativeOrderStarted = "collaborative_order.started"
  case collaborativeOrderFinalized = "collaborative_order.finalized"
  case collaborativeOrderCancelled = "collaborative_order.cancelled"
  case collaborativeOrderExpired = "collaborative_order.expired"
  case menuUpdated = "menu.updated"
  case settingsUpdated = "settings.updated"
  case billUpdated = "bill.updated"
  /// Somebody should be told something. Only for webhooks that name it.
  case guestNotified = "guest.notified"
  /// Anything but its status: a line, a tick, the estimate.
  case orderUpdated = "order.updated"
  case sittingUpdated = "sitting.updated"
  case invoiceIssued = "invoice.issued"

  /// Whether those see it who only cook: no carts that are not ordered yet, no money, no numbers of customers.
  package var isForKitchen: Bool {
    rawValue.hasPrefix("order.") || self == .menuUpdated || self == .settingsUpdated
  }

  /// Whether its id must not depend on the time: if it happens again after lost commits, a receiver must recognize it, or
  /// a kitchen cooks twice.
  fileprivate var isActedOnOnce: Bool {
    self == .orderCreated || self == .collaborativeOrderFinalized || self == .invoiceIssued
  }

  /// Whether webhooks get it that have no list of events.
  var isOfOrders: Bool {
    self == .orderCreated || self == .orderStatusUpdated || rawValue.hasPrefix("collaborative_order.")
  }
}

/// Something that has happened in a tenant's records.
package struct RecordEvent: Equatable, Sendable {
  package let tenant: TenantID
  package let type: RecordEventType
  /// The same for all streams, webhooks and attempts. It contains no full stop, which separates the signed parts of a
  /// webhook. Most begin with the time, so that new events are close together in indexes.
  package let id: String
  package let at: Timestamp
  /// JSON text of an object.
  package let data: String
  /// The changed records, for followers. Only news carries it: an event from the store has none.
  package var attachment: [UInt8] = []

  /// - Parameter key: identifies the event among those of its type: a room with `seq` and index, or a record's id and
  ///   version.
  package init(_ type: RecordEventType, tenant: TenantID, key: String, at: Timestamp, data: [UInt8]) {
    self.tenant = tenant
    self.type = type
    self.at = at
    self.data = String(decoding: data, as: UTF8.self)
    // 11 digits of the time, padded with zeros, and 21 of the digest: 32 in all.
    let time = String(UInt64(truncatingIfNeeded: at.millis) | 1 << 44, radix: 16).suffix(11)
    let digest = shortDigest("\(tenant)\n\(type.rawValue)\n\(key)")
    id = "evt_" + (type.isActedOnOnce ? digest : String(time + digest.prefix(21)))
  }
}

extension RecordEvent {
  init(stored id: String, _ type: RecordEventType, tenant: TenantID, at: Timestamp, data: String) {
    (self.id, self.tenant, self.type, self.at, self.data) = (id, tenant, type, at, data)
  }
}

extension RecordTransaction {
  /// Adds an event for the tenant's streams, and for each webhook that subscribes to it. Call this in the transaction
  /// that causes the event, so that it is sent if and only if that transaction commits. An event whose id is stored
  /// already is not added again, but open streams then end with a gap.
  package func publish(_ event: RecordEvent, toWebhooks: Bool = true) throws {
    let endpoints = toWebhooks ? try webhooks(of: event.tenant, subscribedTo: event.type) : []
    let data = endpoints.isEmpty ? event.data : try shareBody(of: event)
    try append(event, data: data)
    try deliver(event, to: endpoints, storedData: data)
  }

  package func webhooks(of tenant: TenantID, subscribedTo type: RecordEventType) throws -> [WebhookEndpoint] {
    try webhooks(of: tenant).filter { $0.isEnabled && $0.wants(type) }
  }

  /// Adds an event for these webhooks, and not for streams.
  package func deliver(_ event: RecordEvent, to endpoints: [WebhookEndpoint], storedData: String? = nil) throws {
    for endpoint in endpoints {
      let delivery = WebhookDelivery(
        endpoint: endpoint.id, event: event.id, type: event.type.rawValue, at: event.at, data: storedData ?? event.data,
        status: .waiting, nextAttemptAt: event.at, attemptCount: 0, attempts: [], trace: .current)
      try insert(delivery, onConflict: .ignore)
      turn?.tellOfDelivery(to: endpoint.id)
    }
  }
}

extension RecordEventType: TextColumn {}
