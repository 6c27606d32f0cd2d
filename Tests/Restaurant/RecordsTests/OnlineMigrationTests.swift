import Logging
import RoomCore
import Store
import StoreTesting
import TestSupport
import Testing

@testable import BackOffice
@testable import RecordCore

@Suite("Upgrading a store that is in use", .timeLimit(.minutes(10)))
struct OnlineMigrationTests {
  /// Events of three tenants, the last ones without a number, and bills of which every fifth has refunded too much.
  private static let rows = """
    INSERT INTO events SELECT md5(n::text), n % 3, CASE WHEN n < 60 THEN n + 5 END, 't', n * 7 % 11, '{}'
    FROM generate_series(1, 90) n;
    INSERT INTO bills SELECT n || '''s bill', 't', 'r', 'INR/2', 'h', '{}', 'open', 0, NULL, NULL, NULL, 0, 0, 1
    FROM generate_series(1, 20) n;
    INSERT INTO ledger SELECT n || '''s bill', k, n || '/' || k, 'refund', 'person/a',
      CASE WHEN k < 3 OR n % 5 = 0 THEN 1 ELSE -2 END, 0 FROM generate_series(1, 20) n, generate_series(1, 3) k;
    """

  private static let result = """
    SELECT e::text FROM events e UNION ALL SELECT b::text FROM bills b
    UNION ALL SELECT indexdef FROM pg_indexes WHERE schemaname = 'stonepot'
    UNION ALL SELECT concat_ws(' ', table_name, ordinal_position, column_name, column_default)
    FROM information_schema.columns WHERE table_schema = 'stonepot' ORDER BY 1
    """

  @Test("migrations in small batches have the same result as in one transaction")
  func sameResult() async throws {
    var results: [[String]] = []
    for isOnline in [false, true] {
      let database = try await TestDatabase(on: .shared())
      var configuration = PostgresConfiguration.patient(database.url)
      configuration.records = Array(DirectorySchema.migrations.prefix(10))
      try await PostgresStore.open(configuration).close()
      try RawPostgres(database.url).query(Self.rows)
      if isOnline {
        (configuration.records, configuration.backfillRows) = (DirectorySchema.migrations, 7)
        try await PostgresStore.open(configuration).close()
      } else {
        try RawPostgres(database.url).query(
          DirectorySchema.migrations.dropFirst(10).map { $0.sql + $0.postgres }.joined())
      }
      results.append(try RawPostgres(database.url).query(Self.result))
    }
    #expect(results[0] == results[1])
  }

  @Test("the feature level rises only after the last older process has stopped writing", arguments: Engine.allCases)
  func featureLevel(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    let directory = harness.directory
    _ = try await directory.store.writeRecords { try $0.run("UPDATE meta SET value = '1' WHERE key = 'feature_level'") }
    var watch = UpgradeWatch(directory, isAlone: false)
    for round in 1...16 {
      if round <= 10 {
        try await directory.processes.write(stats: #"{"rooms":\#(round)}"#, of: NodeID("old"), named: "old")
      }
      try await directory.processes.write(
        stats: #"{"featureLevel":\#(FeatureLevel.current.rawValue),"rooms":\#(round)}"#, of: NodeID("new"), named: "new"
      )
      _ = try await watch.check(logger: Logger(label: "test"))
      #expect(try await harness.directory.store.readRecords { try $0.supports(.salesRollups) } == (round == 16))
    }
  }
}
