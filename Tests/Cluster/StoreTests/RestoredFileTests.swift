import CSQLite
import Foundation
import RoomCore
import StoreTesting
import TestSupport
import Testing

@testable import Store

/// Opening a file after the server was killed, with or without a restored backup.
struct RestoredFileTests {
  /// How a copy of the file is made.
  enum Backup: CaseIterable {
    case vacuum, onlineBackup, copyOfStoppedServer
  }

  let file: TemporaryFile
  let rooms = (0..<40).map { room("room-\($0)") }

  init() throws { file = try TemporaryFile() }

  private func open(_ path: String, _ history: String, _ mode: SQLiteConfiguration.Mode = .exclusive) async throws
    -> SQLiteStore
  {
    try await SQLiteStore.open(SQLiteConfiguration(path: path, history: history, mode: mode))
  }

  /// Copies the files as a server killed at this moment would leave them.
  private func killed(_ path: String, as copy: String) throws {
    for end in ["", "-wal"] { try FileManager.default.copyItem(atPath: path + end, toPath: copy + end) }
  }

  private func bytes(_ path: String) throws -> [Data] {
    try ["", "-wal"].map { try Data(contentsOf: URL(fileURLWithPath: path + $0)) }
  }

  @Test(
    "a server's own write-ahead log is recovered, whenever the server was killed",
    arguments: [SQLiteConfiguration.Mode.exclusive, .shared])
  func ownLog(mode: SQLiteConfiguration.Mode) async throws {
    var written = 0
    // From no commits up to more than the log holds before it restarts from its beginning.
    for (life, commits) in [0, 1, 3, 45, 4].enumerated() {
      let store = try await open(file.path, "history", mode)
      var writer = Writer(store)
      try await writer.claim(rooms[0])
      for _ in 0..<commits {
        written += 1
        let text = "\"\(String(repeating: "x", count: 100_000))\""
        #expect(await writer.commit(rooms[0], Int64(written), text: text) == .committed)
        guard written.isMultiple(of: 9) || commits < 10 else { continue }
        let copy = file.directory + "/killed-\(written)-\(life)"
        try killed(file.path, as: copy)
        let recovered = try await open(copy, "another", mode)
        #expect(try await recovered.load(rooms[0])?.head == SequenceNumber(Int64(written)))
        #expect(recovered.identity.history == "history")
        await recovered.close()
      }
      await store.close()
    }
  }

  @Test("the file's own log is always recognised, with any content and at any time", arguments: 1...4)
  func randomLogs(seed: UInt64) throws {
    var random = SplitMix64(seed: seed)
    let (copy, long) = (file.directory + "/killed", String(repeating: "x", count: 9000))
    for life in 0..<6 {
      let writer = try RawDatabase(file.path)
      for sql in [
        "PRAGMA journal_mode = WAL", "PRAGMA synchronous = OFF",
        "PRAGMA wal_autocheckpoint = \(random.pick([30, 200, 1000]))",
        "CREATE TABLE IF NOT EXISTS t (id INTEGER PRIMARY KEY, x TEXT)",
      ] { try writer.query(sql) }
      // Processes that share a file do not mark it.
      if random.chance(3, in: 4) {
        SQLiteFile.mark(SQLiteConfiguration(path: file.path, history: "\(life)"), isNew: life == 0)
      }
      var others: [RawDatabase] = []
      for step in 0..<40 {
        let count = random.pick([1, 5, 60])
        try writer.query(
          random.pick([
            "INSERT INTO t (x) VALUES ('\(long)')", "INSERT INTO t (x) VALUES ('x')",
            "UPDATE t SET x = 'y' WHERE id % 7 = 0",
            "DELETE FROM t WHERE id IN (SELECT id FROM t LIMIT \(count))", "CREATE TABLE IF NOT EXISTS t\(count) (x)",
            "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < \(count)) "
              + "INSERT INTO t (x) SELECT '\(long)' FROM n",
          ]))
        if others.isEmpty, random.once(in: 20) { try writer.query("VACUUM") }
        // A reader keeps the log from restarting at its beginning. Other processes may also write.
        if random.once(in: 10) {
          let other = try RawDatabase(file.path)
          try other.query("INSERT INTO t (x) VALUES ('z')")
          for sql in ["BEGIN", "SELECT count(*) FROM t"] { try other.query(sql) }
          others.append(other)
        }
        if random.once(in: 10) { others = [] }
        guard random.once(in: 3) else { continue }
        for end in ["", "-wal"] where FileManager.default.fileExists(atPath: copy + end) {
          try FileManager.default.removeItem(atPath: copy + end)
        }
        try killed(file.path, as: copy)
        #expect(throws: Never.self, "life \(life), step \(step)") { try LogCheck.run(copy, cluster: "stonepot") }
      }
    }
  }

  @Test(
    "a backup copied over the file of a killed server is left unchanged, and the error names the log",
    arguments: Backup.allCases)
  func foreignLog(backup: Backup) async throws {
    let copy = file.directory + "/backup"
    var store = try await open(file.path, "first")
    var writer = Writer(store)
    try await writer.claim(rooms[0])
    #expect(await writer.commit(rooms[0], 1) == .committed)
    switch backup {
    case .vacuum: try RawDatabase(file.path).query("VACUUM INTO '\(copy)'")
    case .onlineBackup: try Self.backUp(file.path, to: copy)
    case .copyOfStoppedServer:
      await store.close()
      try FileManager.default.copyItem(atPath: file.path, toPath: copy)
      store = try await open(file.path, "second")
      writer = Writer(store)
      try await writer.claim(rooms[0])
    }
    #expect(await writer.commit(rooms[0], 2) == .committed)
    let place = file.directory + "/place"
    try killed(file.path, as: place)
    await store.close()
    try FileManager.default.removeItem(atPath: place)
    try FileManager.default.copyItem(atPath: copy, toPath: place)

    let before = try bytes(place)
    for mode in [SQLiteConfiguration.Mode.exclusive, .shared, .readOnly] {
      await #expect {
        try await open(place, "third", mode)
      } throws: { error in
        guard case .refused(let message) = error as? StoreError else { return false }
        return message.contains(place + "-wal") && message.contains("new-history")
      }
    }
    #expect(try bytes(place) == before)

    try FileManager.default.removeItem(atPath: place + "-wal")
    let restored = try await open(place, "third")
    #expect(try await restored.load(rooms[0])?.head == SequenceNumber(1))
    if backup == .vacuum { #expect(restored.identity.history == "third", "clients may have seen more") }
    try await restored.renewHistory("fourth")
    await restored.close()
    let again = try await open(place, "fifth")
    #expect(again.identity.history == "fourth")
    await again.close()
  }

  /// Does the same as `.backup` of the sqlite3 shell.
  private static func backUp(_ path: String, to copy: String) throws {
    var (source, target): (OpaquePointer?, OpaquePointer?)
    defer {
      sqlite3_close(source)
      sqlite3_close(target)
    }
    #expect(sqlite3_open(path, &source) == SQLITE_OK && sqlite3_open(copy, &target) == SQLITE_OK)
    let backup = sqlite3_backup_init(target, "main", source, "main")
    #expect(sqlite3_backup_step(backup, -1) == SQLITE_DONE)
    sqlite3_backup_finish(backup)
  }
}
