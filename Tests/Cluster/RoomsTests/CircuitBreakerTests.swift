import RoomCore
import Rooms
import Store
import StoreTesting
import Testing

private let (ann, ben) = (ParticipantID("ann"), ParticipantID("ben"))

/// A crash for each step, each in a room of its own.
private func crashes(
  _ steps: [RoomStep], kind: RoomCrash.Kind = .trap, node: String = "n", build: String? = "", hoursApart: Int64 = 0,
  after hours: Int64 = 0
) -> [RoomCrash] {
  steps.enumerated().map { index, step in
    RoomCrash(
      room: room("broken\(index)"), node: NodeID(node),
      at: Timestamp(millis: (hours + Int64(index) * hoursApart) * 3_600_000),
      kind: kind, step: step, build: build)
  }
}

private func thrice(_ step: RoomStep) -> [RoomStep] { [step, step, step] }

private func command(_ type: String, by sender: ParticipantID = ann, of tenant: TenantID? = nil) -> RoomStep {
  RoomStep(.command, type: type, for: .init(participant: sender, tenant: tenant))
}

/// Each has another id, as in orders.
private func guests(from networks: [String]) -> [RoomStep] {
  networks.enumerated().map {
    RoomStep(.command, type: "play", for: .init(participant: ParticipantID("\($0)"), network: $1, tenant: "t"))
  }
}

extension House {
  fileprivate func crash(inThreeRoomsAt step: RoomStep, build: String = "") async throws {
    for crash in RoomsTests.crashes(thrice(step), build: build) { try await crashes.save(crash) }
    // An idle node reads the store at one of these.
    for _ in 0..<5 { await registry.pollQuarantine() }
  }

  fileprivate func releaseAll() async throws {
    for crash in try await crashes.crashes() { try await crashes.deleteCrashes(of: crash.room, on: nil) }
    await registry.pollQuarantine()
  }
}

@Suite("The circuit breaker", .guarded)
struct CircuitBreakerTests {
  private let ward = room("ward")

  @Test("Crashes in three rooms pause their kind of step, for as few as would have prevented them")
  func pauses() {
    let (play, timer) = (command("play"), RoomStep(.timer))
    let spectators = ["a", "b", "c"].map {
      RoomStep(.view, for: .init(participant: ParticipantID($0), isSpectator: true))
    }
    let cases: [([RoomCrash], [String])] = [
      (crashes([play, play]) + crashes([play, play], node: "m"), []),
      (crashes(thrice(play)), ["command:play participant"]),
      (crashes(thrice(play) + [command("play", by: ben)]), ["command:play everybody"]),
      (crashes([ann, ben, ann].map { command("play", by: $0, of: "t") }), ["command:play tenant"]),
      (crashes(guests(from: ["a", "a", "a"])), ["command:play network"]),
      (crashes(guests(from: ["a", "a", "a", "b"])), ["command:play tenant"]),
      (crashes([play, play, command("deal")]), []),
      (crashes(["a", "b", "c", "d"].map { command($0) }), ["command participant"]),
      (crashes(thrice(play) + [command("deal"), timer]), ["command:play participant"]),
      (crashes(thrice(command("a/é \u{1B}"))), ["command:a____ participant"]),
      (crashes(spectators), ["view spectators"]),
      (crashes(spectators + [RoomStep(.view, for: .init(participant: ann))]), ["view everybody"]),
      (
        crashes([ann, ben, ann].map { RoomStep(.view, for: .init(participant: $0, lastSender: ben)) }), ["view sender"]
      ),
      ((0..<3).flatMap { crashes([timer, timer], node: "\($0)") }.dropLast(), ["timer everybody"]),
      (crashes([command("play", by: ben)]) + crashes(thrice(play), after: 24), ["command:play participant"]),
      (crashes(thrice(timer), kind: .timeout), ["timer everybody"]),
      (crashes(thrice(timer), hoursApart: 11), ["timer everybody"]),
      (crashes(thrice(timer), hoursApart: 12), []),
      (crashes(thrice(timer), build: nil), []),
      (crashes(thrice(timer)).dropLast() + crashes(thrice(timer), build: "next").dropFirst(), []),
      (crashes(thrice(timer), kind: .stall), []),
      (["n", "m"].flatMap { crashes(thrice(timer), kind: .stall, node: $0) }, ["timer everybody"]),
    ]
    for (index, (crashes, expected)) in cases.enumerated() {
      let pauses = PausedStep.all(after: crashes, now: Timestamp(millis: 100_000))
      #expect(pauses.map { "\($0.name) \($0.scope.summary.name)" } == expected, "case \(index)")
    }
    let running = ["n", "m"].flatMap { crashes(thrice(timer), kind: .stall, node: $0) }
    #expect(PausedStep.all(after: running, now: Timestamp(millis: 29_000)) == [])
  }

