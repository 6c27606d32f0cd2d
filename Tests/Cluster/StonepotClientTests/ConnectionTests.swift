import StonepotRules
import Testing

@testable import StonepotClient

@Suite struct ConnectionTests {
  static func http(_ status: UInt, _ code: String?, retryAfter: Int = 0) -> Ending {
    let body = code.map { #"{"code":"\#($0)","title":"why"}"# } ?? "<html>"
    return .notUpgraded(status: status, body: Array(body.utf8), retryAfter: .seconds(retryAfter))
  }

  @Test(arguments: [
    (http(401, "unauthorized"), "unauthorized"), (http(423, "room_quarantined"), "room_quarantined"),
    (.closed(code: 1009), "closed"),
  ])
  func aRefusalIsFinal(ending: Ending, code: String) throws {
    var client = Harness()
    try client.submit(1)
    client.handle(.socket(.ended(ending)))
    try client.submit(2)
    client.handle(.close)
    guard case .refused(let rejection) = client.status else { throw Rejection("not refused", "\(client.status)") }
    #expect(rejection.code == code && client.machine.deadline == nil)
    #expect(client.outcomes == [1: .rejected(rejection), 2: .rejected(rejection)])
  }

  @Test(arguments: [
    (http(404, nil), 500), (http(429, "limit_exceeded", retryAfter: 5), 5000), (http(503, "starting"), 500),
    (http(503, nil, retryAfter: 86400), 300_000), (.closed(code: 1008), 500), (.closed(code: 1012), 500),
    (http(423, "step_paused"), 500),
  ])
  func otherEndingsAreRetried(ending: Ending, delayMillis: Int) throws {
    var client = Harness()
    client.handle(.socket(.ended(ending)))
    #expect(try client.wait() == .milliseconds(delayMillis))
    #expect(client.requests.map(\.isRetry) == [false, true])
  }

  @Test func theBackoffDoublesUntilTheRoomResponds() throws {
    var client = Harness()
    for millis in [500, 1000, 2000, 4000, 8000, 16000] + Array(repeating: 30000, count: 100) {
      client.drop()
      #expect(try client.wait() == .milliseconds(millis))
    }
    try client.open()
    client.jitter = 1
    client.drop()
    #expect(try client.wait() == .milliseconds(250))
    #expect(client.requests.last?.isRetry == false)
  }

  @Test func silenceEndsAConnectionInEachPhase() throws {
    var client = Harness()
    #expect(try client.wait() == .seconds(15) && !client.hasSocket)
    try client.open(with: #"{"type":"presence"}"#)
    #expect(try client.wait() == .seconds(15) && !client.hasSocket)
    try client.open()
    #expect(try client.wait() == .seconds(25) && client.pings == 1)
    client.handle(.socket(.pong))
    try client.submit(1)
    #expect(try client.wait() == .seconds(5) && client.pings == 2)
    #expect(try client.wait() == .seconds(10) && !client.hasSocket)
  }

  @Test func eventsAreAppliedOnceAndResumed() throws {
    var client = Harness()
    try client.open(with: sync([7]))
    for text in [event(8, at: 2), event(8, at: 2), #"{"type":"unchanged","seq":3}"#] { client.receive(text) }
    client.drop()
    try client.open(with: resumed(at: 5))
    client.drop()
    try client.open(with: resumed(at: 5))
    #expect(client.requests.map(\.position?.seq) == [nil, 3, 3])
    for text in [event(9, at: 4), sync([1], history: "restored"), event(2, at: 2)] { client.receive(text) }
    #expect(try client.states.map { try $0.get() } == [[7], [7, 8], [7, 8, 9], [1], [1, 2]])
  }

  @Test(arguments: [(event(9, at: 3), false), (event(#""new""#, at: 2), true)])
  func aMissingOrUnknownEventIsReplacedByTheState(message: String, isFullState: Bool) throws {
    var client = Harness()
    try client.open(with: sync([7]))
    client.receive(message)
    try client.wait()
    #expect(client.requests.last == ConnectRequest(isFullState: isFullState))
    #expect(client.states == [.success([7])])
  }

  @Test(arguments: [#""state":"text""#, #""error":"the view traps""#])
  func anUnreadableStateIsReportedAndCommandsGoOn(field: String) throws {
    var client = Harness()
    try client.open(with: #"{"type":"sync",\#(field),"seq":1}"#)
    client.receive(event(8, at: 2))
    try client.submit(1)
    #expect(#expect(throws: Rejection.self) { try client.states.last?.get() }?.code == "invalid_state")
    #expect(client.sent.map(\.after) == [2])
  }

  @Test func aViewThatTheServerCannotEncodeIsReportedUntilTheNextOne() throws {
    var client = Harness(.fullState(mayBeOrder: false))
    try client.open()
    client.receive(#"{"type":"unchanged","error":"too large","seq":1}"#)
    client.receive(#"{"type":"unchanged","state":[7],"seq":2}"#)
    let error = Rejection("invalid_state", "the state cannot be read: too large")
    #expect(client.states == [.success([]), .failure(error), .success([7])])
  }

  @Test func anOrderWithoutParticipantsNeedsNoSync() throws {
    var client = Harness(.fullState(mayBeOrder: true))
    try client.submit(1)
    client.handle(.socket(.opened))
    #expect(try client.wait() == .seconds(1) && client.sent.map(\.after) == [0])
    client.receive(#"{"type":"participant_joined","data":[1],"seq":2}"#)
    client.receive(#"{"type":"item_added","data":{"orderState":[1,2]},"seq":4}"#)
    #expect(client.states == [.success([1]), .success([1, 2])])

    // The store is restored to a time before the order.
    client.drop()
    while client.status != .online, client.now < .seconds(60) {
      try client.open(with: #"{"type":"x"}"#)
      try client.wait()
    }
    #expect(client.status == .online)
  }
}
