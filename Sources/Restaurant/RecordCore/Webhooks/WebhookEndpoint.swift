package import Outgoing
import RecordTypes
package import RoomCore

/// A URL to which a tenant's events are sent.
package struct WebhookEndpoint: Versioned, Equatable, Sendable {
  /// A replaced secret, which signs beside the new one for a while.
  package struct OldSecret: Equatable, Sendable {
    package let secret: WebhookSecret
    package let until: Timestamp
  }

  package static let maxPerTenant = 20
  /// How long a replaced secret is still used.
  package static let secretOverlap = Duration.seconds(24 * 3600)
  /// Each adds a signature to every request.
  static let maxOldSecrets = 4

  package let id: String
  package let tenant: TenantID
  package private(set) var url: OutgoingURL
  /// Empty: all events of orders. Stored by name, because a later version may know more.
  package private(set) var events: [String]
  package private(set) var secret: WebhookSecret
  /// Newest first.
  package private(set) var oldSecrets: [OldSecret] = []
  /// Why the webhook is disabled; nil if it is enabled.
  package private(set) var disabledReason: String?
  package let createdAt: Timestamp
  package var updatedAt: Timestamp
  /// Counts changes, from 1.
  package var version: Int64 = 1

  package var isEnabled: Bool { disabledReason == nil }

  package func wants(_ type: RecordEventType) -> Bool {
    events.isEmpty ? type.isOfOrders : events.contains(type.rawValue)
  }

  /// The secrets that sign a request, the present one first.
  package func signingSecrets(at now: Timestamp) -> [WebhookSecret] {
    [secret] + oldSecrets.filter { now < $0.until }.map(\.secret)
  }

  // MARK: Changes; each returns whether anything has changed

  package mutating func apply(_ change: WebhookChange, at now: Timestamp) -> Bool {
    let before = self
    url = change.url ?? url
    events = change.events?.map(\.rawValue) ?? events
    switch change.isEnabled {
    case true?: disabledReason = nil
    case false?: disabledReason = disabledReason ?? "it was disabled by the tenant"
    case nil: break
    }
    guard self != before else { return false }
    touch(at: now)
    return true
  }

  package mutating func disable(because reason: String, at now: Timestamp) -> Bool {
    guard isEnabled else { return false }
    disabledReason = reason
    touch(at: now)
    return true
  }

  /// A repeated request does not invalidate the receiver's secret, which is still among the old ones.
  package mutating func rotate(to next: WebhookSecret, at now: Timestamp) {
    let old = OldSecret(secret: secret, until: now.advanced(by: Self.secretOverlap))
    oldSecrets = Array(([old] + oldSecrets.filter { now < $0.until }).prefix(Self.maxOldSecrets))
    secret = next
    touch(at: now)
  }
}

/// The data of a new webhook.
package struct WebhookDraft: Equatable, Sendable {
  package var url: OutgoingURL
  /// Empty: all events of orders.
  package var events: [RecordEventType]
  /// Nil: a new one is created.
  package var secret: WebhookSecret?

  package init(url: OutgoingURL, events: [RecordEventType] = [], secret: WebhookSecret? = nil) {
    self.url = url
    self.events = events
    self.secret = secret
  }
}

/// Changes of a webhook. Fields that are nil stay as they are.
package struct WebhookChange: Equatable, Sendable {
  package var url: OutgoingURL?
  package var events: [RecordEventType]?
  package var isEnabled: Bool?

  package init(url: OutgoingURL? = nil, events: [RecordEventType]? = nil, isEnabled: Bool? = nil) {
    self.url = url
    self.events = events
    self.isEnabled = isEnabled
  }
}
