import Foundation
import Load
import Store
import StoreTesting
import TestSupport
import Testing

@testable import RestaurantAPITests

/// A server is killed and an older copy of its store is restored, as in the manual. `cluster/drill restore` tests all
/// ways that the manual describes, on both engines.
@Suite("A restored store", .timeLimit(.minutes(10)))
struct RestoreTests {
  private static let path = RoomClient.path + "room?v=2"

  @Test("clients that reconnect see the restored order, and customers and menus are there")
  func restoring() async throws {
    try await withPrograms { directory async throws in
      let (file, backup) = (directory.file("stonepot.sqlite"), directory.file("backup"))
      let first = try await ServingProcess.start(file)
      let tenant = try await RawConnection.open(first.port)
      let menu = #"{"dishes":[{"id":"b","name":"Biryani","type":"non-veg","price":299}]}"#
      #expect((200...201).contains(try await tenant.call("PUT /v1/tenants/t/menu", menu).status))
      let customer = #"{"phone":"9876543210","name":"Asha"}"#
      #expect(try await tenant.call("POST /v1/tenants/t/customers", customer).status == 201)
      let asha = try await RoomClient.joined(first.port, Self.path, as: "asha")
      asha.add("Before", as: "asha", opId: "0")
      _ = try await asha.next("ack")
      try RawDatabase(file).query("VACUUM INTO '\(backup)'")
      var last = JSON.null
      for number in 1...5 {
        asha.add("Lost \(number)", as: "asha", opId: "\(number)")
        last = try await asha.next("ack")
      }
      let seen = try #require(last["seq"].int)
      let state = try JSON(parsing: try await tenant.get(RoomClient.path + "room").body)
      let history = try #require(state["history"].string)
      first.child.kill(SIGKILL)
      _ = await first.child.exit

      let store = "sqlite:\(file)"
      // The backup is copied over the old file, whose write-ahead log is still there.
      try FileManager.default.removeItem(atPath: file)
      try FileManager.default.copyItem(atPath: backup, toPath: file)
      let refused = try await ChildProcess.run(["serve", "--listen", "127.0.0.1:0", "--store", store])
      #expect(refused.exit == .code(1) && refused.errors.contains(file + "-wal"), "\(refused.errors)")
      for end in ["-wal", "-shm"] where FileManager.default.fileExists(atPath: file + end) {
        try FileManager.default.removeItem(atPath: file + end)
      }
      _ = try await Self.succeed("store", "new-history", "--store", store)
      let checked = try await Self.succeed("store", "check", "--store", store)
      for line in ["rooms: 1", "customers: 1", "menus: 1", "findings: 0"] {
        #expect(checked.lines.contains(line), "\(checked.lines)")
      }

      let second = try await ServingProcess.start(file)
      let ravi = try await RoomClient.joined(second.port, Self.path, as: "ravi")
      for number in 1...6 {
        ravi.add("New \(number)", as: "ravi", opId: "\(number)")
        _ = try await ravi.next("ack")
      }
      let again = try await RoomClient.open(second.port, Self.path + "&since=\(seen)&history=\(history)")
      let sync = try await again.next()
      #expect(sync["type"] == "sync")
      #expect(
        sync["data"]["items"].elements.map { $0["dishName"] } == ["Before"] + (1...6).map { .string("New \($0)") })
      let records = try await RawConnection.open(second.port)
      #expect(try await records.get("/v1/tenants/t/menu").body.contains("Biryani"))
      #expect(try await records.get("/v1/tenants/t/customers/9876543210").body.contains("Asha"))
      second.child.kill(SIGTERM)
      #expect(await second.child.exit == .code(0))

      try RawDatabase(file).query("INSERT INTO meta (key, value) VALUES ('crash room node', 'damaged')")
      let damaged = try await ChildProcess.run(["store", "check", "--store", store])
      #expect(damaged.exit == .code(1) && damaged.output.contains("the crash cannot be read"), "\(damaged)")
    }
  }

  @Test("an incomplete export is refused, and nothing of it is written")
  func cutExports() async throws {
    try await withPrograms { directory async throws in
      let (file, new) = (directory.file("stonepot.sqlite"), directory.file("new.sqlite"))
      let server = try await ServingProcess.start(file)
      _ = try await RoomClient.joined(server.port, as: "asha")
      let exported = try await Self.succeed("store", "export", "--store", "sqlite:\(file)")
      let rooms = try await Self.succeed("rooms", "export", "--store", "sqlite:\(file)")
      #expect(rooms.errors.contains("records") && rooms.lines.count == 1)
      server.child.kill(SIGKILL)

      let lines = exported.lines
      let cases: [(lines: [String], message: String)] = [
        (lines.dropLast(), "cut off"), ([lines[0]] + lines.dropFirst(2), "not whole"), (lines + [lines[1]], "goes on"),
        (rooms.lines, "rooms import"),
        ([lines[0].replacing("\"version\":1", with: "\"version\":2")] + lines[1...], "form 2"),
        ([lines[0], String(lines[1].dropLast(3))] + lines[2...], "line 2"), ([], "cut off"),
      ]
      let part = directory.file("part.jsonl")
      for (lines, message) in cases {
        try lines.map { $0 + "\n" }.joined().write(toFile: part, atomically: true, encoding: .utf8)
        let refused = try await ChildProcess.run(["store", "import", part, "--store", "sqlite:\(new)"])
        #expect(refused.exit == .code(1) && refused.errors.contains(message), "\(message): \(refused.errors)")
        #expect(try await ChildProcess.run(["store", "check", part]).exit == .code(2))
      }
      try exported.output.write(toFile: part, atomically: true, encoding: .utf8)
      _ = try await Self.succeed("store", "import", part, "--store", "sqlite:\(new)")
      let again = try await ChildProcess.run(["store", "import", part, "--store", "sqlite:\(new)"])
      #expect(again.exit == .code(1) && again.errors.contains("new one"), "\(again.errors)")
      // The exports are equal except for the time.
      let second = try await Self.succeed("store", "export", "--store", "sqlite:\(new)")
      #expect(second.lines.dropFirst().map(Self.withoutEpochs) == lines.dropFirst().map(Self.withoutEpochs))
    }
  }

  /// Removes epochs, because no slot has been claimed in a new store.
  private static func withoutEpochs(_ line: String) -> String { line.replacing(#/"epoch":\d+/#, with: "") }

  private static func succeed(_ arguments: String...) async throws -> ChildProcess.Result {
    let result = try await ChildProcess.run(arguments)
    try #require(result.exit == .code(0), "\(arguments): \(result.errors)")
    return result
  }
}
