import BackOffice
import RoomCore
import Store
import StoreTesting
import Synchronization
import Testing

@Suite("Copying a store into another", .timeLimit(.minutes(10)))
struct CopyTests {
  /// Has a key of two columns, and gets more rows than are read or written at once.
  private static let largeTable = "circle_members"
  private static let manyRows = 430

  private static let pairs = Engine.allCases.flatMap { from in Engine.allCases.map { (from, $0) } }

  /// A store and its location. Deleted with this object.
  private final class Place: Sendable {
    private let place: RecordPlace
    let store: any RoomStore & RecordStore

    init(_ engine: Engine) async throws {
      place = try await RecordPlace(engine, records: DirectorySchema.migrations)
      store = try await place.open()
    }
  }

  private func all(of store: any RecordStore) async throws -> [StoredEntry] {
    let entries = Mutex<[StoredEntry]>([])
    try await store.readAll {
      #expect($0 == DirectorySchema.migrations.count)
    } _: { entry in
      entries.withLock { $0.append(entry) }
    }
    return entries.withLock { $0 }
  }

  /// Writes rows with a value in each column into every table that does not belong to rooms. Reads the tables and
  /// columns from the schema, so that new ones are included.
  ///
  /// - Returns: the tables.
  private func fillRecords(of store: any RecordStore) async throws -> Set<String> {
    let parts: Set<String> = ["rooms", "journal", "snapshots", "timers", "slots", "nodes", "heartbeats", "meta"]
    return try await store.writeRecords { records in
      var columns: [String: [(name: String, isInteger: Bool)]] = [:]
      for row in try records.run(records.catalog) {
        columns[try row["table_name"] as String, default: []].append(try (row["column_name"], row["is_integer"]))
      }
      for (table, columns) in columns where !parts.contains(table) {
        let columns = columns.filter { (table, $0.name) != ("outbox", "id") }
        let names = columns.map { "\"\($0.name)\"" }.joined(separator: ", ")
        let places = columns.indices.map { "$\($0 + 1)" }.joined(separator: ", ")
        for number in 0..<(table == Self.largeTable ? Self.manyRows : 2) {
          try records.run(
            "INSERT INTO \(table) (\(names)) VALUES (\(places))",
            with: columns.map { $0.isInteger ? number.stored : .text("\($0.name) 'ढोकला' \"\(number)\"") })
        }
      }
      return Set(columns.keys).subtracting(parts)
    }
  }

  @Test("rooms and all records are copied between any two engines", arguments: pairs)
  func everything(from: Engine, to: Engine) async throws {
    let (old, new) = (try await Place(from), try await Place(to))
    let (source, target) = (old.store, new.store)
    let (a, b) = (room("a"), room("b"))
    var writer = Writer(source)
    try await writer.claim(a, b)
    for number in 1...Int64(60) {
      #expect(await writer.commit(a, number, timer: .set(Timestamp(millis: number))) == .committed)
    }
    #expect(await writer.commit(b, 1, count: 2) == .committed)
    #expect(try await writer.save(a, at: 30))
    let tables = try await fillRecords(of: source)
    let entries = try await all(of: source)
    let copied = Set(entries.compactMap { if case .row(let row) = $0 { row.table } else { nil } })
    #expect(copied == tables)
    #expect(tables.isSuperset(of: ["customers", "menus", "orders", "api_keys", "webhook_endpoints", "outbox"]))
    #expect(entries.count == 2 + Self.manyRows + 2 * (tables.count - 1))

    let left = Mutex(entries[...])
    try await target.fill { left.withLock { $0.popFirst() } }
    let arrived = try await all(of: target)
    #expect(arrived.count == entries.count)
    // The engines sort text differently, and epochs start again.
    #expect(Set(arrived.map(Self.text)) == Set(entries.map(Self.text)))
    let (before, after) = (try await source.load(a), try await target.load(a))
    #expect(before?.snapshot == after?.snapshot && before?.timer == after?.timer && before?.head == after?.head)
    #expect(try await target.rooms(after: nil, limit: 9) == source.rooms(after: nil, limit: 9))

    // The copy can be used like any other store.
    writer = Writer(target)
    try await writer.claim(a, b)
    #expect(await writer.commit(a, 61) == .committed)
    #expect(try await target.trimJournal(before: Timestamp(millis: .max), in: writer.epochs, limit: 100) == 30)
    let isRefused = await #expect(throws: StoreError.self) { try await target.fill { nil } }
    #expect(isRefused?.message.contains("import into a new one") == true)
    await old.store.close()
    await new.store.close()
  }

  private static func text(of entry: StoredEntry) -> String {
    guard case .room(let room, let content, let at) = entry else {
      guard case .row(let row) = entry else { return "" }
      return "\(row.table) \(row.values.sorted { $0.key < $1.key })"
    }
    let rows = content.journal.map { "\($0.first) \($0.count) \($0.at) \($0.text)" }
    return
      "\(room) \(String(describing: content.snapshot)) \(String(describing: at)) \(rows) \(String(describing: content.timer))"
  }

  @Test("if the end of the copy is missing, nothing is written", arguments: Engine.allCases)
  func cutOff(engine: Engine) async throws {
    struct CutOff: Error {}
    let place = try await Place(engine)
    let store = place.store
    let left = Mutex(3)
    let row = StoredRow(table: "secrets", values: ["name": .text("a"), "value": .text("b")])
    await #expect(throws: CutOff.self) {
      try await store.fill {
        let number = left.withLock { left in
          left -= 1
          return left
        }
        guard number > 0 else { throw CutOff() }
        return number == 2
          ? .row(row) : .room(room("a"), StoredRoom(snapshot: nil, journal: [], timer: nil), snapshotAt: nil)
      }
    }
    #expect(try await all(of: store) == [])
    await #expect(throws: StoreError.self) {
      try await store.fill { .row(StoredRow(table: "recipes", values: ["name": .text("a")])) }
    }
    await place.store.close()
  }
}
