package import Ordering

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
