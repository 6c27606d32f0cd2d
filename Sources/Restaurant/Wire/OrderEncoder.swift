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
    return ServerMessage.message("sync", reserving: state.order?.messageCapacity ?? 256, at: now) { writer in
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

  public func settingsChange(now: Timestamp) -> [UInt8]? {
    ServerMessage.message("menu_changed", reserving: 64, at: now) { _ in }
  }

  public func asksForState(_ command: OrderCommand) -> Bool {
    if case .join = command { true } else { false }
  }
}

extension ServerMessage {
  public static func speaking(_ participant: ParticipantID, isSpeaking: Bool, now: Timestamp) -> [UInt8] {
    message("speaking", reserving: 256, at: now) { writer in
      writer.field("participantId", participant.value)
      writer.key("data")
      writer.beginObject()
      writer.field("speaking", isSpeaking)
      writer.endObject()
    }
  }

  /// What the records have of a room's order.
  ///
  /// - Parameter data: JSON text of an object; nil if the server cannot tell.
  public static func progress(_ data: [UInt8]?, now: Timestamp) -> [UInt8] {
    message("progress", reserving: 64 + (data?.count ?? 0), at: now) { writer in
      writer.key("data")
      if let data { writer.verbatim(data) } else { writer.null() }
    }
  }
}
