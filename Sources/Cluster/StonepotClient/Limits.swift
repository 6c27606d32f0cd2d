/// All limits and timeouts of the client. The timeouts are those of the JavaScript client.
enum Limits {
  static let maxURLBytes = 4 << 10
  static let maxTokenBytes = 8 << 10
  /// Several times the largest state of a room or an order.
  static let maxIncomingBytes = 8 << 20
  /// How much of the body of a refused upgrade is read.
  static let maxRefusalBytes = 4 << 10
  static let maxBacklogCount = 10_000
  static let maxBacklogBytes = 16 << 20
  static let maxUnreadStatuses = 16

  /// Doubles with each failed connection. The jitter takes off up to a half.
  static let firstBackoff = Duration.milliseconds(500)
  static let maxBackoff = Duration.seconds(30)
  static let maxRetryAfter = Duration.seconds(300)
  /// From asking for a token to the upgrade, and again from there to the room's first message.
  static let connectTimeout = Duration.seconds(15)
  /// After this silence a room that may be an order without participants is taken for one.
  static let emptyOrderDelay = Duration.seconds(1)
  /// The silence before a ping, without and with a command that awaits its response.
  static let idlePingDelay = Duration.seconds(25)
  static let busyPingDelay = Duration.seconds(5)
  static let pongTimeout = Duration.seconds(10)
  /// After a retryable error.
  static let retryDelay = Duration.seconds(1)
}
