import Foundation
import RoomCore
import Rooms
import StonepotRules
import Store
import StoreTesting
import TestSupport
import Testing

/// Snapshots are frequent, so that resumes cross them.
private let settings = adjusted { ($0.snapshotInterval, $0.replayLimit, $0.announcedSingly) = (16, 24, 3) }

@Suite("Rooms with secrets", .guarded)
struct SecretsTests {
  @Test("no marker reaches somebody who may not know it, through admissions, removals, resumes, errors and failovers")
  func random() async throws {
    for seed in [1, 2, 3] + (0..<rounds).map({ _ in Seed.next() }) {
      try await ClubHouse<OpenClub>.run(settings) { try await Evening.play(in: &$0, seed: seed) }
      try await ClubHouse<DiscreetClub>.run(settings) { try await Evening.play(in: &$0, seed: seed) }
    }
  }

  @Test("a member gets all missed events, also from before a snapshot, a restart or a failover", arguments: 0..<3)
  func resuming(interruption: Int) async throws {
    try await ClubHouse<OpenClub>.run(settings) { club in
      try await club.apply(.admitted("ben"))
      for number in 2...40 { try await club.apply(.recoded("\(number)")) }
      club.close(await club.connect("ben"))
      for number in 41...60 { try await club.apply(.recoded("\(number)")) }
      try await eventually("a snapshot is saved in ben's absence") { [club] in
        try await club.house.sqlite.load(club.id)?.snapshot?.sequence.number ?? 0 > 40
      }
      if interruption == 1 { try await club.restart() } else if interruption == 2 { try await club.failOver() }
      let ben = await club.connect("ben", since: 40)
      #expect(ben.fields("event").count == 20)
      #expect(ben.fields("state").isEmpty)
    }
  }

  @Test("a first visitor of a young room gets its events from before the snapshot, if they always had access")
  func firstVisit() async throws {
    try await ClubHouse<OpenClub>.run { club in
      try await club.apply(.recoded("old"), .recoded("new"), .admitted("ben"), .recoded("newer"))
      try await club.restart()
      #expect(await club.connect("host", since: 0).fields("event").count == 4)
      #expect(await club.connect("ben", since: 2).fields("event").count == 2)
      let early = await club.connect("ben", since: 1)
      #expect(early.fields("event").isEmpty)
      #expect(early.fields("state").count == 1)
    }
  }

  @Test("somebody who lacks access only in the middle of a command stays, and gets the state")
  func readmitted() async throws {
    try await ClubHouse<OpenClub>.run { club in
      try await club.apply(.admitted("ben"))
      let ben = await club.connect("ben")
      try await club.apply(.expelled("ben", code: "hidden"), .recoded("shown"), .admitted("ben"))
      #expect(ben.isOpen)
      #expect(ben.seen.position == 4)
      #expect(ben.seen.messages.last?.contains("shown") == true)
      #expect(!ben.seen.messages.joined().contains("hidden"))
    }
  }

  @Test("missed events of the turn in which a client resumes need its access, too", arguments: [false, true])
  func sameTurn(isExpelled: Bool) async throws {
    try await ClubHouse<OpenClub>.run { club in
      try await club.apply(.admitted("ben"))
      try await club.restart()
      club.house.store.close(.load)
      let host = club.open("host", rehomedAt: 1)
      let events: [Club.Event] = [
        .expelled(isExpelled ? "ben" : "eva", code: "secret"), .recoded("shown"), .admitted("ben"),
      ]
      let operation = try club.operation(.apply(events: events), by: "host")
      _ = club.registry.send(.operation(operation, session: host.number, opId: nil), to: club.id, from: host)
      let ben = club.open("ben", rehomedAt: 1)
      club.house.store.open(.load)
      await club.house.until { ben.seen.isLive }
      #expect(ben.fields("event").count == (isExpelled ? 0 : 3))
      #expect(ben.fields("state").count == (isExpelled ? 1 : 0))
      #expect(ben.seen.messages.joined().contains("secret") == !isExpelled)
    }
  }

  @Test("a client that gets events also gets its view, only when that has changed, and after a resume")
  func changedView() async throws {
    try await ClubHouse<DiscreetClub>.run { club in
      try await club.apply(.admitted("ben"))
      let ben = await club.connect("ben")
      try await club.apply(.noted(by: "host", note: "hand"))
      try await club.apply(.shown(by: "host", to: "ben"))
      #expect(ben.fields("state") as? [[String]] == [[""], ["", "hand"]])
      #expect(await club.connect("ben", since: 1).fields("state") as? [[String]] == [["", "hand"]])
    }
  }

