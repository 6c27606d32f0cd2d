internal import Foundation

extension PostgresStore {
  /// Whether connecting fails for a permanent reason: a wrong password, an unknown role or database, a bad certificate,
  /// an invalid address. Other failures may be temporary.
  public static func isRefusedForGood(_ configuration: PostgresConfiguration) async -> Bool {
    await withUnsafeContinuation { continuation in
      Thread.detachNewThread {
        do throws(PostgresFailure) {
          _ = try PostgresConnection(configuration)
          continuation.resume(returning: false)
        } catch {
          continuation.resume(returning: error.isRefusedForGood)
        }
      }
    }
  }
}

/// About a failure to connect.
extension PostgresFailure {
  /// Class 28 is for authentication, 3D for the database. libpq's own messages are in English, because the program sets
  /// no locale.
  var isRefusedForGood: Bool {
    state.hasPrefix("28") || state == "3D000"
      || message.contains(#/no password supplied|certificate|does not support SSL|invalid /#)
  }

  /// Also if the server is full, or the database is closed to this role or to all. Not if the server is down, starting or
  /// a standby, as in a failover. PgBouncer has one code for everything.
  var isRefusedLogin: Bool {
    isRefusedForGood || ["53300", "42501", "55000"].contains(state)
      || state == "08P01" && message.contains(#/authentication failed|no such (user|database)|no more connections/#)
  }
}
