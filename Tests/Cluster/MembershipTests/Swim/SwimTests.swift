import Membership
import RoomCore
import Testing

@Suite("Failure detection by one member")
struct SwimTests {
  private let b = Scene.record("b")
  private let c = Scene.record("c")

  @Test("a ping is answered; one for an earlier run of this name tells the sender who is there now")
  func ping() {
    var a = Driven(knowing: [])
    a.hear(.ping(sequence: 7, target: NodeID("a/0")), from: b)
    #expect(a.sent.contains { $0.body == .ack(sequence: 7, target: NodeID("a/1")) && $0.to == "b" })
    #expect(a.changes == ["b/1 alive"])
  }

  @Test(
    "SWIM §3.1: without an ack others are asked to ping; if they get none either, the member is suspected and then dead"
  )
  func indirect() throws {
    var a = Driven(knowing: [b, c])
    a.pass(1)
    while a.pings(to: "b").isEmpty { answerAll(&a, except: "b") }
    answerAll(&a, except: "b", millis: 80)
    #expect(a.sent.contains { if case .pingRequest(_, NodeID("b/1"), _) = $0.body { $0.to == "c" } else { false } })
    #expect(a.status("b") == .alive)
    answerAll(&a, except: "b", millis: 120)
    #expect(a.status("b") == .suspect)
    #expect(a.status("c") == .alive)
    answerAll(&a, except: "b", millis: 1900)
    #expect(a.status("b") == .suspect)
    answerAll(&a, except: "b", millis: 200)
    #expect(a.status("b") == .dead)
    #expect(a.swim.localHealth == 0)
  }

  /// Answers each ping and ping request at once: with an ack, or with a nack for `silent`.
  private func answerAll(_ a: inout Driven, except silent: String, millis: Int = 10) {
    for _ in 0..<max(1, millis / 10) {
      let before = a.sent.count
      a.pass(10)
      for message in a.sent[before...] where message.to != silent {
        switch message.body {
        case .ping(let sequence, let target):
          a.hear(.ack(sequence: sequence, target: target), from: Scene.record(message.to))
        case .pingRequest(let sequence, _, _):
          a.hear(.nack(sequence: sequence), from: Scene.record(message.to))
        default: break
        }
      }
    }
  }

