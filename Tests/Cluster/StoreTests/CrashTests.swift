import Foundation
import RoomCore
import Store
import StoreTesting
import TestSupport
import Testing

/// Saved before sent: every commit that was acknowledged is on disk after `kill -9` at any moment.
struct CrashTests {
  static let rounds = 44
  static let roomCount = 48

  /// What one run of the child process reported before it was killed.
  struct Life: Sendable {
    var isReady = false
    var acknowledged: [RoomID: Int64] = [:]
    var lines = 0
    var exit = Subprocess.Exit.code(0)
  }

  @Test(.timeLimit(.minutes(10)))
  func whatWasAcknowledgedSurvivesAKillAtAnyMoment() async throws {
    let seed = Seed.next()
    var generator = SplitMix64(seed: seed)
    let file = try TemporaryFile()
    let rooms = (0..<Self.roomCount).map { room("room-\($0)") }
    var verified: [RoomID: Int64] = [:]
    var (withCommits, beyondAcknowledged, total) = (0, 0, 0)

    for round in 0..<Self.rounds {
      // Most rounds kill the child while it commits; some while it opens the file, recovers it and claims slots.
      let lines = round % 9 == 4 ? 0 : Int.random(in: 1...600, using: &generator)
      let delay = UInt32.random(in: 0...(lines == 0 ? 60_000 : 3000), using: &generator)
      let life = try await Self.run(
        path: file.path, seed: generator.next() >> 1, killAfter: lines, delayMicroseconds: delay)
      #expect(life.exit == .signal(SIGKILL), "seed \(seed), round \(round): ended by itself")
      // If the child was killed before it made the file, there is nothing to check.
      guard life.isReady || !verified.isEmpty else { continue }

      // Alternates between opening as the next server, which empties the write-ahead log, and as a reader, which keeps
      // it.
      let mode: SQLiteConfiguration.Mode = round % 2 == 0 ? .exclusive : .readOnly
      let store = try await SQLiteStore.open(SQLiteConfiguration(path: file.path, history: "x", mode: mode))
      #expect(store.identity.history == "crash")
      var isBeyond = false
      for room in rooms {
        let before = verified[room] ?? 0
        let told = life.acknowledged[room] ?? before
        let rows = try #require(
          try await store.journal(of: room, after: SequenceNumber(before), through: SequenceNumber(.max)),
          "seed \(seed), round \(round): \(room) lost what was there")
        let head = Self.check(rows, after: before, "seed \(seed), round \(round), \(room)")
        #expect(head >= told, "seed \(seed), round \(round): \(room) was told \(told) and ends at \(head)")
        if life.acknowledged[room] != nil || life.isReady, head > told { isBeyond = true }
        verified[room] = head
      }
      for summary in try await store.rooms(after: nil, limit: 1000) {
        #expect(summary.head.number == verified[summary.room])
        #expect((summary.snapshot ?? .zero) <= summary.head)
      }
      await store.close()
      total += life.acknowledged.count
      if !life.acknowledged.isEmpty { withCommits += 1 }
      if isBeyond { beyondAcknowledged += 1 }
    }

    let store = try await SQLiteStore.open(SQLiteConfiguration(path: file.path, history: "x"))
    for room in rooms {
      let rows = try #require(try await store.journal(of: room, after: .zero, through: SequenceNumber(.max)))
      #expect(Self.check(rows, after: 0, "seed \(seed), at the end, \(room)") == verified[room])
      #expect(zip(rows, rows.dropFirst()).allSatisfy { $0.epoch <= $1.epoch })
      #expect(try await store.load(room)?.head.number == verified[room])
    }
    await store.close()
    #expect(try RawDatabase(file.path).query("PRAGMA integrity_check") == ["ok"])

    let events = verified.values.reduce(0, +)
    print(
      "crash test: \(Self.rounds) kills, \(withCommits) with commits acknowledged, \(beyondAcknowledged) between "
        + "commit and acknowledgement, \(events) events")
    // Otherwise most kills came too early to prove anything.
    #expect(withCommits > Self.rounds / 2)
    #expect(beyondAcknowledged > 0)
  }

  /// Checks that each position after `after` is there once.
  ///
  /// - Returns: the last position.
  static func check(_ rows: [JournalRow], after: Int64, _ place: @autoclosure () -> String) -> Int64 {
    var head = rows.first.map { min($0.first.number - 1, after) } ?? after
    for row in rows {
      #expect(row.first.number == head + 1, "\(place()): \(head) is followed by \(row.first)")
      let numbers = row.first.number...row.last.number
      #expect(row.string == "[" + numbers.map(String.init).joined(separator: ",") + "]", "\(place()): not its text")
      head = row.last.number
    }
    return head
  }

  // MARK: Child process

  static func run(
    path: String, seed: UInt64, killAfter lines: Int, delayMicroseconds: UInt32, part: Int? = nil, of parts: Int = 1
  ) async throws -> Life {
    try await withUnsafeThrowingContinuation { continuation in
      Thread.detachNewThread {
        continuation.resume(
          with: Result {
            try live(
              path: path, seed: seed, killAfter: lines, delayMicroseconds: delayMicroseconds,
              part: part.map { [$0, parts] } ?? [])
          })
      }
    }
  }

  private static func live(
    path: String, seed: UInt64, killAfter lines: Int, delayMicroseconds: UInt32, part: [Int]
  ) throws -> Life {
    let command = [ChildProcess.built("store-crash-child"), path, "\(seed)", "\(roomCount)"] + part.map(String.init)
    // The pipe is read here, because the kill must follow a line without a delay of its own.
    let pipe = Pipe()
    let child = try Subprocess(
      ChildProcess.wrapper + command, output: pipe.fileHandleForWriting.fileDescriptor, isDetached: false)
    try pipe.fileHandleForWriting.close()

    var life = Life()
    var text: [UInt8] = []
    var isKilled = false
    func killNow() {
      usleep(delayMicroseconds)
      child.send(SIGKILL)
      isKilled = true
    }
    if lines == 0 { killNow() }
    // Reads to the end, because everything that the child wrote before it was killed counts.
    while case let data = pipe.fileHandleForReading.availableData, !data.isEmpty {
      text += data
      life.lines += data.count { $0 == UInt8(ascii: "\n") }
      if !isKilled, life.lines >= lines { killNow() }
    }
    life.exit = child.waitBlocking()
    // An incomplete last line does not count.
    let whole = text.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
    for line in whole.dropLast() {
      let words = String(decoding: line, as: UTF8.self).split(separator: " ")
      if words == ["ready"] {
        life.isReady = true
      } else if words.count == 2, let id = RoomID(String(words[0])), let position = Int64(words[1]) {
        life.acknowledged[id] = max(life.acknowledged[id] ?? 0, position)
      } else {
        Issue.record("the child said \(words)")
      }
    }
    return life
  }
}
