package import Outgoing
package import RoomCore

/// The delivery of one event to one webhook.
package struct WebhookDelivery: Equatable, Sendable {
  package enum Status: String, Sendable, CaseIterable {
    /// It is being sent, or will be.
    case waiting
    case delivered
    /// The last attempt has failed, or the receiver has answered 410.
    case failed
    /// The webhook was disabled before the delivery.
    case cancelled
  }

  /// The webhook's id.
  package let endpoint: String
  /// The event's id, which is the same for all webhooks and attempts: `webhook-id`.
  package let event: String
  package let type: String
  /// When the event happened.
  package let at: Timestamp
  package let data: String
  package let status: Status
  /// Nil while it is being sent, and after the last attempt.
  package let nextAttemptAt: Timestamp?
  package let attemptCount: Int
  /// The last attempts, in order.
  package let attempts: [DeliveryAttempt]
  /// The span that has caused it; nil if that is not traced.
  var trace: TraceParent?
}
