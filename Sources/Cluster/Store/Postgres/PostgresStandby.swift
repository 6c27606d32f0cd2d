internal import RoomCore

/// Keeps writes away from a server whose commits wait for a synchronous standby that is down.
///
/// A server process that waits for a standby does not notice that its connection was closed after a timeout. If each
/// new connection wrote again, they would fill the server. Cancelling the wait is no way out, because that makes the
/// commit visible although no standby has it. So a new connection only reads until nobody has waited for long. Each
/// thread then leaves at most one process behind, which ends with its locks when the standby is back.
enum PostgresStandby {
  private static let longWaits = PostgresStatement(
    "long_waits",
    """
    SELECT FROM pg_stat_activity
    WHERE wait_event = 'SyncRep' AND query_start < clock_timestamp() - $1::int8 * interval '1 millisecond' LIMIT 1
    """)

  /// Call it before each write. It costs a connection nothing once it has passed.
  static func admitWrite(on connection: PostgresConnection) throws(PostgresFailure) {
    if connection.mayWrite { return }
    // Half, because a commit's timeout also covers the statements that were sent with it.
    let limit = PostgresParameters([.integer(Int64((connection.answerTimeout / 2).clampedMillis))])
    guard try connection.run(longWaits, limit).count == 0 else {
      throw PostgresFailure(
        state: "", message: "commits wait for a synchronous standby that does not answer", isConnectionLost: false)
    }
    connection.mayWrite = true
  }
}
