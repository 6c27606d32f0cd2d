internal import Logging
internal import RoomCore

/// Opens the database and checks that it is the right one.
enum PostgresDatabase {
  /// What the database reports about itself.
  struct Greeting {
    let identity: StoreIdentity
    let timeline: PostgresTimeline
    /// Identifies the server and the table `meta`. Copies of the files keep both; a loaded dump has another table.
    let origin: String
    /// The values stored at the last check of the history. Earlier versions stored no origin.
    let noted: (timeline: Int64, origin: String?)
    let featureLevel: Int

    /// Whether the history was checked on this server.
    var isNoted: Bool { noted.timeline == timeline.number && (noted.origin ?? origin) == origin }
  }

  typealias Opened = (connection: PostgresConnection, greeting: Greeting)

  /// A connection that waits for the disk at each commit, to the configured database.
  ///
  /// - Parameter isFirst: also checks for a pooler and, depending on the settings, creates or upgrades the schema.
  static func connect(
    _ settings: PostgresConfiguration, host: PostgresConnector.Host? = nil, isFirst: Bool = false
  ) throws(StoreError) -> Opened {
    do {
      let connection = try PostgresConnection(settings, host: host)
      try setUp(connection, settings)
      if isFirst { try PostgresPooler.check(connection, settings) }
      connection.server = try PostgresServerInfo(connection)
      if isFirst, let limitation = connection.server.limitation(cluster: settings.cluster) {
        settings.logger?.warning("\(limitation)")
      }
      if isFirst, settings.migrates { try migrate(connection, settings) }
      let greeting = try greeting(connection, settings)
      connection.timeline = greeting.timeline
      connection.usesHeartbeatTable = greeting.featureLevel >= FeatureLevel.heartbeatTable.rawValue
      return (connection, greeting)
    } catch {
      throw StoreError(postgres: error)
    }
  }

  /// Gives a session the settings for commits.
  static func setUp(_ connection: PostgresConnection, _ settings: PostgresConfiguration) throws {
    // A claim must see the commits that it waited for, so it needs a new snapshot per statement. Plans are made once
    // and must use the indexes, because tables that are empty then will grow. The server does not notice that a connection
    // was closed, so it needs a timeout of its own; that does not apply to a commit's wait for a standby.
    let result = try connection.run(
      """
      \(PostgresDeadSessions.timeouts(settings));
      SET search_path = \(PostgresSchema.name);
      SET synchronous_commit = on;
      SET default_transaction_isolation = 'read committed';
      SET plan_cache_mode = force_generic_plan;
      SET enable_seqscan = off;
      SET jit = off;
      SET statement_timeout = \((settings.answerTimeout * 2).clampedMillis);
      SET idle_in_transaction_session_timeout = \(settings.answerTimeout.clampedMillis);
      SET lock_timeout = \(settings.lockTimeout.clampedMillis);
      SELECT pg_is_in_recovery()::int
      """)
    guard result.asText(0) == "0" else {
      // It may be promoted later, or still be starting.
      throw StoreError.unavailable(
        "the server is a hot standby, which takes no writes and may lag behind; name the primary, or promote it")
    }
  }

  // MARK: Schema

  private static func migrate(_ connection: PostgresConnection, _ settings: PostgresConfiguration) throws {
    let migrator = PostgresMigrator(connection, settings)
    guard try migrator.isDue else { return }
    try migrator.run()
    try setUp(connection, settings)
  }

  static func hasStore(_ connection: PostgresConnection) throws -> Bool {
    try connection.run("SELECT to_regclass('\(PostgresSchema.name).meta')").asText(0) != nil
  }

  /// Runs in the transaction of the first migration.
  static func prepareNewStore(_ connection: PostgresConnection) throws {
    try checkEncoding(connection)
    try setMeta("timeline", "\(connection.server.timeline ?? 0)", on: connection)
    try setMeta("origin", try origin(connection) ?? "", on: connection)
  }

  static func greeting(_ connection: PostgresConnection, _ settings: PostgresConfiguration) throws -> Greeting {
    guard let origin = try origin(connection) else { throw StoreError.refused("the database has no Stonepot store") }
    // One statement, because another connection may start a history at any time.
    let result = try connection.run(
      """
      SELECT key, value FROM meta
      WHERE key IN ('schema_version', 'feature_level', 'cluster', 'slots', 'history', 'timeline', 'origin')
      """)
    let values = result.rows.reduce(into: [String: String]()) { $0[result.string($1, 0)] = result.string($1, 1) }
    let label = label(connection, settings, values: values)
    let noted = (Int64(try label.number("timeline")), values["origin"])
    let timeline = PostgresTimeline(system: connection.server.system, number: connection.server.timeline ?? noted.0)
    return try Greeting(
      identity: label.identity(), timeline: timeline, origin: origin, noted: noted,
      featureLevel: label.number("feature_level"))
  }

