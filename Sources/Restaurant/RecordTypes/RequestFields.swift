package import JSONText
package import Ordering
package import RoomCore
package import Wire

/// The body of a request: a JSON object whose fields `init(from:)` reads.
package protocol RecordRequest: Sendable {
  init(from body: inout InputObject) throws(WireError)
  /// Fields that only responses have.
  static var readOnlyFields: Set<String> { get }
  /// Whether unknown fields are always refused, because ignoring one would change what guests pay.
  static var isStrict: Bool { get }
}

extension RecordRequest {
  package static var readOnlyFields: Set<String> { [] }
  package static var isStrict: Bool { false }

  package init(_ body: [UInt8]) throws(WireError) {
    let unknown = Self.isStrict ? UnknownFields(isStrict: true) : UnknownFields.current
    let result = UnknownFields.$current.withValue(unknown) {
      Result { () throws(WireError) -> Self in
        try readRequest(body, readOnly: Self.readOnlyFields) { body throws(WireError) in try Self(from: &body) }
      }
    }
    self = try result.get()
  }
}

/// Reads a request's body, which is one JSON object. `null` counts as absent. Errors name the field and the rule.
package func readRequest<Value>(
  _ body: [UInt8], readOnly: Set<String> = [], _ read: (inout InputObject) throws(WireError) -> Value
) throws(WireError) -> Value {
  let result = body.withUnsafeBytes { text in
    Result { () throws(WireError) -> Value in
      var reader = JSONReader(borrowing: text)
      guard case .object = try reader.kind() else {
        // For example `[object Object]`, which is not even JSON.
        try reader.strictly { reader throws(JSONError) in
          try reader.skip()
          try reader.finish()
        }
        throw WireError(.invalidMessage, "the body must be an object")
      }
      let value = try reader.requestObject(in: nil, readOnly: readOnly, read)
      try reader.strictly { reader throws(JSONError) in try reader.finish() }
      return value
    }
  }
  return try result.get()
}

/// An array of an enumeration's values, without duplicates.
package struct WordList<Word: RawRepresentable<String> & CaseIterable & Equatable & Sendable>: FieldValue {
  package let words: [Word]

  package static var rule: String { "an array of " + Word.allCases.map { "'\($0.rawValue)'" }.joined(separator: ", ") }

  package static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> WordList? {
    let words = try reader.strings { Word(rawValue: $0) }
    return words.map { words in WordList(words: words.reduce(into: []) { if !$0.contains($1) { $0.append($1) } }) }
  }
}

extension JSONReader {
  /// Nil unless the value is an array of at most `limit` strings, all of which `parse` accepts.
  package mutating func strings<Element>(
    atMost limit: Int = .max, _ parse: (String) -> Element?
  ) throws(WireError) -> [Element]? {
    guard case .array = try kind() else { return nil }
    return try elements(atMost: limit) { _, reader throws(WireError) -> Element? in
      try String.read(try reader.kind(), from: &reader).flatMap(parse)
    }
  }
}

extension InputObject {
  /// The strings in an array; nil if the field is missing.
  package mutating func strings(_ name: StaticString, atMost limit: Int) throws(WireError) -> [String]? {
    try value(name) { reader throws(WireError) -> [String] in
      guard let strings = try reader.strings(atMost: limit, { $0 }) else {
        throw WireError(.invalidMessage, "\(name) must be an array of at most \(limit) strings")
      }
      return strings
    }
  }

  /// Its form is checked later, because it depends on the tenant.
  package mutating func phone(_ name: StaticString = "phone") throws(WireError) -> String {
    let phone: PhoneText = try required(name)
    return phone.text
  }

  /// An amount in major units, converted exactly.
  package mutating func money(_ name: StaticString, in currency: Currency) throws(WireError) -> Money {
    let number: DecimalNumber = try required(name, .invalidPrice)
    guard let units = number.scaled(byDigits: currency.minorDigits) else {
      throw WireError(.invalidPrice, "\(name) must be an amount with at most \(currency.minorDigits) decimals")
    }
    return Money(minorUnits: units)
  }

  /// The objects in an array; nil if the field is missing.
  ///
  /// - Parameter title: the field that identifies an element in errors, because nobody counts through a menu.
  package mutating func objects<Element>(
    _ name: StaticString, atMost limit: Int, title: StaticString = "name", readOnly: Set<String> = [],
    _ read: (inout InputObject) throws(WireError) -> Element
  ) throws(WireError) -> [Element]? {
    try value(name) { reader throws(WireError) -> [Element] in
      var elements: [Element]?
      if case .array = try reader.kind() {
        do throws(WireError) {
          elements = try reader.elements(atMost: limit) { index, reader throws(WireError) -> Element? in
            guard case .object = try reader.kind() else {
              throw WireError(.invalidMessage, "[\(index)] must be an object")
            }
            let start = reader
            do throws(WireError) {
              return try reader.requestObject(in: name, readOnly: readOnly, read)
            } catch {
              throw error.inElement(index, called: start.fieldIfReadable(title))
            }
          }
        } catch {
          throw error.inside(name)
        }
      }
      guard let elements else {
        throw WireError(.invalidMessage, "\(name) must be an array of at most \(limit) objects")
      }
      return elements
    }
  }
}

/// Records in JSON use the field names that the first clients know, amounts in major units and times in milliseconds
/// since 1970. Their methods write only the fields; `object` and `objects` add the braces.
extension JSONWriter {
  package mutating func times(_ createdAt: Timestamp, _ updatedAt: Timestamp, _ version: Int64) {
    field("createdAt", createdAt.millis)
    field("updatedAt", updatedAt.millis)
    field("version", version)
  }
}
