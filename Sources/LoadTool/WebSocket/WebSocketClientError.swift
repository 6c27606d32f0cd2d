package enum WebSocketClientError: Error, Equatable, Sendable {
  /// The server's response was not 101.
  case refused(UpgradeResponse)
  case closedDuringUpgrade
}
