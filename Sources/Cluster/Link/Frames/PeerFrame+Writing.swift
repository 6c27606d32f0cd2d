import Membership
import RoomCore
import Rooms

/// The first byte after a frame's length. Released numbers are never reused.
enum PeerFrameType: UInt8, CaseIterable {
  case hello = 1
  case authenticate = 2
  case refused = 3
  case gossip = 4
  case ping = 5
  case pong = 6
  case goodbye = 7
  case move = 8
  case drain = 9
  case news = 10
  case heartbeatRequest = 11
  case heartbeatResponse = 12
  case settings = 13
  case subscription = 14
  case tunnel = 15

  case open = 16
  case operation = 17
  case relay = 18
  case resync = 19
  case close = 20
  case read = 21
  case ask = 22

  case output = 32
  case full = 33
  case reading = 34
  case notOwner = 35
  case reply = 36
}

/// The first byte of an output's item.
enum PeerItemType: UInt8, CaseIterable {
  case broadcast = 1
  case transient = 2
  case message = 3
  case sync = 4
  case resuming = 5
  case history = 6
  case settled = 7
  case ended = 8
  case bound = 9
  case revoked = 10
  case change = 11
}

/// The first byte of a reading's result.
enum PeerReadingType: UInt8, CaseIterable {
  case state = 1
  case empty = 2
  case unavailable = 3
  case crowded = 4
  case notOwner = 5
}

/// The first byte of a reply's result.
enum PeerReplyType: UInt8, CaseIterable {
  case stands = 1
  case refused = 2
  case unavailable = 3
  case notOwner = 4
}

extension PeerFrame {
  /// The encoded frame: the length in four bytes, big-endian, then type and body.
  ///
  /// - Throws: if it exceeds one of `PeerLimits`; no peer would accept it.
  package func encoded() throws(PeerFrameError) -> [UInt8] {
    var bounds = PeerBounds()
    let textBytes =
      if case .output(_, let output) = self { output.items.reduce(0) { $0 + $1.textBytes + 16 } } else { 0 }
    var writer = BinaryWriter(reservingBytes: 192 + textBytes)
    // Replaced by the length below.
    for _ in 0..<4 { writer.write(byte: 0) }
    write(to: &writer, &bounds)
    let count = writer.bytes.count - 4
    guard count <= PeerLimits.maxFrameBytes else {
      throw PeerFrameError("a frame of \(count) bytes is longer than \(PeerLimits.maxFrameBytes)")
    }
    if let fault = bounds.fault { throw PeerFrameError(fault) }
    writer.overwrite(at: 0, bigEndian: UInt32(count))
    return writer.bytes
  }

