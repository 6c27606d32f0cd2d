import RoomCore
import Testing

@testable import Ordering

@Suite("Which tokens an order refuses")
struct RevocationTests {
  @Test("a removal ends the tokens that were issued until then, and a new join makes them valid again")
  func removal() throws {
    let scene = Scene(ana, ben, cal)
    let then = scene.now
    try scene.play(.leave(removeItems: false), by: cal)
    try scene.play(.removeParticipant(ben, removeItems: false), by: ana)
    #expect([ana, ben, cal].map { scene.order.refuses($0, admittedAt: then) } == [false, true, false])
    #expect(!scene.order.refuses(ben, admittedAt: then.advanced(by: .milliseconds(1))))
    let restored = try RoomMachine<OrderLogic>(room: scene.machine.room, snapshot: scene.machine.snapshot())
    #expect(restored.state == scene.machine.state)
    try scene.play(.joining(ben), by: ben)
    #expect(!scene.order.refuses(ben, admittedAt: then))
  }

  @Test("the records can dismiss the owner, and somebody who has left already")
  func dismissal() throws {
    let scene = Scene(ana, ben, cal)
    try scene.play(.leave(removeItems: false), by: cal)
    for leaver in [ana, cal] { try scene.play(.dismiss, by: leaver) }
    #expect(scene.order.owner == ben && scene.order.participants.map(\.id) == [ben])
    #expect(Set(scene.order.removals.keys) == [ana, cal])
  }

  @Test("an order remembers its last 500 removals")
  func bounded() throws {
    let scene = Scene(ana)
    for number in 0...500 {
      let guest = ParticipantID("guest \(number)")
      scene.wait(.seconds(1))
      try scene.play(.joining(guest), by: guest)
      try scene.play(.removeParticipant(guest, removeItems: false), by: ana)
    }
    #expect(scene.order.removals.count == 500 && scene.order.removals[ParticipantID("guest 0")] == nil)
  }
}
