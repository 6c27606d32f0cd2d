package import JSONText
import Ordering
import RecordTypes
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
