import Foundation
import Testing

@testable import StonepotRules

private enum Once {}
private enum Repeated {}
private enum Flooding {}

private struct Reminders<Mode>: EchoingRoom {
  typealias Command = Event
  enum Event: Codable {
    case plan(seconds: [Double])
    case ring
    case jam(counts: Bool)
    case end
  }

  static var repeatsDeadline: Bool { Mode.self == Repeated.self }
  var times: [Date] = []
  var rung = 0
  /// If set, ringing leaves the reminder in place.
  var jamCounts: Bool?
  var hasEnded = false
  var deadline: Date? { times.first }

  func deadlinePassed() -> [Event] { [.ring] }

  mutating func evolve(_ event: Event) {
    switch event {
    case .plan(let seconds): times += seconds.map(Date.init(timeIntervalSince1970:))
    case .ring:
      if jamCounts == nil { times.removeFirst() }
      if jamCounts != false { rung += 1 }
    case .jam(let counts): jamCounts = counts
    case .end: hasEnded = true
    }
  }
}

@Suite("Deadlines that stay")
struct DeadlineTests {
  @Test("By default a deadline fires once, and the log names a room that has not ended", arguments: [false, true])
  func once(hasEnded: Bool) throws {
    var driver = try RoomDriver<Reminders<Once>>()
    try driver.send(.plan(seconds: [1, 1, 2]))
    if hasEnded { try driver.send(.end) }
    #expect([5000, 6000].map { driver.fireTimer(at: $0) } == [1, 0])
    #expect(driver.warnings.map { $0.hasPrefix("lobby") && $0.contains("repeatsDeadline") } == (hasEnded ? [] : [true]))
  }

  @Test("Many such rooms do not flood the log")
  func rate() throws {
    let counts = try (1...30).map { _ in
      var driver = try RoomDriver<Reminders<Flooding>>()
      try driver.send(.plan(seconds: [1, 1]))
      driver.fireTimer(at: 1000)
      return driver.warnings.count
    }
    #expect(counts.reduce(0, +) == 10)
  }

  @Test("With repeatsDeadline all reminders ring, none early, and a limited number at once")
  func repeated() throws {
    var driver = try RoomDriver<Reminders<Repeated>>()
    try driver.send(.plan(seconds: Array(repeating: 1, count: 40) + [2]))
    #expect([999, 1000, 1000, 1999, 2000].map { driver.fireTimer(at: $0) } == [0, 32, 8, 0, 1])
    #expect(driver.room.times.isEmpty && driver.warnings.isEmpty)
  }

  @Test("Repeating stops when nothing changes or at its limit, until the next event", arguments: [false, true])
  func bounded(changes: Bool) throws {
    var driver = try RoomDriver<Reminders<Repeated>>()
    try driver.send(.jam(counts: changes))
    try driver.send(.plan(seconds: [1]))
    let count = (1...40).map { _ in driver.fireTimer(at: 1000) }.reduce(0, +)
    #expect(count == (changes ? 1001 : 1) && driver.warnings.count == 1)
    try driver.send(.plan(seconds: [1]))
    #expect(driver.fireTimer(at: 1000) == 1)
  }
}
