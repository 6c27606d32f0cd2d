import Membership
import RoomCore
import Rooms

extension PeerFrame {
  /// Reads a frame's type and body. Additional fields of later versions are skipped.
  ///
  /// - Returns: nil if the type is unknown.
  static func read(_ content: ArraySlice<UInt8>) throws(PeerFrameError) -> PeerFrame? {
    guard let first = content.first else { throw PeerFrameError("a frame is empty") }
    guard let type = PeerFrameType(rawValue: first) else { return nil }
    var reader = BinaryReader(content.dropFirst())
    do throws(BinaryError) {
      return try body(of: type, from: &reader)
    } catch {
      throw PeerFrameError("a frame of type \(type) cannot be read: \(error.reason)")
    }
  }

  private static func body(
    of type: PeerFrameType, from reader: inout BinaryReader
  ) throws(BinaryError) -> PeerFrame {
    switch type {
    case .hello: return .hello(try PeerHello(from: &reader))
    case .authenticate: return .authenticate(mac: try reader.bytes(PeerLimits.macBytes))
    case .refused: return .refused(PeerRefusal(.init(rawValue: try reader.unsigned()), try reader.name()))
    case .gossip: return .gossip(Array(try reader.content()))
    case .ping: return .ping(try reader.unsigned())
    case .pong: return .pong(try reader.unsigned())
    case .goodbye: return .goodbye(reason: try reader.name())
    case .move:
      return try .move(Slot(reader.int(in: 0...(Slot.count - 1))), to: NodeID(reader.name()))
    case .drain: return .drain(try reader.flag())
    case .news:
      var news = try TenantNews(tenant: TenantID(reader.name()), topics: TenantNews.Topics(rawValue: reader.byte()))
      for _ in 0..<(try reader.int(in: 0...TenantNews.mostRooms)) { news.rooms.append(try reader.room()) }
      if reader.isAtEnd { return .news(news) }
      for _ in 0..<(try reader.int(in: 0...TenantNews.maxLanes)) { news.lanes.append(try reader.name()) }
      news.events = Array(try reader.content(maxBytes: TenantNews.maxEventBytes))
      return .news(news)
    case .subscription: return try .subscription(TenantID(reader.name()), isWanted: reader.flag())
    case .tunnel: return try .tunnel(number: reader.unsigned(), TunnelMessage(from: &reader))
    case .heartbeatRequest:
      let time = MonotonicTime(nanoseconds: try reader.signed())
      return .heartbeatRequest(at: time, wantsSlots: reader.isAtEnd ? false : try reader.flag())
    case .heartbeatResponse: return .heartbeatResponse(try HeartbeatResponse(from: &reader))
    case .settings:
      var settings: [SharedSetting] = []
      for _ in 0..<(try reader.count(atMost: PeerLimits.maxItems)) { settings.append(try SharedSetting(from: &reader)) }
      return .settings(settings)
    case .open: return try .request(room: reader.room(), .open(SessionOpening(from: &reader)))
    case .operation:
      let room = try reader.room()
      let session = try reader.session()
      let ordinal = try reader.unsigned()
      let opId = try reader.optionalName()
      var operation = try Operation<AnyCommand>(from: &reader)
      operation.trace = reader.trace()
      operation.follows = reader.trailingName()
      return .request(room: room, .operation(operation, session: session, opId: opId), ordinal: ordinal)
    case .relay:
      let room = try reader.room()
      let session = try reader.session()
      let participant = ParticipantID(try reader.name())
      return .request(room: room, .relay(Array(try reader.content()), by: participant, session: session))
    case .resync: return try .request(room: reader.room(), .resync(reader.session()))
    case .close: return try .request(room: reader.room(), .close(reader.session()))
    case .read:
      let (number, room) = try (reader.unsigned(), reader.room())
      let participant = reader.isAtEnd ? nil : try reader.optionalName()
      return .read(number: number, room: room, reader: participant.map { ParticipantID($0) })
    case .ask:
      let number = try reader.unsigned()
      let room = try reader.room()
      var operation = try reader.optional { (reader) throws(BinaryError) in
        try Operation<AnyCommand>(from: &reader)
      }
      // Released gateways end the frame here.
      let participant = reader.isAtEnd ? nil : try reader.optionalName()
      let trace = reader.trace()
      operation?.trace = trace
      let question = RoomQuestion(
        operation, reader: participant.map { ParticipantID($0) }, address: reader.trailingName())
      return .ask(number: number, room: room, question)
    case .output: return try .output(room: reader.room(), RoomOutput(from: &reader))
    case .full: return try .full(room: reader.room(), session: reader.session(), ordinal: reader.unsigned())
    case .reading: return try .reading(number: reader.unsigned(), reader.reading())
    case .reply: return try .reply(number: reader.unsigned(), reader.reply())
    case .notOwner: return try .notOwner(room: reader.room(), PeerOwner(from: &reader))
    }
  }
}

