package enum WebSocketClientError: Error, Equatable, Sendable {
  /// The server's response was not 101.
  case refused(UpgradeResponse)
  case closedDuringUpgrade
  case notConnected
  case timedOut
  /// More messages are waiting than `inboxLimit` allows, because the test did not read them.
  case inboxFull
}
