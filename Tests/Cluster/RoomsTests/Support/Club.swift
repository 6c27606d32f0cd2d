import Foundation
import Logging
import RoomCore
import Rooms
import Store
import StoreTesting
import Synchronization
import TestSupport
import Testing

@testable import StonepotRules

/// The state of a library room with secrets. Commands bring their events along.
struct Club: Codable {
  enum Command: Codable {
    case apply(events: [Event])
    case fail
  }

  enum Event: Codable {
    case admitted(String)
    case expelled(String, code: String)
    case recoded(String)
    case noted(by: String, note: String)
    case shown(by: String, to: String?)
    case present([String])
  }

  struct Failure: Error { let state: String }

  var members = ["host"]
  var code = ""
  var notes: [String: String] = [:]
  var coaches: [String: String] = [:]
  var present: [String] = []

  mutating func evolve(_ event: Event) {
    switch event {
    case .admitted(let member): members.append(member)
    case .expelled(let member, let next): (members, code) = (members.filter { $0 != member }, next)
    case .recoded(let next): code = next
    case .noted(let member, let note): notes[member] = note
    case .shown(let member, let coach): coaches[member] = coach
    case .present(let all): present = all
    }
  }
}

protocol ClubRules: StonepotRules.Room where Command == Club.Command, Event == Club.Event {
  var club: Club { get set }
}

extension ClubRules {
  static var name: String { "club" }

  func checkAccess(context: CommandContext) throws {
    guard club.members.contains(context.participant) else {
      throw context.participant == "dev" ? Club.Failure(state: "\(club)") : Rejection("no_member", "members only")
    }
  }

  func decide(_ command: Command, context: CommandContext) throws -> [Event] {
    guard case .apply(let events) = command else { throw Club.Failure(state: "\(club)") }
    return events
  }

  mutating func evolve(_ event: Event) { club.evolve(event) }
}

/// Members see everything.
struct OpenClub: ClubRules { var club = Club() }

/// Members see the code, their own note, and the notes that are shown to them.
struct DiscreetClub: ClubRules, RoomWithViews {
  var club = Club()

  func view(for participant: String) -> [String] {
    [club.code] + club.notes.filter { $0.key == participant || club.coaches[$0.key] == participant }.values.sorted()
  }

  static func view(of event: Club.Event, for participant: String) -> Club.Event? {
    if case .noted(let member, _) = event, member != participant { nil } else { event }
  }
}

struct WatchfulClub: ClubRules {
  var club = Club()

  func presenceChanged(online: Set<String>, now: Date) -> [Club.Event] {
    online.sorted() == club.present ? [] : [.present(online.sorted())]
  }
}

/// One connection, as its gateway would pass the room's output on.
final class ClubSession: RoomSubscriber {
  struct Seen {
    var messages: [String] = []
    var position: Int64 = 0
    /// Whether the room has answered the opening. Until then a gateway passes no broadcast on.
    var hasBegun = false
    /// Whether it has got the state or its missed events.
    var isLive = false
    var refusal: String?
    var isEnded = false
  }

  let name: String
  let dialect: Dialect
  let number: SessionNumber
  private let state = Mutex(Seen())

  init(_ name: String, _ dialect: Dialect, _ number: SessionNumber) {
    (self.name, self.dialect, self.number) = (name, dialect, number)
  }

  var seen: Seen { state.withLock { $0 } }
  var isOpen: Bool { seen.refusal == nil && !seen.isEnded }

  func fields(_ key: String) -> [Any] {
    seen.messages.compactMap { (try? JSONSerialization.jsonObject(with: Data($0.utf8)) as? [String: Any])?[key] }
  }

  func deliver(_ output: RoomOutput) {
    state.withLock { seen in
      for item in output.items where seen.refusal == nil {
        var texts: [[UInt8]?] = []
        if item.opensSession { seen.hasBegun = true }
        switch item {
        case .broadcast where !seen.hasBegun: break
        case .broadcast(let sequence, let full, let delta):
          (texts, seen.position) = ([dialect == .full ? full : delta], sequence.number)
        case .to(_, .change(let sequence, let text)): (texts, seen.position) = ([text], sequence.number)
        case .transient(let text), .to(_, .message(let text)): texts = [text]
        case .to(_, .sync(let head, let text)): (texts, seen.position, seen.isLive) = ([text], head.number, true)
        case .to(_, .resuming(let head, let text)): (texts, seen.position) = ([text], head.number)
        case .to(_, .history(let missed, _)): (texts, seen.isLive) = (missed, true)
        case .to(_, .refused(let notice)): (texts, seen.refusal) = ([Array(notice.message.utf8)], notice.code)
        case .ended: seen.isEnded = true
        case .to, .rehoming: break
        }
        seen.messages += texts.compactMap { $0.map { String(decoding: $0, as: UTF8.self) } }
      }
    }
  }
}

