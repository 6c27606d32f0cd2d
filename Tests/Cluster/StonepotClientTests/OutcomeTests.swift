import StonepotRules
import Testing

@testable import StonepotClient

@Suite struct OutcomeTests {
  enum Step {
    case open(String = sync([]))
    case receive(String)
    case drop, wait, cancel, close
    case closeFrame(UInt16)
  }

  /// What happens after a command was submitted, the `after` of each copy that is sent, and the outcome.
  static let table: [([Step], [Int], String?)] = [
    ([.open(sync([7])), .receive(ack("p-1", at: 2))], [1], "applied 2"),
    ([.open(), .receive(ack("other", at: 2)), .receive(failure("no", "other"))], [0], nil),
    ([.open(), .receive(failure("no", "p-1"))], [0], "rejected no"),
    ([.open(), .receive(failure("step_paused", "p-1"))], [0], "rejected step_paused"),
    ([.open(), .receive(failure("invalid_json", nil))], [0], "rejected invalid_json"),
    ([.open(), .receive(failure("limit_exceeded", nil))], [0], nil),
    // Only an answered copy is sent again on the same connection.
    ([.open(), .receive(sync([7])), .wait], [0], nil),
    ([.open(), .receive(failure("overloaded", "p-1", isRetryable: true)), .receive(event(7, at: 1))], [0], nil),
    ([.open(), .receive(failure("rate_limited", nil, isRetryable: true)), .receive(sync([7])), .wait], [0, 1], nil),
    // In doubt, a command keeps its `after`, and a refusal is not definite.
    ([.open(), .drop, .open(resumed(at: 9)), .receive(ack("p-1", at: 1))], [0, 0], "applied 1"),
    ([.open(), .drop, .open(), .receive(failure("no", "p-1"))], [0, 0], "unknown no"),
    (
      [
        .open(), .receive(failure("outcome_unknown", "p-1", isRetryable: true)), .receive(sync([7])), .wait,
        .receive(failure("no", "p-1")),
      ], [0, 0], "unknown no"
    ),
    // An expired command is sent again only if the client has seen each event since, and none was the command's.
    ([.open(), .receive(event(7, at: 1)), .receive(failure("operation_expired", "p-1"))], [0, 1], nil),
    ([.open(), .receive(sync([7])), .receive(failure("operation_expired", "p-1"))], [0], "unknown operation_expired"),
    (
      [.open(), .receive(event(1, at: 1, opId: "p-1")), .receive(failure("operation_expired", "p-1"))], [0],
      "unknown operation_expired"
    ),
    ([.open(), .receive(failure("operation_expired", "p-1"))], [0], "unknown operation_expired"),
    (
      [
        .open(sync([7, 8])), .drop, .open(sync([7], history: "restored")),
        .receive(failure("operation_expired", "p-1")),
      ],
      [2, 2], "unknown operation_expired"
    ),
    ([.close], [], "rejected closed"),
    ([.open(), .close], [0], "unknown closed"),
    ([.open(), .receive(failure("banned", nil)), .closeFrame(1008)], [0], "unknown banned"),
    ([.cancel, .open()], [], "cancelled"),
    ([.open(), .receive(failure("overloaded", "p-1", isRetryable: true)), .cancel, .wait], [0], "cancelled"),
    ([.open(), .cancel, .receive(ack("p-1", at: 1))], [0], "unknown cancelled"),
    ([.open(), .cancel, .drop, .open()], [0], "unknown cancelled"),
    ([.open(), .drop, .cancel, .open()], [0], "unknown cancelled"),
  ]

  @Test(arguments: table) func aCommandEnds(after steps: [Step], copies: [Int], outcome: String?) throws {
    var client = Harness()
    try client.submit(1)
    for step in steps {
      switch step {
      case .open(let message): try client.open(with: message)
      case .receive(let message): client.receive(message)
      case .drop: client.drop()
      case .wait: try client.wait()
      case .cancel: client.handle(.cancel(id: 1))
      case .close: client.handle(.close)
      case .closeFrame(let code): client.handle(.socket(.ended(.closed(code: code))))
      }
    }
    #expect(client.sent.map(\.after) == copies)
    #expect(client.outcomes[1]?.summary == outcome)
  }

  @Test func aCancelledCommandHoldsBackTheNextUntilItsResponse() throws {
    var client = Harness()
    try client.open()
    for number in 1...2 { try client.submit(number) }
    client.handle(.cancel(id: 1))
    #expect(client.sent.map(\.number) == [1])
    client.receive(ack("p-1", at: 1))
    #expect(client.sent.map(\.number) == [1, 2])
  }

  @Test func theBacklogIsLimited() throws {
    var client = Harness()
    for number in 0...Limits.maxBacklogCount { try client.submit(number) }
    #expect(client.outcomes.mapValues(\.summary) == [Limits.maxBacklogCount: "rejected backlog_full"])

    let text = String(repeating: "x", count: Limits.maxBacklogBytes / 3)
    let large = try OutgoingCommand(["add": ["text": text]], by: "a", options: ClientOptions(maxMessageBytes: .max))
    client = Harness()
    for id in 1...3 { client.handle(.submit(large, id: id)) }
    client.handle(.cancel(id: 1))
    client.handle(.submit(large, id: 4))
    #expect(client.outcomes.mapValues(\.summary) == [1: "cancelled", 3: "rejected backlog_full"])
  }
}
