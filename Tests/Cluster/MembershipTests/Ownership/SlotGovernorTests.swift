import Membership
import RoomCore
import Testing

/// One `SlotGovernor` of node "a". The test sets what it sees.
private struct Seat {
  var governor = SlotGovernor(me: NodeID("a/1"), name: "a", seed: 1)
  var table = OwnershipTable()
  var rows = Slot.all.map { SlotRecord(slot: $0, epoch: .zero, owner: nil) }
  /// The members that the node knows, and since when.
  var view = Scene.view([Scene.record("a")])
  /// The age of each member's heartbeat, in milliseconds.
  var heartbeats: [(node: String, ageMillis: Int)] = [("a/1", 100)]
  var now = Scene.at(100_000)
  var writeLatency = Duration.zero
  var isPlacementBounded = false

  mutating func own(_ slots: Range<Int>, _ owner: String?, epoch: Int64 = 1) {
    for slot in slots {
      rows[slot] = SlotRecord(slot: Slot(slot), epoch: Epoch(epoch), owner: owner.map { NodeID($0) })
    }
  }

  /// Reads the store in its present state.
  mutating func read() -> [SlotDirective] {
    let reading = StoreReading(
      startedAt: now,
      heartbeats: heartbeats.map { beat in
        .init(
          node: NodeID(beat.node), name: String(beat.node.prefix { $0 != "/" }), age: .milliseconds(beat.ageMillis))
      }, writeLatency: writeLatency, isPlacementBounded: isPlacementBounded)
    _ = table.merge(storeRows: rows, startedAt: now)
    governor.take(reading)
    return decide()
  }

  mutating func decide() -> [SlotDirective] { governor.decide(view: view, ownership: table, now: now) }

  /// Advances time with regular readings of the store, and returns all directives.
  mutating func pass(_ millis: Int) -> [SlotDirective] {
    var directives: [SlotDirective] = []
    for _ in 0..<(millis / 100) {
      now = now + .milliseconds(100)
      directives += read()
    }
    return directives
  }

  /// Lets all claims succeed.
  mutating func grant(_ directives: [SlotDirective]) -> [SlotDirective] {
    var won: [Slot: Epoch] = [:]
    for intent in claims(in: directives) {
      guard rows[intent.slot.number].epoch == intent.expected else { continue }
      let row = SlotRecord(slot: intent.slot, epoch: intent.expected.next, owner: governor.me)
      rows[intent.slot.number] = row
      _ = table.merge(row, now: now)
      won[intent.slot] = row.epoch
    }
    return governor.claimEnded(won: won, now: now)
  }

  /// Tells the store and the governor that slots were released and claimed by their next owners.
  mutating func complete(_ handOffs: [(slot: Slot, to: NodeID)], rooms: Int = 1, areClaimed: Bool = true) {
    for (slot, next) in handOffs {
      let epoch = rows[slot.number].epoch
      rows[slot.number] = SlotRecord(slot: slot, epoch: epoch.next, owner: areClaimed ? next : nil)
      governor.handOffEnded(slot, at: epoch, rooms: rooms, released: true, now: now)
    }
  }

  /// A single node that owns all slots.
  static func withAll(_ deadlines: Deadlines = Deadlines()) -> Seat {
    var seat = Seat()
    seat.governor = SlotGovernor(me: NodeID("a/1"), name: "a", deadlines: deadlines, seed: 1)
    for _ in 0..<4 {
      let directives = seat.read()
      #expect(seat.grant(directives).isEmpty)
    }
    #expect(seat.governor.heldSlots.count == Slot.count)
    return seat
  }

  /// A node next to "b". Each has the slots that placement gives it.
  static func besideB() -> Seat {
    var seat = Seat()
    seat.heartbeats.append(("b/1", 100))
    seat.view = Scene.view(["a", "b"].map { Scene.record($0) })
    let placement = Placement(
      over: ["a", "b"].map { Placement.Candidate(node: NodeID("\($0)/1"), name: $0, weight: 100) })
    for slot in Slot.all where placement.owner(of: slot) == NodeID("b/1") {
      seat.own(slot.number..<(slot.number + 1), "b/1")
    }
    for _ in 0..<3 {
      let directives = seat.read()
      #expect(seat.grant(directives).isEmpty)
    }
    #expect(seat.governor.heldSlots.count == Slot.all.count { placement.owner(of: $0) == NodeID("a/1") })
    return seat
  }
}