extension BinaryReader {
  mutating func name() throws(BinaryError) -> String { try text(maxBytes: PeerLimits.maxNameBytes) }

  mutating func optionalName() throws(BinaryError) -> String? {
    try optional { (reader) throws(BinaryError) in try reader.name() }
  }

  /// An optional field at a frame's end. A request does not need it, so one that cannot be read is no reason to refuse
  /// the frame.
  fileprivate mutating func trailingName() -> String? {
    guard !isAtEnd else { return nil }
    do { return try optionalName() } catch { return nil }
  }

  fileprivate mutating func trace() -> TraceParent? { trailingName().flatMap { TraceParent($0) } }

  fileprivate mutating func notice() throws(BinaryError) -> RefusalNotice {
    try RefusalNotice(code: name(), message: name(), isRetryable: flag())
  }

  /// Release 0.4.0 ends its frame or item before this.
  fileprivate mutating func trailingNotice() throws(BinaryError) -> RefusalNotice? {
    isAtEnd ? nil : try optional { (reader) throws(BinaryError) in try reader.notice() }
  }

  fileprivate mutating func room() throws(BinaryError) -> RoomID {
    guard let room = RoomID(try text(maxBytes: 128)) else { throw BinaryError("a room's name is not well-formed") }
    return room
  }

  fileprivate mutating func session() throws(BinaryError) -> SessionNumber { SessionNumber(try unsigned()) }

  fileprivate mutating func position() throws(BinaryError) -> SequenceNumber { SequenceNumber(try signed()) }

  fileprivate mutating func optionalPosition() throws(BinaryError) -> SequenceNumber? {
    try optional { (reader) throws(BinaryError) in try reader.position() }
  }

  fileprivate mutating func optionalText() throws(BinaryError) -> [UInt8]? {
    try optional { (reader) throws(BinaryError) in Array(try reader.content()) }
  }

  fileprivate mutating func bytes(_ count: Int) throws(BinaryError) -> [UInt8] {
    let bytes = try content(maxBytes: count)
    guard bytes.count == count else { throw BinaryError("\(bytes.count) bytes are not \(count)") }
    return Array(bytes)
  }

  /// A case that this version knows.
  fileprivate mutating func known<Case: RawRepresentable<UInt8>>(_: Case.Type) throws(BinaryError) -> Case {
    let byte = try byte()
    guard let known = Case(rawValue: byte) else { throw BinaryError("\(byte) is no \(Case.self)") }
    return known
  }
}

extension PeerHello {
  fileprivate init(from reader: inout BinaryReader) throws(BinaryError) {
    guard try reader.text(maxBytes: PeerHello.magic.utf8.count) == PeerHello.magic else {
      throw BinaryError("it does not begin with '\(PeerHello.magic)'")
    }
    let lowest = try reader.unsigned()
    let highest = try reader.unsigned()
    guard lowest <= highest else { throw BinaryError("versions from \(lowest) to \(highest) are none") }
    try self.init(
      versions: lowest...highest, cluster: reader.name(), slotCount: reader.unsigned(), node: NodeID(reader.name()),
      name: reader.name(), kind: reader.known(Kind.self), address: reader.name(),
      nonce: reader.bytes(PeerLimits.nonceBytes))
    for _ in 0..<(try reader.count(atMost: PeerLimits.maxFeatures)) { features.append(try reader.name()) }
    laterFields = reader.remainder()
  }
}