  /// Only for new stores: an existing one has already refused what it cannot encode.
  private static func checkEncoding(_ connection: PostgresConnection) throws {
    let encoding = try connection.run("SHOW server_encoding").asText(0) ?? ""
    guard encoding == "UTF8" else {
      throw StoreError.refused(
        """
        the database has the encoding \(encoding), which cannot hold all that people write; make one that can: \
        CREATE DATABASE name OWNER role ENCODING 'UTF8' LOCALE 'C' TEMPLATE template0
        """)
    }
  }

  /// - Parameter values: the rows of `meta`, if they have been read.
  static func label(
    _ connection: PostgresConnection, _ settings: PostgresConfiguration, values: [String: String]? = nil
  ) -> StoreLabel {
    StoreLabel(
      place: "the store", cluster: settings.cluster, history: settings.history, steps: settings.migrations,
      records: settings.records,
      execute: { _ = try connection.run($0) },
      read: { key in if let values { values["\(key)"] } else { try meta(key, on: connection) } },
      write: { try setMeta($0, $1, on: connection) })
  }

  // MARK: History

  /// Stores that this timeline was checked, and starts a new history if commits are missing.
  ///
  /// If several nodes find that, the first one's history is used by all.
  ///
  /// - Parameter history: the new one; nil if nothing is missing.
  /// - Returns: the store's identity from now on.
  static func note(
    _ greeting: Greeting, rewoundTo history: String?, on connection: PostgresConnection
  ) throws -> StoreIdentity {
    try PostgresStandby.admitWrite(on: connection)
    // In one round trip: on a slow connection the lock would outlast the other processes' timeout.
    let known = greeting.identity
    let result = try connection.run(together: [
      (lockSchema, []), (setMeta, [.text("timeline"), .text("\(greeting.timeline.number)")]),
      (setMeta, [.text("origin"), .text(greeting.origin)]),
      (replaceHistory, [.text(known.history), .text(history ?? known.history)]),
    ])
    return StoreIdentity(cluster: known.cluster, history: result.asText(0) ?? known.history)
  }

  private static let lockSchema = PostgresStatement(
    "lock_schema", "SELECT pg_advisory_xact_lock(\(PostgresSchema.lock))")
  private static let replaceHistory = PostgresStatement(
    "replace_history",
    "UPDATE meta SET value = CASE value WHEN $1 THEN $2 ELSE value END WHERE key = 'history' RETURNING value")

  /// Whether `pg_upgrade` has made this server from the one with that origin. It needs a clean shutdown, so nothing is lost.
  /// Unlike a dump that happens to give the table the same OID, it leaves rows that are older than their table.
  static func isUpgraded(_ opened: Opened, from origin: String?) throws -> Bool {
    let (old, new) = ((origin ?? "").split(separator: "/"), opened.greeting.origin.split(separator: "/"))
    let (isOtherSystem, isSameTable) = (old.first != new.first, old.last == new.last)
    let sql = """
      SELECT FROM meta m, pg_type t WHERE m.key = 'cluster' AND t.typrelid = m.tableoid AND age(m.xmin) > age(t.xmin)
      """
    return try isOtherSystem && isSameTable && opened.connection.run(sql).count > 0
  }

  /// Nil without a store.
  private static func origin(_ connection: PostgresConnection) throws -> String? {
    let table = try connection.run("SELECT to_regclass('\(PostgresSchema.name).meta')::oid").asText(0)
    return table.map { "\(connection.server.system)/\($0)" }
  }

  // MARK: Small reads and writes

  private static func meta(_ key: StaticString, on connection: PostgresConnection) throws -> String? {
    let result = try connection.run("SELECT value FROM \(PostgresSchema.name).meta WHERE key = '\(key)'")
    return result.count == 1 ? result.asText(0) : nil
  }

  private static let setMeta = PostgresStatement(
    "set_meta", "INSERT INTO meta (key, value) VALUES ($1, $2) ON CONFLICT (key) DO UPDATE SET value = excluded.value")

  private static func setMeta(_ key: StaticString, _ value: String, on connection: PostgresConnection) throws {
    _ = try connection.run(setMeta, PostgresParameters([.text("\(key)"), .text(value)]))
  }
}

extension StoreError {
  init(postgres error: any Error) {
    switch error {
    case let error as StoreError: self = error
    case let error as PostgresFailure: self = error.storeError
    default: self = .unavailable("\(error)")
    }
  }
}
