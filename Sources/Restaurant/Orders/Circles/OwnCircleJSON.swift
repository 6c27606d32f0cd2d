import Customers
package import JSONText
import Ordering
import RecordTypes
import RoomCore
package import Wire

/// `{name, type?, memberName?, sessionId?}`
package struct NewCircleRequest: RecordRequest {
  let name: String
  let kind: Circle.Kind
  /// What the owner is called, if they are a guest.
  let memberName: String?
  /// An ended order, whose other people are invited.
  let room: RoomID?

  package init(from body: inout InputObject) throws(WireError) {
    name = try body.required("name")
    kind = try body.optional("type") ?? .family
    memberName = try body.optional("memberName", emptyIsAbsent: true)
    let text: String? = try body.optional("sessionId", emptyIsAbsent: true)
    room = text.flatMap { RoomID($0) }
    guard (text == nil) == (room == nil) else { throw WireError(.invalidMessage, "sessionId must be a room's name") }
  }
}

extension JSONWriter {
  /// Of other members only the names. Somebody who was invited by number has given none yet, and their record's is not shown.
  package mutating func circle(_ view: OwnCircle) {
    let circle = view.circle
    field("id", circle.id)
    field("name", circle.name)
    field("type", circle.kind.rawValue)
    field("mayStartOrder", view.mayStartOrder)
    field("originSessionId", view.member.origin?.room.name)
    objects("members", circle.members) { writer, member in
      writer.field("id", member.id)
      writer.member(member, isReader: member.id == view.member.id)
    }
    if let running = view.running { object("runningOrder") { $0.running(running) } }
    objects("orders", view.receipts) { $0.circleOrder($1) }
  }

  private mutating func running(_ order: OwnCircle.Running) {
    let people = order.state?.participants ?? []
    field("sessionId", order.room.name)
    field("hasJoined", people.contains { $0.id == order.participant })
    field("isLocked", order.state?.status == .locked)
    array("names", people) { writer, person in writer.string(person.name) }
    if let deadline = order.state?.deadline { field("deadline", deadline.millis) }
  }

  /// Without what people have said of their health, and without digits of their numbers: the reader may have joined since.
  package mutating func circleOrder(_ receipt: Receipt) {
    var shown = receipt
    shown.state.dietaryNotes = [:]
    for index in shown.state.participants.indices { shown.state.participants[index].phoneEnding = nil }
    self.receipt(shown)
  }
}
