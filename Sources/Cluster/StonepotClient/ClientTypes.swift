@_exported public import StonepotRules

/// Settings of a `RoomClient`.
///
///     ClientOptions(token: { try await backend.roomToken() })
public struct ClientOptions: Sendable {
  /// Is asked for a room token before each connection. If it throws or takes 15 s, the client tries again later.
  public var token: (@Sendable () async throws -> String)?
  /// Certificates in PEM format, which are trusted instead of the system's.
  public var trustedRoots: String?
  /// Whether the server sends the state with each event. Otherwise the client applies a `Room`'s events itself.
  public var fullState: Bool
  /// Sent with each command. An order needs it for `join`.
  public var participantName: String?
  /// The server's `--max-message-bytes`. A larger command is rejected without being sent.
  public var maxMessageBytes: Int

  public init(
    token: (@Sendable () async throws -> String)? = nil, trustedRoots: String? = nil, fullState: Bool = false,
    participantName: String? = nil, maxMessageBytes: Int = 64 << 10
  ) {
    (self.token, self.trustedRoots, self.fullState) = (token, trustedRoots, fullState)
    (self.participantName, self.maxMessageBytes) = (participantName, maxMessageBytes)
  }
}

/// The state of a client's connection. `refused` and `closed` are final.
public enum ClientStatus: Equatable, Sendable {
  case connecting
  case online
  /// The client will reconnect. The reason is for a log.
  case offline(reason: String)
  case refused(Rejection)
  case closed
}

/// A command may or may not have been applied, and the client has stopped sending it. Read the state to decide.
public struct OutcomeUnknown: Error, Equatable {
  /// The server's last error code, or `cancelled` or `closed`.
  public let code: String
  public let message: String

  init(_ cause: Rejection) { (code, message) = (cause.code, cause.message) }
}
