package import JSONText
import Outgoing
import RecordTypes
import RoomCore
package import Wire

/// `{url, events?, secret?}`; without `events`, all events of orders are sent.
package struct WebhookRequest: RecordRequest, Equatable {
  package static let readOnlyFields = Set.recordFields

  package let url: String
  package let events: [RecordEventType]
  package let secret: String?

  package init(from body: inout InputObject) throws(WireError) {
    url = try body.required("url")
    let events: WordList<RecordEventType>? = try body.optional("events")
    self.events = events?.words ?? []
    secret = try body.optional("secret")
  }
}

/// `{url?, events?, enabled?}`; missing fields stay unchanged.
package struct WebhookChangeRequest: RecordRequest, Equatable {
  package static let readOnlyFields = Set.recordFields.union(["disabledReason", "oldSecretUntil"])

  package let url: String?
  package let events: [RecordEventType]?
  package let isEnabled: Bool?

  package init(from body: inout InputObject) throws(WireError) {
    url = try body.optional("url")
    let events: WordList<RecordEventType>? = try body.optional("events")
    self.events = events?.words
    isEnabled = try body.optional("enabled")
  }
}

extension JSONWriter {
  /// - Parameter showsSecret: only in the answer to the request that created the secret.
  package mutating func webhook(_ endpoint: WebhookEndpoint, showsSecret: Bool = false) {
    field("id", endpoint.id)
    field("tenantId", endpoint.tenant)
    field("url", endpoint.url.text)
    array("events", endpoint.events) { writer, event in writer.string(event) }
    field("enabled", endpoint.isEnabled)
    field("disabledReason", endpoint.disabledReason)
    if showsSecret { field("secret", endpoint.secret.text) }
    if let until = endpoint.oldSecrets.first?.until { field("oldSecretUntil", until.millis) }
    times(endpoint.createdAt, endpoint.updatedAt, endpoint.version)
  }

  /// - Parameter isWhole: with the event's data and the attempts.
  package mutating func delivery(_ delivery: WebhookDelivery, isWhole: Bool) {
    field("id", delivery.event)
    field("endpointId", delivery.endpoint)
    field("type", delivery.type)
    field("timestamp", delivery.at.millis)
    field("status", delivery.status.rawValue)
    field("attemptCount", delivery.attemptCount)
    if let next = delivery.nextAttemptAt { field("nextAttemptAt", next.millis) }
    if isWhole {
      key("data")
      verbatim(delivery.data.utf8)
      // The fields are those that are stored.
      field("attempts", delivery.attempts)
    }
  }
}
