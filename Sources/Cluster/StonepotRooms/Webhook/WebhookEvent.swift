import JSONText
import Outgoing
import RoomCore
import StonepotRules
import Store

/// A report is the event's journal entry. It is read as JSON only: outside of a room, a trap in the rules' decoder could
/// not be quarantined.
extension StoredReport {
  /// The time tells a room from a deleted one of the same name. An id must have no full stop, which a name may have.
  func webhookID(history: String) -> String {
    var hasher = StableHasher()
    hasher.combine(bytesOf: "\(history) \(room) \(at.millis)")
    return "evt_\(String(hasher.finish(), radix: 36))_\(sequence)"
  }

  func webhookBody() throws(JSONError) -> [UInt8] {
    let records: [Recorded<EventJSON>] = try JournalText.read(text, from: sequence)
    return JSONWriter.object { writer in
      writer.field("type", "room.event")
      writer.field("timestamp", at.rfc3339)
      writer.key("data")
      writer.beginObject()
      writer.field("room", room.name)
      writer.field("seq", sequence.number)
      writer.field("participantId", records.first?.participant)
      records.first?.event.writeFields(to: &writer)
      writer.endObject()
    }
  }
}

private struct EventJSON: StorableObject {
  let json: [UInt8]

  func writeFields(to writer: inout JSONWriter) { writer.field("event", json: json) }

  static func read(from object: inout StoredObject) throws(JSONError) -> Self {
    guard let json = try object.json("data") else { throw object.missing("data") }
    return Self(json: json)
  }
}
