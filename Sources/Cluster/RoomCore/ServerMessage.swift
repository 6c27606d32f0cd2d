public import JSONText

/// The server's messages that every kind of room has, as JSON text. Each is encoded once for all clients.
public enum ServerMessage {
  /// A message or operation was refused and changed nothing.
  public static func error(_ refusal: RefusalNotice, now: Timestamp) -> [UInt8] {
    message("error", reserving: 384, at: now) { writer in
      writer.field("error", refusal.message)
      writer.key("data")
      writer.beginObject()
      writer.field("code", refusal.code)
      writer.field("message", refusal.message)
      writer.field("opId", refusal.operation)
      writer.field("retryable", refusal.isRetryable)
      writer.endObject()
    }
  }

  public static func acknowledgement(of operation: String, at sequence: SequenceNumber, now: Timestamp) -> [UInt8] {
    message("ack", reserving: 128, at: now) { writer in
      writer.field("opId", operation)
      writer.field("seq", sequence.number)
    }
  }

  public static func pong(now: Timestamp) -> [UInt8] {
    message("pong", reserving: 64, at: now) { _ in }
  }

  /// A message of this type, with additional fields before the time.
  @inlinable @inline(__always)
  public static func message(
    _ type: StaticString, reserving bytes: Int, at now: Timestamp, fields: (inout JSONWriter) -> Void
  ) -> [UInt8] {
    JSONWriter.bytes(reservingCapacity: bytes) { writer in
      writer.beginObject()
      writer.field("type", word: type)
      fields(&writer)
      writer.field("timestamp", now.millis)
      writer.endObject()
    }
  }
}

extension RoomEncoder {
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
    ServerMessage.acknowledgement(of: operation, at: sequence, now: now)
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
}

extension JSONWriter {
  public mutating func hostAway(_ absence: HostAbsence?) {
    guard let absence else { return }
    key("hostAway")
    beginObject()
    field("since", absence.since.millis)
    field("takeOverAt", absence.takeOverAt.millis)
    endObject()
  }
}
