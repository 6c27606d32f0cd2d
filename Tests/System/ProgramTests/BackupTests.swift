import Foundation
import Load
import Logging
import RoomCore
import Rooms
import Server
import Store
import StoreTesting
import Synchronization
import TestSupport
import Testing

@testable import RestaurantAPITests
@testable import stonepot

@Suite("Daily backups", .timeLimit(.minutes(10)))
struct BackupTests {
  private static func time(_ text: String) throws -> BackupTime {
    try #require(BackupTime(text.count == 10 ? text + "T030000Z" : text))
  }

  // MARK: The rule

  @Test(
    "a backup is due a day after the newest that is not from the future, and two hours after the first",
    arguments: [
      ("", true), ("2026-12-26T010001Z", false), ("2026-12-26T010000Z", true), ("2026-12-01 2026-12-26", false),
      ("2026-12-01 2026-12-25T030001Z", false), ("2026-12-01 2026-12-25", true),
      ("2035-01-01", true), ("2035-01-01 2026-12-26", false),
    ])
  func due(backups: String, isDue: Bool) throws {
    let backups = try backups.split(separator: " ").map { try Self.time(String($0)) }
    #expect(BackupRule.isDue(after: backups, at: try Self.time("2026-12-26")) == isDue)
  }

  @Test(
    "after a year of backups, those of 7 days, 4 weeks and 4 months are left, and a wrong clock deletes no more",
    arguments: [
      ("2026-12-29", "2026-12-22 2026-12-06"), ("2035-01-01", "2026-12-22 2026-12-06"), ("1970-01-01", ""),
      ("2026-12-24T020000Z", ""),
    ])
  func thinning(next: String, lost: String) throws {
    var kept: [BackupTime] = []
    let last = try Self.time("2026-12-28")
    for day in -365...0 {
      let now = BackupTime(Timestamp(millis: Int64(last.seconds + day * 86400) * 1000))
      kept.append(now)
      let surplus = BackupRule.surplus(of: kept, at: now)
      kept.removeAll { surplus.contains($0) }
      // What docs/operate/personal-data.md and docs/operate/backups.md say.
      #expect(kept.count <= 13 && now.day - kept[0].day <= 93)
    }
    let days = "09-30 10-31 11-30 12-06 12-13 12-20 12-22 12-23 12-24 12-25 12-26 12-27 12-28"
    #expect(kept.map { $0.description.dropFirst(5).prefix(5) }.joined(separator: " ") == days)
    let now = try Self.time(next)
    let surplus = BackupRule.surplus(of: kept + [now], at: now).map { String($0.description.prefix(10)) }
    #expect(surplus.joined(separator: " ") == lost)
  }

  // MARK: The folder

  private final class SetClock: TimeSource {
    let millis = Atomic<Int64>(1_798_254_000_000)
    func now() -> Timestamp { Timestamp(millis: millis.load(ordering: .relaxed)) }
  }

  private static func names(in folder: String) throws -> [String] {
    try FileManager.default.contentsOfDirectory(atPath: folder).sorted()
  }

  @Test("failures keep the good backups and are tried again; only the store's own files are deleted")
  func turns() async throws {
    try await withPrograms { directory async throws in
      let (file, folder, clock) = (directory.file("s.sqlite"), directory.file("it's"), SetClock())
      let server = try await ServingProcess.start(file)
      _ = try await RoomClient.joined(server.port, as: "asha")
      // The test writes to the file itself.
      server.child.kill(SIGKILL)
      _ = await server.child.exit
      func process(reserve: Int64 = 0) -> Backups {
        let silent = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        return Backups(of: file, cluster: "stonepot", into: folder, reserveBytes: reserve, time: clock, logger: silent)
      }
      let (backups, other) = (process(), process())
      async let turn: Void = other.takeTurn()
      await backups.takeTurn()
      await turn
      let first = "s-2026-12-26T030000Z.sqlite"
      #expect(try Self.names(in: folder) == [first])
      for (path, mode) in [(folder, 0o700), ("\(folder)/\(first)", 0o600)] {
        #expect(try FileManager.default.attributesOfItem(atPath: path)[.posixPermissions] as? Int == mode)
      }

      clock.millis.add(86_400_000, ordering: .relaxed)
      let (cramped, stopped) = (process(reserve: 1 << 60), process())
      await cramped.takeTurn()
      #expect(cramped.figures == BackupFigures(isOn: true, ageSeconds: 86400, failure: .noSpace))
      stopped.stop()
      await stopped.takeTurn()
      #expect(try Self.names(in: folder) == [first])

      try RawDatabase(file).query("UPDATE journal SET first = first + 5")
      await backups.takeTurn()
      #expect(backups.figures?.failure == .damaged)
      #expect(try Self.names(in: folder) == [first, "s-damaged.sqlite"])
      try RawDatabase(file).query("UPDATE journal SET first = first - 5")

      let foreign = ["notes.txt", "s-2026-02-30T030000Z.sqlite", first + ".gz", "t-2026-12-26T010000Z.sqlite"]
      for name in foreign + ["s-2026-12-26T010000Z.sqlite", "s.unfinished", "s.unfinished-journal"] {
        try "x".write(toFile: "\(folder)/\(name)", atomically: false, encoding: .utf8)
      }
      for _ in 0...Backups.pauseAfterLeftover { await backups.takeTurn() }
      #expect(
        try Self.names(in: folder) == (foreign + [first, "s-2026-12-27T030000Z.sqlite", "s-damaged.sqlite"]).sorted())
      await cramped.takeTurn()
      for process in [backups, cramped] { #expect(process.figures == BackupFigures(isOn: true, ageSeconds: 0)) }

      // The damaged copy goes when ten later backups are kept.
      let damaged = folder + "/s-damaged.sqlite"
      try FileManager.default.setAttributes([.modificationDate: Date(timeIntervalSince1970: 0)], ofItemAtPath: damaged)
      for day in ["10-31", "11-30", "12-22", "12-23", "12-24", "12-25", "12-13"] {
        try "x".write(toFile: "\(folder)/s-2026-\(day)T030000Z.sqlite", atomically: false, encoding: .utf8)
      }
      clock.millis.add(86_400_000, ordering: .relaxed)
      await backups.takeTurn()
      #expect(!FileManager.default.fileExists(atPath: damaged))
    }
  }

