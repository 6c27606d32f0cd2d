internal import RoomCore

/// Makes the server end the sessions of a process that has vanished, which would keep their connections and locks for hours.
///
/// Keepalives find a peer that is gone. Behind a pooler or proxy the peer is still there, so silent sessions time out as
/// well, and live processes ping theirs. No timeout covers a session that waits for the rest of a pipeline, or one that was
/// cut off before it got its settings. Other processes end those.
enum PostgresDeadSessions {
  /// A statement that leaves out what the URL has set, and what the server does not know: before version 14 there is no
  /// `idle_session_timeout`.
  static func timeouts(_ settings: PostgresConfiguration) -> String {
    """
    SELECT set_config(name, value::text, false) FROM pg_settings JOIN (VALUES
      ('tcp_keepalives_idle', 5), ('tcp_keepalives_interval', 2), ('tcp_keepalives_count', 3),
      ('tcp_user_timeout', 11000), ('idle_session_timeout', \(settings.idleTimeout.clampedMillis))
    ) AS wanted(name, value) USING (name) WHERE source <> 'client'
    """
  }

  private static let stalled = PostgresStatement(
    "end_stalled",
    """
    SELECT pg_terminate_backend(pid) FROM pg_stat_activity
    WHERE datname = current_database() AND usename = session_user AND application_name = current_setting('application_name')
      AND wait_event = 'ClientRead' AND (state = 'active' OR query = '') AND query !~* '^\\s*copy'
      AND state_change < clock_timestamp() - $1::int8 * interval '1 millisecond'
    """)

  /// Only of this role, database and application.
  static func endStalled(on connection: PostgresConnection, _ settings: PostgresConfiguration) throws(PostgresFailure) {
    _ = try connection.run(stalled, PostgresParameters([.integer(settings.idleTimeout.clampedMillis)]))
  }
}
