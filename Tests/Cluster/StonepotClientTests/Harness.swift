import Foundation
import JSONText
import StonepotRules
import Testing

@testable import StonepotClient

/// A machine in virtual time, for a room whose state is the list of its events, which are numbers.
struct Harness {
  enum Command: Encodable { case add(number: Int) }

  static let events = StateSource<[Int]>.events { $0.append(try RoomJSON.decode(Int.self, from: $1)) }

  var machine: ClientMachine<[Int]>
  var now = Duration.zero
  var jitter = 0.0
  private(set) var requests: [ConnectRequest] = []
  /// The messages that the test has not taken yet.
  var sent: [(number: Int, opId: String, after: Int)] = []
  private(set) var outcomes: [Int: CommandQueue.Outcome] = [:]
  private(set) var states: [Result<[Int], Rejection>] = []
  private(set) var status = ClientStatus.connecting
  private(set) var hasSocket = false
  private(set) var pings = 0

  init(_ source: StateSource<[Int]> = events) {
    machine = ClientMachine(source: source, opIdPrefix: "p")
    handle(.start)
  }

  mutating func handle(_ event: ClientMachine<[Int]>.Event) {
    for action in machine.handle(event, now: now, jitter: jitter) {
      switch action {
      case .connect(let request): (requests, hasSocket) = (requests + [request], true)
      case .send(let text): record(text)
      case .ping: pings += 1
      case .disconnect: hasSocket = false
      case .settle(let settlement): #expect(outcomes.updateValue(settlement.outcome, forKey: settlement.id) == nil)
      case .publish(let state): states.append(state)
      case .report(let status): self.status = status
      }
    }
  }

  private mutating func record(_ text: [UInt8]) {
    struct Message: Decodable { let opId: String, after: Int, data: [String: Int] }
    #expect(hasSocket)
    #expect(throws: Never.self) {
      let message = try RoomJSON.decode(Message.self, from: text)
      sent.append((try #require(message.data["number"]), message.opId, message.after))
    }
  }

  mutating func submit(_ number: Int) throws {
    handle(.submit(try OutgoingCommand(Command.add(number: number), by: "a", options: ClientOptions()), id: number))
  }

  mutating func receive(_ text: String) { handle(.socket(.received(Array(text.utf8)))) }

  /// Goes to the next deadline, and returns how far that was.
  @discardableResult
  mutating func wait() throws -> Duration {
    let delay = max(try #require(machine.deadline) - now, .zero)
    now += delay
    handle(.timer)
    return delay
  }

  mutating func open(with message: String = sync([])) throws {
    while !hasSocket { try wait() }
    handle(.socket(.opened))
    receive(message)
  }

  mutating func drop() { handle(.socket(.ended(.failed("lost")))) }
}

func sync(_ state: [Int], history: String = "h") -> String {
  #"{"type":"sync","state":\#(state),"seq":\#(state.count),"history":"\#(history)"}"#
}
func resumed(at seq: Int) -> String { #"{"type":"resumed","data":{"history":"h"},"seq":\#(seq)}"# }
func event(_ value: Any, at seq: Int, opId: String = "other") -> String {
  #"{"type":"event","event":\#(value),"seq":\#(seq),"opId":"\#(opId)"}"#
}
func ack(_ opId: String, at seq: Int) -> String { #"{"type":"ack","opId":"\#(opId)","seq":\#(seq)}"# }
func failure(_ code: String, _ opId: String?, isRetryable: Bool = false) -> String {
  let id = opId.map { #""opId":"\#($0)","# } ?? ""
  return #"{"type":"error","data":{\#(id)"code":"\#(code)","message":"","retryable":\#(isRetryable)}}"#
}

extension CommandQueue.Outcome {
  var summary: String {
    switch self {
    case .applied(let seq): "applied \(seq)"
    case .rejected(let error): "rejected \(error.code)"
    case .cancelled: "cancelled"
    case .unknown(let error): "unknown \(error.code)"
    }
  }
}