  private func write(to writer: inout BinaryWriter, _ bounds: inout PeerBounds) {
    switch self {
    case .hello(let hello):
      writer.write(type: .hello)
      hello.write(to: &writer, &bounds)
    case .authenticate(let mac):
      writer.write(type: .authenticate)
      bounds.check(mac.count, is: PeerLimits.macBytes, "a proof")
      writer.write(bytes: mac)
    case .refused(let refusal):
      writer.write(type: .refused)
      writer.write(refusal.code.rawValue)
      writer.write(name: refusal.message, &bounds)
    case .gossip(let bytes):
      writer.write(type: .gossip)
      writer.write(bytes: bytes)
    case .ping(let number):
      writer.write(type: .ping)
      writer.write(number)
    case .pong(let number):
      writer.write(type: .pong)
      writer.write(number)
    case .goodbye(let reason):
      writer.write(type: .goodbye)
      writer.write(name: reason, &bounds)
    case .move(let slot, let node):
      writer.write(type: .move)
      writer.write(UInt64(slot.number))
      writer.write(name: node.name, &bounds)
    case .drain(let isDraining):
      writer.write(type: .drain)
      writer.write(isDraining)
    case .news(let news):
      writer.write(type: .news)
      writer.write(name: news.tenant.value, &bounds)
      writer.write(byte: news.topics.rawValue)
      bounds.check(news.rooms.count, atMost: TenantNews.mostRooms, "news of rooms")
      writer.write(UInt64(news.rooms.count))
      for room in news.rooms { writer.write(room.name) }
      bounds.check(news.lanes.count, atMost: TenantNews.maxLanes, "news of lanes")
      writer.write(count: news.lanes.count)
      for lane in news.lanes { writer.write(name: lane, &bounds) }
      bounds.check(news.events.count, atMost: TenantNews.maxEventBytes, "news of events")
      writer.write(bytes: news.events)
    case .subscription(let tenant, let isWanted):
      writer.write(type: .subscription)
      writer.write(name: tenant.value, &bounds)
      writer.write(isWanted)
    case .tunnel(let number, let message):
      writer.write(type: .tunnel)
      writer.write(number)
      message.write(to: &writer, &bounds)
    case .heartbeatRequest(let time, let wantsSlots):
      writer.write(type: .heartbeatRequest)
      writer.write(signed: time.nanoseconds)
      writer.write(wantsSlots)
    case .heartbeatResponse(let response):
      writer.write(type: .heartbeatResponse)
      response.write(to: &writer, &bounds)
    case .settings(let settings):
      writer.write(type: .settings)
      writer.write(count: settings.count, &bounds)
      for setting in settings { setting.write(to: &writer, &bounds) }
    case .request(let room, let request, let ordinal): request.write(to: &writer, room, ordinal, &bounds)
    case .read(let number, let room, let reader):
      writer.write(type: .read)
      writer.write(number)
      writer.write(room.name)
      writer.write(name: reader?.value, &bounds)
    case .ask(let number, let room, let question):
      writer.write(type: .ask)
      writer.write(number)
      writer.write(room.name)
      writer.write(question.operation != nil)
      question.operation?.write(to: &writer, &bounds)
      writer.write(name: question.reader?.value, &bounds)
      if let address = question.address {
        writer.write(name: question.operation?.trace?.text, &bounds)
        writer.write(name: address as String?, &bounds)
      } else {
        writer.write(last: question.operation?.trace)
      }
    case .output(let room, let output):
      writer.write(type: .output)
      writer.write(room.name)
      output.write(to: &writer, &bounds)
    case .full(let room, let session, let ordinal):
      writer.write(type: .full)
      writer.write(room.name)
      writer.write(session.number)
      writer.write(ordinal)
    case .reading(let number, let reading):
      writer.write(type: .reading)
      writer.write(number)
      reading.write(to: &writer, &bounds)
    case .reply(let number, let reply):
      writer.write(type: .reply)
      writer.write(number)
      reply.write(to: &writer, &bounds)
    case .notOwner(let room, let owner):
      writer.write(type: .notOwner)
      writer.write(room.name)
      owner.write(to: &writer, &bounds)
    }
  }
}

/// Remembers the first limit that was exceeded.
struct PeerBounds {
  private(set) var fault: String?

  mutating func check(_ count: Int, atMost limit: Int, _ what: String) {
    if count > limit, fault == nil { fault = "\(what) has \(count) of at most \(limit)" }
  }

  mutating func check(_ count: Int, is expected: Int, _ what: String) {
    if count != expected, fault == nil { fault = "\(what) has \(count) bytes and not \(expected)" }
  }
}

extension BinaryWriter {
  fileprivate mutating func write(type: PeerFrameType) { write(byte: type.rawValue) }

  mutating func write(name: String, _ bounds: inout PeerBounds) {
    bounds.check(name.utf8.count, atMost: PeerLimits.maxNameBytes, "a name")
    write(name)
  }

  mutating func write(name: String?, _ bounds: inout PeerBounds) {
    write(name != nil)
    if let name { write(name: name, &bounds) }
  }

  fileprivate mutating func write(_ position: SequenceNumber?) {
    write(optional: position) { $0.write(signed: $1.number) }
  }

  /// A frame's last field, which is left out if there is no trace.
  fileprivate mutating func write(last trace: TraceParent?) {
    guard let trace else { return }
    write(true)
    write(trace.text)
  }

