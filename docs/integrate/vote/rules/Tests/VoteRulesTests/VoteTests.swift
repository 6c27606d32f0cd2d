import StonepotRules
import Testing
import VoteRules

struct VoteTests {
  private let room = RoomTester<Vote>()

  init() throws { try room.send(.open(places: ["dosa", "pizza"], seconds: 60), by: "asha") }

  @Test(
    "Most votes win, and a tie goes to the first place",
    arguments: [
      ([], nil), (["pizza", "dosa"], "dosa"), (["pizza", "dosa", "pizza"], "pizza"),
    ] as [([String], String?)])
  func winner(votes: [String], winner: String?) throws {
    for place in votes { try room.send(.vote(place: place), by: "asha") }
    room.advance(by: 60)
    #expect(room.events.last == .closed(winner: winner))
    #expect(room.state.hasEnded)
  }

  @Test("Everybody has three votes")
  func threeVotes() throws {
    for _ in 1...3 { try room.send(.vote(place: "dosa"), by: "asha") }
    let rejection = #expect(throws: Rejection.self) { try room.send(.vote(place: "pizza"), by: "asha") }
    #expect(rejection?.code == "no_votes_left")
    try room.send(.vote(place: "pizza"), by: "ben")
  }

  @Test("A restart does not change the state")
  func replay() throws {
    try room.send(.vote(place: "dosa"), by: "asha")
    try room.send(.vote(place: "pizza"), by: "ben")
    room.advance(by: 60)
    try Vote.checkReplay(room.events)
  }

  @Test("A vote at the deadline is too late, also if the timer has not fired yet")
  func tooLate() throws {
    room.advance(by: 59)
    try room.send(.vote(place: "dosa"), by: "asha")
    room.advance(by: 1, firingDeadlines: false)
    let rejection = #expect(throws: Rejection.self) { try room.send(.vote(place: "dosa"), by: "asha") }
    #expect(rejection?.code == "not_open")
  }
}