  @Test(
    "ids that Swift takes for equal are two participants",
    arguments: [("Kim", "\u{212A}im"), ("Jos\u{E9}", "Jose\u{301}"), ("a\u{323}\u{307}", "a\u{307}\u{323}")])
  func equalNames(first: String, second: String) async throws {
    #expect(ParticipantID(first) != ParticipantID(second))
    #expect((ParticipantID(first) < ParticipantID(second)) != (ParticipantID(second) < ParticipantID(first)))
    try await ClubHouse<WatchfulClub>.run { club in
      try await club.apply(.admitted(first))
      #expect(await club.connect(second).seen.refusal == "no_member")
    }
  }

  @Test(
    "the rules hear that a client has left, also if its node has gone and nobody opens the room",
    arguments: [false, true])
  func ghostSeat(isKilled: Bool) async throws {
    try await ClubHouse<WatchfulClub>.run { club in
      await club.connect("host")
      // The timer is renewed while the client stays.
      for isGone in [false, false, true] {
        if isGone { if isKilled { try await club.failOver() } else { try await club.restart() } }
        club.house.time.advance(by: club.house.settings.presenceTimeout)
        await club.registry.wakeDueRooms()
        let due = isGone ? nil : club.house.time.now().advanced(by: club.house.settings.presenceTimeout)
        try await eventually("the timer is \(due, default: "cleared")") { [club] in
          try await club.house.sqlite.load(club.id)?.timer == due
        }
      }
      #expect(try await club.events().map { "\($0)" } == [#"present(["host"])"#, "present([])"])
    }
  }

  @Test(
    "a participant whose view crashes is refused, and after a second spectator the others get no view until they play")
  func crashedViews() async throws {
    try await ClubHouse<DiscreetClub>.run { club in
      try await club.apply(.admitted("ben"), .admitted("chen"), .admitted("eva"))
      let (host, ben, eva) = (await club.connect("host"), await club.connect("ben"), await club.connect("eva"))
      for (index, name) in ["ben", "ben", "chen"].enumerated() {
        try await club.house.crashes.save(
          RoomCrash(
            room: club.id, node: NodeID("\(index)"), at: club.house.time.now(), kind: .trap,
            step: RoomStep(.view, for: .init(participant: ParticipantID(name), isSpectator: true))))
        for _ in 0..<5 { await club.registry.pollQuarantine() }
        try await club.apply(.recoded("\(index)"))
        #expect([host, ben, eva].map(\.isOpen) == [true, index < 1, true])
      }
      #expect(await club.read(as: "ben").hasPrefix("view_quarantined"))
      #expect(await club.read(as: "eva").hasPrefix("step_paused"))
      #expect(eva.fields("state").last as? [String] == ["1"])
      #expect(eva.fields("error").count == 1)
      try await club.send(.apply(events: []), by: "eva")
      #expect(eva.fields("state").last as? [String] == ["2"])
    }
  }

  @Test(
    "a client whose view was withheld gets it when the pause is released, or at a node of another build",
    arguments: [false, true])
  func withheldView(isReleased: Bool) async throws {
    try await ClubHouse<DiscreetClub>.run { club in
      func crashes(of build: String?) async throws {
        for name in ["a", "b", "c"] {
          try await club.house.crashes.save(
            RoomCrash(
              room: room(name), node: NodeID("n"), at: club.house.time.now(), kind: .trap, step: RoomStep(.view),
              build: build))
        }
        for _ in 0..<5 { await club.registry.pollQuarantine() }
      }
      var host = await club.connect("host")
      try await crashes(of: "")
      try await club.apply(.recoded("night"))
      #expect(host.fields("state") as? [[String]] == [[""]])
      if !isReleased { await club.registry.stop() }
      try await crashes(of: isReleased ? nil : "earlier")
      if !isReleased {
        try await club.failOver()
        host = await club.connect("host", rehomedAt: 1)
      }
      await club.house.until { [host] in host.fields("state").last as? [String] == ["night"] }
    }
  }

