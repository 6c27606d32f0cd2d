import ArgumentParser
import BackOffice
import Foundation
import Ordering
import RoomCore
import Rooms
import Server
import Store
import Wire

struct RoomsCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "rooms",
    abstract: "Inspect a store, even while a server uses it.",
    discussion: "Example: stonepot rooms ls --store sqlite:data/stonepot.sqlite",
    subcommands: [ListRooms.self, ShowRoom.self, ExportRooms.self, ImportRooms.self, VerifyRooms.self, AuditRooms.self])
}

extension RecordStore {
  /// Whether all of this program's migrations have been applied.
  func hasCurrentRecords() async throws -> Bool { try await recordsVersion() >= DirectorySchema.migrations.count }
}

extension RoomStore {
  func forEachRoom(_ body: (RoomID) async throws -> Void) async throws {
    var last: RoomID?
    while true {
      let page = try await rooms(after: last, limit: 500)
      guard let end = page.last else { return }
      for summary in page { try await body(summary.room) }
      last = end.room
    }
  }
}

/// The room with this name. Throws if the name is invalid.
func roomID(_ name: String) throws(StartFailure) -> RoomID {
  guard let room = RoomID(name) else { throw noRoom(name) }
  return room
}

private func noRoom(_ name: String) -> StartFailure { StartFailure(message: "there is no room \(name)") }

private struct ListRooms: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "ls", abstract: "List rooms with slot, number of events and last change.",
    discussion: "Example: stonepot rooms ls --limit 20")

  @OptionGroup var storeOptions: StoreOption

  @Option(help: "The maximum number of rooms.")
  var limit = 1000

  @Option(help: "Start after this room.")
  var after: String?

  func run() async throws {
    let beginning = try after.map { name in
      guard let room = RoomID(name) else { throw ValidationError("\(name) is not a room's name") }
      return room
    }
    try await storeOptions.locate().withStore { store in
      for room in try await store.rooms(after: beginning, limit: limit) {
        let changed = Date(timeIntervalSince1970: Double(room.updatedAt.millis) / 1000).ISO8601Format()
        print("\(room.room)\tslot \(room.slot)\t\(room.head) events\t\(changed)")
      }
    }
  }
}

private struct ShowRoom: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "show", abstract: "Show a room's state as JSON, or its events.",
    discussion: "Example: stonepot rooms show test_session --events")

  @OptionGroup var storeOptions: StoreOption

  @Argument(help: "The room's name.")
  var room: String

  @Flag(help: "Print the events instead, one per line.")
  var events = false

  func run() async throws {
    try await storeOptions.locate().withStore { try await show(try roomID(room), from: $0) }
  }

  private func show(_ id: RoomID, from store: any RoomStore) async throws {
    guard let stored = try await store.load(id) else { throw noRoom(room) }
    if events {
      guard let rows = try await store.journal(of: id, after: .zero, through: SequenceNumber(.max)) else {
        throw StartFailure(
          message: "the journal of \(room) no longer reaches back to its first event; see rooms export")
      }
      for row in rows { print(try RoomExport.lines(of: row, as: OrderEvent.self).joined(separator: "\n")) }
    } else {
      let machine = try RoomMachine<OrderLogic>(room: id, stored: stored)
      let encoder = OrderEncoder(history: store.identity.history)
      let text = encoder.sync(
        state: machine.state, head: machine.head, online: [], in: .full, now: machine.clock)
      print(String(decoding: text ?? [], as: UTF8.self))
    }
  }
}

/// Prints a hint on standard error.
private func tellOfRecords(_ text: String) {
  printNotice("Customers, menus, orders and all other records are not among them: \(text)")
}

private struct ExportRooms: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "export", abstract: "Export rooms as JSON, one per line.",
    discussion: """
      This does not include customers, menus, orders and other records; `stonepot store export` does.

      Example: stonepot rooms export > rooms.jsonl
      """)

  @OptionGroup var storeOptions: StoreOption

  @Argument(help: "The rooms' names (default: all rooms).")
  var rooms: [String] = []

  func run() async throws {
    try await storeOptions.locate(isExport: true).withStore { store in
      if rooms.isEmpty {
        try await store.forEachRoom { try await export($0, from: store) }
        tellOfRecords("these are the rooms alone; stonepot store export has the records as well")
      } else {
        for name in rooms { try await export(try roomID(name), from: store) }
      }
    }
  }

  private func export(_ room: RoomID, from store: any RoomStore) async throws {
    guard let stored = try await store.load(room) else { throw noRoom(room.name) }
    try writeOutput(line: String(decoding: RoomExport.text(of: room, stored), as: UTF8.self))
  }
}

private struct ImportRooms: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "import", abstract: "Import exported rooms. No server may be using the store.",
    discussion: "Example: stonepot rooms import rooms.jsonl --store sqlite:new.sqlite")

  @OptionGroup var storeOptions: StoreOption

  @Argument(help: "A file of exported rooms; - for standard input.")
  var file: String

  func run() async throws {
    var lines = try LineReader(file)
    var count = 0
    try await storeOptions.locate().withStore(mode: .exclusive) { store in
      while let line = try lines.next() {
        let (room, stored, _) = try RoomExport.read(line)
        // A room that cannot be replayed is refused before anything is written.
        _ = try RoomMachine<OrderLogic>(room: room, stored: stored)
        try await store.importRoom(room, stored, timer: stored.timer)
        count += 1
      }
    }
    print("\(count) rooms imported")
    tellOfRecords("stonepot store import brings all that a store had")
  }
}
