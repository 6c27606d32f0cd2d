import JSONText
public import RoomCore

/// The server's messages as JSON text, with those of `OrderEncoder`. Each is encoded once for all clients.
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

  public static func pong(now: Timestamp) -> [UInt8] {
    message("pong", reserving: 64, at: now) { _ in }
  }

  /// A message of this type, with additional fields before the time.
  @inline(__always)
  static func message(
    _ type: StaticString, reserving bytes: Int, at now: Timestamp, fields: (inout JSONWriter) -> Void
  ) -> [UInt8] {
    var writer = JSONWriter(reservingCapacity: bytes)
    writer.beginObject()
    writer.field("type", word: type)
    fields(&writer)
    writer.field("timestamp", now.millis)
    writer.endObject()
    return writer.bytes
  }
}
