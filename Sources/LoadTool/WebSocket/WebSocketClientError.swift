package enum WebSocketClientError: Error, Equatable, Sendable, CustomStringConvertible {
  /// The server's response was not 101.
  case refused(UpgradeResponse)
  case closedDuringUpgrade

  package var description: String {
    switch self {
    case .refused(let response):
      "refused: " + WebResponse(status: response.status, body: Array(response.body.utf8)).inShort
    case .closedDuringUpgrade: "the connection was closed before the upgrade"
    }
  }
}
