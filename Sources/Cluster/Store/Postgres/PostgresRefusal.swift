internal import CPostgres
internal import Foundation

extension PostgresStore {
  /// Whether connecting fails for a permanent reason: a wrong password, an unknown role or database, a bad certificate,
  /// an invalid address. Other failures may be temporary.
  public static func isRefusedForGood(_ configuration: PostgresConfiguration) async -> Bool {
    await withUnsafeContinuation { continuation in
      Thread.detachNewThread { continuation.resume(returning: PostgresRefusal.isForGood(configuration)) }
    }
  }
}

/// Connects once more with error codes in the messages. libpq does not report them otherwise before a connection
/// exists.
private enum PostgresRefusal {
  static func isForGood(_ configuration: PostgresConfiguration) -> Bool {
    guard let connection = PQconnectStart(configuration.url) else { return false }
    defer { PQfinish(connection) }
    PQsetErrorVerbosity(connection, PQERRORS_VERBOSE)
    let clock = ContinuousClock()
    let deadline = clock.now + configuration.connectTimeout
    // The initial state: https://www.postgresql.org/docs/current/libpq-connect.html#LIBPQ-PQCONNECTSTARTPARAMS
    var state = PGRES_POLLING_WRITING
    while PQstatus(connection) != CONNECTION_BAD, state == PGRES_POLLING_READING || state == PGRES_POLLING_WRITING,
      clock.now < deadline
    {
      let events = state == PGRES_POLLING_READING ? POLLIN : POLLOUT
      var poller = pollfd(fd: PQsocket(connection), events: Int16(events), revents: 0)
      if poll(&poller, 1, 100) > 0 { state = PQconnectPoll(connection) }
    }
    guard PQstatus(connection) == CONNECTION_BAD else { return false }
    return isForGood(String(cString: PQerrorMessage(connection)))
  }

  /// - Parameter message: contains the server's SQLSTATE. Class 28 is for authentication, 3D for the database. libpq's
  ///   own messages are in English, because the program sets no locale.
  private static func isForGood(_ message: String) -> Bool {
    message.firstMatch(
      of: #/\b(28[0-9A-Z]{3}|3D000):|no password supplied|certificate|does not support SSL|invalid /#) != nil
  }
}
