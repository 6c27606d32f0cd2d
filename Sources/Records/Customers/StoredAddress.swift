package import JSONText
import Ordering
import RoomCore

extension SavedAddress.Label: Storable {}

extension SavedAddress: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("label", label.rawValue)
    writer.field("isDefault", isDefault)
    for (name, value) in address.parts { writer.field(name, value) }
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> SavedAddress {
    let (label, isDefault): (Label, Bool) = (try object.required("label"), try object.optional("isDefault") ?? false)
    let address = try Address(
      street: object.optional("street"), apartment: object.optional("apartment"), city: object.optional("city"),
      state: object.optional("state"), pincode: object.optional("pincode"), landmark: object.optional("landmark"))
    return SavedAddress(label: label, address: address, isDefault: isDefault)
  }
}
