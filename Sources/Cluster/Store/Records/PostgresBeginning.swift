internal import RoomCore

/// How a transaction for records begins.
struct PostgresBeginning: Sendable {
  let statements: [(statement: PostgresStatement, parameters: PostgresParameters)]
  /// The advisory lock of a tenant's turn.
  var lock: Int64?

  var isTurn: Bool { lock != nil }

  /// Frees what a transaction that has failed may still hold.
  var cleanup: PostgresStatement? { isTurn ? Self.unlock : nil }

  static let reading = Self(statements: [(begin("REPEATABLE READ READ ONLY"), PostgresParameters())])

  /// Uses indexes, because a full scan of a small table would conflict with all other transactions. Waiting for locks
  /// is limited, as their owner may hang.
  static let serializable = Self(statements: [
    (begin("SERIALIZABLE"), PostgresParameters()),
    (
      PostgresStatement(
        "limits", "SELECT set_config('enable_seqscan', 'off', true), set_config('lock_timeout', '500', true)"),
      PostgresParameters()
    ),
  ])

  /// A transaction's snapshot is taken before its first statement waits, so it would not see the last turn. Therefore
  /// the session takes the tenant's lock, and then hands it to a second transaction. The session is never outside of a
  /// transaction while it has the lock, so the server ends it if this process hangs.
  static func turn(of tenant: TenantID) -> Self {
    var hasher = StableHasher()
    hasher.combine(bytesOf: "tenant \(tenant)")
    let lock = Int64(bitPattern: hasher.finish())
    return Self(
      statements: [
        (beginTurn, PostgresParameters()), (wait, PostgresParameters([.integer(lock)])), (chain, PostgresParameters()),
      ], lock: lock)
  }

  private static func begin(_ level: String) -> PostgresStatement {
    PostgresStatement("begin", "BEGIN ISOLATION LEVEL \(level)")
  }

  private static let beginTurn = begin("REPEATABLE READ")
  /// Waits briefly, because other tenants need the connection.
  private static let wait = PostgresStatement(
    "wait", "SELECT set_config('lock_timeout', '500', true), pg_advisory_lock($1), \(indexPlans(isLocal: false))")
  private static let chain = PostgresStatement("chain", "COMMIT AND CHAIN")

  /// Moves the lock `$1` and the planner's settings from the session to the transaction, so that they end with it. It must run
  /// once before the commit, and is sent as a part of the first read.
  static let handOver = """
    SELECT concat(pg_advisory_xact_lock($1), pg_advisory_unlock($1), \(defaultPlans), \(indexPlans(isLocal: true)))
    """

  private static let unlock = PostgresStatement("unlock", "SELECT pg_advisory_unlock_all(), \(defaultPlans)")

  /// Plans use indexes and are kept: a queue's table is empty when it is analyzed, and long when it matters.
  private static func indexPlans(isLocal: Bool) -> String {
    "set_config('enable_seqscan', 'off', \(isLocal)), set_config('plan_cache_mode', 'force_generic_plan', \(isLocal))"
  }

  private static let defaultPlans =
    "set_config('enable_seqscan', 'on', false), set_config('plan_cache_mode', 'auto', false)"
}