  @Test("an ack through a helper counts, and one from another run does not")
  func helperAck() throws {
    var a = Driven(knowing: [b])
    a.pass(210)
    let sequence = try #require(a.pings(to: "b").last)
    a.hear(.ack(sequence: sequence, target: NodeID("b/0")), from: c)
    a.hear(.ack(sequence: sequence, target: NodeID("b/1")), from: c)
    a.pass(190)
    #expect(a.status("b") == .alive)
    var other = Driven(knowing: [b])
    other.pass(210)
    other.hear(.ack(sequence: try #require(other.pings(to: "b").last), target: NodeID("b/0")), from: c)
    other.pass(210)
    #expect(other.status("b") == .suspect)
  }

  @Test("Lifeguard §4.1: a helper passes an ack on, and sends a nack if there is none in time")
  func relay() throws {
    var a = Driven(knowing: [b, c])
    a.hear(.pingRequest(sequence: 40, target: NodeID("c/1"), address: PeerAddress(host: "c", port: 7000)), from: b)
    let sequence = try #require(a.pings(to: "c").last)
    a.pass(79)
    #expect(!a.sent.contains { $0.body == .nack(sequence: 40) })
    a.pass(1)
    #expect(a.sent.contains { $0.body == .nack(sequence: 40) && $0.to == "b" })
    a.hear(.ack(sequence: sequence, target: NodeID("c/1")), from: c)
    #expect(a.sent.contains { $0.body == .ack(sequence: 40, target: NodeID("c/1")) && $0.to == "b" })
  }

  @Test("a suspected member refutes with a higher incarnation, and others accept that")
  func refutation() {
    var a = Driven(knowing: [b, c])
    a.hear(.gossip, from: b, saying: [Scene.record("a", .suspect, incarnation: 1, accusers: ["b"])])
    #expect(a.swim.ownRecord == Scene.record("a", incarnation: 2))
    #expect(a.swim.localHealth == 1)
    a.hear(.gossip, from: b, saying: [Scene.record("a", .dead, incarnation: 1)])
    #expect(a.swim.ownRecord.incarnation == 2)
    a.hear(.gossip, from: b, saying: [Scene.record("c", .suspect, accusers: ["b"])])
    #expect(a.status("c") == .suspect)
    a.hear(.gossip, from: b, saying: [Scene.record("c", incarnation: 2)])
    #expect(a.status("c") == .alive)
    a.hear(.gossip, from: b, saying: [Scene.record("c", .suspect, incarnation: 1, accusers: ["d"])])
    #expect(a.status("c") == .alive)
  }

  @Test("memberlist: a death that is heard in a full state is only a suspicion, so that the member can refute it")
  func hearsay() {
    for body in [GossipMessage.Body.pushPull, .pushPullReply] {
      var a = Driven(knowing: [b, c, Scene.record("e")])
      a.hear(body, from: b, saying: [Scene.record("c", .dead), Scene.record("d", .dead)])
      #expect(a.status("c") == .suspect)
      #expect(a.status("d") == .dead)
      a.hear(.gossip, from: Scene.record("c", incarnation: 2))
      a.hear(body, from: b, saying: [Scene.record("c", .dead)])
      #expect(a.status("c") == .alive)
      // This time the death may be true. A member that has left is not suspected.
      a.hear(body, from: b, saying: [Scene.record("c", .dead, incarnation: 2), Scene.record("e", .left)])
      #expect(a.status("c") == .suspect)
      #expect(a.status("e") == .left)
      answerAll(&a, except: "c", millis: 2500)
      #expect(a.status("c") == .dead)
    }
  }

  @Test("a member is told first what others say about it")
  func buddy() {
    var deadlines = Deadlines()
    deadlines.suspicionMin = .seconds(10)
    deadlines.suspicionMax = .seconds(10)
    var a = Driven(knowing: [b, c], deadlines: deadlines)
    a.hear(.gossip, from: b, saying: [Scene.record("c", .suspect, accusers: ["b"])])
    a.pass(0)
    #expect(a.sent.contains { $0.to == "c" && $0.members.first?.node == NodeID("c/1") && !a.pings(to: "c").isEmpty })
    // Also when all others have been told long ago.
    answerAll(&a, except: "c", millis: 1000)
    a.sent = []
    answerAll(&a, except: "c", millis: 1000)
    // A full state has a fixed order.
    let told = a.sent.filter { $0.to == "c" && $0.body != .pushPull }
    #expect(!told.isEmpty)
    for message in told { #expect(message.members.first?.node == NodeID("c/1")) }
    a.hear(.gossip, from: b, saying: [Scene.record("c", .dead)])
    a.sent = []
    a.hear(.gossip, from: c)
    #expect(a.sent.contains { $0.to == "c" && $0.members.first?.status == .dead })
  }

  @Test("confirmations by others shorten the suspicion")
  func confirmation() {
    var a = Driven(knowing: [b, c, Scene.record("d"), Scene.record("e")])
    for accuser in ["c", "d", "e"] {
      a.hear(.gossip, from: Scene.record(accuser), saying: [Scene.record("b", .suspect, accusers: [accuser])])
    }
    answerAll(&a, except: "b", millis: 990)
    #expect(a.status("b") == .suspect)
    answerAll(&a, except: "b", millis: 20)
    #expect(a.status("b") == .dead)
  }

  @Test("a member that refuses connections is dead within 100 ms")
  func refused() throws {
    var a = Driven(knowing: [b, c])
    a.refuse("b")
    a.hear(.nack(sequence: try #require(a.pings(to: "b").last)), from: c)
    answerAll(&a, except: "b", millis: 90)
    #expect(a.status("b") == .suspect)
    answerAll(&a, except: "b", millis: 10)
    #expect(a.status("b") == .dead)
    #expect(a.swim.view[NodeID("b/1")]?.isGone == true)
    // The path could have been the cause, so the member is still contacted.
    a.hear(.pushPullReply, from: c)
    answerAll(&a, except: "b", millis: 1100)
    #expect(a.sent.contains { $0.body == .pushPull && $0.to == "b" })
  }

  @Test("if others still reach a member that refuses this node, it is not dead, and refusals are ignored for a while")
  func refusedHereOnly() throws {
    var a = Driven(knowing: [b, c])
    a.refuse("b")
    let sequence = try #require(a.pings(to: "b").last)
    a.hear(.ack(sequence: sequence, target: NodeID("b/1")), from: c)
    answerAll(&a, except: "", millis: 200)
    #expect(a.status("b") == .suspect)
    a.hear(.gossip, from: Scene.record("b", incarnation: 2))
    #expect(a.status("b") == .alive)
    a.refuse("b")
    answerAll(&a, except: "", millis: 200)
    #expect(a.status("b") == .alive)
    answerAll(&a, except: "", millis: 5000)
    a.refuse("b")
    #expect(a.status("b") == .suspect)
  }

  @Test("a refusal kills only the members that a helper does not reach either", arguments: [true, false])
  func refusedByMany(isConnected: Bool) throws {
    let names = (0..<9).map { "n\($0)" }
    var a = Driven(knowing: names.map { Scene.record($0) } + [b], isConnected: isConnected)
    for name in names { a.refuse(name) }
    a.pass(100)
    #expect(names.allSatisfy { a.status($0) == .suspect })
    #expect(a.sent.contains { if case .pingRequest = $0.body { true } else { false } })
    a.hear(.nack(sequence: try #require(a.pings(to: "n1").first)), from: b)
    a.pass(0)
    #expect(names.filter { a.status($0) == .dead } == ["n1"])
  }

  @Test("a death that only its sender has suspected is a suspicion", arguments: [[], ["c"], ["d"]])
  func hearsay(accusers: [String]) {
    var a = Driven(knowing: [b, c])
    if !accusers.isEmpty { a.hear(.gossip, from: c, saying: [Scene.record("b", .suspect, accusers: accusers)]) }
    for _ in 0..<3 { a.hear(.gossip, from: c, saying: [Scene.record("b", .dead)]) }
    #expect(a.status("b") == (accusers == ["d"] ? .dead : .suspect))
  }

  @Test("without a helper, refusals count by themselves")
  func refusedByAll() {
    var a = Driven(knowing: [b, c])
    for name in ["b", "c"] { a.refuse(name) }
    a.pass(100)
    #expect(a.status("b") == .dead && a.status("c") == .dead)
  }

  @Test("a new run of a name ends the old one at once, and old gossip does not bring it back")
  func newLife() {
    var a = Driven(knowing: [b])
    a.hear(.pushPull, from: Scene.record("b", life: "2", incarnation: 5))
    #expect(a.status("b") == .dead)
    #expect(a.swim.view[NodeID("b/1")]?.isGone == true)
    #expect(a.status("b", life: "2") == .alive)
    a.hear(.gossip, from: c, saying: [Scene.record("b", incarnation: 4)])
    #expect(a.status("b") == .dead)
    var late = Driven(knowing: [Scene.record("b", life: "2", incarnation: 5)])
    late.hear(.gossip, from: c, saying: [Scene.record("b", incarnation: 4)])
    #expect(late.status("b") == .dead)
    #expect(late.status("b", life: "2") == .alive)
  }

  @Test("a later process with the same name ends this one, unless this one is just joining")
  func superseded() {
    var a = Driven(knowing: [b])
    a.hear(.pushPull, from: b, saying: [Scene.record("a", life: "2", incarnation: 9)])
    // This member had not joined yet. So the other one is older, and its higher incarnation comes from a clock that was
    // set back.
    #expect(a.swim.ownRecord.incarnation == 10)
    #expect(a.status("a", life: "2") == .dead)
    a.hear(.gossip, from: b, saying: [Scene.record("a", life: "3", incarnation: 99)])
    #expect(a.supersededBy == NodeID("a/3"))
    #expect(a.swim.nextWake == .distantFuture)
  }

  @Test("a member that leaves is gone at once, and sends nothing afterwards")
  func leave() {
    var a = Driven(knowing: [b, c])
    a.hear(.leave, from: Scene.record("b", .left))
    #expect(a.status("b") == .left)
    a.take(a.swim.leave(now: a.now))
    #expect(a.sent.contains { $0.body == .leave && $0.to == "c" })
    a.sent = []
    a.hear(.ping(sequence: 1, target: NodeID("a/1")), from: c)
    a.pass(1000)
    #expect(a.sent.isEmpty)
  }

  @Test("a process that was stopped does not trust its own suspicions when it wakes")
  func pause() {
    var a = Driven(knowing: [b, c])
    a.hear(.gossip, from: c, saying: [Scene.record("b", .suspect, accusers: ["c"])])
    a.sleep(10_000)
    a.take(a.swim.tick(now: a.now))
    #expect(a.status("b") == .suspect)
    #expect(a.swim.localHealth == a.swim.deadlines.maxLocalHealth)
    #expect(a.swim.pauses == 1)
    answerAll(&a, except: "", millis: 4000)
    #expect(a.swim.localHealth == 0)
    #expect(a.swim.pauses == 1)
  }

  @Test("missing answers from helpers lower a node's trust in itself, and answers restore it")
  func localHealth() {
    var a = Driven(knowing: [b, c])
    a.pass(500)
    #expect(a.swim.localHealth > 0)
    a.hear(.gossip, from: Scene.record("b", incarnation: 2))
    a.hear(.gossip, from: Scene.record("c", incarnation: 2))
    answerAll(&a, except: "", millis: 3000)
    #expect(a.swim.localHealth == 0)
  }

  @Test("a changed weight is sent with a higher incarnation")
  func weight() {
    var a = Driven(knowing: [b])
    a.pass(60)
    a.sent = []
    a.take(a.swim.setWeight(0, now: a.now))
    a.pass(60)
    #expect(a.sent.contains { $0.members.contains { $0.member.weight == 0 && $0.incarnation == 2 } })
    a.hear(.gossip, from: Scene.record("b", incarnation: 2, weight: 0))
    #expect(a.changes == ["b/1 alive"])
  }

  private func hearers(of record: SlotRecord, in directives: [SwimDirective]) -> [String] {
    directives.compactMap { directive in
      guard case .send(let message, let address, _) = directive, message.ownership == [record] else { return nil }
      return address.host
    }
  }

  @Test(
    "in a large cluster, a release goes to the next owner, and a claim first to the previous one", arguments: 1...20)
  func largeCluster(other: Int) {
    var a = Driven(knowing: (1...20).map { Scene.record("n\($0)") })
    let node = NodeID("n\(other)/1")
    let release = SlotRecord(slot: Slot(3), epoch: Epoch(2), owner: nil)
    #expect(hearers(of: release, in: a.swim.announce([release], to: node, now: a.now)) == ["n\(other)"])
    _ = a.swim.heard(SlotRecord(slot: Slot(3), epoch: Epoch(3), owner: node), now: a.now)
    let record = SlotRecord(slot: Slot(3), epoch: Epoch(4), owner: NodeID("a/1"))
    let told = hearers(of: record, in: a.swim.announce([record], now: a.now))
    #expect(told.first == "n\(other)")
    // Each news is sent 3 ⌈log₂ 22⌉ times.
    #expect(told.count == 15 && Set(told).count == told.count)
  }

  @Test("nothing is sent without news")
  func nothing() {
    var a = Driven(knowing: [b, c])
    #expect(a.swim.announce([], now: a.now).isEmpty)
    _ = a.swim.announce([SlotRecord(slot: Slot(3), epoch: Epoch(4), owner: NodeID("b/1"))], now: a.now)
    #expect(a.swim.announce([SlotRecord(slot: Slot(3), epoch: Epoch(3), owner: NodeID("a/1"))], now: a.now).isEmpty)
  }

  @Test("the owner that another node names in a refusal is accepted, unless a newer one is known")
  func hint() {
    var a = Driven(knowing: [b, c])
    let record = SlotRecord(slot: Slot(3), epoch: Epoch(4), owner: NodeID("b/1"))
    #expect(a.swim.heard(record, now: a.now) == [.ownershipChanged([Slot(3)])])
    #expect(a.swim.heard(SlotRecord(slot: Slot(3), epoch: Epoch(3), owner: NodeID("c/1")), now: a.now).isEmpty)
    #expect(a.swim.ownership[Slot(3)] == record)
  }

  /// How often the member asks for full state in the given time.
  private func exchanges(of a: inout Driven, inMillis millis: Int) -> Int {
    a.sent = []
    answerAll(&a, except: "", millis: millis)
    return a.sent.count { $0.body == .pushPull }
  }

  @Test("a member that does not know all owners asks for full state each second")
  func unknownOwners() {
    var a = Driven(knowing: [b])
    _ = exchanges(of: &a, inMillis: 1100)
    #expect(exchanges(of: &a, inMillis: 5000) == 5)
  }

  @Test("a member that knows all owners asks rarely, and soon after a slot was released")
  func knownOwners() {
    var a = Driven(knowing: [b])
    let all = Slot.all.map { SlotRecord(slot: $0, epoch: Epoch(1), owner: NodeID("b/1")) }
    _ = a.swim.receive(GossipMessage(sender: b, body: .gossip, ownership: all), now: a.now)
    _ = exchanges(of: &a, inMillis: 1100)
    #expect(exchanges(of: &a, inMillis: 5000) == 0)
    a.hear(.gossip, from: b, owners: [SlotRecord(slot: Slot(3), epoch: Epoch(1), owner: nil)])
    #expect(exchanges(of: &a, inMillis: 1100) == 1)
  }

  @Test("a claim is announced even if the store was read first")
  func claimReadFirst() {
    var a = Driven(knowing: [b])
    let record = SlotRecord(slot: Slot(3), epoch: Epoch(4), owner: NodeID("a/1"))
    #expect(a.swim.mergeStore([record], startedAt: a.now) == [Slot(3)])
    #expect(hearers(of: record, in: a.swim.announce([record], now: a.now)) == ["b"])
  }

  @Test("claims are announced to all members at once")
  func ownership() {
    var a = Driven(knowing: [b, c])
    let record = SlotRecord(slot: Slot(3), epoch: Epoch(4), owner: NodeID("a/1"))
    let directives = a.swim.announce([record], now: a.now)
    #expect(Set(hearers(of: record, in: directives)) == ["b", "c"])
    #expect(a.swim.ownership.owner(of: Slot(3)) == NodeID("a/1"))
    let heard = SlotRecord(slot: Slot(3), epoch: Epoch(5), owner: NodeID("b/1"))
    #expect(
      a.swim.receive(GossipMessage(sender: b, body: .gossip, ownership: [heard]), now: a.now).contains(
        .ownershipChanged([Slot(3)])))
  }

  @Test("what a member sends in an interval does not grow with what it hears", arguments: [50, 200])
  func budget(members: Int) {
    let others = (0..<members).map { Scene.record("n\($0)") }
    var a = Driven(knowing: others + [b])
    for other in others {
      let (name, address) = (other.member.name, other.member.address)
      a.hear(.ping(sequence: 1, target: a.swim.me), from: b, saying: [Scene.record(name, .suspect, accusers: ["b"])])
      a.hear(.pingRequest(sequence: 1, target: other.node, address: address), from: b)
      a.hear(.pushPull, from: other)
      a.pass(0)
      a.refuse(name)
    }
    a.pass(199)
    #expect((48...100).contains(a.sent.count))
  }

  @Test("late acks extend the timeouts, and prompt ones shorten them again")
  func roundTrips() throws {
    var a = Driven(knowing: [b], isConnected: false)
    a.pass(200)
    for _ in 0..<5 {
      let sequence = try #require(a.pings(to: "b").last)
      a.pass(400)
      a.hear(.ack(sequence: sequence, target: b.node), from: b)
      a.sent = []
      while a.pings(to: "b").isEmpty { a.pass(10) }
    }
    #expect(a.changes.isEmpty && a.swim.roundTrip >= .milliseconds(400))
    a.hear(.ack(sequence: try #require(a.pings(to: "b").last), target: b.node), from: b)
    a.pass(1300)
    #expect(a.status("b") == .suspect)
  }

  @Test("a late ack no longer extends the timeouts after 10 s without another one")
  func roundTripsExpire() throws {
    var a = Driven(knowing: [b], isConnected: false)
    a.pass(200)
    let sequence = try #require(a.pings(to: "b").last)
    a.pass(1000)
    a.hear(.ack(sequence: sequence, target: b.node), from: b)
    a.pass(9900)
    #expect(a.swim.roundTrip >= .seconds(1))
    a.pass(4000)
    #expect(a.swim.roundTrip == .zero)
    #expect(a.status("b") == .dead)
  }

  @Test("a member that never responds is suspected once it has had the time to connect")
  func connecting() {
    var a = Driven(knowing: [b], isConnected: false)
    a.pass(3000)
    #expect(a.status("b") == .alive)
    a.pass(400)
    #expect(a.status("b") == .suspect)
  }

  @Test("the dead are passed on only by those who knew them, and to their successors")
  func tombstones() {
    var a = Driven(knowing: [b])
    a.hear(.pushPull, from: b, saying: [Scene.record("d", .dead, incarnation: 9)])
    a.hear(.pushPull, from: Scene.record("d", life: "2"))
    #expect(a.sent.filter { $0.members.contains { $0.node == NodeID("d/1") } }.map(\.to) == ["d"])
  }
}
