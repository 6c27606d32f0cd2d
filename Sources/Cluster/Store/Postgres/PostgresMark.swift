internal import RoomCore

/// A row that a process renews regularly, to find out after a failover how much of its work has arrived.
///
/// If the mark is there, so is everything that was confirmed before it was sent. For later writes it remembers what the
/// old server promised, and what time it was there.
struct PostgresMark: Sendable {
  let sentAt: ContinuousClock.Instant
  private let confirmedAt: ContinuousClock.Instant
  /// In microseconds since 1970, by the server's clock.
  private let writtenAt: Int64
  /// Whether commits waited for a standby.
  private let isSynchronous: Bool
  private let standbys: Int

  /// Whether commits were confirmed before a standby had them. Then those of a process that has died with the server may
  /// be lost, whatever the others find.
  var mayHaveOutrunStandby: Bool { !isSynchronous && standbys > 0 }

  // MARK: Writing

  static let now = PostgresSchema.micros("clock_timestamp()")

  private static let upsert =
    "INSERT INTO meta (key, value) VALUES ($1, \(now)::text) ON CONFLICT (key) DO UPDATE SET value = excluded.value"
  private static let touch = PostgresStatement("touch", upsert)

  /// Stores the server's time under a key.
  static func touch(_ key: String, on connection: PostgresConnection) throws(PostgresFailure) {
    _ = try connection.run(touch, PostgresParameters([.text(key)]))
  }

  private static let write = writing(
    "(current_setting('synchronous_standby_names') <> '')::int4, (SELECT count(*) FROM pg_stat_get_wal_senders())")
  /// Assumes the worst case, an asynchronous standby.
  private static let writeWithoutReplication = writing("0, 1")

  private static func writing(_ replication: String) -> (legacy: PostgresStatement, current: PostgresStatement) {
    let columns = "\(replication), (SELECT value FROM meta WHERE key = 'history')"
    return (
      PostgresStatement("mark", "\(upsert) RETURNING value::int8, \(columns), (\(FeatureLevel.query))"),
      PostgresStatement("mark", "WITH \(PostgresHeartbeats.replace(.mark)) SELECT at, \(columns) FROM new")
    )
  }

  /// - Returns: also the store's history id.
  static func write(
    key: String, on connection: PostgresConnection
  ) throws(PostgresFailure) -> (mark: PostgresMark, history: String) {
    let sentAt = connection.clock.now
    let statement = connection.server.showsReplication ? write : writeWithoutReplication
    let legacy = try connection.runLegacy(statement.legacy, [.text(key)])
    let result =
      if let legacy { legacy } else {
        try PostgresHeartbeats.run(statement.current, [.text(key)], locking: key, on: connection)
      }
    let mark = PostgresMark(
      sentAt: sentAt, confirmedAt: connection.clock.now, writtenAt: result.int64(0, 0),
      isSynchronous: result.bool(0, 1), standbys: result.int(0, 2))
    return (mark, result.string(0, 3))
  }

  /// Whether a query finds a row. It may read the processes' `marks`, with the columns `key` and `value`.
  static func exists(
    _ query: String, _ values: [RecordValue] = [], on connection: PostgresConnection
  ) throws(PostgresFailure) -> Bool {
    var marks =
      "SELECT * FROM meta WHERE key LIKE '\(CopiedSchema.markPrefix)%' AND key NOT LIKE '\(CopiedSchema.notePrefix)%'"
    if try connection.checkHeartbeatTable() {
      marks += " UNION ALL SELECT name COLLATE \"default\", at::text FROM \(PostgresHeartbeats.all(.mark)) AS current"
    }
    let statement = PostgresStatement("find_marks", "WITH marks AS (\(marks)) \(query) LIMIT 1")
    return try PostgresHeartbeats.run(statement, values, on: connection).count > 0
  }

  /// An SQL expression for an earlier time. Times have the same number of digits, so they can be compared as texts.
  static func time(_ age: Duration, before time: String = now) -> String { "(\(time) - \(age.clampedMillis)000)::text" }

  /// Deletes the marks and notes of processes that have ended.
  static func deleteOld(on connection: PostgresConnection) throws(PostgresFailure) {
    try connection.run(
      """
      DELETE FROM meta WHERE key LIKE '\(CopiedSchema.markPrefix)%' AND key <> '\(PostgresClock.key)'
        AND value < \(time(.seconds(86400)))
      """)
  }

  // MARK: During an upgrade

  /// Ends the keys of this release's marks.
  static let levelSuffix = " level \(FeatureLevel.current.rawValue)"

  /// Whether a process of another release has left a mark within this time.
  static func isAnyOfOtherRelease(within age: Duration, on connection: PostgresConnection) throws -> Bool {
    try exists("SELECT FROM marks WHERE value > \(time(age)) AND key NOT LIKE '%\(levelSuffix)'", on: connection)
  }

  // MARK: After a failover

  /// Whether any process has left a mark within this time.
  static func isAny(within age: Duration, on connection: PostgresConnection) throws(PostgresFailure) -> Bool {
    try exists("SELECT FROM marks WHERE value > \(time(age))", on: connection)
  }

  /// Whether this mark or a later one is stored.
  func isStored(key: String, on connection: PostgresConnection) throws(PostgresFailure) -> Bool {
    let values: [RecordValue] = [.text(key), .text("\(writtenAt)")]
    return try Self.exists("SELECT FROM marks WHERE key = $1 AND value >= $2", values, on: connection)
  }

  private static let replayed = PostgresStatement(
    "replayed", "SELECT \(PostgresSchema.micros("pg_last_xact_replay_timestamp()"))")

  /// Whether a server that has this mark also has a write that was confirmed after it.
  ///
  /// - Parameter write: from its beginning to its confirmation.
  func vouches(
    for write: ClosedRange<ContinuousClock.Instant>, on connection: PostgresConnection
  ) throws(PostgresFailure) -> Bool {
    // This server was the only standby, and the write has waited for it.
    if isSynchronous, standbys <= 1 { return true }
    // The time of the last commit that this server has replayed, by the old server's clock.
    guard let replayedAt = try connection.run(Self.replayed).optional(0, 0) else { return false }
    let reach = Duration.microseconds(replayedAt - writtenAt)
    // No commit of the old server is that much later than the mark: this one has recovered from a crash since.
    guard reach < connection.answerTimeout else { return false }
    // One of several standbys has the write. It is taken to be this one, unless it ends before the write began.
    return reach >= (isSynchronous ? write.lowerBound - confirmedAt : write.upperBound - sentAt)
  }
}
