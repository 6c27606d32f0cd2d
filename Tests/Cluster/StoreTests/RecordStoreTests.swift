import CSQLite
import RoomCore
import Store
import StoreTesting
import Testing

@Suite("Records in the store", .timeLimit(.minutes(10)))
struct RecordStoreTests {
  enum Engine: String, CaseIterable, Sendable { case sqlite, postgres }

  private struct Mine: Error {}

  private static let things = RecordMigration(
    number: 1, sql: "CREATE TABLE things (id int8 PRIMARY KEY, name text, count int8)")

  /// The place of a store, deleted when this value is released.
  private struct Place {
    private let file: TemporaryFile?
    private let database: TestDatabase?

    init(_ engine: Engine) async throws {
      file = engine == .sqlite ? try TemporaryFile() : nil
      database = engine == .postgres ? try TestDatabase(on: await .shared()) : nil
    }

    func open(_ records: [RecordMigration]) async throws -> any RoomStore & RecordStore {
      if let file {
        var configuration = SQLiteConfiguration(path: file.path, history: "history")
        configuration.records = records
        return try await SQLiteStore.open(configuration)
      }
      var configuration = PostgresConfiguration.patient(try #require(database).url)
      configuration.records = records
      return try await PostgresStore.open(configuration)
    }
  }

  @Test(
    "there is one crash for each room and node, and a release leaves similar names alone", arguments: Engine.allCases)
  func crashes(engine: Engine) async throws {
    let place = try await Place(engine)
    let store = try await place.open([])
    func crash(_ room: String, _ node: String, _ kind: RoomCrash.Kind, at millis: Int64) throws -> RoomCrash {
      let id = OperationID(participant: ParticipantID("आशा"), value: "1")
      return RoomCrash(
        room: try #require(RoomID(room)), node: NodeID(node), at: Timestamp(millis: millis), kind: kind,
        step: RoomStep(
          .command, type: "add", for: .init(participant: id.participant, isSpectator: true, network: "n", tenant: "t")),
        command: RoomCrash.Command(operation: id, fingerprint: .max, summary: "'\"\u{0}"), build: "b")
    }
    let all = try [("a_", "n"), ("a_", "m"), ("ab", "n"), ("a_b", "n"), ("A_", "n")].enumerated()
      .map { try crash($1.0, $1.1, .trap, at: Int64($0)) }
    try await store.save(crash("a_", "n", .stall, at: 9))
    for crash in all.reversed() { try await store.save(crash) }
    #expect(try await store.crashes() == all)
    try await store.deleteCrashes(of: all[0].room, on: all[0].node)
    #expect(try await store.crashes() == Array(all[1...]))
    try await store.deleteCrashes(of: all[0].room, on: nil)
    #expect(try await store.crashes() == Array(all[2...]))
    _ = try await store.writeRecords { try $0.run("UPDATE meta SET value = '{' WHERE key LIKE '%ab n'") }
    let withDamage = try await store.crashes()
    #expect(withDamage.first?.room == all[2].room)
    #expect(withDamage.dropFirst() == all[3...])
    await store.close()
    withExtendedLifetime(place) {}
  }

