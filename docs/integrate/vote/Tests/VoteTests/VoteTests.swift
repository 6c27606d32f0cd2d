import Foundation
import StonepotRooms
import Testing

@testable import vote

struct VoteTests {
  private var room = Vote()

  init() throws { try send(.open(places: ["dosa", "pizza"], seconds: 60)) }

  private mutating func send(_ command: Vote.Command, by participant: String = "a", at second: TimeInterval = 0) throws
  {
    let context = CommandContext(participant: participant, now: Date(timeIntervalSince1970: second))
    for event in try room.decide(command, context: context) { room.evolve(event) }
  }

  @Test(
    "Most votes win, and a tie goes to the first place",
    arguments: [
      ([], nil), (["pizza", "dosa"], "dosa"), (["pizza", "dosa", "pizza"], "pizza"),
    ] as [([String], String?)])
  mutating func winner(votes: [String], winner: String?) throws {
    for place in votes { try send(.vote(place: place)) }
    #expect(room.deadlinePassed() == [.closed(winner: winner)])
  }

  @Test("Everybody has three votes")
  mutating func threeVotes() throws {
    for _ in 1...3 { try send(.vote(place: "dosa")) }
    let rejection = #expect(throws: Rejection.self) { try send(.vote(place: "pizza")) }
    #expect(rejection?.code == "no_votes_left")
    try send(.vote(place: "pizza"), by: "b")
  }

  @Test("A restart does not change the state")
  func replay() throws {
    try Vote.checkReplay([
      .opened(places: ["dosa", "pizza"], until: .now), .voted(by: "a", place: "dosa"), .voted(by: "b", place: "pizza"),
      .closed(winner: "dosa"),
    ])
  }

  @Test("A vote at the deadline is too late")
  mutating func tooLate() throws {
    try send(.vote(place: "dosa"), at: 59)
    let rejection = #expect(throws: Rejection.self) { try send(.vote(place: "dosa"), at: 60) }
    #expect(rejection?.code == "not_open")
  }
}