  @Test(
    "One sender's paused command is refused in a running room, but not others' commands, nor a retry that was applied")
  func commands() async throws {
    try await withHouse { house async throws in
      let (first, second) = (await house.connect(ward), await house.connect(ward))
      #expect(await first.ask(.add(1), "early") == "ack early 1")
      try await house.crash(inThreeRoomsAt: command("add"))
      #expect(await first.ask(.add(1), "early") == "ack early 1")
      #expect(await first.ask(.add(2), "late") == "no late step_paused")
      #expect(await first.ask(.join, "join") == "ack join 2")
      #expect(await second.ask(.add(2), by: "ben", "b") == "ack b 3")
      try await house.releaseAll()
      #expect(await first.ask(.add(2), "late") == "ack late 4")
    }
  }

  @Test("Another build's crashes pause nothing")
  func newBuild() async throws {
    try await withHouse { house async throws in
      try await house.crash(inThreeRoomsAt: command("add"), build: "earlier")
      #expect(await house.connect(ward).ask(.add(1), "a") == "ack a 1")
    }
  }

  @Test("A paused timer stays due, and fires after the release")
  func timers() async throws {
    try await withHouse { house async throws in
      let client = await house.connect(ward)
      #expect(await client.ask(.setIdle(1000), "idle") == "ack idle 1")
      try await house.crash(inThreeRoomsAt: RoomStep(.timer))
      house.time.advance(by: .seconds(2))
      await house.registry.wakeDueRooms()
      _ = await house.registry.read(ward)
      try await house.expectJournal(of: ward, count: 1)
      try await house.releaseAll()
      await house.registry.wakeDueRooms()
      await client.sees(upTo: 2)
    }
  }

  @Test("Paused snapshots are left out, and paused loading only closes rooms that would replay such an event")
  func loading() async throws {
    try await withHouse { house async throws in
      #expect(await house.connect(ward).ask(.add(1), "a") == "ack a 1")
      #expect(await house.connect(room("other")).ask(.join, "j") == "ack j 1")
      #expect(await house.connect(room("other")).ask(.add(1), by: "ben", "b") == "ack b 2")
      try await house.crash(inThreeRoomsAt: RoomStep(.snapshot))
      try await house.restart()
      #expect(try await house.store.load(ward)?.snapshot == nil)
      try await house.crash(inThreeRoomsAt: RoomStep(.loading, type: "added", for: .init(lastSender: ann)))
      #expect(await house.registry.read(ward) == .refused(.stepPaused))
      #expect(await house.connect(room("other")).ask(.add(1), "a") == "ack a 3")
    }
  }

  @Test("Paused reading refuses only the rooms of the one sender of the crashed ones, and none that they visit")
  func reading() async throws {
    try await withHouse { house async throws in
      #expect(await house.connect(ward).ask(.add(1), "a") == "ack a 1")
      #expect(await house.connect(room("other")).ask(.add(1), by: "ben", "b") == "ack b 1")
      #expect(await house.connect(room("other")).ask(.add(1), "a") == "ack a 2")
      try await house.crash(inThreeRoomsAt: RoomStep(.reading, for: .init(firstSender: ann, lastSender: ann)))
      #expect(await house.registry.read(ward) == .refused(.stepPaused))
      #expect(await house.registry.ask(RoomQuestion(), of: ward) == .refused(.stepPaused))
      #expect(await house.registry.read(room("other")) != .refused(.stepPaused))
    }
  }
}
