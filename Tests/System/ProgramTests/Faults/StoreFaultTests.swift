import Foundation
import Load
import NIOCore
import Store
import TestSupport
import Testing

@testable import RestaurantAPITests

/// Real disk faults. For each there must be a clear message, no acknowledged change may be lost, no unsaved change may
/// be shown, and the server must recover without a restart.
@Suite("The program and disk faults", .timeLimit(.minutes(10)))
struct StoreFaultTests {
  @Test("the server recovers from a locked database")
  func lockPasses() async throws { try await passes(.lock) }

  @Test(
    "the server recovers from a disk fault",
    .enabled(if: SmallDisk.isPossible && Tracer.isPossible, "nothing may be mounted or traced here"),
    arguments: StoreFault.allCases.filter { $0.needsDisk })
  func diskPasses(_ fault: StoreFault) async throws { try await passes(fault) }

  @Test(
    "the server recovers from a failing system call",
    .enabled(if: Tracer.isPossible, "nothing may be traced here"),
    arguments: StoreFault.allCases.filter { $0.needsTracer && !$0.needsDisk })
  func callPasses(_ fault: StoreFault) async throws { try await passes(fault) }

  private func passes(_ fault: StoreFault) async throws {
    try await withPrograms { directory async throws in
      let site = try await FaultSite(in: directory, small: fault.needsDisk)
      let server = try await site.serve()
      let probe = try await RawConnection.open(server.port)
      var asha = PersistentClient("asha", in: "room")
      try await asha.join(server.port)
      #expect(try await asha.ask("Before", server.port) == .accepted(at: 3))
      let page = try await FrameClient.open(server.port)
      #expect(try await page.nextMessage()?["seq"] == 3)
      #expect(try await probe.get("/readyz").status == 200)

      try await site.begin(fault, for: server)
      try await asha.send("During", server.port)
      var answer: PersistentClient.Answer?
      if fault.answersAtOnce {
        answer = try await asha.answer(to: "During")
      } else if fault == .slowSync {
        // The readiness probe's write must wait behind this one. It must not be part of the same transaction.
        let log = directory.file("rooms.sqlite-wal")
        try await eventually("the write") {
          FileManager.default.contents(atPath: log)?.range(of: Data("During".utf8)) != nil
        }
      }
      try await eventually("the server not to be ready") { try await probe.get("/readyz").status == 503 }
      #expect(try await probe.get("/healthz").status == 200)
      if let code = fault.code {
        if answer == nil { answer = try await asha.answer(to: "During") }
        #expect(answer == .refused(code: code))
        #expect(try await probe.get("/metrics").body.contains(/\nstonepot_operations_failed_total [1-9]/))
        // During the fault a new client is refused, or sees only what was acknowledged.
        if fault != .lock { try await expectRefused(&asha, server.port) }
        let state = try await RawConnection.open(server.port).get("/party/room")
        #expect(state.status == 503 || (state.status == 200 && !state.body.contains("During")), "\(state)")
      }
      _ = try await server.child.errorLine { $0.contains(fault.logged) }
      try await eventually("\(fault.counted)") { try await Self.metric(fault.counted, probe) > 0 }
      #expect(try await Self.heard(by: page).allSatisfy { $0["type"] != "item_added" })
      try await site.end(fault)

      if fault.code == nil { #expect(try await asha.answer(to: "During") == .accepted(at: 4)) }
      try await eventually("the server to be ready") { try await probe.get("/readyz").status == 200 }
      try await eventually("the operation to be accepted") {
        switch try await asha.ask("During", server.port) {
        case .accepted(let position):
          #expect(position == 4)
          return true
        case .refused(let code):
          #expect(["store_unavailable", "outcome_unknown"].contains(code))
          return false
        case .closed(let code):
          #expect(code == 1013)
          return false
        }
      }
      // Applied only once.
      #expect(try await asha.ask("During", server.port) == .accepted(at: 4))
      #expect(try await asha.ask("After", server.port) == .accepted(at: 5))
      server.child.kill(SIGKILL)
      #expect(await server.child.exit == .signal(SIGKILL))
      try await checkAfterwards(site, &asha)
    }
  }

  @Test(
    "with a slow disk clients wait, and nobody sees unsaved changes",
    .enabled(if: Tracer.isPossible, "nothing may be traced here"))
  func slow() async throws {
    try await withPrograms { directory async throws in
      let site = try await FaultSite(in: directory, small: false)
      let server = try await site.serve()
      var asha = PersistentClient("asha", in: "room")
      try await asha.join(server.port)
      #expect(try await asha.ask("Before", server.port) == .accepted(at: 3))
      let page = try await FrameClient.open(server.port)
      #expect(try await page.nextMessage()?["seq"] == 3)
      try await site.delaySyncs(seconds: 4, for: server)
      try await asha.send("During", server.port)
      #expect(try await Self.heard(by: page).allSatisfy { $0["type"] != "item_added" })
      #expect(try await asha.answer(to: "During") == .accepted(at: 4))
      try await site.end(.slowSync)
      #expect(try await asha.ask("After", server.port) == .accepted(at: 5))
      server.child.kill(SIGKILL)
      #expect(await server.child.exit == .signal(SIGKILL))
      try await checkAfterwards(site, &asha)
    }
  }

  @Test(
    "a server that is stopped while its disk is full exits cleanly, and all acknowledged changes are kept",
    .enabled(if: SmallDisk.isPossible, "nothing may be mounted here"))
  func stopped() async throws {
    try await withPrograms { directory async throws in
      let site = try await FaultSite(in: directory, small: true)
      let server = try await site.serve()
      var asha = PersistentClient("asha", in: "room")
      try await asha.join(server.port)
      #expect(try await asha.ask("Before", server.port) == .accepted(at: 3))
      try await site.begin(.fullDisk, for: server)
      #expect(try await asha.ask("During", server.port) == .refused(code: "store_unavailable"))
      server.child.kill(SIGTERM)
      // The snapshot fails for the same reason as the commit.
      _ = try await server.child.errorLine { $0.contains("the disk is full") && $0.contains("repeats=") }
      #expect(await server.child.exit == .code(0))

      // The next server logs what it waits for.
      let next = try site.run(["serve", "--listen", "127.0.0.1:0"])
      _ = try await next.errorLine { $0.contains("waiting for the store") && $0.contains("the disk is full") }
      try await site.end(.fullDisk)
      await asha.leave()
      let again = try await ServingProcess(next)
      let stored = try await site.run(["rooms", "export", "room"]).result().lines.joined()
      #expect(stored.contains("Before") && !stored.contains(#""snapshot":{"#))
      #expect(try await asha.ask("During", again.port) == .accepted(at: 4))
      #expect(try await asha.ask("After", again.port) == .accepted(at: 5))
      again.child.kill(SIGKILL)
      _ = await again.child.exit
      try await checkAfterwards(site, &asha)
    }
  }

  @Test(
    "a server that is stopped while its disk hangs disconnects its clients, and exits when the disk responds",
    .enabled(if: Tracer.isPossible, "nothing may be traced here"))
  func stoppedWhileHanging() async throws {
    try await withPrograms { directory async throws in
      let site = try await FaultSite(in: directory, small: false)
      let server = try await site.serve()
      var asha = PersistentClient("asha", in: "room")
      try await asha.join(server.port)
      let guest = try await RoomClient.joined(server.port, RoomClient.path + "other", as: "guest")
      try await site.begin(.slowSync, for: server)
      try await asha.send("During", server.port)
      server.child.kill(SIGTERM)
      _ = try await server.child.errorLine { $0.contains("the store does not answer") }
      #expect(try await guest.closure()?.code == 1012)
      try await site.end(.slowSync)
      #expect(await server.child.exit == .code(0))
    }
  }

  @Test(
    "a server with a read-only directory says so and exits with 1",
    .enabled(if: SmallDisk.isPossible, "nothing may be mounted here"))
  func readOnlyStart() async throws {
    try await withPrograms { directory async throws in
      let disk = try await SmallDisk(on: directory.path, sizeBytes: 3 << 20)
      try await disk.makeReadOnly()
      let store = "sqlite:" + directory.file("rooms.sqlite")
      let result = try await disk.start(
        ChildProcess.stonepot, ["serve", "--listen", "127.0.0.1:0", "--store", store]
      ).result()
      #expect(result.exit == .code(1))
      #expect(result.errors.contains("Read-only file system"), "\(result.errors)")
    }
  }

  // MARK: Checks

  private func expectRefused(_ client: inout PersistentClient, _ port: Int) async throws {
    switch try await client.ask("During", port) {
    case .accepted(let position): Issue.record("accepted at \(position), while nothing can be written")
    case .refused(let code): #expect(["store_unavailable", "outcome_unknown"].contains(code))
    case .closed(let code): #expect(code == 1013)
    }
  }

  /// After a restart the room has exactly the acknowledged changes, each once.
  private func checkAfterwards(_ site: FaultSite, _ asha: inout PersistentClient) async throws {
    await asha.leave()
    let server = try await site.serve()
    for (index, dish) in ["Before", "During", "After"].enumerated() {
      #expect(try await asha.ask(dish, server.port) == .accepted(at: 3 + index))
    }
    let state = try JSON(parsing: try await RawConnection.open(server.port).get("/party/room").body)
    #expect(state["data"]["items"].elements.map { $0["dishName"] } == ["Before", "During", "After"])
    server.child.kill(SIGTERM)
    #expect(await server.child.exit == .code(0))

    let verified = try await site.run(["rooms", "verify"]).result()
    #expect(verified.lines == ["rooms: 1, events in the journal: 5, findings: 0"])
    let copy = try site.copy()
    let store = try await SQLiteStore.open(SQLiteConfiguration(path: copy, history: "", mode: .readOnly))
    asha.view.check(against: try await TestServer.journal(of: "room", in: store), "afterwards")
    await store.close()
  }

  static func metric(_ name: String, _ probe: RawConnection) async throws -> Double {
    let line = try await probe.get("/metrics").body.split(separator: "\n").first { $0.hasPrefix(name + " ") }
    return line?.split(separator: " ").last.flatMap { Double($0) } ?? 0
  }

  /// All messages that the connection has got until now; empty if it was closed.
  private static func heard(by client: FrameClient) async throws -> [JSON] {
    client.send(.ping, "now".utf8)
    var messages: [JSON] = []
    while let event = try await client.next() {
      switch event {
      case .pong, .close: return messages
      case .text(let text): messages.append(try JSON(parsing: String(buffer: text)))
      default: break
      }
    }
    return messages
  }
}