  @Test(
    "a successful write can be read; a closure that throws writes nothing, and its error is passed on",
    arguments: Engine.allCases)
  func transactions(engine: Engine) async throws {
    let place = try await Place(engine)
    let store = try await place.open([Self.things])
    let texts = ["", "a", "😀'\"\\", String(repeating: "x", count: 100_000)]
    try await store.writeRecords { records in
      for (number, text) in texts.enumerated() {
        try records.run("INSERT INTO things VALUES ($1, $2, $3)", number, text, RecordValue.null)
      }
      try records.run("INSERT INTO things VALUES ($1, $2, $3)", 9, nil as String?, Int64.min)
    }
    await #expect(throws: Mine.self) {
      try await store.writeRecords { records in
        try records.run("DELETE FROM things")
        throw Mine()
      }
    }
    await #expect(throws: StoreError.refused("mine")) {
      try await store.writeRecords { records in
        try records.run("DELETE FROM things")
        throw StoreError.refused("mine")
      }
    }
    await #expect(throws: StoreError.self) { _ = try await store.writeRecords { try $0.run("nonsense") } }
    let rows = try await store.readRecords { try $0.run("SELECT id, name, count FROM things ORDER BY id") }
    let expected = texts.enumerated().map { [$0.stored, .text($1), .null] }
    #expect(rows.map(\.values) == expected + [[.integer(9), .null, .integer(.min)]])
    let last = try #require(rows.last)
    let (count, name): (Int64, String?) = try (last["count"], last["name"])
    #expect(count == .min && name == nil)
    #expect(throws: StoreError.corrupt("the column name holds no String")) { try last["name"] as String }
    #expect(throws: StoreError.self) { try last["count"] as String? }
    #expect(throws: StoreError.corrupt("a result has no column title")) { try last["title"] as String? }
    let many = (1...12).map { "$\($0)" }.joined(separator: ", ")
    let twelfth = try await store.readRecords { records in
      try records.run(
        "SELECT id FROM things WHERE id IN (\(many))", with: Array(repeating: -1, count: 11) + [9])
    }
    #expect(twelfth.map(\.values) == [[.integer(9)]])
    await store.close()
  }

  @Test("a write fails with any of its statements, also if it needs no rows of them", arguments: Engine.allCases)
  func failedStatements(engine: Engine) async throws {
    let place = try await Place(engine)
    let store = try await place.open([Self.things])
    try await store.writeRecords { _ = try $0.run("INSERT INTO things VALUES (1, 'n', 0)") }
    for reads in [false, true] {
      await #expect(throws: StoreError.self) {
        try await store.writeRecords { records in
          try records.run("INSERT INTO things VALUES (2, 'n', 0)")
          try records.run("INSERT INTO things VALUES ($1, $2, $3)", 3, "n", "no number")
          try records.run("INSERT INTO things VALUES (1, 'n', 0)")
          if reads { try records.run("SELECT id FROM things") }
        }
      }
    }
    await #expect(throws: Mine.self) {
      try await store.writeRecords { records in
        try records.run("INSERT INTO things VALUES (4, 'n', 0)")
        throw Mine()
      }
    }
    try await store.writeRecords { _ in }
    // The connections can still be used, and each state is complete.
    for _ in 0..<10 {
      try await store.writeRecords { _ = try $0.run("UPDATE things SET count = count + 1 WHERE id = 1") }
      #expect(try await store.readWithOneStatement { try $0.values(Int.self, "SELECT id FROM things") } == [1])
    }
    #expect(try await store.readRecords { try $0.values(Int.self, "SELECT count FROM things") } == [10])
    await store.close()
  }

  @Test("two simultaneous additions to the same number both count", arguments: Engine.allCases)
  func counting(engine: Engine) async throws {
    let place = try await Place(engine)
    let store = try await place.open([Self.things])
    _ = try await store.writeRecords { try $0.run("INSERT INTO things VALUES (1, 'n', 0)") }
    try await withThrowingTaskGroup(of: Void.self) { group in
      for _ in 0..<8 {
        group.addTask {
          for _ in 0..<25 {
            try await store.writeRecords { records in
              let count = try records.values(Int.self, "SELECT count FROM things WHERE id = 1")[0]
              try records.run("UPDATE things SET count = $1 WHERE id = 1", count + 1)
            }
          }
        }
      }
      try await group.waitForAll()
    }
    #expect(try await store.readRecords { try $0.first(Int.self, "SELECT count FROM things") } == 200)
    await store.close()
  }

  @Test("records are migrated step by step, and those of a newer version are refused", arguments: Engine.allCases)
  func migrations(engine: Engine) async throws {
    let place = try await Place(engine)
    let more = RecordMigration(number: 2, sql: "ALTER TABLE things ADD COLUMN extra text; CREATE TABLE more (id int8)")
    let broken = RecordMigration(number: 3, sql: "CREATE TABLE half (id int8); nonsense")
    try await place.open([]).close()
    try await place.open([Self.things]).close()
    await #expect(throws: StoreError.self) { _ = try await place.open([Self.things, more, broken]) }
    let store = try await place.open([Self.things, more])
    #expect(try await store.readRecords { try $0.run("SELECT extra FROM things") }.isEmpty)
    let half = try? await store.readRecords { try $0.run("SELECT 1 FROM half") }
    #expect((half != nil) == (engine == .postgres), "only PostgreSQL commits each step")
    await store.close()
    // The previous release starts, until the feature level rises.
    try await place.open([Self.things]).close()
    // A program without records leaves them unchanged.
    try await place.open([]).close()
    let mended = RecordMigration(number: 3, sql: "CREATE TABLE half (id int8); INSERT INTO half VALUES (7)")
    let resumed = try await place.open([Self.things, more, mended])
    #expect(try await resumed.readRecords { try $0.values(Int.self, "SELECT id FROM half") } == [7])
    await resumed.close()
  }

  @Test("if the closure throws and the disk fails as well, the error is the disk's")
  func failedCommit() async throws {
    let file = try TemporaryFile()
    let fault = CommitFault()
    var configuration = SQLiteConfiguration(path: file.path, history: "history")
    configuration.records = [Self.things]
    configuration.commitFault = fault.run
    let store = try await SQLiteStore.open(configuration)
    fault.set(.fail(SQLITE_FULL))
    await #expect {
      try await store.writeRecords { _ in throw Mine() }
    } throws: { error in
      if case .unavailable = error as? StoreError { true } else { false }
    }
    fault.set(.none)
    await #expect(throws: Mine.self) { try await store.writeRecords { _ in throw Mine() } }
    await store.close()
  }
}
