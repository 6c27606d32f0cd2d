package import JSONText
import Ordering
import RecordCore
package import RecordTypes
import RoomCore
import Store

/// The same in the store and in answers.
extension Contact: StorableObject, JSONColumn {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("name", name)
    writer.field("phone", phone?.text)
    writer.field("deliveryAddress", address)
    writer.field("note", note)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> Contact {
    var contact = try Contact(name: object.optional("name"))
    if let phone: String = try object.optional("phone") {
      do { contact.phone = try PhoneNumber(storedText: phone) } catch { throw object.failure("phone is no number") }
    }
    contact.address = try object.optional("deliveryAddress")
    contact.note = try object.optional("note")
    return contact
  }
}
