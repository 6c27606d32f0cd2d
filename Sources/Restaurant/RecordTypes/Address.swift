package import JSONText
import Ordering
import RoomCore

package struct Address: Equatable, Sendable {
  package var street: String?
  package var apartment: String?
  package var city: String?
  package var state: String?
  package var pincode: String?
  package var landmark: String?

  package init(
    street: String? = nil, apartment: String? = nil, city: String? = nil, state: String? = nil,
    pincode: String? = nil, landmark: String? = nil
  ) {
    self.street = street
    self.apartment = apartment
    self.city = city
    self.state = state
    self.pincode = pincode
    self.landmark = landmark
  }

  /// With their names in JSON and in the store.
  package var parts: [(name: StaticString, value: String?)] {
    [
      ("street", street), ("apartment", apartment), ("city", city), ("state", state), ("pincode", pincode),
      ("landmark", landmark),
    ]
  }

  package func check(_ field: String) throws(RecordRejection) {
    guard parts.contains(where: { $0.value != nil }) else {
      throw RecordRejection(.invalidField, "\(field) must have at least one part")
    }
    for (name, value) in parts {
      if let value { try TextRule.name.require(value, "\(field).\(name)") }
    }
  }
}

extension Address: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    for (name, value) in parts { writer.field(name, value) }
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> Address {
    try Address(
      street: object.optional("street"), apartment: object.optional("apartment"), city: object.optional("city"),
      state: object.optional("state"), pincode: object.optional("pincode"), landmark: object.optional("landmark"))
  }
}
