import Membership
import Ordering
import RoomCore
import Rooms
import TestSupport
import Wire

@testable import Link

/// Makes random frames of every kind, within the limits.
struct RandomFrames {
  var generator: SplitMix64

  /// The number of kinds that `frame` makes.
  static let kinds = 27

  mutating func frame() -> PeerFrame { frame(of: generator.below(Self.kinds)) }

  mutating func frame(of kind: Int) -> PeerFrame {
    switch kind {
    case 0: .hello(hello())
    case 1: .authenticate(mac: bytes(PeerLimits.macBytes))
    case 2: .refused(PeerRefusal(.init(rawValue: number()), generator.text()))
    case 3: .gossip(text())
    case 4: .ping(number())
    case 5: .pong(number())
    case 6: .goodbye(reason: generator.text())
    case 7: .request(room: room(), .open(opening()))
    case 8:
      .request(
        room: room(), .operation(operation(), session: session(), opId: generator.optional { $0.text() }),
        ordinal: number())
    case 9: .request(room: room(), .relay(text(), by: generator.participantID(), session: session()))
    case 10: .request(room: room(), .resync(session()))
    case 11: .request(room: room(), .close(session()))
    case 12: .read(number: number(), room: room(), reader: generator.optional { $0.participantID() })
    case 13: .output(room: room(), output())
    case 14: .full(room: room(), session: session(), ordinal: number())
    case 15: .reading(number: number(), reading())
    case 16: .notOwner(room: room(), owner())
    case 17: .move(Slot(generator.below(Slot.count)), to: NodeID(generator.text()))
    case 18:
      .ask(
        number: number(), room: room(),
        RoomQuestion(
          generator.once(in: 2) ? operation() : nil, reader: generator.once(in: 2) ? ParticipantID("p") : nil,
          address: generator.optional { $0.text() }))
    case 19: .reply(number: number(), reply())
    case 20: .drain(generator.once(in: 2))
    case 21:
      .news(news())
    case 22: .heartbeatRequest(at: MonotonicTime(nanoseconds: position().number), wantsSlots: generator.once(in: 2))
    case 23: .heartbeatResponse(heartbeatResponse())
    case 24: .settings([SharedSetting(generator.text(), key: nil, accepting: [text(), text()])])
    case 25: .subscription(TenantID(generator.text()), isWanted: generator.once(in: 2))
    case 26: .tunnel(number: number(), tunnelMessage())
    default: .output(room: room(), RoomOutput(epoch: Epoch(position().number), items: []))
    }
  }

  private mutating func tunnelMessage() -> TunnelMessage {
    let open = TunnelMessage.open(
      origin: NodeID(generator.text()), target: NodeID(generator.text()), history: generator.optional { $0.text() })
    return [open, .accept, .data(text()), .close][generator.below(4)]
  }

  private mutating func news() -> TenantNews {
    var news = TenantNews(
      tenant: TenantID(generator.text()), topics: .init(rawValue: UInt8(generator.below(256))),
      rooms: (0..<generator.below(3)).map { _ in room() }, lanes: (0..<generator.below(3)).map { _ in generator.text() }
    )
    news.events = text()
    return news
  }

  private mutating func heartbeatResponse() -> HeartbeatResponse {
    let row = HeartbeatTable.Row(
      address: generator.text(), writtenAt: position().number, age: .milliseconds(generator.below(9000)))
    return HeartbeatResponse(
      requestedAt: MonotonicTime(nanoseconds: position().number),
      table: HeartbeatTable(history: generator.text(), rows: [NodeID(generator.text()): row]),
      latency: .microseconds(generator.below(9000)), isOnCopy: generator.once(in: 2),
      slots: [
        SlotRecord(slot: Slot(3), epoch: .zero, owner: nil),
        SlotRecord(slot: Slot(9), epoch: Epoch(4), owner: NodeID("a")),
      ])
  }

  private mutating func hello() -> PeerHello {
    let lowest = number() >> 1
    return PeerHello(
      versions: lowest...(lowest + UInt64(generator.below(3))), cluster: generator.text(), slotCount: number(),
      node: NodeID(generator.text()), name: generator.text(), kind: generator.pick([.node, .gateway]),
      address: generator.text(), nonce: bytes(PeerLimits.nonceBytes),
      features: (0..<generator.below(4)).map { _ in generator.text() }, laterFields: bytes(generator.below(5)))
  }

