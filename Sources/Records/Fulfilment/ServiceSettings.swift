package import JSONText
import Ordering
import RoomCore
package import Wire

/// Which orders a restaurant takes, where to and when.
package struct ServiceSettings: Equatable, Sendable {
  /// When the guests at a table pay.
  package enum TablesPay: String, Sendable, CaseIterable, Storable, FieldValue { case atEnd, eachRound }

  /// Whether a table's code only works after staff have opened the table.
  package var staffOpenTables = false
  /// Nil: at the end, unless the kitchen waits for payments.
  package var tablesPay: TablesPay?
}

extension ServiceSettings: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("staffOpenTables", staffOpenTables)
    writer.field("tablesPay", tablesPay?.rawValue)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> ServiceSettings {
    try ServiceSettings(
      staffOpenTables: object.optional("staffOpenTables") ?? false, tablesPay: object.optional("tablesPay"))
  }
}

extension ServiceSettings: FieldValue {
  package static var rule: String { "an object" }

  package static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> Self? {
    guard case .object = kind else { return nil }
    return try reader.requestObject(others: .refused(besides: [])) { body throws(WireError) in
      try ServiceSettings(
        staffOpenTables: body.optional("staffOpenTables") ?? false, tablesPay: body.optional("tablesPay"))
    }
  }
}
