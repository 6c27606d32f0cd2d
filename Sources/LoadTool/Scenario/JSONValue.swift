import Foundation

/// The data of a command.
enum JSONValue: Codable, Sendable, Equatable {
  case null
  case bool(Bool)
  case number(Decimal)
  case string(String)
  case array([JSONValue])
  case object([String: JSONValue])

  init(from decoder: any Decoder) throws {
    let container = try decoder.singleValueContainer()
    func value<Value: Decodable>(_ make: (Value) -> Self) throws -> Self? {
      do { return make(try container.decode(Value.self)) } catch DecodingError.typeMismatch { return nil }
    }
    guard !container.decodeNil() else {
      self = .null
      return
    }
    let scalar = try value(Self.bool) ?? value(Self.string) ?? value(Self.number)
    self = try scalar ?? value(Self.array) ?? .object(container.decode([String: Self].self))
  }

  func encode(to encoder: any Encoder) throws {
    var container = encoder.singleValueContainer()
    switch self {
    case .null: try container.encodeNil()
    case .bool(let value): try container.encode(value)
    case .number(let value): try container.encode(value)
    case .string(let value): try container.encode(value)
    case .array(let value): try container.encode(value)
    case .object(let value): try container.encode(value)
    }
  }

  /// - Parameter variables: replaced in strings. One that is all of a string and has a number becomes that number.
  func text(variables: [String: String] = [:]) -> String {
    switch self {
    case .null: return "null"
    case .bool(let value): return "\(value)"
    case .number(let value): return "\(value)"
    case .string(let value):
      if let number = variables[value].flatMap({ Int($0) }) { return "\(number)" }
      let scalars = variables.reduce(value) { $0.replacing($1.key, with: $1.value) }.unicodeScalars
      let escaped = scalars.map { $0 < " " || $0 == "\"" || $0 == "\\" ? String(format: "\\u%04x", $0.value) : "\($0)" }
      return "\"\(escaped.joined())\""
    case .array(let values): return "[\(values.map { $0.text(variables: variables) }.joined(separator: ","))]"
    case .object(let fields):
      let parts = fields.map { "\(Self.string($0).text()):\($1.text(variables: variables))" }
      return "{\(parts.sorted().joined(separator: ","))}"
    }
  }
}
