import Foundation
package import JSONText
import RoomCore

/// The JSON of a room's own types. Dates are whole milliseconds since 1970.
package enum RoomJSON {
  /// The max size of a state, and of the events of one command together.
  static let maxBytes = 256 << 10
  /// The levels of JSON that the journal puts around an event.
  private static let journalDepth = 3

  private static let encoder = {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    encoder.dateEncodingStrategy = .custom { try Timestamp($0).millis.encode(to: $1) }
    return encoder
  }()

  static let decoder = {
    let decoder = JSONDecoder()
    decoder.dateDecodingStrategy = .millisecondsSince1970
    return decoder
  }()

  package static func encode(_ value: some Encodable) throws -> [UInt8] { Array(try encoder.encode(value)) }

  /// The value as it would be read from the store.
  ///
  /// - Throws: if it would not be readable.
  package static func roundTrip<Value: Codable>(_ value: Value) throws -> (value: Value, json: [UInt8]) {
    let text = try encode(value)
    try checkDepth(of: text)
    return (try decode(Value.self, from: text), text)
  }

  static func checkDepth(of text: [UInt8]) throws(JSONError) {
    let (open, close) = (
      repeatElement(UInt8(ascii: "["), count: journalDepth), repeatElement(UInt8(ascii: "]"), count: journalDepth)
    )
    try JSONReader.read(Array(open) + text + close) { reader throws(JSONError) in try reader.skip() }
  }

  /// The key under which `Codable` has written an enum's case; empty for a value that is no object.
  static func caseName(in text: [UInt8]) -> String {
    guard text.starts(with: "{\"".utf8) else { return "" }
    return String(decoding: text.dropFirst(2).prefix { $0 != UInt8(ascii: "\"") }, as: UTF8.self)
  }

  /// The texts of an object's fields. Other values have none.
  package static func fields(of text: [UInt8]) throws(JSONError) -> [String: [UInt8]] {
    guard text.first == UInt8(ascii: "{") else { return [:] }
    return try JSONReader.read(text) { reader throws(JSONError) in
      var fields: [String: [UInt8]] = [:]
      try reader.beginObject()
      while let key = try reader.nextKey()?.string() { fields[key] = try reader.verbatim() }
      return fields
    }
  }

  package static func decode<Value: Decodable>(_: Value.Type, from text: [UInt8]) throws(JSONError) -> Value {
    do {
      return try decoder.decode(Value.self, from: Data(text))
    } catch {
      throw JSONError(reason: describe(error), offset: 0)
    }
  }

  static func describe(_ error: any Error) -> String {
    func name(_ path: [any CodingKey]) -> String {
      path.map { $0.intValue?.description ?? $0.stringValue }.joined(separator: ".")
    }
    return switch error as? DecodingError {
    case .keyNotFound(let key, let context): "\(name(context.codingPath + [key])) is missing"
    case .valueNotFound(_, let context): "\(name(context.codingPath)) must not be null"
    case .typeMismatch(let type, let context) where context.codingPath.isEmpty: "it is no known \(type)"
    case .typeMismatch(let type, let context): "\(name(context.codingPath)) must be of type \(type)"
    // This is how Foundation reports it, without a path.
    case .dataCorrupted(let context) where context.codingPath.isEmpty:
      "a number does not fit its type"
    case .dataCorrupted(let context): "\(name(context.codingPath)): \(context.debugDescription)"
    default: "\(error)"
    }
  }
}

extension Timestamp {
  /// Limited to the range of JavaScript's dates.
  init(_ date: Date) {
    let millis = (date.timeIntervalSince1970 * 1000).rounded()
    self.init(millis: Int64(Double.maximum(-8.64e15, .minimum(8.64e15, millis))))
  }

  var date: Date { Date(timeIntervalSince1970: Double(millis) / 1000) }
}

extension JSONWriter {
  package mutating func field(_ name: StaticString, json: [UInt8]) {
    key(name)
    verbatim(json)
  }
}

extension JSONObject {
  package mutating func json(_ name: StaticString) throws(JSONError) -> [UInt8]? {
    try value(name) { reader throws(JSONError) in try reader.verbatim() }
  }
}
