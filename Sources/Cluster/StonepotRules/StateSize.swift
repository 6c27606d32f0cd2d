import Foundation
import JSONText

/// The size of a state's JSON, which proves that the state can be stored and read.
///
/// A large property that a command has left alone was checked before. It is recognized by its bits: while the previous
/// state exists, a changed array, dictionary or string has another buffer. The round trip writes `0` in its place, and
/// hands the value itself to the room's `init(from:)`.
struct StateSize {
  private static let largeBytes = 1024

  private(set) var totalBytes: Int
  /// The sizes of the large top-level properties, by their keys.
  private var large: [String: Int]

  /// - Throws: if the state cannot be stored.
  init<Rules: Room>(of room: Rules, after previous: Rules, ofSize known: StateSize?) throws {
    // Unusual coding fails without the large properties, so only the whole round trip may refuse.
    if let known, !known.large.isEmpty, let size = try? known.updated(from: previous, to: room) {
      self = size
    } else {
      try self.init(json: RoomJSON.roundTrip(room).json)
    }
  }

  private init(json: [UInt8]) throws {
    totalBytes = json.count
    large = json.count < Self.largeBytes ? [:] : try RoomJSON.fields(of: json).mapValues(\.count)
    large = large.filter { $0.value >= Self.largeBytes }
  }

  private func updated<Rules: Room>(from previous: Rules, to room: Rules) throws -> StateSize {
    var (old, unchanged) = ([String: Any](), [String: Any]())
    _ = try RoomJSON.encode(
      PartialEncoding(room: previous) { key, value in
        if large[key] != nil { old[key] = value }
        return large[key] != nil
      })
    let json = try RoomJSON.encode(
      PartialEncoding(room: room) { key, value in
        unchanged[key] = Self.isIdentical(value, to: old[key]) ? value : nil
        return unchanged[key] != nil
      })
    try RoomJSON.checkDepth(of: json)
    _ = try RoomJSON.decoder.decode(PartialDecoding<Rules>.self, from: Data(json), configuration: unchanged)
    var size = try StateSize(json: json)
    for (key, bytes) in large where unchanged[key] != nil {
      size.large[key] = bytes
      size.totalBytes += bytes - "0".utf8.count
    }
    return size
  }

  private static func isIdentical<Value: Encodable>(_ value: Value, to other: Any?) -> Bool {
    guard !(Value.self is AnyClass), let other, type(of: other) == Value.self, let other = other as? Value else {
      return false
    }
    return withUnsafeBytes(of: value) { bits in withUnsafeBytes(of: other) { bits.elementsEqual($0) } }
  }
}
