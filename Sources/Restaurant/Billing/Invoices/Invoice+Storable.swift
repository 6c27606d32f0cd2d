package import JSONText
import Ordering
import RoomCore

/// These four are the same in the store and in answers.
extension Invoice.Seller: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("name", name)
    writer.field("address", address)
    writer.field("phone", phone)
    writer.field("taxNumber", taxNumber)
    writer.field("timeZone", timeZone)
    writer.field("footer", footer)
    writer.field("fssaiNumber", fssaiNumber)
    if isComposition { writer.field("isComposition", true) }
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> Self {
    try Self(
      name: object.required("name"), address: object.optional("address"), phone: object.optional("phone"),
      taxNumber: object.optional("taxNumber"), timeZone: object.optional("timeZone"), footer: object.optional("footer"),
      fssaiNumber: object.optional("fssaiNumber"), isComposition: object.optional("isComposition") ?? false)
  }
}

extension Invoice.Buyer: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("name", name)
    writer.field("taxNumber", taxNumber)
    writer.field("address", address)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> Self {
    try Self(
      name: object.required("name"), taxNumber: object.required("taxNumber"), address: object.optional("address"))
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
    if !hasUniformTax { writer.field("taxGroups", taxGroups) }
    if deliveryTax != .zero { writer.field("deliveryTax", deliveryTax) }
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> Self {
    var supply = try Self(
      lines: object.required("lines"), discount: object.signed("discount"), taxableValue: object.signed("taxableValue"),
      taxes: object.required("taxes"), delivery: object.signed("delivery"), tip: object.signed("tip"))
    supply.taxGroups = try object.optional("taxGroups") ?? supply.uniformTaxGroups
    supply.deliveryTax = Money(minorUnits: try object.optional("deliveryTax") ?? 0)
    return supply
  }
}

extension Supply.TaxGroup: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("rates", rates)
    writer.field("taxableValue", taxableValue)
    writer.field("tax", tax)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> Self {
    try Self(rates: object.required("rates"), taxableValue: object.signed("taxableValue"), tax: object.signed("tax"))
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
