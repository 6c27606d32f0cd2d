import Ordering
import RoomCore
import Testing

@Suite("Taking over from an owner who is away")
struct TakeOverTests {
  @Test("a participant takes over once the time has come, also in a locked order, and the old owner stays")
  func takingOver() throws {
    let scene = Scene(ana, ben)
    try scene.play(.adding("a"), by: ana)
    try scene.play(.lock, by: ana)
    #expect(scene.refusal(.takeOver, by: ben) == .hostPresent)
    scene.hostAbsence = HostAbsence(since: scene.now, takeOverAt: scene.now.advanced(by: .seconds(120)))
    scene.wait(.milliseconds(119_999))
    #expect(scene.rejection(.takeOver, by: ben)?.message == "the owner was here a moment ago; try again in 1 s")
    scene.wait(.milliseconds(1))
    #expect(scene.refusal(.takeOver, by: cal) == .notJoined)
    #expect(try scene.play(.takeOver, by: ana) == [.unchanged])
    #expect(try scene.play(.takeOver, by: ben) == [.ownershipTransferred(to: ben)])
    try scene.play(.finalize(), by: ben)
    #expect(scene.order.shares?.map(\.participant) == [ana, ben])
    #expect(scene.refusal(.takeOver, by: ana) == .orderFinalized)
  }
}
