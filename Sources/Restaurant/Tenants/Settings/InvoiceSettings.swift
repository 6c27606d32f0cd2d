package import JSONText
import Ordering
import RecordTypes
import RoomCore
package import Wire

/// How a restaurant numbers and writes its invoices, and when its day ends.
package struct InvoiceSettings: Equatable, Sendable {
  /// A full hour such as `04:00`. Nil: see `BusinessCalendar`.
  package var dayEndsAt: String?
  /// The first month of the financial year, from 1. April is India's.
  package var yearBeginsIn = 4
  /// What each number begins with.
  package var prefix: String?
  /// Free text at the end of each invoice.
  package var footer: String?
  /// India's food licence.
  package var fssaiNumber: String?
  /// Whether the restaurant is under India's composition scheme, and issues bills of supply.
  package var isComposition = false

  /// The hours at which a day may end.
  static let dayEnds = (0...12).map { "\($0 < 10 ? "0" : "")\($0):00" }

  func check() throws(RecordRejection) {
    if let dayEndsAt, !Self.dayEnds.contains(dayEndsAt) {
      throw RecordRejection(.invalidField, "invoices.dayEndsAt must be a full hour from 00:00 to 12:00")
    }
    guard (1...12).contains(yearBeginsIn) else {
      throw RecordRejection(.invalidField, "invoices.yearBeginsIn must be a month from 1 to 12")
    }
    if let prefix, prefix.utf8.count > 3 || !prefix.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber) }) {
      throw RecordRejection(.invalidField, "invoices.prefix must have at most 3 of the characters A-Z a-z 0-9")
    }
    if let footer { try TextRule.note.require(footer, "invoices.footer") }
    if let digits = fssaiNumber?.utf8, digits.count != 14 || !digits.allSatisfy({ 0x30...0x39 ~= $0 }) {
      throw RecordRejection(.invalidField, "invoices.fssaiNumber must have 14 digits")
    }
  }
}

extension InvoiceSettings: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("dayEndsAt", dayEndsAt)
    writer.field("yearBeginsIn", yearBeginsIn)
    writer.field("prefix", prefix)
    writer.field("footer", footer)
    writer.field("fssaiNumber", fssaiNumber)
    if isComposition { writer.field("isComposition", true) }
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> InvoiceSettings {
    try InvoiceSettings(
      dayEndsAt: object.optional("dayEndsAt"), yearBeginsIn: object.optional("yearBeginsIn") ?? Self().yearBeginsIn,
      prefix: object.optional("prefix"), footer: object.optional("footer"), fssaiNumber: object.optional("fssaiNumber"),
      isComposition: object.optional("isComposition") ?? false)
  }
}

extension InvoiceSettings: FieldValue {
  package static var rule: String { "an object" }

  package static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> Self? {
    guard case .object = kind else { return nil }
    return try reader.requestObject(in: "invoices") { body throws(WireError) in
      let month: Int64? = try body.optional("yearBeginsIn")
      return try InvoiceSettings(
        dayEndsAt: body.optional("dayEndsAt", emptyIsAbsent: true),
        yearBeginsIn: month.map { Int($0) } ?? Self().yearBeginsIn,
        prefix: body.optional("prefix", emptyIsAbsent: true), footer: body.optional("footer", emptyIsAbsent: true),
        fssaiNumber: body.optional("fssaiNumber", emptyIsAbsent: true),
        isComposition: body.optional("isComposition") ?? false)
    }
  }
}
