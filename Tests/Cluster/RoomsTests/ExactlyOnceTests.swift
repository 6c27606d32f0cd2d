import RoomCore
import Rooms
import Store
import StoreTesting
import Testing

private let ward = room("ward")

@Suite("Exactly once", .guarded)
struct ExactlyOnceTests {
  @Test("An operation that follows another is only decided when that one has been applied")
  func follows() async throws {
    try await withHouse { house async throws in
      let ann = await house.connect(room("pipeline"))
      house.store.plan(.answer(.failed(.unavailable("on purpose"))))
      #expect(await ann.ask(.add(1), "a") == "retry a store_unavailable")
      ann.send(.add(2), "b", follows: "a")
      ann.send(.add(1), "a")
      ann.send(.add(2), "b", follows: "a")
      ann.send(.add(5000), "c", follows: "b")
      ann.send(.add(3), "d", follows: "c")
      await house.until { !ann.answers(to: "d").isEmpty }
      #expect(
        ["b", "c", "d"].flatMap(ann.answers) == [
          "retry b out_of_order", "ack b 2", "no c tooMuch", "retry d out_of_order",
        ])
    }
  }

  @Test("A retry gets the first answer, on any session, after the room left memory, and after a restart")
  func retries() async throws {
    try await withHouse { house in
      let ann = await house.connect(ward)
      #expect(await ann.ask(.addEach([1, 2, 3]), "three") == "ack three 3")
      #expect(await ann.ask(.add(4), "four") == "ack four 4")
      #expect(await ann.ask(.addEach([1, 2, 3]), "three") == "ack three 3")
      ann.close()
      let other = await house.connect(ward)
      #expect(await other.ask(.addEach([1, 2, 3]), "three") == "ack three 3")
      other.close()

      await house.passivate()
      let warm = await house.connect(ward)
      #expect(await warm.ask(.addEach([1, 2, 3]), "three") == "ack three 3")

      try await house.restart()
      let restarted = await house.connect(ward)
      #expect(await restarted.ask(.addEach([1, 2, 3]), "three") == "ack three 3")

      // Without a snapshot, as after a crash.
      #expect(await restarted.ask(.add(5), "five") == "ack five 5")
      try await house.start()
      let revived = await house.connect(ward)
      #expect(await revived.ask(.add(5), "five") == "ack five 5")
      #expect(await revived.ask(.add(4), "four") == "ack four 4")
      let state = "5 total=15 trace=\(Self.trace(1, 2, 3, 4, 5)) members= online="
      #expect(revived.sights.contains(.sync(5, state)))
      try await house.expectJournal(of: ward, count: 5)
    }
  }

  private static func trace(_ numbers: Int64...) -> Int64 {
    numbers.reduce(0) { ($0 &* 31 &+ $1) & 0xFFFF_FFFF }
  }

  @Test("Retries that arrive together with the first attempt are applied once")
  func together() async throws {
    try await withHouse { house in
      let clients = [await house.connect(ward), await house.connect(ward), await house.connect(ward)]
      house.store.behaviour = .hold
      for client in clients { client.send(.add(1), "one") }
      await house.untilHeld()
      for client in clients { client.send(.add(1), "one") }
      house.store.behaviour = .pass
      for client in clients {
        await house.until { client.directs.count == 2 }
        #expect(client.directs == ["ack one 1", "ack one 1"])
      }
      try await house.expectJournal(of: ward, count: 1)
    }
  }

  @Test("Another command with the same opId is refused as operation_conflict")
  func conflict() async throws {
    try await withHouse { house in
      let ann = await house.connect(ward)
      #expect(await ann.ask(.add(1), "one") == "ack one 1")
      #expect(await ann.ask(.add(2), "one") == "no one operation_conflict")
      ann.close()
      try await house.restart()
      let later = await house.connect(ward)
      #expect(await later.ask(.add(2), "one") == "no one operation_conflict")
      // Each participant has its own opIds.
      let ben = await house.connect(ward)
      #expect(await ben.ask(.add(2), by: "ben", "one") == "ack one 2")
    }
  }

  @Test("A rejected operation changes nothing, and a retry is decided again")
  func rejection() async throws {
    try await withHouse { house in
      let ann = await house.connect(ward)
      #expect(await ann.ask(.add(5000), "much") == "no much tooMuch")
      #expect(await ann.ask(.add(500), "much") == "ack much 1")
    }
  }

  @Test("An operation older than the dedup window is refused as operation_expired and never applied")
  func expired() async throws {
    try await withHouse(adjusted { $0.dedupCapacity = 2 }) { house in
      let ann = await house.connect(ward)
      for number in 1...4 {
        #expect(await ann.ask(.add(1), "op\(number)", after: Int64(number - 1)) == "ack op\(number) \(number)")
      }
      #expect(await ann.ask(.add(1), "op1", after: 0) == "no op1 operation_expired")
      #expect(await ann.ask(.add(1), "op4", after: 0) == "ack op4 4")
      #expect(await ann.ask(.add(1), "new", after: 1) == "no new operation_expired")
      #expect(await ann.ask(.add(1), "new", after: 2) == "ack new 5")
      ann.close()
      try await house.restart()
      let later = await house.connect(ward)
      #expect(await later.ask(.add(1), "op1", after: 0) == "no op1 operation_expired")
      try await house.expectJournal(of: ward, count: 5)
    }
  }

  @Test("An operation that has nothing to change is acknowledged without an event")
  func settled() async throws {
    try await withHouse { house in
      let ann = await house.connect(ward)
      #expect(await ann.ask(.look, "look") == "ack look 0")
      #expect(await ann.ask(.add(1), "one") == "ack one 1")
      #expect(await ann.ask(.look, "look") == "ack look 1")
    }
  }

  @Test("The sender of an operation without an opId gets the state if there is no broadcast")
  func unnamed() async throws {
    try await withHouse { house in
      let full = await house.connect(ward, .full)
      full.send(.add(1), "gateway.1", isNamed: false)
      await full.sees { $0.change != nil }
      full.send(.setIdle(1_000_000), "gateway.2", isNamed: false)
      await full.sees { $0.isSync && $0.position == 2 }
      full.send(.look, "gateway.3", isNamed: false)
      let before = full.sights.count
      full.send(.add(5000), "gateway.4", isNamed: false)
      await full.sees { $0.direct == "no - tooMuch" }
      #expect(full.sights.count >= before)
      #expect(full.directs == ["no - tooMuch"])
      #expect(full.sights.count { $0.isSync } == 3)
    }
  }
}
