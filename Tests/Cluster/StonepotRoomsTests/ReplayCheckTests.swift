import Foundation
import Testing

@testable import StonepotRules

/// Each event but `enter` and `record` makes one mistake.
private struct Raffle: EchoingRoom {
  typealias Command = Event
  enum Event: Codable {
    case enter(names: [String])
    case record(at: Date)
    case stamp, toss, identify, drawTicket, drawGuest, listGuests, hide, hideInside
    case drawAmong(names: Set<String>)
    case group(names: [String])
  }

  struct Player: Codable {
    enum CodingKeys: CodingKey { case score }
    var score = 0
    var hand: [Int] = []
  }

  enum Phase: Codable {
    case waiting
    case running(since: Date)
    case over
  }

  enum CodingKeys: CodingKey {
    case tickets, guests, players, times, phase, price, link, data, at, coin, id, winner, list
  }
  var tickets: [String: Int] = [:]
  var guests: Set<String> = []
  var players: [Int: Player] = [:]
  var times: Set<Date> = []
  var phase = Phase.waiting
  var price = Decimal(150) / 100
  var link = URL(string: "https://example.com/a")
  var data = Data(repeating: 1, count: 100)
  var at: Date?
  var coin = false
  var id: UUID?
  var winner: String?
  var list: [String] = []
  var word = ""

  mutating func evolve(_ event: Event) {
    switch event {
    case .enter(let names):
      guests.formUnion(names)
      for name in names { (tickets[name], players[players.count]) = (1, Player()) }
    case .record(let date):
      times.formUnion([date + 0.0001, date + 1.0 / 3])
      (phase, price) = (.running(since: date + 0.1), price * 10)
    case .stamp: at = Date()
    case .toss: coin = .random()
    case .identify: id = UUID()
    case .drawTicket: winner = tickets.max { $0.value < $1.value }?.key
    case .drawGuest: winner = guests.first
    case .listGuests: list = Array(guests)
    case .drawAmong(let names): winner = names.first
    case .group(let names): winner = Set(names).first
    case .hide: word = "secret"
    case .hideInside: players[0]?.hand = [1]
    }
  }
}

private struct Defaults: EchoingRoom {
  typealias Command = Int
  typealias Event = Int
  var id = UUID()
  var total = 0
  var deadline: Date? { Date() + 60 }
  mutating func evolve(_ event: Int) { total += event }
}

@Suite("Changes by a restart")
struct ReplayCheckTests {
  private static let names = (1...8).map { "guest\($0)" }

  private func properties(foundBy check: () throws -> Void) -> [String] {
    let error = #expect(throws: (any Error).self) { try check() }
    return error.map { "\($0)".matches(of: /can change (\S+):/).map { String($0.1) } } ?? []
  }

  @Test(
    "The error names the property",
    arguments: [
      (.stamp, "at"), (.toss, "coin"), (.identify, "id"), (.drawTicket, "winner"), (.drawGuest, "winner"),
      (.listGuests, "list[]"), (.drawAmong(names: Set(names)), "winner"), (.group(names: names), "winner"),
      (.hide, "word"), (.hideInside, "players[].hand"),
    ] as [(Raffle.Event, String)])
  fileprivate func mistake(event: Raffle.Event, path: String) {
    #expect(properties { try Raffle.checkReplay([.enter(names: Self.names), event]) } == ["Raffle.\(path)"])
  }

  @Test("A random default and a deadline that reads the clock are found")
  func defaults() { #expect(properties { try Defaults.checkReplay([]) } == ["Defaults.deadline", "Defaults.id"]) }

  @Test("Sets, dictionaries, rounded dates and Foundation's values are no findings")
  func sound() throws {
    let date = Date(timeIntervalSince1970: 1_800_000_000.123_456)
    try Raffle.checkReplay([.enter(names: Self.names), .record(at: date), .record(at: date + 7), .enter(names: ["x"])])
  }

  #if DEBUG
    @Test("A debug build warns once and refuses nothing, also of a rare event in a large room")
    func warning() throws {
      var driver = try RoomDriver<Raffle>()
      for round in 1...10 { try driver.send(.enter(names: (1...100).map { "guest\(round)-\($0)" })) }
      #expect(driver.warnings.isEmpty)
      for _ in 1...2 { #expect(try driver.send(.drawTicket) == nil) }
      #expect(driver.warnings.map { $0.hasPrefix("lobby: a restart can change Raffle.winner") } == [true])
    }
  #endif
}