  @Test(
    "after a crash in replaying for a client that resumes, such clients get the state, and the room is not set aside")
  func crashedHistory() async throws {
    try await ClubHouse<OpenClub>.run { club in
      try await club.apply(.recoded("first"))
      for node in ["a", "b"] {
        try await club.house.crashes.save(
          RoomCrash(room: club.id, node: NodeID(node), at: club.house.time.now(), kind: .trap, step: RoomStep(.history))
        )
      }
      try await club.restart()
      #expect(await club.connect("host", since: 0).fields("state").count == 1)
    }
  }
}

/// Random use of a club. Each secret is a new marker, and the journal says afterwards who may know which.
private struct Evening<Rules: ClubRules> {
  private static var names: [String] { ["ben", "chen", "dev"] }

  private var random: SplitMix64
  private var markers = 0
  private var connected: [ClubSession] = []
  private var all: [ClubSession] = []
  /// Responses outside of sessions.
  private var responses: [(name: String, text: String)] = []

  static func play(in club: inout ClubHouse<Rules>, seed: UInt64) async throws {
    var evening = Evening(random: SplitMix64(seed: seed))
    for _ in 0..<200 { try await evening.step(in: &club) }
    try await evening.judge(club, "seed \(seed), \(Rules.self)")
  }

  private mutating func marker() -> String {
    markers += 1
    return "<\(markers)>"
  }

  private mutating func event() -> Club.Event {
    let name = random.pick(Self.names)
    return switch random.below(8) {
    case 0...2: .admitted(name)
    case 3: .expelled(name, code: marker())
    case 4: .recoded(marker())
    case 5: .shown(by: name, to: random.optional { $0.pick(Self.names) })
    default: .noted(by: name, note: marker())
    }
  }

  private mutating func step(in club: inout ClubHouse<Rules>) async throws {
    let name = random.pick(Self.names)
    connected = connected.filter(\.isOpen)
    switch random.below(20) {
    case 0...7:
      let events = (0...random.below(5)).map { _ in event() }
      let sender = random.once(in: 3) ? name : "host"
      responses.append((sender, try await club.send(.apply(events: events), by: sender)))
    case 8: responses.append((name, try await club.send(.fail, by: name)))
    case 9: responses.append((name, await club.read(as: name)))
    case 10...14:
      let head = try await club.house.sqlite.load(club.id)?.head.number ?? 0
      let since = random.optional { max(0, head - Int64($0.below(26))) }
      add(await club.connect(name, random.once(in: 4) ? .full : .delta, since: since))
    case 15...16: if !connected.isEmpty { club.close(connected.remove(at: random.below(connected.count))) }
    case 17:
      let error = StoreError.unavailable("broken by the seed")
      club.house.store.plan(random.pick([.answer(.failed(error)), .writeAndAnswer(.unknown(error))]))
    default:
      if random.once(in: 2) { try await club.restart() } else { try await club.failOver() }
      // The sessions reach the new owner after something has happened there.
      try await club.send(.apply(events: [event(), event()]))
      for session in connected.take() {
        add(await club.connect(session.name, session.dialect, rehomedAt: session.seen.position))
      }
    }
  }

  private mutating func add(_ session: ClubSession) {
    connected.append(session)
    all.append(session)
  }

  private func judge(_ club: ClubHouse<Rules>, _ run: Comment) async throws {
    func markers(in text: String) -> Set<Substring> { Set(text.matches(of: /<\d+>/).map(\.output)) }
    let hasViews = Rules.self == DiscreetClub.self
    var (state, mayKnow) = (DiscreetClub(), [String: Set<Substring>]())
    for event in try await club.events() {
      state.evolve(event)
      for name in state.club.members {
        let shown =
          hasViews ? "\(state.view(for: name)) \(DiscreetClub.view(of: event, for: name), default: "")" : "\(state)"
        mayKnow[name, default: []].formUnion(markers(in: shown))
      }
    }
    for name in Self.names {
      let texts =
        all.filter { $0.name == name }.flatMap(\.seen.messages) + responses.filter { $0.name == name }.map(\.text)
      let got = markers(in: texts.joined())
      #expect(got.subtracting(mayKnow[name] ?? []).isEmpty, "\(name), \(run)")
      #expect(!got.isEmpty, "\(name), \(run)")
    }
    for session in connected where session.isOpen {
      #expect(state.club.members.contains(session.name), run)
      // One that has moved without missing anything has got its view before.
      guard hasViews, let view = session.fields("state").last else { continue }
      #expect(view as? [String] == state.view(for: session.name), run)
    }
  }
}

extension Array {
  fileprivate mutating func take() -> Self {
    defer { self = [] }
    return self
  }
}
