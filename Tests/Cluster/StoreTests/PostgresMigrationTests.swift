import Foundation
import StoreTesting
import TestSupport
import Testing

@testable import Store

@Suite("Migrating a PostgreSQL store that is in use", .timeLimit(.minutes(10)))
struct PostgresMigrationTests {
  private static let first = RecordMigration(
    number: 1, sql: "CREATE TABLE counts AS SELECT id, 0 AS visits FROM generate_series(1, 10) AS id;")

  private let database: TestDatabase

  init() async throws {
    database = try await TestDatabase(on: .shared())
    try await migrate(nil)
  }

  private func migrate(_ steps: [RecordMigration.Step]?) async throws {
    var configuration = PostgresConfiguration.patient(database.url)
    configuration.records = [Self.first] + (steps.map { [RecordMigration(number: 2, sql: "", online: $0)] } ?? [])
    configuration.backfillRows = 3
    try await PostgresStore.open(configuration).close()
  }

  @discardableResult
  private func query(_ sql: String) throws -> [String] { try RawPostgres(database.url).query(sql) }

  @Test func aBackfillAndAnIndexContinueWhereTheyFailed() async throws {
    let steps: [RecordMigration.Step] = [
      .sql("ALTER TABLE counts ADD COLUMN note text"),
      .backfill(Backfill("counts", by: "id") { "UPDATE counts SET visits = visits + 1 WHERE \($0)" }),
      .sql("CREATE UNIQUE INDEX counts_by_id ON counts (id)"),
    ]
    try query("INSERT INTO counts VALUES (10, 0); ALTER TABLE counts ADD CONSTRAINT stop CHECK (id <> 8 OR visits = 0)")
    await #expect(throws: StoreError.self) { try await migrate(steps) }
    #expect(try query("SELECT sum(visits) FROM counts") == ["6"])
    try query("ALTER TABLE counts DROP CONSTRAINT stop")
    await #expect(throws: StoreError.self) { try await migrate(steps) }
    try query("DELETE FROM counts WHERE id = 10")
    try await migrate(steps)
    #expect(try query("SELECT DISTINCT visits FROM counts") == ["1"])
    #expect(try query("SELECT indisvalid FROM pg_index WHERE indrelid = 'counts'::regclass") == ["t"])
    #expect(try query("SELECT value FROM meta WHERE key IN ('records_version', 'migration_progress')") == ["2"])
  }

  @Test func processesWaitForABackupWithoutBlockingItsTable() async throws {
    let backup = try RawPostgres(database.url)
    try backup.query("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM counts")
    let steps = [
      RecordMigration.Step.sql("ALTER TABLE counts ADD COLUMN note text; CREATE INDEX by_note ON counts (note)")
    ]
    async let one: Void = migrate(steps)
    async let other: Void = migrate(steps)
    try await eventually("both to wait") {
      try query(
        """
        SELECT count(*) FROM pg_stat_activity WHERE datname = current_database()
          AND query ~ '^SELECT (virtualtransaction|pg_try_advisory_lock)'
        """) == ["2"]
    }
    try query("BEGIN; LOCK counts IN ROW EXCLUSIVE MODE NOWAIT; COMMIT")
    try backup.query("COMMIT")
    _ = try await (one, other)
    #expect(try query("SELECT count(note) FROM counts") == ["0"])
  }
}
