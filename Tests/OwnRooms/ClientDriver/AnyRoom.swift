import StonepotClient

/// Rules for any plain room. The state is the events that the client has applied since its last `sync`.
struct Recorder: Room {
  static let name = "any"
  var events: [JSON]?

  func decide(_ command: JSON, context: CommandContext) -> [JSON] { [] }
  mutating func evolve(_ event: JSON) { events = (events ?? []) + [event] }
}

/// Rules for any room with views.
struct Viewer: RoomWithViews {
  static let name = "any"

  func decide(_ command: JSON, context: CommandContext) -> [JSON] { [] }
  mutating func evolve(_ event: JSON) {}
  func view(for participant: String) -> JSON { .null }
}

enum JSON: Codable, Sendable {
  case null
  case bool(Bool)
  case number(Double)
  case string(String)
  case array([JSON])
  case object([String: JSON])

  init(from decoder: any Decoder) throws {
    let value = try decoder.singleValueContainer()
    let scalar =
      (try? Self.bool(value.decode(Bool.self))) ?? (try? .number(value.decode(Double.self)))
      ?? (try? .string(value.decode(String.self)))
    self =
      try value.decodeNil()
      ? .null : scalar ?? (try? .array(value.decode([JSON].self))) ?? .object(value.decode([String: JSON].self))
  }

  func encode(to encoder: any Encoder) throws {
    switch self {
    case .null: try Bool?.none.encode(to: encoder)
    case .bool(let value): try value.encode(to: encoder)
    case .number(let value): try value.encode(to: encoder)
    case .string(let value): try value.encode(to: encoder)
    case .array(let value): try value.encode(to: encoder)
    case .object(let value): try value.encode(to: encoder)
    }
  }
}
