package import JSONText
package import RoomCore
package import Store

/// A room as one line of JSON:
/// `{"room":"…","timer":…,"snapshot":{"seq":…,"state":{…}},"journal":[{"first":…,"count":…,"epoch":…,"at":…,"events":[…]},…]}`.
package enum RoomExport {
  /// - Parameter snapshotAt: the time of the snapshot; nil to leave it out.
  package static func text(of room: RoomID, _ stored: StoredRoom, snapshotAt: Timestamp? = nil) -> [UInt8] {
    JSONWriter.object { writer in
      writer.field("room", room.name)
      writer.field("timer", stored.timer)
      if let snapshot = stored.snapshot {
        writer.object("snapshot") { writer in
          writer.field("seq", snapshot.sequence.number)
          writer.field("at", snapshotAt)
          writer.key("state")
          writer.verbatim(snapshot.text)
        }
      }
      writer.objects("journal", stored.journal) { writer, row in
        writer.field("first", row.first.number)
        writer.field("count", row.count)
        writer.field("epoch", row.epoch.number)
        writer.field("at", row.at.millis)
        writer.key("events")
        writer.verbatim(row.text)
      }
    }
  }

  package static func read(_ text: [UInt8]) throws(JSONError) -> (RoomID, StoredRoom, snapshotAt: Timestamp?) {
    try JSONReader.read(text) { reader throws(JSONError) in try read(from: &reader) }
  }

  private static func read(
    from reader: inout JSONReader
  ) throws(JSONError) -> (RoomID, StoredRoom, snapshotAt: Timestamp?) {
    try reader.storedObject { object throws(JSONError) in
      let name: String? = try object.optional("room")
      let timer: Timestamp? = try object.optional("timer")
      let snapshot = try object.value("snapshot") { reader throws(JSONError) in try readSnapshot(from: &reader) }
      let journal = try object.elements("journal", readRow)
      guard let room = name.flatMap({ RoomID($0) }) else {
        throw object.failure("an exported room has a name; an exported store goes to stonepot store import")
      }
      let content = StoredRoom(
        snapshot: snapshot.map { RoomSnapshot(room: room, sequence: $0.sequence, text: $0.text) }, journal: journal,
        timer: timer)
      return (room, content, snapshot?.at)
    }
  }

  private static func readSnapshot(
    from reader: inout JSONReader
  ) throws(JSONError) -> (sequence: SequenceNumber, at: Timestamp?, text: [UInt8]) {
    try reader.storedObject { object throws(JSONError) in
      let sequence: Int64 = try object.optional("seq") ?? 0
      let at: Timestamp? = try object.optional("at")
      return (SequenceNumber(sequence), at, try text("state", of: &object))
    }
  }

  private static func readRow(from object: inout StoredObject) throws(JSONError) -> JournalRow {
    let (first, count): (Int64, Int) = (try object.optional("first") ?? 0, try object.optional("count") ?? 0)
    let epoch: Int64 = try object.optional("epoch") ?? 0
    return JournalRow(
      first: SequenceNumber(first), count: count, epoch: Epoch(epoch),
      at: try object.optional("at") ?? Timestamp(millis: 0), text: try text("events", of: &object))
  }

  private static func text(_ name: StaticString, of object: inout StoredObject) throws(JSONError) -> [UInt8] {
    guard let text = try object.value(name, { reader throws(JSONError) in try reader.verbatim() }) else {
      throw object.missing(name)
    }
    return text
  }

  /// A row's events, one line each: position, time, sender, and event.
  package static func lines<Event: Storable>(of row: JournalRow, as _: Event.Type) throws(JSONError) -> [String] {
    let records: [Recorded<Event>] = try JournalText.read(row.text, from: row.first)
    return records.map { record in
      let line = JSONWriter.object { writer in
        writer.field("seq", record.sequence.number)
        writer.field("at", record.at.millis)
        if let cause = record.cause {
          writer.field("participant", cause.operation.participant.value)
          writer.field("operation", cause.operation.value)
        }
        writer.field("event", record.event)
      }
      return String(decoding: line, as: UTF8.self)
    }
  }
}
