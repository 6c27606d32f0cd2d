package import JSONText
import RoomCore
package import Wire

/// How a restaurant writes its invoices.
package struct InvoiceSettings: Equatable, Sendable {
  /// Free text at the end of each invoice.
  package var footer: String?
}

extension InvoiceSettings: StorableObject {
  package func writeFields(to writer: inout JSONWriter) { writer.field("footer", footer) }

  package static func read(from object: inout StoredObject) throws(JSONError) -> InvoiceSettings {
    try InvoiceSettings(footer: object.optional("footer"))
  }
}

extension InvoiceSettings: FieldValue {
  package static var rule: String { "an object" }

  package static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> Self? {
    guard case .object = kind else { return nil }
    return try reader.requestObject(others: .refused(besides: [])) { body throws(WireError) in
      try InvoiceSettings(footer: body.optional("footer", emptyIsAbsent: true))
    }
  }
}
