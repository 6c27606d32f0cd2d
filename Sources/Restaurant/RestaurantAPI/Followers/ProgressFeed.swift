/// Which `progress` a client has been sent, and which waits for it.
///
/// Each replaces the one before, so only the last one waits for a slow client.
struct ProgressFeed {
  /// The `data` of a message.
  struct Content: Hashable {
    /// Nil: the client must ask the routes.
    let text: [UInt8]?

    /// An array would be hashed byte by byte.
    func hash(into hasher: inout Hasher) { text?.withUnsafeBytes { hasher.combine(bytes: $0) } }
  }

  /// A hash of what was sent last, which saves some kilobytes for each session.
  private var sent: Int?
  private var waiting: Content?
  /// Whether the last content had no text.
  private(set) var isUnknown = false

  mutating func append(_ content: Content) {
    isUnknown = content.text == nil
    waiting = content
  }

  /// What to send now that the socket accepts data; nil if the client has it already.
  mutating func take() -> Content? {
    guard let content = waiting.take() else { return nil }
    let hash = content.hashValue
    defer { sent = hash }
    return hash == sent ? nil : content
  }
}