/// Nodes that run a library room, one after the other, on a house's store.
struct ClubHouse<Rules: ClubRules> {
  typealias Registry = RoomRegistry<CodableEncoder<Rules>>

  let house: House
  let id = room("club")
  private(set) var registries: [Registry] = []
  private let numbers = SessionNumbers()

  var registry: Registry { registries[registries.count - 1] }

  static func run(_ settings: RoomSettings = RoomSettings(), _ body: (inout ClubHouse) async throws -> Void)
    async throws
  {
    try await withHouse(settings) { house in
      var club = ClubHouse(house: house)
      try await club.failOver()
      try await body(&club)
      for registry in club.registries { await registry.stop() }
    }
  }

  /// Another node claims all slots, and the last one saves nothing more.
  mutating func failOver() async throws {
    let claims = try await house.store.slots().map { SlotClaim(slot: $0.slot, expected: $0.epoch) }
    let ownership = SlotOwnership(try await house.store.claim(claims, for: NodeID("n\(registries.count)")))
    registries.append(
      Registry(
        store: house.store, encoder: CodableEncoder(history: "history"), settings: house.settings, time: house.time,
        lanes: house.lanes, ownership: ownership, crashes: house.crashes,
        logger: Logger(label: "test", factory: { [house] _ in house.log }), contexts: TenantContexts {}))
  }

  mutating func restart() async throws {
    await registry.stop()
    try await failOver()
  }

  @discardableResult
  func connect(_ name: String, _ dialect: Dialect = .delta, since: Int64? = nil, rehomedAt seen: Int64? = nil) async
    -> ClubSession
  {
    let session = open(name, dialect, since: since, rehomedAt: seen)
    await house.until { session.seen.isLive || !session.isOpen }
    return session
  }

  func open(_ name: String, _ dialect: Dialect = .delta, since: Int64? = nil, rehomedAt seen: Int64? = nil)
    -> ClubSession
  {
    let session = ClubSession(name, dialect, numbers.next())
    let opening = SessionOpening(
      session: session.number, participant: ParticipantID(name), dialect: dialect,
      since: since.map(SequenceNumber.init), rehomedAt: seen.map(SequenceNumber.init))
    _ = registry.send(.open(opening), to: id, from: session)
    return session
  }

  func close(_ session: ClubSession) { _ = registry.send(.close(session.number), to: id, from: session) }

  /// - Returns: the refusal's message; empty if there is none.
  @discardableResult
  func send(_ command: Club.Command, by sender: String = "host") async throws -> String {
    let operation = try operation(command, by: sender)
    return if case .refused(let notice) = await registry.ask(RoomQuestion(operation), of: id) { notice.message } else {
      ""
    }
  }

  func operation(_ command: Club.Command, by sender: String) throws -> RoomCore.Operation<JSONCommand> {
    RoomCore.Operation(
      id: OperationID(participant: ParticipantID(sender), value: "\(numbers.next())"), after: nil,
      command: JSONCommand(bytes: Array(try JSONEncoder().encode(command))[...]))
  }

  func apply(_ events: Club.Event...) async throws { #expect(try await send(.apply(events: events)) == "") }

  func read(as name: String) async -> String {
    switch await registry.read(id, for: ParticipantID(name)) {
    case .state(let text): String(decoding: text, as: UTF8.self)
    case .refused(let notice): "\(notice.code): \(notice.message)"
    case let other: "\(other)"
    }
  }

  func events() async throws -> [Club.Event] {
    let rows = try await house.sqlite.journal(of: id, after: .zero, through: SequenceNumber(.max)) ?? []
    return try rows.flatMap { row -> [Recorded<CodableLogic<Rules>.Event>] in
      try JournalText.read(row.text, from: row.first)
    }
    .compactMap { $0.event.change?.value }
  }
}
