import Foundation
import JSONText

/// Encodes a room with `0` in place of some top-level properties.
struct PartialEncoding<Rules: Room>: Encodable {
  let room: Rules
  let omits: (_ key: String, _ value: any Encodable) -> Bool

  func encode(to encoder: any Encoder) throws { try room.encode(to: TopLevel(base: encoder, omits: omits)) }

  private struct TopLevel: Encoder {
    let base: any Encoder
    let omits: (String, any Encodable) -> Bool
    var codingPath: [any CodingKey] { base.codingPath }
    var userInfo: [CodingUserInfoKey: Any] { base.userInfo }

    func unkeyedContainer() -> any UnkeyedEncodingContainer { base.unkeyedContainer() }
    func singleValueContainer() -> any SingleValueEncodingContainer { base.singleValueContainer() }
    func container<Key>(keyedBy keys: Key.Type) -> KeyedEncodingContainer<Key> {
      KeyedEncodingContainer(Properties(base: base.container(keyedBy: keys), omits: omits))
    }
  }

  private struct Properties<Key: CodingKey>: KeyedEncodingContainerProtocol {
    var base: KeyedEncodingContainer<Key>
    let omits: (String, any Encodable) -> Bool
    var codingPath: [any CodingKey] { base.codingPath }

    mutating func encode(_ value: some Encodable, forKey key: Key) throws {
      try omits(key.stringValue, value) ? base.encode(0, forKey: key) : base.encode(value, forKey: key)
    }

    mutating func encodeNil(forKey key: Key) throws { try base.encodeNil(forKey: key) }
    mutating func superEncoder() -> any Encoder { base.superEncoder() }
    mutating func superEncoder(forKey key: Key) -> any Encoder { base.superEncoder(forKey: key) }
    mutating func nestedUnkeyedContainer(forKey key: Key) -> any UnkeyedEncodingContainer {
      base.nestedUnkeyedContainer(forKey: key)
    }
    mutating func nestedContainer<Inner>(keyedBy keys: Inner.Type, forKey key: Key) -> KeyedEncodingContainer<Inner> {
      base.nestedContainer(keyedBy: keys, forKey: key)
    }
  }
}

/// Decodes what `PartialEncoding` has encoded, given the omitted values.
struct PartialDecoding<Rules: Room>: DecodableWithConfiguration {
  init(from decoder: any Decoder, configuration omitted: [String: Any]) throws {
    _ = try Rules(from: TopLevel(base: decoder, omitted: omitted))
  }

  private struct TopLevel: Decoder {
    let base: any Decoder
    let omitted: [String: Any]
    var codingPath: [any CodingKey] { base.codingPath }
    var userInfo: [CodingUserInfoKey: Any] { base.userInfo }

    func unkeyedContainer() throws -> any UnkeyedDecodingContainer { throw unsupported }
    func singleValueContainer() throws -> any SingleValueDecodingContainer { throw unsupported }
    func container<Key>(keyedBy keys: Key.Type) throws -> KeyedDecodingContainer<Key> {
      KeyedDecodingContainer(Properties(base: try base.container(keyedBy: keys), omitted: omitted))
    }
  }

  private struct Properties<Key: CodingKey>: KeyedDecodingContainerProtocol {
    let base: KeyedDecodingContainer<Key>
    let omitted: [String: Any]
    var codingPath: [any CodingKey] { base.codingPath }
    var allKeys: [Key] { base.allKeys }

    func decode<Value: Decodable>(_: Value.Type, forKey key: Key) throws -> Value {
      guard let any = omitted[key.stringValue] else { return try base.decode(Value.self, forKey: key) }
      guard let value = any as? Value else { throw unsupported }
      return value
    }

    func contains(_ key: Key) -> Bool { base.contains(key) }
    func decodeNil(forKey key: Key) throws -> Bool { try base.decodeNil(forKey: key) }
    func superDecoder() throws -> any Decoder { throw unsupported }
    func superDecoder(forKey: Key) throws -> any Decoder { throw unsupported }
    func nestedUnkeyedContainer(forKey: Key) throws -> any UnkeyedDecodingContainer { throw unsupported }
    func nestedContainer<Inner>(keyedBy: Inner.Type, forKey: Key) throws -> KeyedDecodingContainer<Inner> {
      throw unsupported
    }
  }
}

private let unsupported = JSONError(reason: "the state must be decoded as a whole", offset: 0)
