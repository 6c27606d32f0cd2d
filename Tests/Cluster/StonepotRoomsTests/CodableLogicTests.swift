import Foundation
import JSONText
import RoomCore
import Testing

@testable import StonepotRules

/// A room whose commands are its events, without any check.
private struct Careless: Room {
  static let name = "careless"

  enum Event: Codable {
    case multiply(by: Double)
    case write(text: String)
    case remind(at: Date)
    case nest
    case count(whole: Int?, decimal: Decimal?, float: Float?)
    /// Only has an effect if there is text.
    case clear
  }

  struct Tree: Codable { var children: [Tree] = [] }

  var product = 1.0
  var text = ""
  var tree = Tree()
  var deadline: Date?

  func decide(_ command: Event, context: CommandContext) -> [Event] {
    if case .clear = command, text.isEmpty { [] } else { [command] }
  }

  func deadlinePassed() -> [Event] { [.write(text: "reminder"), .multiply(by: 2)] }

  mutating func evolve(_ event: Event) {
    switch event {
    case .multiply(let factor): product *= factor
    case .write(let more): text += more
    case .remind(let date): deadline = date
    case .nest: tree = Tree(children: [tree])
    case .clear: text = ""
    case .count: break
    }
  }
}

@Suite("Rooms of the library")
struct CodableLogicTests {
  private typealias Logic = CodableLogic<Careless>

  private var machine: RoomMachine<Logic>
  private var room: Careless { machine.state.room }

  init() throws { machine = RoomMachine(room: try #require(RoomID("r"))) }

  /// Through the journal and a snapshot.
  private mutating func apply(_ records: [Recorded<Logic.Event>]) throws {
    let read: [Recorded<Logic.Event>] = try JournalText.read(JournalText.write(records), from: machine.head.next)
    for record in read { machine.apply(record) }
    machine = try RoomMachine(room: machine.room, snapshot: machine.snapshot())
  }

  /// - Returns: `accepted`, `repeated`, or the error.
  @discardableResult
  private mutating func send(_ type: String, _ data: String = "{}", opId: String? = nil) throws -> String {
    let id = OperationID(participant: ParticipantID("a"), value: opId ?? "\(machine.head)")
    let command = JSONCommand(type: type, data: Array(data.utf8))
    switch machine.decide(
      RoomCore.Operation(id: id, after: .zero, command: command), context: (), now: Timestamp(millis: 0))
    {
    case .accepted(let records): try apply(records)
    case .settled: return "repeated"
    case .rejected(let refusal): return "\(refusal.code): \(refusal.message)"
    }
    return "accepted"
  }

  private mutating func fireTimer(at millis: Int64) throws {
    try apply(machine.decideTimer(context: (), now: Timestamp(millis: millis)))
  }

  @Test(
    "A command that cannot be decoded is refused with its field",
    arguments: [
      ("fly", "{}", "it is no known Event"), ("write", "{}", "write.text is missing"),
      ("write", #"{"text":1}"#, "write.text must be of type String"),
      ("write", #"{"text":null}"#, "write.text must not be null"),
      ("count", #"{"whole":1.5}"#, "does not fit"), ("count", #"{"decimal":1e200}"#, "exponent"),
      ("count", #"{"whole":1\#(String(repeating: "0", count: 200))e-182}"#, "26 characters"),
    ])
  mutating func undecodable(type: String, data: String, reason: String) throws {
    let error = try send(type, data)
    #expect(error.hasPrefix("invalid_message") && error.contains(reason), "\(error)")
  }

  @Test("Extreme numbers are accepted or refused", arguments: ["whole", "decimal", "float"])
  mutating func numbers(field: String) throws {
    for digits in ["0", "-0.0", "1", "9223372036854775808", "9999999999999999999999", "0.00000000000000000001"] {
      for exponent in ["", "e18", "e38", "E+99", "e-3", "e-99"] {
        let result = try send("count", #"{"\#(field)":\#(digits)\#(exponent)}"#)
        #expect(result == "accepted" || result.hasPrefix("invalid_message"), "\(digits)\(exponent): \(result)")
      }
    }
  }

  @Test("The retry of a command without events has no effect later")
  mutating func noEvents() throws {
    try send("clear", opId: "x")
    try send("write", #"{"text":"kept"}"#)
    #expect(try send("clear", opId: "x") == "repeated")
    #expect(room.text == "kept")
  }

  @Test("A retry may order its fields differently, but not change them")
  mutating func fingerprints() throws {
    try send("write", #"{"text":"a","more":1}"#, opId: "x")
    #expect(try send("write", #"{ "more": 1, "text": "a" }"#, opId: "x") == "repeated")
    #expect(try send("write", #"{"text":"b","more":1}"#, opId: "x").hasPrefix("operation_conflict"))
  }

  @Test("No command leaves a state that cannot be stored", arguments: [("multiply", #"{"by":1e99}"#), ("nest", "{}")])
  mutating func unstorable(type: String, data: String) throws {
    let results = try (1...20).map { _ in try send(type, data) }
    #expect(results[0] == "accepted" && results[19].hasPrefix("unstorable"))
  }

  @Test("A full room refuses to grow, but meets its deadline and can shrink")
  mutating func full() throws {
    try send("remind", #"{"at":5}"#)
    let filling = String(repeating: "x", count: RoomJSON.maxBytes - machine.state.sizeBytes)
    #expect(try send("write", #"{"text":"\#(filling)"}"#) == "accepted")
    #expect(try send("write", #"{"text":"x"}"#).hasPrefix("limit_exceeded"))
    try fireTimer(at: 5)
    #expect(room.product == 2)
    #expect(try send("clear") == "accepted")
  }

  @Test("Each deadline fires once, even if its events leave it in place")
  mutating func deadlines() throws {
    var products: [Double] = []
    for deadline: Int64 in [10, 20] {
      try send("remind", #"{"at":\#(deadline)}"#)
      for now in deadline - 1...deadline + 1 {
        try fireTimer(at: now)
        products.append(room.product)
      }
    }
    #expect(products == [1, 2, 2, 2, 4, 4])
    try send("remind", #"{"at":1e99}"#)
    #expect(Logic.timerDue(machine.state)?.millis == 8_640_000_000_000_000)
  }

  @Test("A deadline whose result cannot be stored says why")
  mutating func failedDeadline() throws {
    for _ in 1...4 { try send("multiply", #"{"by":1e77}"#) }
    try send("remind", #"{"at":1}"#)
    let records = machine.decideTimer(context: (), now: Timestamp(millis: 1))
    #expect(records.map { $0.event.error?.contains("product") } == [true])
    try apply(records)
    #expect(Logic.timerDue(machine.state) == nil)
  }

  @Test("The stored format stays readable")
  func format() throws {
    let journal = #"[{"at":0,"event":{"data":{"remind":{"at":7}},"stateBytes":60,"firedDeadline":7}}]"#
    let records: [Recorded<Logic.Event>] = try JournalText.read(Array(journal.utf8), from: SequenceNumber(1))
    #expect(String(decoding: JournalText.write(records), as: UTF8.self) == journal)
    var state = Logic.State()
    Logic.evolve(&state, applying: records[0])
    #expect(
      JSONWriter.text(state.write)
        == #"{"room":{"deadline":7,"product":1,"text":"","tree":{"children":[]}},"firedDeadline":7}"#)
  }
}
