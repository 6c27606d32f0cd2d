import RoomCore
import Rooms
package import Store
import Synchronization

/// Replays a store's rooms, and counts its records.
package struct ContentCheck<Application: CommandApplication>: Sendable {
  package private(set) var findings = 0
  package private(set) var firstFinding: String?
  /// By table.
  private(set) var rows: [String: Int] = [:]
  private(set) var rooms = 0
  /// False for rooms that follow other rules than this program's.
  var replaysRooms = true
  private let isThorough: Bool
  private let checkRow = Application.makeRowCheck()
  /// They come before the rooms.
  private var crashes: [RoomID: [RoomCrash]] = [:]

  /// - Parameter isThorough: not for backups, which one damaged row or quarantined room must not stop.
  init(isThorough: Bool = false) { self.isThorough = isThorough }

  /// The store's content, one line each.
  var summary: String {
    let counts = rows.sorted { $0.key < $1.key }.map { "\($0.key): \($0.value)" }
    return (["rooms: \(rooms)"] + counts + ["findings: \(findings)"]).joined(separator: "\n")
  }

  /// - Returns: what is wrong with the entry.
  mutating func look(at entry: StoredEntry) -> String? {
    switch entry {
    case .room(let room, let content, _):
      rooms += 1
      if let problem = content.problem { return find("room \(room): \(problem)") }
      if crashes[room]?.forbidLoading(at: WallClock().now()) == true {
        return isThorough ? find("room \(room): \(RoomCrash.notLoaded)") : nil
      }
      guard replaysRooms else { return nil }
      do throws(RoomFault) {
        _ = try RoomMachine<Application.Logic>(room: room, stored: content)
      } catch {
        return find("room \(room): \(error.message)")
      }
    case .row(let row):
      rows[row.table, default: 0] += 1
      do {
        if let crash = try RoomCrash(row) { crashes[crash.room, default: []].append(crash) }
      } catch {
        return isThorough ? find(error.message) : nil
      }
      if isThorough, let problem = checkRow(row) { return find(problem) }
    }
    return nil
  }

  mutating func find(_ line: String) -> String {
    findings += 1
    firstFinding = firstFinding ?? line
    return line
  }

  /// Runs SQLite's check of a file and then this one, on threads of the store, and closes it.
  package static func closing(
    _ store: SQLiteStore, isStopped: @escaping @Sendable () -> Bool = { false }
  ) async throws -> ContentCheck {
    let check = Mutex(ContentCheck())
    do {
      for problem in try await store.inspectFile() { check.withLock { _ = $0.find(problem) } }
      try await store.readAll { _ in
      } _: { entry in
        if isStopped() { throw CancellationError() }
        check.withLock { _ = $0.look(at: entry) }
      }
    } catch {
      await store.close()
      throw error
    }
    await store.close()
    return check.withLock { $0 }
  }
}
