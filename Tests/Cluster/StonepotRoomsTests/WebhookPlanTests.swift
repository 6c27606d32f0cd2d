import RoomCore
import Testing

@testable import StonepotRooms

struct WebhookPlanTests {
  private let rooms = (0..<100).compactMap { RoomID("r\($0)") }

  private func startAll(_ plan: inout WebhookPlan) -> [WebhookPlan.Turn] {
    var turns: [WebhookPlan.Turn] = []
    while let turn = plan.next() { turns.append(turn) }
    return turns
  }

  @Test func aRoomHasOneTurnAtATimeAndAnotherForWhatItWroteMeanwhile() {
    var plan = WebhookPlan()
    plan.add(rooms[0])
    let turns = startAll(&plan)
    plan.add(rooms[0])
    #expect(startAll(&plan) == [])
    plan.finish(turns[0], .done)
    #expect(startAll(&plan) == turns)
    plan.finish(turns[0], .done)
    #expect(startAll(&plan) == [])
  }

  @Test func aRoomWithABacklogLetsOthersGoFirst() {
    var plan = WebhookPlan()
    for room in rooms { plan.add(room) }
    let turns = startAll(&plan)
    #expect(turns.count == WebhookPlan.concurrency)
    plan.finish(turns[0], .hasMore)
    #expect(startAll(&plan).map(\.room) == [rooms[WebhookPlan.concurrency]])
  }

  @Test func newEventsDoNotShortenTheDelayOfARetry() {
    var plan = WebhookPlan()
    plan.add(rooms[0])
    for turn in startAll(&plan) { plan.finish(turn, .failed(failures: 3, retryInSeconds: 2)) }
    plan.add(rooms[0])
    plan.passSecond()
    #expect(startAll(&plan) == [])
    plan.passSecond()
    #expect(startAll(&plan) == [WebhookPlan.Turn(room: rooms[0], failures: 3)])
  }

  @Test func retriesThatHangLeavePlacesForOtherRooms() {
    var plan = WebhookPlan()
    for room in rooms.dropFirst() { plan.add(room) }
    while let turn = plan.next() { plan.finish(turn, .failed(failures: 1, retryInSeconds: 1)) }
    plan.passSecond()
    #expect(startAll(&plan).count == WebhookPlan.concurrency / 2)
    plan.add(rooms[0])
    #expect(startAll(&plan).map(\.room) == [rooms[0]])
  }

  @Test func roomsBeyondTheLimitAreForgottenAndFailingOnesKeepNoOtherOut() {
    var plan = WebhookPlan()
    plan.maxRooms = 4
    for _ in 0..<2 {
      for room in rooms { plan.add(room) }
      let turns = startAll(&plan)
      #expect(turns.count == 4)
      for turn in turns { plan.finish(turn, .failed(failures: 1, retryInSeconds: 1)) }
    }
    plan.passSecond()
    #expect(startAll(&plan).map(\.room) == Array(rooms.prefix(4)))
  }
}
