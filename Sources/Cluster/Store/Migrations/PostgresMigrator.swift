internal import Foundation
internal import Logging
internal import RoomCore

/// Creates or migrates the schema while other processes use the store.
///
/// A statement that waits for a table's lock blocks all that come after it. So it waits only briefly, and tries again when
/// the lock's holders have ended. Indexes are built concurrently, and rows are changed in batches. Progress is committed
/// with each step and batch, so any process continues where another was stopped.
struct PostgresMigrator {
  /// How far the next migration has come.
  private struct Progress {
    var step = 0
    /// The last key that a backfill has visited, as an SQL literal.
    var cursor: String?
  }

  /// Not `PostgresSchema.lock`, which running processes need after a failover.
  private static let lockKey = PostgresSchema.lock + 1
  /// The longest time for which a migration blocks other statements.
  private static let lockTimeout = Duration.milliseconds(100)
  private static let pollSeconds = 0.1
  private static let logInterval = Duration.seconds(5)

  private let connection: PostgresConnection
  private let settings: PostgresConfiguration
  private let label: StoreLabel

  init(_ connection: PostgresConnection, _ settings: PostgresConfiguration) {
    self.connection = connection
    self.settings = settings
    label = PostgresDatabase.label(connection, settings)
  }

  var isDue: Bool {
    get throws {
      try !PostgresDatabase.hasStore(connection) || label.number("schema_version") != settings.migrations.last?.number
        || label.nextRecordMigration() != nil || !PostgresHeartbeats.exists(on: connection)
    }
  }

  /// Resets the session's settings. After an error the connection must be closed, which releases the lock.
  func run() throws {
    try PostgresStandby.admitWrite(on: connection)
    // Keepalives notice a dead server. From version 14 on, the server notices a process that has ended or hangs.
    connection.answerTimeout = .seconds(7 * 86400)
    try connection.run(
      """
      SET statement_timeout = 0; SET lock_timeout = 0;
      SELECT set_config(name, '1s', false) FROM pg_settings WHERE name = 'client_connection_check_interval'
      """)
    try lock()
    let isInUse = try PostgresDatabase.hasStore(connection) && label.number("records_version") > 0
    while try connection.transaction("BEGIN", { try migrateAtomically(includingRecords: !isInUse) }) {}
    while let migration = try label.nextRecordMigration() { try run(migration) }
    try connection.run("SELECT pg_advisory_unlock(\(Self.lockKey)); RESET ALL")
    connection.answerTimeout = settings.answerTimeout
  }

  /// Polls, because a concurrent index build would wait for a statement that waits for this lock.
  private func lock() throws {
    var tries = 0
    while try connection.run("SELECT pg_try_advisory_lock(\(Self.lockKey))::int").asText(0) != "1" {
      tries += 1
      if tries == 30 { settings.logger?.notice("waiting for another process to migrate the store") }
      Thread.sleep(forTimeInterval: Self.pollSeconds)
    }
  }

  /// Runs the next migration whole, in the caller's transaction.
  ///
  /// - Returns: false if there is none.
  private func migrateAtomically(includingRecords: Bool) throws -> Bool {
    try connection.run("SELECT pg_advisory_xact_lock(\(PostgresSchema.lock))")
    // Even with IF NOT EXISTS it takes the right to create schemas.
    if try connection.run("SELECT to_regnamespace('\(PostgresSchema.name)')").asText(0) == nil {
      try connection.run("CREATE SCHEMA \(PostgresSchema.name)")
    }
    try connection.run(PostgresSchema.meta)
    if try label.migrateRooms(begin: { try PostgresDatabase.prepareNewStore(connection) }) { return true }
    if try !PostgresHeartbeats.exists(on: connection) { try connection.run(PostgresHeartbeats.create) }
    guard includingRecords, let next = try label.nextRecordMigration() else { return false }
    try connection.run(next.sql + next.postgres)
    try label.markApplied(next)
    return true
  }

  // MARK: Steps

  private func run(_ migration: RecordMigration) throws {
    let start = try storedProgress()
    for (index, step) in migration.steps.enumerated().dropFirst(start.step) {
      settings.logger?.notice("migration \(migration.number) of \(settings.records.count): \(step)")
      switch step {
      case .sql(let sql): try run(sql, reaching: Progress(step: index + 1))
      case .backfill(let backfill): try run(backfill, from: index == start.step ? start : Progress(step: index))
      }
    }
    try connection.transaction {
      try label.markApplied(migration)
      try connection.run("DELETE FROM meta WHERE key = '\(StoreLabel.progressKey)'")
    }
  }