private func claims(in directives: [SlotDirective]) -> [SlotClaim] {
  directives.flatMap { directive -> [SlotClaim] in
    if case .claim(let intents) = directive { return intents }
    return []
  }
}

private func handOffs(in directives: [SlotDirective]) -> [(slot: Slot, to: NodeID)] {
  directives.compactMap { directive in
    if case .handOff(let record, let next) = directive { (record.slot, next) } else { nil }
  }
}

private func stepDowns(in directives: [SlotDirective]) -> [StepDownReason] {
  directives.compactMap { directive in if case .stepDown(let reason, _) = directive { reason } else { nil } }
}

@Suite("Claims and hand-offs of slots")
struct SlotGovernorTests {
  @Test("nothing is claimed before the store was read, and only one claim runs at a time")
  func first() {
    var seat = Seat()
    #expect(seat.decide().isEmpty)
    let directives = seat.read()
    #expect(claims(in: directives).count == 512)
    #expect(seat.decide().isEmpty)
    #expect(seat.grant(directives).isEmpty)
    #expect(claims(in: seat.decide()).count == 512)
  }

  @Test(
    "a node claims slots without an owner, those of its own earlier run and those of dead nodes, but not those of live ones",
    arguments: [
      (nil, MemberStatus.alive, 100, true), ("a/0", .alive, 100, true), ("a/1", .alive, 100, true),
      ("b/1", .alive, 100, false), ("b/1", .suspect, 100, false), ("b/1", .dead, 100, true), ("b/1", .left, 100, true),
      // Alive according to gossip, but without a heartbeat for a long time.
      ("b/1", .alive, 60_000, true),
      // Not known from gossip.
      ("x/1", .alive, 100, false), ("x/1", .alive, 60_000, true),
    ] as [(String?, MemberStatus, Int, Bool)])
  func claimable(owner: String?, status: MemberStatus, ageMillis: Int, isClaimed: Bool) {
    var seat = Seat()
    // The owner has weight 0, so that placement gives all slots to this node.
    seat.view = Scene.view(
      ["a", "c", "d"].map { Scene.record($0, weight: $0 == "a" ? 100 : 0) } + [Scene.record("b", status, weight: 0)])
    seat.heartbeats = [("a/0", 3000), ("a/1", 100), ("c/1", 100), ("d/1", 100), ("b/1", ageMillis), ("x/1", ageMillis)]
    seat.own(0..<Slot.count, owner)
    #expect(claims(in: seat.read()).isEmpty || owner == nil || owner != "x/1")
    let directives = seat.pass(7000)
    let wasClaimed = seat.governor.claimsMade > 0
    #expect(wasClaimed == isClaimed)
    for intent in claims(in: directives) { #expect(intent.expected == seat.rows[intent.slot.number].epoch) }
  }

  @Test("after an outage of the store's reads, old heartbeats do not count as deaths")
  func storeOutage() {
    var seat = Seat()
    seat.view = Scene.view([Scene.record("a"), Scene.record("b")])
    seat.heartbeats = [("a/1", 100), ("b/1", 30_000)]
    seat.own(0..<Slot.count, "b/1")
    #expect(claims(in: seat.pass(3900)).isEmpty)
    seat.now = seat.now + .seconds(30)
    #expect(claims(in: seat.pass(3900)).isEmpty)
    #expect(!claims(in: seat.pass(400)).isEmpty)
  }

  @Test("while this node cannot write either, and shortly after, old heartbeats do not count as deaths")
  func storeTakesNoWrites() {
    var seat = Seat()
    seat.view = Scene.view([Scene.record("a"), Scene.record("b")])
    seat.heartbeats = [("a/1", 30_000), ("b/1", 30_000)]
    seat.own(0..<Slot.count, "b/1")
    #expect(claims(in: seat.pass(10_000)).isEmpty)
    seat.heartbeats = [("a/1", 100), ("b/1", 30_000)]
    #expect(claims(in: seat.pass(3900)).isEmpty)
    #expect(!claims(in: seat.pass(400)).isEmpty)
  }

  @Test("slots that belong to another node are handed off a few at a time, once placement has settled")
  func rebalancing() {
    var seat = Seat.withAll()
    seat.heartbeats.append(("b/1", 100))
    seat.view = ClusterView(
      me: NodeID("a/1"),
      members: [
        .init(record: Scene.record("a"), since: .zero, isGone: false),
        .init(record: Scene.record("b"), since: seat.now, isGone: false),
      ])
    #expect(handOffs(in: seat.pass(1900)).isEmpty)
    let first = handOffs(in: seat.pass(1000))
    #expect(first.count == seat.governor.deadlines.handOffsAtOnce)
    for (slot, next) in first { #expect(next == NodeID("b/1") && seat.governor.placement.owner(of: slot) == next) }
    var total = first.count
    var open = first
    for _ in 0..<20 {
      seat.complete(open)
      let directives = seat.pass(100)
      #expect(claims(in: directives).isEmpty)
      open = handOffs(in: directives)
      total += open.count
    }
    #expect(total == 8 + 8 * 20)
  }

  /// How many slots a drain has handed off after the given time.
  private func drained(_ millis: Int, rooms: Int, inSlot: Int, claimed: Bool = true) -> Int {
    var seat = Seat.withAll()
    seat.heartbeats += [("b/1", 100)]
    seat.view = Scene.view(["a", "b"].map { Scene.record($0) })
    seat.governor.drain(rooms: rooms)
    var total = 0
    for _ in 0..<(millis / 100) {
      let started = handOffs(in: seat.pass(100))
      #expect(started.count <= seat.governor.deadlines.handOffsAtOnce)
      total += started.count
      seat.complete(started, rooms: inSlot, areClaimed: claimed)
    }
    return total
  }

  @Test("rooms are handed off only as fast as others can load them, unless the drain would take too long")
  func pace() {
    // 300 rooms per second.
    #expect((75...90).contains(drained(5000, rooms: 1000, inSlot: 20)))
    // A million rooms within 30 s.
    #expect((85...115).contains(drained(3200, rooms: 1_000_000, inSlot: 1000)))
    // Slots without rooms: the most that one decision allows, each time.
    #expect(drained(5000, rooms: 0, inSlot: 0) == 8 * 50)
  }

  @Test("slots that were handed off but not claimed yet count towards the limit, for a while")
  func unclaimed() {
    #expect(drained(900, rooms: 0, inSlot: 0, claimed: false) == 8)
    #expect(drained(2000, rooms: 0, inSlot: 0, claimed: false) == 16)
  }

  @Test("a drain hands off all slots, claims none, and ends")
  func drain() {
    var seat = Seat.withAll()
    seat.heartbeats += [("b/1", 100), ("c/1", 100)]
    seat.view = Scene.view(["a", "b", "c"].map { Scene.record($0) })
    seat.governor.drain(rooms: 0)
    var directives: [SlotDirective] = []
    for _ in 0..<150 {
      directives = seat.pass(100)
      #expect(handOffs(in: directives).count <= 8)
      seat.complete(handOffs(in: directives))
    }
    #expect(seat.governor.heldSlots.isEmpty)
    #expect(!directives.contains(.drained))
    #expect(seat.governor.claimsMade == Slot.count)
  }

  @Test("a drain without another node releases all slots")
  func drainAlone() {
    var seat = Seat.withAll()
    seat.governor.drain(rooms: 0)
    let directives = seat.pass(200)
    guard case .release(let records) = directives.first else {
      Issue.record("\(directives.prefix(3))")
      return
    }
    #expect(records.count == Slot.count)
    #expect(directives.count { $0 == .drained } == 1)
  }

  @Test("after a cancelled drain slots are claimed again, and the next drain ends too")
  func drainTakenBack() {
    var seat = Seat.withAll()
    for _ in 0..<2 {
      seat.governor.drain(rooms: 0)
      #expect(seat.pass(200).contains(.drained))
      seat.own(0..<Slot.count, nil, epoch: seat.rows[0].epoch.number)
      #expect(claims(in: seat.pass(1000)).isEmpty)
      seat.governor.endDrain()
      for _ in 0..<3 {
        let directives = seat.pass(100)
        #expect(seat.grant(directives).isEmpty)
      }
      #expect(seat.governor.heldSlots.count == Slot.count)
    }
  }

  @Test("a slot that an operator moves away is handed off against placement, and not reclaimed for a while")
  func movedAway() throws {
    var seat = Seat.besideB()
    let slot = try #require(seat.governor.heldSlots.first?.slot)
    seat.governor.move(slot, to: NodeID("b/1"), now: seat.now)
    let directives = handOffs(in: seat.decide())
    #expect(directives.map(\.slot) == [slot])
    #expect(directives.map(\.to) == [NodeID("b/1")])
    let epoch = seat.rows[slot.number].epoch
    seat.own(slot.number..<(slot.number + 1), nil)
    seat.governor.handOffEnded(slot, at: epoch, rooms: 1, released: true, now: seat.now)
    // The other node never claims it.
    #expect(claims(in: seat.pass(4900)).isEmpty)
    #expect(claims(in: seat.pass(200)).map(\.slot) == [slot])
  }

  @Test("a slot that an operator moves here is claimed when it is free, and kept until other nodes can own slots")
  func movedHere() throws {
    var seat = Seat.besideB()
    let slot = try #require(seat.rows.first { $0.owner == NodeID("b/1") }?.slot)
    seat.governor.move(slot, to: seat.governor.me, now: seat.now)
    #expect(claims(in: seat.pass(200)).isEmpty, "its owner lives and has it")
    seat.own(slot.number..<(slot.number + 1), nil)
    let directives = seat.pass(100)
    #expect(claims(in: directives).map(\.slot) == [slot])
    #expect(seat.grant(directives).isEmpty)
    #expect(handOffs(in: seat.pass(20_000)).isEmpty, "it is reserved for a while only, and kept for longer")
    #expect(seat.governor.isPinned(slot))
    seat.heartbeats.append(("c/1", 100))
    seat.view = Scene.view(["a", "b", "c"].map { Scene.record($0, weight: $0 == "c" ? 1 : 100) })
    #expect(handOffs(in: seat.pass(300)).contains { $0.slot == slot })
    #expect(!seat.governor.isPinned(slot))
  }

  @Test("a draining node takes no slots, even if an operator moves one to it")
  func movedToADrain() throws {
    var seat = Seat.besideB()
    seat.governor.drain(rooms: 0)
    let slot = try #require(seat.governor.heldSlots.first?.slot)
    seat.governor.move(slot, to: seat.governor.me, now: seat.now)
    #expect(handOffs(in: seat.pass(100)).contains { $0.slot == slot })
  }

  @Test("a failed hand-off is retried later")
  func failedHandOff() throws {
    var deadlines = Deadlines()
    deadlines.handOffsAtOnce = Slot.count
    var seat = Seat.withAll(deadlines)
    seat.heartbeats.append(("b/1", 100))
    seat.view = Scene.view(["a", "b"].map { Scene.record($0) })
    let slot = try #require(handOffs(in: seat.pass(100)).first?.slot)
    seat.governor.handOffEnded(slot, at: Epoch(1), rooms: 1, released: false, now: seat.now)
    #expect(seat.governor.epoch(of: slot) == Epoch(1))
    #expect(!handOffs(in: seat.pass(200)).contains { $0.slot == slot })
    #expect(handOffs(in: seat.pass(300)).contains { $0.slot == slot })
  }

  @Test("the end of an old hand-off does not affect a slot that was claimed again meanwhile", arguments: [true, false])
  func lateHandOff(released: Bool) throws {
    var seat = Seat.withAll()
    seat.heartbeats.append(("b/1", 100))
    seat.view = Scene.view(["a", "b"].map { Scene.record($0) })
    let slot = try #require(handOffs(in: seat.pass(100)).first?.slot)
    // Another node claimed it first, and has left since.
    seat.own(slot.number..<(slot.number + 1), "b/1", epoch: 2)
    #expect(seat.pass(100).contains(.lost(slot, at: Epoch(1))))
    seat.own(slot.number..<(slot.number + 1), nil, epoch: 2)
    seat.heartbeats.removeLast()
    seat.view = Scene.view([Scene.record("a")])
    for _ in 0..<20 where seat.governor.epoch(of: slot) == nil {
      let directives = seat.pass(500)
      #expect(seat.grant(directives).isEmpty)
    }
    #expect(seat.governor.epoch(of: slot) == Epoch(3))
    seat.governor.handOffEnded(slot, at: Epoch(1), rooms: 1, released: released, now: seat.now)
    #expect(seat.governor.epoch(of: slot) == Epoch(3))
  }

  @Test("a slot that belongs to another node, according to the store or gossip, is reported as lost once")
  func lost() {
    var seat = Seat.withAll()
    seat.now = seat.now + .milliseconds(100)
    seat.own(5..<6, "b/1", epoch: 2)
    #expect(seat.read().contains(.lost(Slot(5), at: Epoch(1))))
    #expect(!seat.decide().contains(.lost(Slot(5), at: Epoch(1))))
    _ = seat.table.merge(SlotRecord(slot: Slot(6), epoch: Epoch(2), owner: NodeID("b/1")), now: seat.now)
    #expect(seat.decide().contains(.lost(Slot(6), at: Epoch(1))))
    #expect(seat.governor.epoch(of: Slot(6)) == nil)
    // A reading that began before the claim ended does not contain it.
    var other = Seat()
    let directives = other.read()
    let before = other.rows
    let startedAt = other.now
    other.now = other.now + .milliseconds(50)
    _ = other.grant(directives)
    _ = other.table.merge(storeRows: before, startedAt: startedAt)
    #expect(!other.decide().contains { if case .lost = $0 { true } else { false } })
  }

  @Test(
    "a node steps down if it reaches no majority of the nodes that write heartbeats; in a tie the lowest id stays",
    arguments: [
      // Only this node writes to the store.
      ("a", [], [], false), ("a", ["b"], ["b"], false), ("a", [], ["b"], false), ("b", [], ["a"], true),
      ("a", [], ["b", "c"], true), ("a", ["b"], ["b", "c"], false), ("b", ["c"], ["a", "c", "d"], true),
      ("a", ["c"], ["b", "c", "d"], false), ("b", ["c", "d"], ["a", "c", "d"], false),
      ("d", ["e"], ["a", "b", "c", "e"], true),
    ] as [(String, [String], [String], Bool)])
  func majority(me: String, reached: [String], fresh: [String], mustStepDown: Bool) {
    var seat = Seat()
    seat.governor = SlotGovernor(me: NodeID("\(me)/1"), name: me, seed: 1)
    let others = Set(reached + fresh).sorted()
    seat.view = Scene.view(
      [Scene.record(me)] + others.map { Scene.record($0, reached.contains($0) ? .alive : .dead) }, me: me)
    seat.heartbeats = fresh.map { ("\($0)/1", 200) }
    let early = seat.pass(2400)
    #expect(stepDowns(in: early).isEmpty)
    #expect(claims(in: early).isEmpty == mustStepDown, "nothing is claimed without a majority")
    #expect(stepDowns(in: seat.pass(300)).count == (mustStepDown ? 1 : 0))
    #expect(seat.governor.isFresh(now: seat.now) == !mustStepDown)
    guard mustStepDown else { return }
    #expect(claims(in: seat.pass(5000)).isEmpty)
    seat.view = Scene.view([Scene.record(me)] + others.map { Scene.record($0) }, me: me)
    #expect(!claims(in: seat.pass(100)).isEmpty)
  }

  @Test("a node does not count for the majority if it is certainly gone or has an old heartbeat")
  func gone() {
    func stepsDown(status: MemberStatus, isGone: Bool, ageMillis: Int, diedMillisAgo: Int) -> Bool {
      var seat = Seat()
      seat.governor = SlotGovernor(me: NodeID("b/1"), name: "b", seed: 1)
      var found = false
      for _ in 0..<40 {
        seat.now = seat.now + .milliseconds(100)
        seat.view = ClusterView(
          me: NodeID("b/1"),
          members: [
            .init(record: Scene.record("b"), since: .zero, isGone: false),
            .init(
              record: Scene.record("a", status), since: Scene.at(100_000 - diedMillisAgo), isGone: isGone),
          ])
        seat.heartbeats = [("a/1", ageMillis), ("b/1", 100)]
        found = found || !stepDowns(in: seat.read()).isEmpty
      }
      return found
    }
    #expect(stepsDown(status: .dead, isGone: false, ageMillis: 200, diedMillisAgo: 0))
    #expect(!stepsDown(status: .left, isGone: true, ageMillis: 200, diedMillisAgo: 0))
    #expect(!stepsDown(status: .dead, isGone: false, ageMillis: 2600, diedMillisAgo: 0))
    // The heartbeat stays 200 ms old: the node still writes after its supposed death.
    #expect(stepsDown(status: .dead, isGone: true, ageMillis: 200, diedMillisAgo: 1000))
    #expect(!stepsDown(status: .dead, isGone: true, ageMillis: 2400, diedMillisAgo: -3000))
  }

  enum Isolation: CaseIterable { case fromPeersAndStore, brieflyFromPeers }

  /// Node "a" was isolated, but has not stepped down. It reaches "b" again, and still takes "c" for dead.
  private func returning(from isolation: Isolation, isGone: Bool = false) -> Seat {
    var seat = Seat()
    seat.own(0..<Slot.count, "c/1")
    seat.heartbeats += [("b/1", 100), ("c/1", 100)]
    seat.view = Scene.view(["a", "b", "c"].map { Scene.record($0) })
    #expect(seat.pass(3000).isEmpty)
    seat.view = Scene.view([Scene.record("a"), Scene.record("b", .dead), Scene.record("c", .dead)], since: 103_000)
    switch isolation {
    case .fromPeersAndStore: seat.now = seat.now + .seconds(15)
    case .brieflyFromPeers: #expect(seat.pass(2000).isEmpty)
    }
    seat.view = Scene.view(
      [Scene.record("a"), Scene.record("b"), Scene.record("c", .dead)], since: 103_000, gone: isGone ? ["c"] : [])
    return seat
  }

  @Test(
    "a node that was isolated gives a peer that still writes the time to refute its death",
    arguments: Isolation.allCases, [false, true])
  func returnGrace(isolation: Isolation, refusedConnections: Bool) {
    var seat = returning(from: isolation, isGone: refusedConnections)
    #expect(claims(in: seat.pass(1900)).isEmpty)
    #expect(!claims(in: seat.pass(300)).isEmpty)
  }

  @Test("a node that was isolated does not wait for a dead peer with an old heartbeat", arguments: Isolation.allCases)
  func noReturnGrace(isolation: Isolation) {
    var seat = returning(from: isolation)
    seat.heartbeats[2].ageMillis = 2600
    #expect(!claims(in: seat.pass(100)).isEmpty)
  }

  @Test("slots of a claim that ends after a step-down are released")
  func lateClaim() {
    var seat = Seat()
    seat.governor = SlotGovernor(me: NodeID("b/1"), name: "b", seed: 1)
    seat.view = Scene.view([Scene.record("b")], me: "b")
    seat.heartbeats = [("b/1", 100)]
    let directives = seat.read()
    #expect(!claims(in: directives).isEmpty)
    seat.view = Scene.view([Scene.record("b"), Scene.record("a", .dead)], me: "b")
    seat.heartbeats = [("a/1", 100)]
    #expect(stepDowns(in: seat.pass(3000)).count == 1)
    guard case .release(let records) = seat.grant(directives).first else {
      Issue.record("nothing is released")
      return
    }
    #expect(records.count == 512)
    #expect(seat.governor.heldSlots.isEmpty)
  }

  @Test("reads are served for one second after the last reading of the store began")
  func freshness() {
    var seat = Seat.withAll()
    let read = seat.now
    #expect(seat.governor.mayServe(Slot(0), now: read + .seconds(1)))
    #expect(!seat.governor.mayServe(Slot(0), now: read + .milliseconds(1001)))
    _ = seat.governor.supersede()
    #expect(!seat.governor.isFresh(now: read))
    #expect(seat.pass(1000).isEmpty)
  }

  @Test("a slot that is lost repeatedly is claimed again after longer and longer waits")
  func noWar() {
    var seat = Seat()
    seat.view = Scene.view([Scene.record("a"), Scene.record("b", .dead)])
    seat.heartbeats = [("a/1", 100), ("c/1", 9000)]
    seat.own(0..<Slot.count, "b/1")
    for _ in 0..<300 {
      let directives = seat.pass(100)
      _ = seat.grant(directives)
      // The other node takes each slot back at once.
      for record in seat.governor.heldSlots {
        seat.rows[record.slot.number] = SlotRecord(
          slot: record.slot, epoch: record.epoch.next, owner: NodeID("b/1"))
      }
    }
    // In 30 s a slot is claimed at most 8 times: after ¼, ½, 1, 2, 4, 8, 10 s.
    #expect(seat.governor.claimsMade <= 8 * Slot.count)
    #expect(seat.governor.claimsMade >= 4 * Slot.count)
  }

  @Test("after a refused claim the node waits, and then expects the epoch that the store has now")
  func refusedClaim() throws {
    var seat = Seat()
    let intents = claims(in: seat.read())
    seat.own(0..<1, nil, epoch: 5)
    #expect(intents.contains { $0.slot == Slot(0) })
    _ = seat.governor.claimEnded(won: [:], now: seat.now)
    #expect(!claims(in: seat.decide()).contains { $0.slot == Slot(0) })
    seat.now = seat.now + .milliseconds(400)
    _ = seat.governor.claimEnded(won: [:], now: seat.now)
    seat.now = seat.now + .milliseconds(400)
    #expect(claims(in: seat.read()).contains(SlotClaim(slot: Slot(0), expected: Epoch(5))))
  }

  @Test(
    "if all other members refuse connections, a heartbeat must be missing before anything is claimed",
    arguments: [true, false])
  func refusedByMajority(areDead: Bool) {
    var seat = Seat()
    seat.own(0..<Slot.count, "b/1")
    let others = ["b", "c"].map { Scene.record($0, .dead) }
    seat.view = Scene.view([Scene.record("a")] + others, since: 100_000, gone: ["b", "c"])
    for millis in stride(from: 100, through: 1300, by: 100) {
      let age = areDead ? millis : millis % 700
      seat.heartbeats = [("a/1", 100), ("b/1", age), ("c/1", age)]
      #expect(seat.pass(100).isEmpty != (areDead && millis == 1300), "\(millis) ms")
    }
  }

  @Test("no slot goes to a member while it may miss probes")
  func connectingMember() {
    var seat = Seat.withAll()
    let joined = ClusterView.Entry(
      record: Scene.record("b"), since: seat.now, isGone: false,
      connectingUntil: seat.now + Scene.deadlines.connectGrace)
    seat.view = ClusterView(me: seat.view.me, members: seat.view.members + [joined])
    seat.heartbeats.append(("b/1", 100))
    #expect(seat.pass(3900).isEmpty)
    #expect(!seat.pass(100).isEmpty)
  }

  @Test("a free slot that its node does not claim is adopted")
  func orphan() throws {
    var seat = Seat.besideB()
    let slot = try #require(seat.rows.first { $0.owner == NodeID("b/1") }?.slot)
    seat.own(slot.number..<(slot.number + 1), nil)
    #expect(claims(in: seat.pass(2900)).isEmpty)
    #expect(claims(in: seat.pass(3300)).map(\.slot) == [slot])
  }

  @Test("one node adopts all free slots within four timeouts if seven others claim nothing")
  func onlyAdopter() {
    var seat = Seat()
    let names = "abcdefgh".map(String.init)
    seat.view = Scene.view(names.map { Scene.record($0) })
    seat.heartbeats = names.map { ("\($0)/1", 100) }
    for _ in 0..<125 { _ = seat.grant(seat.pass(100)) }
    #expect(seat.governor.heldSlots.count == Slot.count)
  }

  @Test("a slow store gets more hand-offs at once", arguments: [(0, 8), (90, 8), (200, 32), (5000, 128)])
  func handOffsWithSlowStore(writeMillis: Int, expected: Int) {
    var seat = Seat.withAll()
    seat.writeLatency = .milliseconds(writeMillis)
    seat.view = Scene.view(["a", "b"].map { Scene.record($0) })
    seat.heartbeats.append(("b/1", 100))
    #expect(handOffs(in: seat.pass(2000)).count == expected)
  }

  @Test("a short spike of the store's latency starts no further hand-offs")
  func handOffsAfterSpike() {
    var seat = Seat.withAll()
    seat.view = Scene.view(["a", "b"].map { Scene.record($0) })
    seat.heartbeats.append(("b/1", 100))
    let before = seat.pass(1000)
    seat.writeLatency = .seconds(1)
    #expect(handOffs(in: before + seat.pass(200)).count == 8)
  }

  @Test("an adopted slot is kept for longer each time")
  func adoptedSlotStays() throws {
    var seat = Seat.besideB()
    let slot = try #require(seat.rows.first { $0.owner == NodeID("b/1") }?.slot)
    func adopt() {
      seat.own(slot.number..<(slot.number + 1), nil, epoch: seat.rows[slot.number].epoch.number)
      for _ in 0..<70 where seat.governor.epoch(of: slot) == nil { _ = seat.grant(seat.pass(100)) }
    }
    for seconds in [5, 10, 20] {
      adopt()
      let epoch = try #require(seat.governor.epoch(of: slot))
      #expect(seat.pass(seconds * 1000 - 100).isEmpty)
      #expect(seat.pass(100) == [.handOff(seat.rows[slot.number], to: NodeID("b/1"))])
      seat.governor.handOffEnded(slot, at: epoch, rooms: 0, released: true, now: seat.now)
    }
  }

  @Test("below feature level 6, an adopted slot is kept while the store is slow")
  func adoptedSlotWithSlowStore() throws {
    var seat = Seat.besideB()
    let slot = try #require(seat.rows.first { $0.owner == NodeID("b/1") }?.slot)
    seat.own(slot.number..<(slot.number + 1), nil)
    seat.writeLatency = .milliseconds(600)
    for _ in 0..<150 where seat.governor.epoch(of: slot) == nil { _ = seat.grant(seat.pass(100)) }
    #expect(seat.pass(30_000).isEmpty)
    seat.writeLatency = .zero
    #expect(handOffs(in: seat.pass(500)).map(\.slot) == [slot])
  }

  @Test("an outage of the store does not count towards an adoption")
  func orphanInOutage() throws {
    var seat = Seat.besideB()
    let slot = try #require(seat.rows.first { $0.owner == NodeID("b/1") }?.slot)
    seat.own(slot.number..<(slot.number + 1), nil)
    for _ in 0..<3 {
      #expect(claims(in: seat.pass(2900)).isEmpty)
      seat.now = seat.now + .seconds(10)
    }
  }

  @Test("with slow writes, a heartbeat may be older by as much", arguments: [(7000, false), (17_000, true)])
  func slowWrites(ageMillis: Int, isSilent: Bool) {
    var seat = Seat.besideB()
    (seat.writeLatency, seat.heartbeats) = (.seconds(3), [("a/1", 3000), ("b/1", ageMillis)])
    #expect(claims(in: seat.pass(5000)).isEmpty != isSilent)
  }

  @Test("a held slot that the rooms have dropped, or serve at a lost epoch, is claimed again")
  func unserved() {
    var seat = Seat.withAll()
    var served = Dictionary(uniqueKeysWithValues: Slot.all.map { ($0, Epoch(1)) })
    (served[Slot(3)], served[Slot(4)]) = (nil, Epoch(6))
    #expect(seat.governor.reconcile(served: served) == [.lost(Slot(3), at: Epoch(1)), .lost(Slot(4), at: Epoch(6))])
    #expect(claims(in: seat.pass(100)).map(\.slot) == [Slot(3), Slot(4)])
  }

  @Test("after the store has lost commits, nothing is held until it is claimed again")
  func lostCommits() {
    var seat = Seat.withAll()
    #expect(seat.governor.storeLostCommits() == Slot.all.map { .lost($0, at: Epoch(1)) })
    #expect(seat.decide().isEmpty)
    #expect(claims(in: seat.pass(100)).count == 512)
  }

  @Test("a node that cannot go on names the cause", arguments: [nil] + GovernorWait.allCases)
  func waiting(cause: GovernorWait?) {
    var seat = Seat.besideB()
    _ = seat.pass(1100)
    switch cause {
    case nil, .storeRead: break
    case .minority: seat.heartbeats += ["c/1", "d/1", "e/1"].map { ($0, 100) }
    case .claim, .backoff: seat.view = Scene.view([Scene.record("a"), Scene.record("b", .left)])
    case .unknownOwner: seat.view = Scene.view([Scene.record("a")])
    case .settling:
      seat.isPlacementBounded = true
      seat.view = Scene.view([Scene.record("a"), Scene.record("b", weight: 200)])
    case .handOff, .nextOwner:
      seat.view = Scene.view([Scene.record("a"), Scene.record("b", cause == .handOff ? .alive : .suspect, weight: 200)])
    }
    _ = seat.pass(100)
    if cause == .backoff { _ = seat.governor.claimEnded(won: [:], now: seat.now) }
    if cause == .storeRead { seat.now = seat.now + .seconds(2) }
    #expect(seat.governor.wait(view: seat.view, ownership: seat.table, now: seat.now) == cause)
  }
}
