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

  private static let dueSweep = PostgresStatement(
    "due_sweep",
    """
    SELECT sweep FROM concat_ws(' ', 'sweep', session_user, current_setting('application_name')) AS sweep
    WHERE coalesce(\(PostgresHeartbeats.latest(of: .note, named: "sweep")), 0)
      NOT BETWEEN \(PostgresHeartbeats.ago(.seconds(1))) AND \(PostgresHeartbeats.now)
    """)

  private static let lockHolder = PostgresStatement(
    "end_lock_holder",
    """
    SELECT pg_terminate_backend(pid) FROM pg_locks JOIN pg_stat_activity USING (pid)
    WHERE locktype = 'advisory' AND granted AND objsubid = 1 AND ((classid::int8 << 32) | objid::int8) = $1::int8
      AND datname = current_database() AND usename = session_user AND wait_event = 'ClientRead'
      AND state_change < clock_timestamp() - $2::int8 * interval '1 millisecond'
    """)

  /// Ends the session that holds an advisory lock, if it has waited so long for its own process.
  static func endHolder(of lock: Int64, idleFor idle: Duration, on connection: PostgresConnection)
    throws(PostgresFailure)
  {
    do {
      _ = try connection.run(lockHolder, PostgresParameters([.integer(lock), .integer(idle.clampedMillis)]))
    } catch {
      // The role may lack the right. The server then ends the session itself, later.
      if error.isConnectionLost { throw error }
    }
  }

  /// Only of this role, database and application. It reads all sessions, so it is skipped if another process has just done it.
  static func endStalled(on connection: PostgresConnection, _ settings: PostgresConfiguration) throws(PostgresFailure) {
    let due = connection.usesHeartbeatTable ? try PostgresHeartbeats.run(dueSweep, on: connection) : nil
    if due?.count == 0 { return }
    _ = try connection.run(stalled, PostgresParameters([.integer(settings.idleTimeout.clampedMillis)]))
    if let due { try PostgresHeartbeats.touch(note: due.string(0, 0), on: connection) }
  }
}