  private func run(_ sql: String, reaching progress: Progress) throws {
    if let match = sql.prefixMatch(of: /(CREATE (?:UNIQUE )?INDEX) (\w+)/) {
      // An interrupted build leaves an invalid index behind.
      if try connection.run("SELECT FROM pg_index WHERE indexrelid = to_regclass('\(match.2)') AND NOT indisvalid")
        .count > 0
      {
        try connection.run("DROP INDEX CONCURRENTLY \(match.2)")
      }
      try connection.run("\(match.1) CONCURRENTLY IF NOT EXISTS\(sql.dropFirst(match.1.count))")
      try save(progress)
    } else if let match = sql.wholeMatch(of: /DROP INDEX (\w+)/) {
      try connection.run("DROP INDEX CONCURRENTLY IF EXISTS \(match.1)")
      try save(progress)
    } else {
      try commit(sql, reaching: progress)
    }
  }

  private func run(_ backfill: Backfill, from start: Progress) throws {
    var (progress, rows, loggedAt) = (start, 0, connection.clock.now)
    let (key, size) = (backfill.key, settings.backfillRows)
    while true {
      let rest = backfill.condition + (progress.cursor.map { " AND \(key) > \($0)" } ?? "")
      let batch = try connection.run(
        """
        SELECT quote_literal(max(\(key))), count(*)
        FROM (SELECT \(key) FROM \(backfill.table) WHERE \(rest) ORDER BY \(key) LIMIT \(size)) AS batch
        """)
      guard let last = batch.asText(0), let count = batch.asText(1).flatMap({ Int($0) }) else { return }
      progress.cursor = last
      try commit(backfill.update("\(rest) AND \(key) <= \(last)"), reaching: progress)
      // Running processes keep adding rows, so an empty batch may never come.
      if count < size { return }
      rows += count
      if connection.clock.now - loggedAt >= Self.logInterval {
        settings.logger?.notice("backfilled \(rows) rows of \(backfill.table)")
        loggedAt = connection.clock.now
      }
    }
  }

  // MARK: Locks

  /// Retries until the statement has got its locks.
  private func commit(_ sql: String, reaching progress: Progress) throws {
    while true {
      if let table = sql.prefixMatch(of: /ALTER TABLE (\w+)/)?.1 { try waitForHolders(of: table) }
      do {
        return try connection.transaction("BEGIN; SET LOCAL lock_timeout = \(Self.lockTimeout.clampedMillis)") {
          try save(progress)
          try connection.run(sql)
        }
      } catch let failure as PostgresFailure where failure.isLockTimeout || failure.isConflict {
        Thread.sleep(forTimeInterval: 5 * Self.pollSeconds)
      }
    }
  }

  /// Waits for the transactions that use a table now, such as a backup's, without queueing for its lock.
  private func waitForHolders(of table: Substring) throws {
    var holders = try holders(of: table)
    var tries = 0
    while !holders.isEmpty {
      tries += 1
      if tries == 10 {
        settings.logger?.notice(
          "the migration waits for long transactions, such as a backup; other statements are not blocked",
          metadata: ["table": "\(table)", "pids": "\(holders.values.sorted().joined(separator: ","))"])
      }
      Thread.sleep(forTimeInterval: Self.pollSeconds)
      holders = try self.holders(of: table).filter { holders[$0.key] != nil }
    }
  }

  /// The process id of each transaction.
  private func holders(of table: Substring) throws -> [String: String] {
    let result = try connection.run(
      """
      SELECT virtualtransaction, max(coalesce(pid, 0)) FROM pg_locks WHERE granted AND relation = '\(table)'::regclass
        AND database = (SELECT oid FROM pg_database WHERE datname = current_database()) GROUP BY 1
      """)
    return result.rows.reduce(into: [:]) { $0[result.string($1, 0)] = result.string($1, 1) }
  }

  // MARK: Progress

  private func storedProgress() throws -> Progress {
    let parts = try label.read(StoreLabel.progressKey)?.split(separator: " ", maxSplits: 1) ?? []
    return Progress(step: parts.first.flatMap { Int($0) } ?? 0, cursor: parts.dropFirst().first.map(String.init))
  }

  private func save(_ progress: Progress) throws {
    try label.write(StoreLabel.progressKey, "\(progress.step) \(progress.cursor ?? "")")
  }
}