  /// A room's rules choose its texts, so long ones are cut.
  fileprivate mutating func write(_ notice: RefusalNotice) {
    for text in [notice.code, notice.message] {
      // A character that is cut in two is replaced by one of three bytes.
      write(String(decoding: text.utf8.prefix(PeerLimits.maxNameBytes - 2), as: UTF8.self))
    }
    write(notice.isRetryable)
  }

  fileprivate mutating func write(text: [UInt8]?) {
    write(optional: text) { $0.write(bytes: $1) }
  }
}

extension PeerHello {
  /// The frame's body, which is part of the handshake's proof.
  package var body: [UInt8] {
    var bounds = PeerBounds()
    var writer = BinaryWriter(reservingBytes: 256)
    write(to: &writer, &bounds)
    return writer.bytes
  }

  fileprivate func write(to writer: inout BinaryWriter, _ bounds: inout PeerBounds) {
    writer.write(PeerHello.magic)
    writer.write(versions.lowerBound)
    writer.write(versions.upperBound)
    writer.write(name: cluster, &bounds)
    writer.write(slotCount)
    writer.write(name: node.name, &bounds)
    writer.write(name: name, &bounds)
    writer.write(byte: kind.rawValue)
    writer.write(name: address, &bounds)
    bounds.check(nonce.count, is: PeerLimits.nonceBytes, "a nonce")
    writer.write(bytes: nonce)
    bounds.check(features.count, atMost: PeerLimits.maxFeatures, "a list of features")
    writer.write(count: features.count)
    for feature in features { writer.write(name: feature, &bounds) }
    writer.append(laterFields)
  }
}

extension RoomRequest<AnyCommand> {
  fileprivate func write(
    to writer: inout BinaryWriter, _ room: RoomID, _ ordinal: UInt64, _ bounds: inout PeerBounds
  ) {
    func begin(_ type: PeerFrameType) {
      writer.write(type: type)
      writer.write(room.name)
      writer.write(session.number)
    }
    switch self {
    case .open(let opening):
      begin(.open)
      writer.write(name: opening.participant?.value, &bounds)
      writer.write(byte: UInt8(opening.dialect.rawValue))
      writer.write(opening.since)
      writer.write(name: opening.address, &bounds)
      writer.write(opening.rehomedAt != nil)
      writer.write(opening.rehomedAt)
      writer.write(optional: opening.admittedAt) { $0.write(signed: $1.millis) }
      if opening.network != nil { writer.write(name: opening.network, &bounds) }
    case .operation(let operation, _, let opId):
      begin(.operation)
      writer.write(ordinal)
      writer.write(name: opId, &bounds)
      operation.write(to: &writer, &bounds)
      guard operation.follows != nil else { return writer.write(last: operation.trace) }
      writer.write(name: operation.trace?.text, &bounds)
      writer.write(name: operation.follows, &bounds)
    case .relay(let text, let participant, _):
      begin(.relay)
      writer.write(name: participant.value, &bounds)
      writer.write(bytes: text)
    case .resync: begin(.resync)
    case .close: begin(.close)
    }
  }
}

extension SequenceNumber {
  /// Written instead of a position for an operation that is sent for the first time.
  static let unsent = SequenceNumber(.max)
}

extension Operation<AnyCommand> {
  fileprivate func write(to writer: inout BinaryWriter, _ bounds: inout PeerBounds) {
    writer.write(name: id.participant.value, &bounds)
    writer.write(name: id.value, &bounds)
    // Clients may name the highest position. No room reaches it or the one before.
    writer.write(signed: after.map { min($0.number, SequenceNumber.unsent.number - 1) } ?? SequenceNumber.unsent.number)
    writer.write(bytes: command.bytes)
  }
}

extension RoomOutput {
  fileprivate func write(to writer: inout BinaryWriter, _ bounds: inout PeerBounds) {
    writer.write(signed: epoch.number)
    bounds.check(items.count, atMost: PeerLimits.maxItems, "an output")
    writer.write(count: items.count)
    for item in items {
      var record = BinaryWriter(reservingBytes: item.textBytes + 32)
      item.write(to: &record, &bounds)
      writer.write(bytes: record.bytes)
    }
  }
}

