import Foundation
import Logging
import Testing

@testable import StonepotRooms

struct ProtectionTests {
  private func features<Rules: Room>(of _: Rules.Type) -> [Bool] {
    [CodableLogic<Rules>.declaresAccessCheck, CodableLogic<Rules>.declaresPresenceChanged]
  }

  @Test("A type's own members are found without calling them")
  func implemented() {
    #expect(features(of: Guarded.self) == [true, true])
    #expect(features(of: Inheriting.self) == [true, false])
  }

  @Test("Defaults and near misses do not count")
  func defaults() {
    #expect(features(of: Plain.self) == [false, false])
    #expect(features(of: NearMiss.self) == [false, false])
  }

  @Test("A member that inference overlooks is still served, also if it calls another type's default")
  func overlooked() throws {
    try RoomTester<Inferred>().connect("asha")
    #expect(!CodableLogic<Inferred>.hasAccessCheck)
    #expect(CodableLogic<Inferred>.followsPresence)
  }

  @Test("A call reaches the type's own member, or else the default")
  func calls() throws {
    func check(_ room: some Room) throws { try room.checkAccess(context: .init(participant: "a", now: .distantPast)) }
    #expect(throws: Rejection.self) { try check(Locked()) }
    #expect(throws: Rejection.self) { try Locked().checkAccess(context: .init(participant: "a", now: .distantPast)) }
    try Plain().checkAccess(context: .init(participant: "a", now: .distantPast))
    #expect(Plain().presenceChanged(online: [], now: .distantPast).isEmpty)
  }

  @Test("The summary says what is in use")
  func summary() {
    #expect(
      Protection<NearMiss>(needsToken: true).summary == """
        rules of NearMiss: --auth token is on; no checkAccess(context:), so every client is admitted; no views (not a \
        RoomWithViews), so clients get the whole state and all events; no presenceChanged(online:now:)
        """)
    #expect(
      Protection<Guarded>(needsToken: false).summary == """
        rules of Guarded: --auth token is off, so a client can claim any name; checkAccess(context:) decides who is \
        admitted; clients get views; presenceChanged(online:now:) is called
        """)
  }

  @Test("It is a warning only if secrets depend on names that nobody checks")
  func level() {
    #expect(Protection<Guarded>(needsToken: false).level == .warning)
    #expect(Protection<Inheriting>(needsToken: false).level == .warning)
    #expect(Protection<Guarded>(needsToken: true).level == .notice)
    #expect(Protection<Plain>(needsToken: false).level == .notice)
  }

  @Test("A deadline of another type gets a warning")
  func deadline() {
    #expect(
      Protection<NearMiss>.deadlineWarning == "NearMiss.deadline sets no timer, because its type is Date and not Date?")
    #expect(Protection<Guarded>.deadlineWarning == nil)
    #expect(Protection<Plain>.deadlineWarning == nil)
  }
}

private protocol Idle: Room where Command == Never, Event == Never {}

extension Idle {
  static var name: String { "idle" }
  func decide(_ command: Never, context: CommandContext) -> [Never] {}
  func evolve(_ event: Never) {}
}

private struct Plain: Idle {}

private struct Guarded: Idle, RoomWithViews {
  var deadline: Date?

  func checkAccess(context: CommandContext) { Issue.record("checkAccess was called") }
  func view(for participant: String) -> Int { 0 }

  func presenceChanged(online: Set<String>, now: Date) -> [Never] {
    Issue.record("presenceChanged was called")
    return []
  }
}

private struct Locked: Idle {
  func checkAccess(context: CommandContext) throws { throw Rejection("locked", "keep out") }
}

private protocol Closed: Idle {}

extension Closed {
  func checkAccess(context: CommandContext) throws { Issue.record("checkAccess was called") }
}

private struct Inheriting: Closed {}

private struct NearMiss: Idle {
  var deadline = Date.distantFuture

  func checkAccess(_ context: CommandContext) throws {}
  mutating func checkAccess(context: CommandContext) throws {}
  func view(for participant: String) -> Int { 0 }
  func presenceChanged(online: [String], now: Date) -> [Never] { [] }
}

/// It does not declare `Event`.
private struct Inferred: Room {
  static let name = "inferred"

  func decide(_ command: Int, context: CommandContext) -> [Never] { [] }
  func evolve(_ event: Never) {}
  func presenceChanged(online: Set<String>, now: Date) -> [Event] { Plain().presenceChanged(online: online, now: now) }
}
