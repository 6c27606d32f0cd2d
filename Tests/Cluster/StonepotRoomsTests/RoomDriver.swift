import Foundation
import JSONText
import Logging
import RoomCore
import Synchronization
import Testing

@testable import StonepotRules

/// Runs a room whose commands are its events as a node does between two loads, and keeps its warnings.
struct RoomDriver<Rules: Room> where Rules.Command == Rules.Event {
  private(set) var machine: RoomMachine<CodableLogic<Rules>>
  private let log = Recorder()

  var room: Rules { machine.state.room }
  var warnings: [String] { log.lines.all.withLock { $0 } }

  init() throws { machine = RoomMachine(room: try #require(RoomID("lobby"))) }

  /// - Returns: the code of the refusal.
  @discardableResult
  mutating func send(_ event: Rules.Event) throws -> String? {
    let id = OperationID(participant: ParticipantID("a"), value: "\(machine.head)")
    let operation = RoomCore.Operation(id: id, after: nil, command: JSONCommand(bytes: try RoomJSON.encode(event)[...]))
    switch logging({ machine.decide(operation, context: (), now: Timestamp(millis: 0)) }) {
    case .accepted(let records): for record in records { machine.apply(record) }
    case .settled: break
    case .rejected(let refusal): return refusal.code
    }
    return nil
  }

  /// - Returns: the number of events.
  @discardableResult
  mutating func fireTimer(at millis: Int64) -> Int {
    let records = logging { machine.decideTimer(context: (), now: Timestamp(millis: millis)) }
    for record in records { machine.apply(record) }
    return records.count
  }

  private func logging<Value>(_ body: () -> Value) -> Value {
    RulesLog.$logger.withValue(Logger(label: "test") { _ in log }, operation: body)
  }
}

/// Rules whose commands are their events.
protocol EchoingRoom: Room where Command == Event {}

extension EchoingRoom {
  static var name: String { "\(Self.self)" }
  func decide(_ command: Event, context: CommandContext) -> [Event] { [command] }
}

private struct Recorder: LogHandler {
  final class Lines: Sendable { let all = Mutex<[String]>([]) }

  let lines = Lines()
  var metadata: Logger.Metadata = [:]
  var logLevel = Logger.Level.info

  subscript(metadataKey key: String) -> Logger.Metadata.Value? {
    get { metadata[key] }
    set { metadata[key] = newValue }
  }

  func log(event: LogEvent) { lines.all.withLock { $0.append("\(event.metadata?["room"] ?? ""): \(event.message)") } }
}