extension SessionOpening {
  fileprivate init(from reader: inout BinaryReader) throws(BinaryError) {
    let session = try reader.session()
    let participant = try reader.optionalName().map { ParticipantID($0) }
    let number = try reader.byte()
    guard let dialect = Dialect(rawValue: Int(number)) else { throw BinaryError("\(number) is no dialect") }
    let since = try reader.optionalPosition()
    let address = try reader.optionalName()
    let isRehomed = try reader.flag()
    let seen = try reader.optionalPosition()
    // Gateways of releases up to 0.2 end the frame here.
    let admittedAt =
      reader.isAtEnd
      ? nil : try reader.optional { (reader) throws(BinaryError) in Timestamp(millis: try reader.signed()) }
    self.init(
      session: session, participant: participant, dialect: dialect, since: since, address: address,
      rehomedAt: isRehomed ? seen ?? .zero : nil, admittedAt: admittedAt, network: reader.trailingName())
  }
}

extension Operation<AnyCommand> {
  fileprivate init(from reader: inout BinaryReader) throws(BinaryError) {
    let participant = ParticipantID(try reader.name())
    let id = OperationID(participant: participant, value: try reader.name())
    let after = try reader.position()
    self.init(
      id: id, after: after == .unsent ? nil : after, command: .encoded(Array(try reader.content())))
  }
}

extension RoomOutput {
  fileprivate init(from reader: inout BinaryReader) throws(BinaryError) {
    let epoch = Epoch(try reader.signed())
    let count = try reader.count(atMost: PeerLimits.maxItems)
    var items: [Item] = []
    items.reserveCapacity(min(count, 256))
    for _ in 0..<count {
      var record = BinaryReader(try reader.content())
      if let item = try Item.read(from: &record) { items.append(item) }
    }
    self.init(epoch: epoch, items: items)
  }
}

extension RoomOutput.Item {
  /// - Returns: nil if its type is unknown.
  fileprivate static func read(from reader: inout BinaryReader) throws(BinaryError) -> Self? {
    guard let type = PeerItemType(rawValue: try reader.byte()) else { return nil }
    switch type {
    case .broadcast:
      return try .broadcast(at: reader.position(), full: reader.optionalText(), delta: reader.optionalText())
    case .transient: return .transient(Array(try reader.content()))
    case .ended: return .ended(try reader.known(RoomEnding.self))
    case .message, .change, .sync, .resuming, .history, .settled, .bound, .revoked:
      return try .to(reader.session(), reader.answer(type))
    }
  }
}

extension BinaryReader {
  fileprivate mutating func answer(_ type: PeerItemType) throws(BinaryError) -> SessionOutput<[UInt8]> {
    switch type {
    case .message: return .message(Array(try content()))
    case .change: return try .change(at: position(), Array(content()))
    case .sync: return try .sync(head: position(), optionalText())
    case .resuming: return try .resuming(head: position(), optionalText())
    case .history:
      let isLast = try flag()
      var texts: [[UInt8]] = []
      for _ in 0..<(try count(atMost: PeerLimits.maxTexts)) { texts.append(Array(try content())) }
      return .history(texts, isLast: isLast)
    case .settled: return .settled(Int(clamping: try unsigned()))
    case .bound: return .bound(ParticipantID(try name()))
    case .revoked: return try trailingNotice().map { .refused($0) } ?? .revoked
    case .broadcast, .transient, .ended: preconditionFailure("\(type) is for all sessions")
    }
  }

  fileprivate mutating func reading() throws(BinaryError) -> AtOwner<RoomReading> {
    switch try known(PeerReadingType.self) {
    case .state: .answer(.state(Array(try content())))
    case .empty: .answer(.empty)
    case .unavailable: .answer(try trailingNotice().map { .refused($0) } ?? .unavailable)
    case .crowded: .answer(.crowded)
    case .notOwner: .notOwner(try PeerOwner(from: &self))
    }
  }

  fileprivate mutating func reply() throws(BinaryError) -> AtOwner<RoomReply<AnyState>> {
    switch try known(PeerReplyType.self) {
    case .stands: return try .answer(.stands(at: position(), .encoded(Array(content()))))
    case .refused: return try .answer(.refused(notice()))
    case .unavailable: return .answer(.unavailable)
    case .notOwner: return .notOwner(try PeerOwner(from: &self))
    }
  }
}

extension PeerOwner {
  fileprivate init(from reader: inout BinaryReader) throws(BinaryError) {
    let epoch = try reader.optional { (reader) throws(BinaryError) in Epoch(try reader.signed()) }
    self.init(epoch: epoch, node: try reader.optionalName().map { NodeID($0) })
  }
}
