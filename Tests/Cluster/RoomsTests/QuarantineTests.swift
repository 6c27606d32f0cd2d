import RoomCore
import Rooms
import Store
import StoreTesting
import Testing

private let ward = room("ward")

private func crash(
  _ node: String, _ command: Counter.Command? = nil, kind: RoomCrash.Kind = .trap, atSecond second: Int64 = 0
) -> RoomCrash {
  let id = OperationID(participant: ParticipantID("ann"), value: node)
  let fingerprint = command.map { Operation(id: id, after: nil, command: $0).fingerprint }
  return RoomCrash(
    room: ward, node: NodeID(node), at: Timestamp(millis: second * 1000), kind: kind,
    step: RoomStep(command == nil ? .timer : .command),
    command: fingerprint.map { RoomCrash.Command(operation: id, fingerprint: $0, summary: "add") })
}

private func crash(viewOf name: String, isSpectator: Bool = false) -> RoomCrash {
  RoomCrash(
    room: ward, node: NodeID("n"), at: Timestamp(millis: 0), kind: .trap,
    step: RoomStep(.view, for: .init(participant: ParticipantID(name), isSpectator: isSpectator)))
}

@Suite("Quarantine", .guarded)
struct QuarantineTests {
  @Test("Two crashes by one command quarantine the command, in views their participants, and any other two the room")
  func status() throws {
    let seven = try #require(crash("a", .add(7)).command?.fingerprint)
    let (fan, other) = (crash(viewOf: "fan", isSpectator: true), crash(viewOf: "other", isSpectator: true))
    let cases: [([RoomCrash], String?)] = [
      ([], nil),
      ([crash("a", .add(7))], ""),
      ([crash("a", .add(7)), crash("b", .add(7), kind: .timeout)], "\(seven)"),
      ([crash("a", .add(7)), crash("b", .add(7)), crash("c", .add(7))], "\(seven)"),
      ([crash("a", .add(7)), crash("b", .add(7)), crash("c", .add(8))], "room"),
      ([crash("a", .add(7)), crash("b")], "room"),
      ([crash("a"), crash("b")], "room"),
      ([crash("a", kind: .stall, atSecond: 41), crash("b", kind: .stall, atSecond: 99)], "room"),
      ([crash("a", kind: .stall, atSecond: 40), crash("b", kind: .stall, atSecond: 99)], ""),
      ([crash("a", kind: .stall), crash("b", kind: .stall)], nil),
      ([crash("a", kind: .stall), crash("b", kind: .stall), crash("c", kind: .stall)], "room"),
      ([crash("a", kind: .stall, atSecond: -600), crash("b", kind: .stall), crash("c", kind: .stall)], nil),
      ([fan, crash("a")], ""),
      ([fan, fan], "fan"),
      ([fan, fan, other], "spectators fan other"),
      ([fan, fan, crash("a", .add(7)), crash("b", .add(7))], "\(seven) fan"),
      ([fan, crash(viewOf: "ann"), crash(viewOf: "ben")], "ann ben fan"),
      (["ann", "ben", "chen"].map { crash(viewOf: $0) }, "room ann ben chen"),
    ]
    for (crashes, expected) in cases {
      let refused = QuarantineStatus(crashes, now: Timestamp(millis: 100_000)).map { status in
        [
          status.isSetAside ? "room" : nil, status.command.map(String.init),
          status.pausedForSpectators.isEmpty ? nil : "spectators",
        ]
        .compactMap(\.self) + status.viewers.map(\.value).sorted()
      }
      #expect(refused?.joined(separator: " ") == expected, "\(crashes)")
    }
  }

