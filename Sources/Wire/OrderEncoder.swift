import JSONText
public import Ordering
public import RoomCore

/// The messages of an order's room.
public struct OrderEncoder: RoomEncoder {
  public typealias Logic = OrderLogic

  /// The store's history id, which clients send back with `since`.
  public let history: String

  public init(history: String) { self.history = history }

  public func announcement(
    of record: Recorded<OrderEvent>, state: OrderRoom, online: Set<ParticipantID>, in dialect: Dialect
  ) -> [UInt8]? {
    switch dialect {
    case .full: ServerMessage.full(record, after: state, online: online, history: history)
    case .delta: state.order.map { ServerMessage.delta(record, currency: $0.currency) }
    }
  }

  public func sync(
    state: OrderRoom, head: SequenceNumber, online: Set<ParticipantID>, in dialect: Dialect, now: Timestamp,
    hostAbsence: HostAbsence? = nil
  ) -> [UInt8]? {
    // The first clients cannot handle a `sync` without an order.
    if state.order == nil, dialect == .full { return nil }
    return ServerMessage.message("sync", reserving: 4096, at: now) { writer in
      writer.key("data")
      if let order = state.order {
        writer.state(of: order, in: state.room, online: online)
      } else {
        writer.null()
      }
      if dialect == .delta { writer.hostAway(hostAbsence) }
      writer.field("seq", head.number)
      writer.field("history", history)
    }
  }

  public func resumption(
    since: SequenceNumber, head: SequenceNumber, now: Timestamp, hostAbsence: HostAbsence? = nil
  ) -> [UInt8] {
    ServerMessage.message("resumed", reserving: 192, at: now) { writer in
      writer.key("data")
      writer.beginObject()
      writer.field("since", since.number)
      writer.field("history", history)
      writer.endObject()
      writer.hostAway(hostAbsence)
      writer.field("seq", head.number)
    }
  }

  public func acknowledgement(of operation: String, at sequence: SequenceNumber, now: Timestamp) -> [UInt8] {
    ServerMessage.message("ack", reserving: 128, at: now) { writer in
      writer.field("opId", operation)
      writer.field("seq", sequence.number)
    }
  }

  public func refusal(_ refusal: RefusalNotice, now: Timestamp) -> [UInt8] {
    ServerMessage.error(refusal, now: now)
  }

  public func presence(
    of participant: ParticipantID, isOnline: Bool, now: Timestamp, hostAbsence: HostAbsence? = nil
  ) -> [UInt8] {
    ServerMessage.message("presence", reserving: 256, at: now) { writer in
      writer.key("data")
      writer.beginObject()
      writer.field("participantId", participant.value)
      writer.field("isOnline", isOnline)
      writer.endObject()
      writer.hostAway(hostAbsence)
    }
  }

  public func settingsChange(now: Timestamp) -> [UInt8]? {
    ServerMessage.message("menu_changed", reserving: 64, at: now) { _ in }
  }

  public func asksForState(_ command: OrderCommand) -> Bool {
    if case .join = command { true } else { false }
  }
}

extension JSONWriter {
  fileprivate mutating func hostAway(_ absence: HostAbsence?) {
    guard let absence else { return }
    key("hostAway")
    beginObject()
    field("since", absence.since.millis)
    field("takeOverAt", absence.takeOverAt.millis)
    endObject()
  }
}
