/// Limits for frames between processes. Larger frames cannot be written, and are refused by readers.
package enum PeerLimits {
  /// Type and body of a frame. A room's state is far smaller, and a long history is sent in parts.
  package static let maxFrameBytes = 16 << 20
  /// The same before the peer has authenticated.
  package static let maxHandshakeFrameBytes = 16 << 10
  /// Names of clusters, nodes, participants and operations, addresses, and messages for people.
  package static let maxNameBytes = 1024
  package static let maxFeatures = 64
  /// Items in one output, and entries of other lists.
  package static let maxItems = 1 << 16
  /// Texts in one history.
  package static let maxTexts = 1 << 16
  package static let nonceBytes = 32
  package static let macBytes = 32
}

/// Why bytes are not a valid frame, or a frame cannot be encoded.
package struct PeerFrameError: Error, Equatable, CustomStringConvertible {
  package let reason: String

  package init(_ reason: String) { self.reason = reason }

  package var description: String { reason }
}
