package import JSONText
import RecordTypes
import RoomCore
package import Wire

/// After how many days a restaurant deletes what its accounts do not need. Nil: never.
package struct RetentionSettings: Equatable, Sendable {
  /// Carts that were cancelled or have expired, with their guests' names and notes.
  package var abandonedCartDays: Int64?
  /// The contacts of deliveries, and the addresses of customers who have not ordered since.
  package var addressDays: Int64?

  func check() throws(RecordRejection) {
    for (field, days) in [("abandonedCartDays", abandonedCartDays), ("addressDays", addressDays)] {
      guard let days, !(1...3650).contains(days) else { continue }
      throw RecordRejection(.invalidField, "retention.\(field) must be from 1 to 3650")
    }
  }
}

extension RetentionSettings: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("abandonedCartDays", abandonedCartDays)
    writer.field("addressDays", addressDays)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> Self {
    try Self(abandonedCartDays: object.optional("abandonedCartDays"), addressDays: object.optional("addressDays"))
  }
}

extension RetentionSettings: FieldValue {
  package static var rule: String { "an object" }

  package static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> Self? {
    guard case .object = kind else { return nil }
    return try reader.requestObject(in: "retention") { body throws(WireError) in
      try Self(abandonedCartDays: body.optional("abandonedCartDays"), addressDays: body.optional("addressDays"))
    }
  }
}