extension RoomOutput.Item {
  fileprivate func write(to writer: inout BinaryWriter, _ bounds: inout PeerBounds) {
    switch self {
    case .broadcast(let position, let full, let delta):
      writer.write(byte: PeerItemType.broadcast.rawValue)
      writer.write(signed: position.number)
      writer.write(text: full)
      writer.write(text: delta)
    case .transient(let text):
      writer.write(byte: PeerItemType.transient.rawValue)
      writer.write(bytes: text)
    case .to(let session, let output): output.write(to: &writer, session, &bounds)
    case .ended(let ending):
      writer.write(byte: PeerItemType.ended.rawValue)
      writer.write(byte: ending.rawValue)
    case .rehoming: preconditionFailure("only links tell of a room's next owner")
    }
  }
}

extension SessionOutput<[UInt8]> {
  fileprivate func write(to writer: inout BinaryWriter, _ session: SessionNumber, _ bounds: inout PeerBounds) {
    func begin(_ type: PeerItemType) {
      writer.write(byte: type.rawValue)
      writer.write(session.number)
    }
    switch self {
    case .message(let text):
      begin(.message)
      writer.write(bytes: text)
    case .change(let sequence, let text):
      begin(.change)
      writer.write(signed: sequence.number)
      writer.write(bytes: text)
    case .sync(let head, let text):
      begin(.sync)
      writer.write(signed: head.number)
      writer.write(text: text)
    case .resuming(let head, let text):
      begin(.resuming)
      writer.write(signed: head.number)
      writer.write(text: text)
    case .history(let texts, let isLast):
      begin(.history)
      writer.write(isLast)
      bounds.check(texts.count, atMost: PeerLimits.maxTexts, "a history")
      writer.write(count: texts.count)
      for text in texts { writer.write(bytes: text) }
    case .settled(let count):
      begin(.settled)
      writer.write(count: count)
    case .bound(let participant):
      begin(.bound)
      writer.write(name: participant.value, &bounds)
    case .revoked:
      begin(.revoked)
      writer.write(false)
    // Release 0.4.0 skips the reason, and closes the session.
    case .refused(let notice):
      begin(.revoked)
      writer.write(true)
      writer.write(notice)
    case .overflowed: preconditionFailure("an operation that was not taken has a frame of its own")
    }
  }
}

extension AtOwner<RoomReading> {
  fileprivate func write(to writer: inout BinaryWriter, _ bounds: inout PeerBounds) {
    switch self {
    case .answer(.state(let text)):
      writer.write(byte: PeerReadingType.state.rawValue)
      writer.write(bytes: text)
    case .answer(.empty): writer.write(byte: PeerReadingType.empty.rawValue)
    case .answer(.unavailable):
      writer.write(byte: PeerReadingType.unavailable.rawValue)
      writer.write(false)
    case .answer(.crowded): writer.write(byte: PeerReadingType.crowded.rawValue)
    case .answer(.refused(let notice)):
      writer.write(byte: PeerReadingType.unavailable.rawValue)
      writer.write(true)
      writer.write(notice)
    case .notOwner(let owner):
      writer.write(byte: PeerReadingType.notOwner.rawValue)
      owner.write(to: &writer, &bounds)
    }
  }
}

extension AtOwner<RoomReply<AnyState>> {
  fileprivate func write(to writer: inout BinaryWriter, _ bounds: inout PeerBounds) {
    switch self {
    case .answer(.stands(let sequence, let state)):
      writer.write(byte: PeerReplyType.stands.rawValue)
      writer.write(signed: sequence.number)
      writer.write(bytes: state.bytes)
    case .answer(.refused(let notice)):
      writer.write(byte: PeerReplyType.refused.rawValue)
      writer.write(notice)
    case .answer(.unavailable): writer.write(byte: PeerReplyType.unavailable.rawValue)
    case .notOwner(let owner):
      writer.write(byte: PeerReplyType.notOwner.rawValue)
      owner.write(to: &writer, &bounds)
    }
  }
}

extension PeerOwner {
  fileprivate func write(to writer: inout BinaryWriter, _ bounds: inout PeerBounds) {
    writer.write(optional: epoch) { $0.write(signed: $1.number) }
    writer.write(name: node?.name, &bounds)
  }
}