  @Test("A quarantined command is refused with any id and sender until it is released; an applied one is acknowledged")
  func command() async throws {
    try await withHouse { house async throws in
      #expect(await house.connect(ward).ask(.add(7), "early") == "ack early 1")
      for node in ["a", "b"] { try await house.crashes.save(crash(node, .add(7))) }
      try await house.restart()
      let (ann, ben) = (await house.connect(ward), await house.connect(ward))
      #expect(await ann.ask(.add(7), "early") == "ack early 1")
      #expect(await ann.ask(.add(7), "a") == "no a command_quarantined")
      #expect(await ben.ask(.add(7), by: "ben", "new") == "no new command_quarantined")
      #expect(await ann.ask(.add(8), "other") == "ack other 2")

      try await house.crashes.deleteCrashes(of: ward, on: nil)
      await house.registry.pollQuarantine()
      #expect(await ann.ask(.add(7), "a") == "ack a 3")
    }
  }

  @Test("A quarantined room refuses everybody, and keeps its data and its timer until it is released")
  func wholeRoom() async throws {
    try await withHouse { house async throws in
      #expect(await house.connect(ward).ask(.setIdle(1000), "idle") == "ack idle 1")
      for node in ["a", "b"] { try await house.crashes.save(crash(node)) }
      try await house.restart()
      let ann = house.client(ward)
      ann.open()
      await ann.sees { $0.direct == "closed - room_quarantined" }
      #expect(await house.registry.read(ward) == .refused(.roomQuarantined))
      #expect(await house.registry.ask(RoomQuestion(), of: ward) == .refused(.roomQuarantined))
      house.time.advance(by: .seconds(2))
      await house.registry.wakeDueRooms()
      #expect(await house.connect(room("other")).ask(.add(1), "one") == "ack one 1")
      try await house.expectJournal(of: ward, count: 1)

      try await house.crashes.deleteCrashes(of: ward, on: nil)
      await house.registry.pollQuarantine()
      await house.registry.wakeDueRooms()
      await house.connect(ward).sees(upTo: 2)
    }
  }

  @Test("Clients of a room that has only stalled nodes are to retry")
  func stalls() async throws {
    try await withHouse { house async throws in
      let second = house.time.now().millis / 1000
      for node in ["a", "b"] { try await house.crashes.save(crash(node, kind: .stall, atSecond: second)) }
      #expect(await house.registry.read(ward) == .unavailable)
    }
  }

  @Test("After a crash in loading, the search for ended rooms loads no others until it is released")
  func pausedCleaning() async throws {
    try await withHouse { house async throws in
      #expect(await house.connect(room("other")).ask(.end, "end") == "ack end 1")
      try await house.crashes.save(
        RoomCrash(room: ward, node: NodeID("a"), at: house.time.now(), kind: .trap, step: RoomStep(.loading)))
      try await house.restart()
      house.time.advance(by: .seconds(100 * 86400))
      await house.registry.deleteEndedRooms()
      #expect(try await house.store.load(room("other")) != nil)
      try await house.crashes.deleteCrashes(of: ward, on: nil)
      await house.registry.pollQuarantine()
      await house.registry.deleteEndedRooms()
      #expect(try await house.store.load(room("other")) == nil)
    }
  }

  @Test("Crashes are read again when slots are claimed")
  func claim() async throws {
    try await withHouse { house async throws in
      #expect(await house.registry.read(room("other")) == .empty)
      for node in ["a", "b"] { try await house.crashes.save(crash(node)) }
      house.registry.gain([:])
      #expect(await house.registry.read(ward) == .refused(.roomQuarantined))
    }
  }

  @Test(
    "The search for ended rooms skips a quarantined one, and forgets the crashes of one that it deletes",
    arguments: [1, 2])
  func ended(crashCount: Int) async throws {
    try await withHouse { house async throws in
      #expect(await house.connect(ward).ask(.end, "end") == "ack end 1")
      for node in ["a", "b"].prefix(crashCount) { try await house.crashes.save(crash(node)) }
      try await house.restart()
      house.time.advance(by: .seconds(100 * 86400))
      await house.registry.deleteEndedRooms()
      #expect(try await (house.store.load(ward) == nil) == (crashCount == 1))
      #expect(try await house.crashes.crashes().count == (crashCount == 1 ? 0 : 2))
    }
  }
}
