package import JSONText
package import Outgoing
import RoomCore

extension WebhookEndpoint.OldSecret: Storable {
  package func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("secret", secret.text)
    writer.field("until", until)
    writer.endObject()
  }

  package static func read(from reader: inout JSONReader) throws(JSONError) -> WebhookEndpoint.OldSecret {
    try reader.storedObject { object throws(JSONError) in
      let (text, until): (String, Timestamp) = (try object.required("secret"), try object.required("until"))
      do throws(RecordRejection) {
        return WebhookEndpoint.OldSecret(secret: try WebhookSecret(text), until: until)
      } catch {
        throw object.failure(error.message)
      }
    }
  }
}

extension DeliveryAttempt: Storable {
  package func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("at", at)
    writer.field("durationMillis", durationMillis)
    writer.field("status", status)
    writer.field("error", error)
    writer.field("response", response)
    writer.endObject()
  }

  package static func read(from reader: inout JSONReader) throws(JSONError) -> DeliveryAttempt {
    try reader.storedObject { object throws(JSONError) in
      try DeliveryAttempt(
        at: object.required("at"), durationMillis: object.optional("durationMillis") ?? 0,
        status: object.optional("status"), error: object.optional("error"), response: object.optional("response"))
    }
  }
}
