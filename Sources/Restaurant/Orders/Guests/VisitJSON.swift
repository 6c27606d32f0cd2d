import Billing
package import JSONText
import Ordering
import RecordTypes
package import RoomCore
package import Wire

/// `{sessionIds}`: the rooms that a browser remembers.
package struct VisitsRequest: RecordRequest {
  package let rooms: Set<RoomID>

  package init(from body: inout InputObject) throws(WireError) {
    let names: RoomNames = try body.required("sessionIds")
    rooms = Set(names.rooms)
  }

  private struct RoomNames: FieldValue {
    let rooms: [RoomID]

    static let rule = "an array of at most \(Visit.maxAtOnce) rooms' names"

    static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> RoomNames? {
      try reader.strings(atMost: Visit.maxAtOnce) { RoomID($0) }.map { RoomNames(rooms: $0) }
    }
  }
}

/// `{name}`
package struct GuestCircleRequest: RecordRequest {
  package let name: String

  package init(from body: inout InputObject) throws(WireError) { name = try body.required("name") }
}

extension JSONWriter {
  /// Only what the guest could see in the room: no customer, and no contact.
  package mutating func visit(_ visit: Visit) {
    field("sessionId", visit.record.room.name)
    field("participantId", visit.guest.id.value)
    object("order") { $0.collaborativeOrder(visit.record, visit.state, at: nil) }
    objects("placed", visit.placed) { writer, order in
      writer.field("id", order.id)
      if let number = order.number { writer.field("number", number) }
      writer.field("status", order.status.rawValue)
    }
    if visit.isWaiting { field("isWaiting", true) }
    guard let name = visit.circle.name, visit.isMember else { return }
    object("circle") { writer in
      writer.field("name", name)
      writer.objects("members", visit.members) { writer, member in
        writer.field("name", member.name)
        writer.field("isYou", member.id == visit.guest.id)
      }
      writer.field("isOrdering", visit.running != nil)
    }
  }
}
