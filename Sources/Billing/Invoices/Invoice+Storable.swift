package import JSONText
import Ordering
import RoomCore

/// These three are the same in the store and in answers.
extension Invoice.Seller: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("name", name)
    writer.field("address", address)
    writer.field("phone", phone)
    writer.field("taxNumber", taxNumber)
    writer.field("timeZone", timeZone)
    writer.field("footer", footer)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> Self {
    try Self(
      name: object.required("name"), address: object.optional("address"), phone: object.optional("phone"),
      taxNumber: object.optional("taxNumber"), timeZone: object.optional("timeZone"), footer: object.optional("footer"))
  }
}

extension Invoice.Order: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("id", id)
    writer.field("number", number)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> Self {
    try Self(id: object.required("id"), number: object.optional("number"))
  }
}

extension Invoice.Reference: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("number", number)
    writer.field("issuedAt", issuedAt)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> Self {
    try Self(number: object.required("number"), issuedAt: object.required("issuedAt"))
  }
}

extension Supply: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("lines", lines)
    writer.field("discount", discount)
    writer.field("taxableValue", taxableValue)
    writer.field("taxes", taxes)
    writer.field("delivery", delivery)
    writer.field("tip", tip)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> Self {
    try Self(
      lines: object.required("lines"), discount: object.signed("discount"), taxableValue: object.signed("taxableValue"),
      taxes: object.required("taxes"), delivery: object.signed("delivery"), tip: object.signed("tip"))
  }
}

extension Supply.Line: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("dishName", dishName)
    writer.field("choice", choice)
    writer.field("price", price)
    writer.field("quantity", quantity)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> Self {
    try Self(
      dishName: object.required("dishName"), choice: object.optional("choice"), price: object.required("price"),
      quantity: object.required("quantity"))
  }
}

extension Supply.Tax: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("rate", rate)
    writer.field("isIncluded", isIncluded)
    writer.field("amount", amount)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> Self {
    try Self(rate: object.optional("rate"), isIncluded: object.required("isIncluded"), amount: object.signed("amount"))
  }
}

extension StoredObject {
  /// An amount that may be negative.
  fileprivate mutating func signed(_ name: StaticString) throws(JSONError) -> Money {
    Money(minorUnits: try required(name) as Int64)
  }
}
