import FoundationEssentials
public import JSONText
import Ordering
package import RoomCore

/// Reads fields of clients' messages. `null` counts as absent.
///
/// Errors contain the whole path, `data.tax.amount`. Each object only knows its own fields, and the path is added as
/// the error passes through, which costs nothing if there is no error.
extension InputObject {
  /// - Parameters:
  ///   - code: the code of the error for an invalid value.
  ///   - emptyIsAbsent: whether an empty string counts as absent, because forms send it for empty fields.
  @inline(__always)
  package mutating func optional<Value: FieldValue>(
    _ name: StaticString, _ code: WireError.Code = .invalidMessage, emptyIsAbsent: Bool = false
  ) throws(WireError) -> Value? {
    let value = try value(name) { reader throws(WireError) -> Value? in
      let kind = try reader.kind()
      if emptyIsAbsent, case .string = kind {
        var ahead = reader
        if try ahead.strictly({ reader throws(JSONError) in try reader.string() }).isEmpty {
          reader = ahead
          return nil
        }
      }
      do throws(WireError) {
        if let value = try Value.read(kind, from: &reader) { return value }
      } catch {
        throw error.inside(name)
      }
      throw WireError(code, about: name, "must be \(Value.rule)")
    }
    return value ?? nil
  }

  @inline(__always)
  package mutating func required<Value: FieldValue>(
    _ name: StaticString, _ code: WireError.Code = .invalidMessage
  ) throws(WireError) -> Value {
    guard let value: Value = try optional(name, code) else { throw WireError(code, about: name, "is missing") }
    return value
  }
}

extension WireError: JSONFailure {
  public init(repeated name: String, _: JSONError) { self.init(.invalidMessage, "\(name) occurs twice") }
}

/// A type that a field may have.
package protocol FieldValue {
  /// The type's name for errors: `a string`.
  static var rule: String { get }

  /// Reads a value that is not null.
  ///
  /// - Returns: nil if it has the wrong type.
  /// - Throws: `invalid_json`, or an error of a field inside of the value.
  static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> Self?
}

extension String: FieldValue {
  package static var rule: String { "a string" }

  package static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> String? {
    guard case .string = kind else { return nil }
    return try reader.strictly { reader throws(JSONError) in try reader.string() }
  }
}

extension Bool: FieldValue {
  package static var rule: String { "true or false" }

  package static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> Bool? {
    guard case .bool = kind else { return nil }
    return try reader.strictly { reader throws(JSONError) in try reader.bool() }
  }
}

extension DecimalNumber: FieldValue {
  package static var rule: String { "a number" }

  package static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> DecimalNumber? {
    guard case .number = kind else { return nil }
    var text = reader
    let number = try reader.strictly { reader throws(JSONError) in try reader.number() }
    // `-0` is invalid. As 0 it would remove an item or make it free.
    guard number == 0 else { return number }
    let digits = try text.strictly { text throws(JSONError) in try text.verbatim() }
    return digits.first == UInt8(ascii: "-") ? .beyondRange : number
  }
}

/// A position, a count or a time.
extension Int64: FieldValue {
  package static var rule: String { "an integer from 0 to \(Int64.max)" }

  package static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> Int64? {
    guard let integer = try DecimalNumber.read(kind, from: &reader)?.integer, integer >= 0 else { return nil }
    return integer
  }
}

/// A time in milliseconds since 1970, or in ISO 8601 with a time zone, as `toISOString()` writes it.
package struct TimeText: FieldValue {
  package static let rule = "an integer of milliseconds since 1970, or a time with its zone as 2026-12-18T20:00:00Z"
  package let time: Timestamp

  package static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> TimeText? {
    guard let text = try String.read(kind, from: &reader) else {
      return try Int64.read(kind, from: &reader).map { TimeText(time: Timestamp(millis: $0)) }
    }
    // Foundation ignores what follows the time zone, so the characters are checked first.
    guard text.utf8.allSatisfy({ "0123456789-:.+TZtz".utf8.contains($0) }),
      let date = try? Date.ISO8601FormatStyle().parse(text), date.timeIntervalSince1970 >= 0
    else { return nil }
    return Int64(exactly: (date.timeIntervalSince1970 * 1000).rounded()).map { TimeText(time: Timestamp(millis: $0)) }
  }
}

extension ParticipantID: FieldValue {
  package static var rule: String { "a string of \(form)" }

  package static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> ParticipantID? {
    guard let id = try String.read(kind, from: &reader).map({ ParticipantID($0) }), id.isWellFormed else { return nil }
    return id
  }
}

/// An enumeration's value, however it is typed: `Non-Veg` is `non-veg`.
extension FieldValue where Self: RawRepresentable<String> & CaseIterable {
  package static var rule: String { "one of " + allCases.map { "'\($0.rawValue)'" }.joined(separator: ", ") }

  package static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> Self? {
    try String.read(kind, from: &reader).flatMap { Self(typed: $0) }
  }
}

extension DishType: FieldValue {}
extension EditingRule: FieldValue {}
extension DeadlineRule: FieldValue {}
extension Allocation: FieldValue {}
extension KitchenOrders: FieldValue {}

extension JSONReader {
  /// Runs a step whose failure means that the text is not JSON.
  @inline(__always)
  package mutating func strictly<Value>(
    _ step: (inout JSONReader) throws(JSONError) -> Value
  ) throws(WireError) -> Value {
    do { return try step(&self) } catch { throw Self.noJSON(error) }
  }

  /// Not inlined, so that the path without errors stays short.
  @inline(never)
  private static func noJSON(_ error: JSONError) -> WireError { WireError(error) }

  package mutating func kind() throws(WireError) -> Kind {
    try strictly { reader throws(JSONError) in try reader.peek() }
  }

  /// A field of an invalid object, if it can still be read. Nothing after it is read.
  package func fieldIfReadable<Value: FieldValue>(_ name: StaticString) -> Value? {
    var reader = self
    do {
      try reader.beginObject()
      while let key = try reader.nextKey() {
        if name ~= key { return try reader.null() ? nil : Value.read(reader.kind(), from: &reader) }
        try reader.skip()
      }
    } catch {
      // The object's own error is reported.
    }
    return nil
  }

  /// Reads the elements of an array; nil if one is invalid.
  package mutating func elements<Element>(
    atMost limit: Int = .max, _ element: (Int, inout JSONReader) throws(WireError) -> Element?
  ) throws(WireError) -> [Element]? {
    var elements: [Element] = []
    try strictly { reader throws(JSONError) in try reader.beginArray() }
    while try strictly({ reader throws(JSONError) in try reader.nextElement() }) {
      guard elements.count < limit, let next = try element(elements.count, &self) else { return nil }
      elements.append(next)
    }
    return elements
  }
}
