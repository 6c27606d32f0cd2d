import JSONText
package import RoomCore

/// A command as `Codable` writes an enum: `{"add": {"amount": 2}}`. Only the room's node decodes it, so gateways need
/// not know a new command.
package struct JSONCommand: PeerCommand {
  package let bytes: [UInt8]

  package init(bytes: ArraySlice<UInt8>) { self.bytes = Array(bytes) }

  package init(type: String, data: [UInt8]?) {
    bytes = JSONWriter.object { writer in
      writer.key(dynamic: type)
      writer.verbatim(data ?? Array("{}".utf8))
    }
  }

  package var sizeBytes: Int { 128 + bytes.count }

  package var summary: String { String(decoding: bytes.prefix(1024), as: UTF8.self) }
  package var typeName: String { RoomJSON.caseName(in: bytes) }

  func decode<Command: Decodable>(as _: Command.Type) throws(JSONError) -> Command {
    try JSONReader.read(bytes) { reader throws(JSONError) in try Self.checkNumbers(&reader) }
    return try RoomJSON.decode(Command.self, from: bytes)
  }

  /// Foundation's decoder traps on some numbers that `Decimal` cannot hold, even for an `Int`.
  private static func checkNumbers(_ reader: inout JSONReader) throws(JSONError) {
    switch try reader.peek() {
    case .object:
      try reader.beginObject()
      while try reader.nextKey() != nil { try checkNumbers(&reader) }
    case .array:
      try reader.beginArray()
      while try reader.nextElement() { try checkNumbers(&reader) }
    case .number:
      let text = try reader.verbatim()
      let exponentDigits = text.drop { !"eE".utf8.contains($0) }.count { !"eE+-".utf8.contains($0) }
      guard text.count <= 26, exponentDigits <= 2 else {
        throw reader.failure("a number must have at most 26 characters, and at most 2 digits in its exponent")
      }
    default: try reader.skip()
    }
  }

  /// A retry may have its fields in another order.
  package func fingerprint(into hasher: inout StableHasher) {
    guard let tree = try? JSONTree(parsing: bytes) else { return bytes.withUnsafeBytes { hasher.combine($0) } }
    hasher.combine(JSONWriter.text(tree.write))
  }
}
