import JSONText
import StonepotRules

/// A command's message, without `opId` and `after`.
struct OutgoingCommand: Sendable {
  private let type: String
  private let data: [UInt8]
  private let participant: String
  private let name: String?
  /// Of the message with the longest `opId` and `after`.
  private(set) var sizeBytes = 0

  init(_ command: some Encodable, by participant: String, options: ClientOptions) throws(Rejection) {
    let fields: [String: [UInt8]]
    do {
      fields = try RoomJSON.fields(of: RoomJSON.encode(command))
    } catch {
      throw Rejection("invalid_message", "the command cannot be encoded: \(error)")
    }
    // A `ping` would get no `ack`.
    guard fields.count == 1, let (type, data) = fields.first, type != "ping" else {
      throw Rejection("invalid_message", "a command must be a case of an enum without raw values, and not ping")
    }
    (self.type, self.data, self.participant, name) = (type, data, participant, options.participantName)
    sizeBytes = message(opId: String(repeating: "x", count: 64), after: .max).count
    guard sizeBytes <= options.maxMessageBytes else {
      throw Rejection("message_too_large", "a command's message has at most \(options.maxMessageBytes) bytes")
    }
  }

  func message(opId: String, after: Int64) -> [UInt8] {
    JSONWriter.object { writer in
      writer.field("type", type)
      writer.field("participantId", participant)
      writer.field("participantName", name)
      writer.field("opId", opId)
      writer.field("after", after)
      writer.field("data", json: data)
    }
  }
}

/// A message from the server. States and events stay text until their types are known.
struct IncomingMessage {
  private let fields: [String: [UInt8]]

  init(_ text: [UInt8]) throws(JSONError) { fields = try RoomJSON.fields(of: text) }

  subscript(json name: String) -> [UInt8]? { fields[name].flatMap { $0.elementsEqual("null".utf8) ? nil : $0 } }

  /// Nil if it is missing, or has a field twice.
  subscript(name: String) -> JSONTree? { fields[name].flatMap { try? JSONTree(parsing: $0) } }

  /// An order has its state in `data`, or one level below.
  var state: [UInt8]? {
    self[json: "state"] ?? self[json: "data"].map { (try? IncomingMessage($0))?[json: "orderState"] ?? $0 }
  }
}
