import Link
import RoomCore

/// The events of one transaction. News carries them, so that a process that has the event before them need not read the store.
struct EventBatch: Equatable, Sendable {
  let previous: EventMark
  /// Their positions follow that of `previous`.
  var events: [RecordEvent] = []

  var logged: [LoggedEvent] {
    zip((previous.position + 1)..., events).map { LoggedEvent(mark: EventMark(position: $0, id: $1.id), event: $1) }
  }

  /// - Returns: no bytes if they are too many for news.
  func encoded() -> [UInt8] {
    var writer = BinaryWriter(reservingBytes: 4096)
    writer.write(UInt64(previous.position))
    writer.write(previous.id)
    writer.write(count: events.count)
    for event in events {
      for text in [event.id, event.type.rawValue, event.data] { writer.write(text) }
      writer.write(signed: event.at.millis)
      writer.write(bytes: event.attachment)
      if writer.bytes.count > TenantNews.maxEventBytes { return [] }
    }
    return writer.bytes
  }
}

extension EventBatch {
  init(_ bytes: [UInt8], of tenant: TenantID) throws(BinaryError) {
    var reader = BinaryReader(bytes)
    previous = try EventMark(position: Int64(reader.int(in: 0...(.max / 2))), id: reader.text())
    for _ in 0..<(try reader.count()) {
      let (id, name, data) = try (reader.text(), reader.text(), reader.text())
      guard let type = RecordEventType(rawValue: name) else { throw BinaryError("unknown event type") }
      var event = RecordEvent(stored: id, type, tenant: tenant, at: Timestamp(millis: try reader.signed()), data: data)
      event.attachment = Array(try reader.content())
      events.append(event)
    }
  }
}
