package import JSONText
package import Outgoing
import RecordTypes
import RoomCore
import Store

extension WebhookEndpoint.OldSecret: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("secret", secret.text)
    writer.field("until", until)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> WebhookEndpoint.OldSecret {
    let (text, until): (String, Timestamp) = (try object.required("secret"), try object.required("until"))
    do throws(RecordRejection) {
      return WebhookEndpoint.OldSecret(secret: try WebhookSecret(text), until: until)
    } catch {
      throw object.failure(error.message)
    }
  }
}

extension DeliveryAttempt: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("at", at)
    writer.field("durationMillis", durationMillis)
    writer.field("status", status)
    writer.field("error", error)
    writer.field("response", response)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> DeliveryAttempt {
    try DeliveryAttempt(
      at: object.required("at"), durationMillis: object.optional("durationMillis") ?? 0,
      status: object.optional("status"), error: object.optional("error"), response: object.optional("response"))
  }
}

extension WebhookDelivery.Status: TextColumn {}
