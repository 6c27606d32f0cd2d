import Foundation
import StonepotRules
import Testing

struct RoomTesterTests {
  private let room = RoomTester<Club>(room: "lounge")

  @Test("A command is decided with its sender, the time and the room's id")
  func context() throws {
    room.advance(by: 5)
    try room.send(.sign, by: "asha")
    #expect(room.events == [.signed(by: "asha", at: Date(timeIntervalSince1970: 5), room: "lounge")])
    #expect(room.online.isEmpty)
  }

  @Test(
    "The server's refusals are thrown, and change nothing",
    arguments: [
      ("sign", "{}", "ben", "no_member"), ("sign", "{}", "", "invalid_message"),
      ("sing", "{}", "asha", "invalid_message"), ("sign", "{", "asha", "invalid_message"),
      ("grow", #"{"bytes": 300000}"#, "asha", "limit_exceeded"), ("fail", "{}", "asha", "rejected"),
    ])
  func refusals(type: String, data: String, sender: String, code: String) {
    #expect(#expect(throws: Rejection.self) { try room.send(type: type, data: data, by: sender) }?.code == code)
    #expect(room.events.isEmpty)
  }

  @Test("Only those whom checkAccess admits connect or get a view", arguments: ["ben", ""])
  func admission(name: String) throws {
    #expect(throws: Club.refusal) { try room.connect(name) }
    #expect(throws: Club.refusal) { try room.view(for: name) }
    try room.send(.emit(events: [.admitted(name)]), by: "asha")
    try room.connect(name)
    #expect(try room.view(for: name) == "hello \(name)")
    #expect(room.online == (name.isEmpty ? [] : [name]))
  }

  @Test("The rules learn who is online")
  func presence() throws {
    try room.connect("asha")
    room.disconnect("asha")
    #expect(room.events == [.present(["asha"]), .present([])])
    #expect(room.events(sentTo: "asha") == [.present(["asha"])])
  }

  @Test("Somebody who is removed gets neither that event nor later ones, and the rules see them leave")
  func removal() throws {
    try room.send(.emit(events: [.admitted("ben")]), by: "asha")
    try room.connect("ben")
    try room.send(.emit(events: [.noted("before"), .expelled("ben"), .noted("after")]), by: "asha")
    #expect(room.events(sentTo: "ben") == [.present(["ben"]), .noted("before")])
    #expect(room.removal(of: "ben") == Club.refusal)
    #expect(room.events.last == .present([]))
  }

  @Test("Somebody who is refused only in the middle of a command misses that part, and stays")
  func refusedBriefly() throws {
    try room.connect("asha")
    try room.send(.emit(events: [.expelled("asha"), .noted("between"), .admitted("asha")]), by: "asha")
    #expect(room.events(sentTo: "asha") == [.present(["asha"]), .admitted("asha")])
    #expect(room.removal(of: "asha") == nil)
    #expect(room.online == ["asha"])
  }

  @Test("A view hides events")
  func hiddenEvents() throws {
    try room.connect("asha")
    try room.send(.emit(events: [.whispered(to: "ben"), .whispered(to: "asha")]), by: "asha")
    #expect(room.events(sentTo: "asha").dropFirst() == [.whispered(to: "asha")])
  }

  @Test(
    "Each deadline on the way fires, and those in the past a second apart",
    arguments: [(10, 35, 3), (10, 9.999, 0), (-1, 3, 4)] as [(TimeInterval, TimeInterval, Int)])
  func deadlines(interval: TimeInterval, seconds: TimeInterval, rings: Int) throws {
    try room.send(.emit(events: [.repeating(interval)]), by: "asha")
    room.advance(by: seconds, firingDeadlines: false)
    #expect(room.events.count == 1)
    let other = RoomTester<Club>()
    try other.send(.emit(events: [.repeating(interval)]), by: "asha")
    other.advance(by: seconds)
    #expect(other.events.count { $0 == .rang } == rings)
    #expect(other.now == Date(timeIntervalSince1970: seconds))
  }
}

private struct Club: RoomWithViews {
  static let name = "club"
  static let refusal = Rejection("no_member", "members only")

  enum Command: Codable {
    case sign, fail
    case grow(bytes: Int)
    case emit(events: [Event])
  }

  enum Event: Codable, Equatable {
    case signed(by: String, at: Date, room: String)
    case admitted(String)
    case expelled(String)
    case noted(String)
    case whispered(to: String)
    case present(Set<String>)
    case repeating(TimeInterval)
    case rang
  }

  var members: Set = ["asha"]
  var interval = 0.0
  var deadline: Date?

  func checkAccess(context: CommandContext) throws {
    guard members.contains(context.participant) else { throw Self.refusal }
  }

  func decide(_ command: Command, context: CommandContext) throws -> [Event] {
    switch command {
    case .sign: [.signed(by: context.participant, at: context.now, room: context.room)]
    case .fail: throw CancellationError()
    case .grow(let bytes): [.noted(String(repeating: "x", count: bytes))]
    case .emit(let events): events
    }
  }

  func presenceChanged(online: Set<String>, now: Date) -> [Event] { [.present(online)] }
  func deadlinePassed() -> [Event] { [.rang] }

  mutating func evolve(_ event: Event) {
    switch event {
    case .admitted(let name): members.insert(name)
    case .expelled(let name): members.remove(name)
    case .repeating(let seconds): (interval, deadline) = (seconds, Date(timeIntervalSince1970: seconds))
    case .rang: deadline?.addTimeInterval(interval)
    case .signed, .noted, .whispered, .present: break
    }
  }

  func view(for participant: String) -> String { "hello \(participant)" }

  static func view(of event: Event, for participant: String) -> Event? {
    if case .whispered(let name) = event, name != participant { nil } else { event }
  }
}
