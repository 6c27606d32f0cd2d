package import JSONText
import Ordering
import RoomCore

extension SavedAddress.Label: Storable {}

extension SavedAddress: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("label", label.rawValue)
    writer.field("isDefault", isDefault)
    address.writeFields(to: &writer)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> SavedAddress {
    let (label, isDefault): (Label, Bool) = (try object.required("label"), try object.optional("isDefault") ?? false)
    return SavedAddress(label: label, address: try Address.read(from: &object), isDefault: isDefault)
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
