import Billing
import Customers
package import JSONText
import Ordering
import RecordTypes
package import RoomCore
package import Wire

/// `{sessionIds}`: the rooms that a browser remembers.
package struct VisitsRequest: RecordRequest {
  /// In the request's order, each once.
  package let rooms: [RoomID]

  package init(from body: inout InputObject) throws(WireError) {
    let names: RoomNames = try body.required("sessionIds")
    var seen = Set<RoomID>()
    rooms = names.rooms.filter { seen.insert($0).inserted }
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
package struct NameRequest: RecordRequest {
  package let name: String

  package init(from body: inout InputObject) throws(WireError) { name = try body.required("name") }
}

extension JSONWriter {
  package mutating func visit(_ visit: Visit) {
    receipt(visit.receipt)
    guard let circle = visit.circle, let own = visit.member else { return }
    object("circle") { writer in
      writer.field("name", circle.name)
      writer.objects("members", circle.members.filter { $0.status == .accepted }) { writer, member in
        writer.field("name", member.name)
        writer.field("isYou", member.id == own.id)
      }
      writer.field("isOrdering", visit.running != nil || !circle.activeOrders.isEmpty)
    }
  }

  /// Only what the guest could see in the room: no customer, and no contact.
  mutating func receipt(_ receipt: Receipt) {
    field("sessionId", receipt.record.room.name)
    field("participantId", receipt.guest?.id.value)
    object("order") { $0.collaborativeOrder(receipt.record, receipt.state, at: nil) }
    objects("placed", receipt.placed) { writer, order in
      writer.field("id", order.id)
      if let number = order.number { writer.field("number", number) }
      writer.field("status", order.status.rawValue)
    }
    if receipt.isWaiting { field("isWaiting", true) }
    if receipt.owed > .zero { money("owed", receipt.owed, receipt.state.currency) }
    if receipt.claimed > .zero { money("claimed", receipt.claimed, receipt.state.currency) }
  }
}
