package import JSONText
package import Ordering
import RoomCore
import Store

/// Who gets an order, and where. It has only what the host has entered so far.
package struct Contact: Equatable, Sendable {
  package var name: String?
  package var phone: PhoneNumber?
  package var address: Address?
  /// For the rider.
  package var note: String?

  package init(name: String? = nil, phone: PhoneNumber? = nil, address: Address? = nil, note: String? = nil) {
    (self.name, self.phone, self.address, self.note) = (name, phone, address, note)
  }

  /// - Throws: `invalid_field`.
  package func check() throws(RecordRejection) {
    if let name { try TextRule.name.require(name, "contact.name") }
    if let note { try TextRule.note.require(note, "contact.note") }
    try address?.check("contact.deliveryAddress")
  }
}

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
