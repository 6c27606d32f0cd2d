/// The limits for clients that a drill's load exceeds, by the server's options.
enum RateLimit: String {
  case connections = "--address-limits"
  case rooms = "--address-rooms"
  case messages = "--message-rate"
  case requests = "--key-rate"

  /// - Parameter hasOperation: whether the error names one. The gateway drops messages before it reads them.
  init?(errorCode code: String, hasOperation: Bool) {
    guard code == "rate_limited" else { return nil }
    self = hasOperation ? .rooms : .messages
  }

  init?(upgradeError error: any Error) {
    guard case WebSocketClientError.refused(let response) = error, response.status == 429 else { return nil }
    self = .connections
  }

  static func remedy(for options: [String]) -> String {
    "start the servers with " + options.map { "\($0) off" }.joined(separator: " ")
  }
}
