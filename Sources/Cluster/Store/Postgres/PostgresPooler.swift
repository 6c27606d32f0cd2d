/// Detects a pooler that switches the server session for each transaction.
///
/// Session settings and prepared statements would then be shared with other clients. A pooler that keeps one session
/// per connection works.
enum PostgresPooler {
  /// - Throws: `.refused` if sessions are switched.
  static func check(_ connection: PostgresConnection, _ settings: PostgresConfiguration) throws(StoreError) {
    do {
      let own = try session(of: connection)
      // With a direct connection, both numbers are the same.
      guard own != connection.process else { return }
      // A transaction on another connection occupies a session. If sessions are switched, it takes this connection's.
      let other = try PostgresConnection(settings)
      let isLent = try other.transaction {
        try session(of: other) == own || session(of: connection) != own
      }
      guard isLent else { return }
    } catch {
      let problem = StoreError(postgres: error)
      // PgBouncer's error in statement mode.
      guard problem.message.contains("statement pooling") else { throw problem }
    }
    throw .refused(
      """
      there is a pooler before the database that gives each transaction another session, so that settings do not stay: \
      have it pool sessions (pool_mode = session in PgBouncer), or connect to the server itself
      """)
  }

  private static func session(of connection: PostgresConnection) throws -> Int32? {
    let result = try connection.run("SELECT pg_backend_pid()")
    return Int32(result.string(0, 0))
  }
}