  @Test(
    "root gives a store's files to the folder's owner, but not what that user's links lead to",
    .enabled(if: geteuid() == 0))
  func links() throws {
    let (folder, other, user) = (try TemporaryDirectory(), try TemporaryDirectory(), uid_t(64999))
    let (file, linked, secret) = (folder.file("s"), folder.file("linked"), other.file("secret"))
    for path in [file, secret] { try "x".write(toFile: path, atomically: false, encoding: .utf8) }
    for link in [file + ".key", linked] { try #require(symlink(secret, link) == 0 && lchown(link, user, user) == 0) }
    try #require(chown(folder.path, user, user) == 0)
    for path in [file, linked] { StoreFiles(path: path).giveToOwnerOfFolder() }
    let owners = try [file, secret].map { try FileManager.default.attributesOfItem(atPath: $0)[.ownerAccountID] }
    #expect(owners.map { ($0 as? NSNumber)?.intValue } == [64999, 0])
    #expect(StoreFiles(path: linked).isForeignLink)
    withExtendedLifetime((folder, other)) {}
  }

  // MARK: The program

  @Test("a server makes a backup by itself, and one command brings its order back")
  func restoring() async throws {
    try await withPrograms { directory async throws in
      let (file, folder) = (directory.file("stonepot.sqlite"), directory.file("backups"))
      let path = RoomClient.path + "room?v=2"
      let first = try await ServingProcess.start(file)
      let asha = try await RoomClient.joined(first.port, path, as: "asha")
      asha.add("Before", as: "asha", opId: "0")
      _ = try await asha.next("ack")
      first.child.kill(SIGKILL)
      _ = await first.child.exit

      // The backup may be complete before the server listens.
      let second = try ChildProcess(
        ChildProcess.stonepot, ["serve", "--listen", "127.0.0.1:0", "--store", "sqlite:\(file)", "--backups", folder])
      var (port, isMade) = (0, false)
      _ = try await second.errorLine { line in
        port = line.firstMatch(of: #/listening: ws://[^ ]+:(\d+)//#).flatMap { Int($0.output.1) } ?? port
        isMade = isMade || line.contains("a backup was made")
        return port > 0 && isMade
      }
      let backup = try folder + "/" + #require(try Self.names(in: folder).first)
      let ravi = try await RoomClient.joined(port, path, as: "ravi")
      ravi.add("Lost", as: "ravi", opId: "1")
      _ = try await ravi.next("ack")
      let before = try JSON(parsing: try await RawConnection.open(port).get(RoomClient.path + "room").body)

      func restore(_ backup: String) async throws -> ChildProcess.Result {
        try await ChildProcess.run(["store", "restore", backup, "--store", "sqlite:\(file)"])
      }
      #expect(try await restore(backup).errors.contains("Stop it first"))
      second.kill(SIGKILL)
      _ = await second.exit
      let (empty, cut) = (directory.file("empty"), directory.file("cut"))
      try Data().write(to: URL(fileURLWithPath: empty))
      try Data(contentsOf: URL(fileURLWithPath: backup)).prefix(20000).write(to: URL(fileURLWithPath: cut))
      for (wrong, reason) in [(empty, "is empty"), (cut, "not changed"), (folder, backup)] {
        let refused = try await restore(wrong)
        #expect(refused.exit == .code(1) && refused.errors.contains(reason), "\(refused.errors)")
      }
      // A failure at the last moment leaves the store and its log under their names.
      try FileManager.default.removeItem(atPath: file + "-shm")
      try FileManager.default.createDirectory(atPath: file + "-shm", withIntermediateDirectories: false)
      let names = try Self.names(in: directory.path)
      #expect(try await restore(backup).errors.contains("not changed"))
      #expect(try Self.names(in: directory.path) == names)
      try FileManager.default.removeItem(atPath: file + "-shm")
      // A link that leads nowhere is not followed.
      let outside = directory.file("outside")
      try FileManager.default.removeItem(atPath: file + ".lock")
      try #require(symlink(outside, file + ".lock") == 0)
      #expect(try await restore(backup).exit == .code(1))
      try #require(rename(file + ".lock", directory.file("stonepot.unfinished.lock")) == 0)
      let restored = try await restore(backup)
      #expect(!FileManager.default.fileExists(atPath: outside))
      try #require(restored.exit == .code(0), "\(restored.errors)")

      let third = try await ServingProcess.start(file)
      let sync = try await RoomClient.open(third.port, path).next()
      #expect(sync["data"]["items"].elements.map { $0["dishName"] } == ["Before"])
      let after = try JSON(parsing: try await RawConnection.open(third.port).get(RoomClient.path + "room").body)
      #expect(after["history"] != before["history"])
      // What came after the backup is in the store that was set aside, with its log.
      let replaced = try #require(try Self.names(in: directory.path).first { $0.contains("-replaced-") })
      let lost = try RawDatabase(directory.file(replaced)).query("SELECT 1 FROM journal WHERE text LIKE '%Lost%'")
      #expect(lost == ["1"])
    }
  }
}