  private mutating func opening() -> SessionOpening {
    SessionOpening(
      session: session(), participant: generator.optional { $0.participantID() },
      dialect: generator.pick(Dialect.allCases), since: optionalPosition(), address: generator.optional { $0.text() },
      rehomedAt: optionalPosition(), admittedAt: optionalPosition().map { Timestamp(millis: $0.number) })
  }

  private mutating func operation() -> Operation<AnyCommand> {
    // The largest position is the mark for "none".
    let after = optionalPosition().map { $0 == SequenceNumber(.max) ? .zero : $0 }
    return Operation(
      id: OperationID(participant: generator.participantID(), value: generator.text()), after: after,
      command: .value(generator.command()))
  }

  private mutating func output() -> RoomOutput {
    RoomOutput(epoch: Epoch(position().number), items: (0..<(1 + generator.below(6))).map { _ in item() })
  }

  private mutating func item() -> RoomOutput.Item {
    switch generator.below(12) {
    case 0: .broadcast(at: position(), full: optionalText(), delta: optionalText())
    case 1: .transient(text())
    case 2: .to(session(), .message(text()))
    case 3: .to(session(), .sync(head: position(), optionalText()))
    case 4: .to(session(), .resuming(head: position(), optionalText()))
    case 5:
      .to(session(), .history((0..<generator.below(4)).map { _ in text() }, isLast: generator.once(in: 2)))
    case 6: .to(session(), .settled(generator.below(1_000_000)))
    case 7: .to(session(), .bound(generator.participantID()))
    case 8: .to(session(), .revoked)
    case 9: .to(session(), .refused(notice()))
    case 10: .to(session(), .change(at: position(), text()))
    default: .ended(generator.pick([.moved, .unavailable, .crowded]))
    }
  }

  private mutating func reading() -> AtOwner<RoomReading> {
    switch generator.below(6) {
    case 0: .answer(.state(text()))
    case 1: .answer(.empty)
    case 2: .answer(.unavailable)
    case 3: .answer(.crowded)
    case 4: .answer(.refused(notice()))
    default: .notOwner(owner())
    }
  }

  private mutating func reply() -> AtOwner<RoomReply<AnyState>> {
    switch generator.below(4) {
    case 0: .answer(.stands(at: position(), .value(OrderRoom(room: room()))))
    case 1: .answer(.refused(notice()))
    case 2: .answer(.unavailable)
    default: .notOwner(owner())
    }
  }

  private mutating func notice() -> RefusalNotice {
    RefusalNotice(code: generator.text(), message: generator.text(), isRetryable: generator.once(in: 2))
  }

  private mutating func owner() -> PeerOwner {
    PeerOwner(
      epoch: generator.once(in: 2) ? Epoch(position().number) : nil,
      node: generator.optional { NodeID($0.text()) })
  }

  private mutating func room() -> RoomID {
    let names = ["a", "order_1234", "Z-9.~:", String(repeating: "x", count: 128)]
    guard let room = RoomID(generator.pick(names)) else { preconditionFailure("a sample's name is well-formed") }
    return room
  }

  private mutating func session() -> SessionNumber { SessionNumber(number()) }

  private mutating func number() -> UInt64 {
    generator.pick([0, 1, 127, 128, .max, generator.next(), generator.next() >> 40])
  }

  private mutating func position() -> SequenceNumber {
    SequenceNumber(generator.pick([0, 1, -1, 63, 64, .max, .min, Int64(generator.below(1_000_000))]))
  }

  private mutating func optionalPosition() -> SequenceNumber? { generator.once(in: 2) ? position() : nil }
  private mutating func optionalText() -> [UInt8]? { generator.once(in: 2) ? text() : nil }
  private mutating func text() -> [UInt8] { bytes(generator.pick([0, 1, 5, 127, 128, 300])) }

  private mutating func bytes(_ count: Int) -> [UInt8] {
    (0..<count).map { _ in UInt8(truncatingIfNeeded: generator.next()) }
  }
}
