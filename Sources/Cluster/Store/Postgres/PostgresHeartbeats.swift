internal import RoomCore

/// The table for all rows that are rewritten regularly: docs/decisions/postgresql.md.
///
/// While anybody holds a snapshot, PostgreSQL keeps the old versions of a row, and each lookup of its key visits them all.
/// Here the time of writing is part of the key. So the live version comes last, and a backward index scan finds it first.
enum PostgresHeartbeats {
  enum Kind: String {
    /// Named by a node's id.
    case node
    /// Only inserted, whenever `nodes` changes.
    case change
    /// A `PostgresMark`.
    case mark
    /// `ProcessStats`, by the process's name.
    case stats
    /// When any process has last done something.
    case note
  }

  /// The predicate of the index by time. Its second half keeps the planner from using it for lookups by name.
  static let isNodeByTime = "kind = '\(Kind.node)' AND at > 0"

  /// No step of the schema, because 0.5.0 would refuse that. Truncation takes a lock that cancels queries on standbys.
  static let create = """
    CREATE TABLE heartbeats (
      kind text COLLATE "C",
      name text COLLATE "C",
      at int8,
      value text,
      PRIMARY KEY (kind, name, at)
    ) WITH (vacuum_truncate = false);
    CREATE INDEX heartbeats_by_time ON heartbeats (at) WHERE \(isNodeByTime)
    """

  static func exists(on connection: PostgresConnection) throws(PostgresFailure) -> Bool {
    try connection.run("SELECT to_regclass('heartbeats')").asText(0) != nil
  }

  /// The value of `at`: microseconds since 1970.
  static let now = PostgresSchema.micros("statement_timestamp()")
  /// Longer than anybody holds a snapshot: once a row is deleted, scans no longer stop before its old versions.
  static let retention = Duration.seconds(7 * 86400)

  static func ago(_ age: Duration) -> String { "(\(now) - \(age.clampedMillis)000)" }

  // MARK: Reading

  /// A subquery for one row.
  static func latest(_ columns: String = "at", of kind: Kind, named name: String) -> String {
    "(SELECT \(columns) FROM heartbeats WHERE kind = '\(kind)' AND name = \(name) ORDER BY at DESC LIMIT 1)"
  }

  /// A subquery for all rows of a kind, which skips from name to name.
  static func all(_ kind: Kind) -> String {
    let rows = "SELECT ctid AS id, name, at, value FROM heartbeats WHERE kind = '\(kind)'"
    let last = "ORDER BY name DESC, at DESC LIMIT 1"
    return """
      (WITH RECURSIVE found AS (
        (\(rows) \(last)) UNION ALL SELECT next.* FROM found, LATERAL (\(rows) AND name < found.name \(last)) AS next
      ) SELECT * FROM found)
      """
  }

  /// With few live rows among many old ones, the planner would scan and sort them all.
  private static let indexPlans = """
    set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
    set_config('enable_sort', 'off', true), set_config('plan_cache_mode', 'force_generic_plan', true)
    """
  private static let useIndexes = PostgresStatement("use_indexes", "SELECT \(indexPlans)")
  private static let lock = PostgresStatement(
    "lock_heartbeat", "SELECT \(indexPlans), pg_advisory_xact_lock(\(PostgresSchema.lock), hashtext($1))")

  /// Runs a statement that uses the table.
  ///
  /// - Parameter name: of the row that it writes. The key does not keep concurrent writers from making two.
  @discardableResult
  static func run(
    _ statement: PostgresStatement, _ values: [RecordValue] = [], locking name: String? = nil,
    on connection: PostgresConnection
  ) throws(PostgresFailure) -> PostgresResult {
    let first = name.map { (lock, [RecordValue.text($0)]) } ?? (useIndexes, [])
    return try connection.run(together: [first, (statement, values)])
  }

  // MARK: Writing

  /// Common table expressions that replace the row named `$1`. `old` and `new` have its times.
  static func replace(_ kind: Kind, value: String = "NULL") -> String {
    """
    old AS (DELETE FROM heartbeats WHERE ctid = \(latest("ctid", of: kind, named: "$1")) RETURNING at),
    new AS (INSERT INTO heartbeats VALUES ('\(kind)', $1, \(PostgresMark.now), \(value)) RETURNING at)
    """
  }

  private static let writeNote = PostgresStatement("write_note", "WITH \(replace(.note)) SELECT")

  static func touch(note name: String, on connection: PostgresConnection) throws(PostgresFailure) {
    try run(writeNote, [.text(name)], locking: name, on: connection)
  }

  private static let deleteNote = PostgresStatement(
    "delete_note", "DELETE FROM heartbeats WHERE ctid = \(latest("ctid", of: .note, named: "$1"))")

  static func delete(note name: String, on connection: PostgresConnection) throws(PostgresFailure) {
    try run(deleteNote, [.text(name)], locking: name, on: connection)
  }

  private static let deleteOld = PostgresStatement(
    "delete_old",
    """
    WITH changes AS (DELETE FROM heartbeats WHERE kind = '\(Kind.change)' AND name = '' AND at < \(ago(retention)))
    DELETE FROM heartbeats WHERE ctid = ANY (ARRAY(
      SELECT id FROM (\(all(.mark)) UNION ALL \(all(.stats))) AS rows WHERE at < \(ago(retention))))
    """)

  /// Deletes what ended processes have left, except for nodes' heartbeats.
  static func deleteOld(on connection: PostgresConnection) throws(PostgresFailure) {
    if try connection.checkHeartbeatTable() { try run(deleteOld, on: connection) }
  }
}

extension PostgresConnection {
  /// Runs a statement in the format of 0.5.0. Its last column must be the feature level, so that no connection reads or
  /// writes only that format once another has switched.
  ///
  /// - Returns: nil if the caller must use `PostgresHeartbeats` instead.
  func runLegacy(_ statement: PostgresStatement, _ values: [RecordValue] = []) throws(PostgresFailure)
    -> PostgresResult?
  {
    if usesHeartbeatTable { return nil }
    let result = try run(statement, PostgresParameters(values))
    usesHeartbeatTable = result.count > 0 && result.int(0, result.columns - 1) >= FeatureLevel.heartbeatTable.rawValue
    return usesHeartbeatTable ? nil : result
  }

  private static let level = PostgresStatement("level", FeatureLevel.query)

  /// Updates and returns `usesHeartbeatTable`.
  func checkHeartbeatTable() throws(PostgresFailure) -> Bool { try runLegacy(Self.level) == nil }
}
