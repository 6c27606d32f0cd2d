package import RoomCore

/// A record that counts its changes.
package protocol Versioned {
  var updatedAt: Timestamp { get set }
  /// From 1.
  var version: Int64 { get set }
}

extension Versioned {
  package mutating func touch(at now: Timestamp) {
    updatedAt = max(updatedAt, now)
    version += 1
  }
}
