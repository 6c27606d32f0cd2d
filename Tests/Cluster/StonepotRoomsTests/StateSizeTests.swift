import Foundation
import RoomCore
import Synchronization
import Testing

@testable import StonepotRules

private enum Change: Codable {
  case add(count: Int)
  case set(Double)
  case spoil
  case select(Int)
  case pad(Int)
  case nest
}

private struct Series: EchoingRoom {
  typealias Command = Change
  typealias Event = Change
  struct Tree: Codable { var children: [Tree] = [] }

  var values: [Double] = []
  var selected = 0
  var text: String?
  var tree = Tree()

  mutating func evolve(_ event: Change) {
    switch event {
    case .add(let count): values += Array(repeating: 1.5, count: count)
    case .set(let value): values[0] = value
    case .spoil: values[0] = .nan
    case .select(let index): selected = index
    case .pad(let count): text = count == 0 ? nil : String(repeating: "x", count: count)
    case .nest: tree = Tree(children: [tree])
    }
  }
}

extension Series {
  /// It checks one property against another.
  init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: CodingKeys.self)
    (values, selected) = try (fields.decode([Double].self, forKey: .values), fields.decode(Int.self, forKey: .selected))
    (text, tree) = try (fields.decodeIfPresent(String.self, forKey: .text), fields.decode(Tree.self, forKey: .tree))
    guard selected <= values.count else { throw Rejection("invalid", "nothing is selected") }
  }
}

/// Reads its array in another way than it writes it.
private struct Unusual: EchoingRoom {
  typealias Command = Int
  typealias Event = Int
  var values = Array(0..<1000)
  var number = 0
  mutating func evolve(_ event: Int) { number = event }
}

extension Unusual {
  init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: CodingKeys.self)
    values = try fields.decode(Set<Int>.self, forKey: .values).sorted()
    number = try fields.decode(Int.self, forKey: .number)
  }
}

private let encodings = Mutex(0)

private struct Counted: EchoingRoom {
  typealias Command = Int
  typealias Event = Int
  struct Item: Codable {
    func encode(to encoder: any Encoder) throws {
      encodings.withLock { $0 += 1 }
      _ = encoder.container(keyedBy: CodingKeys.self)
    }
    enum CodingKeys: CodingKey {}
  }

  var items = Array(repeating: Item(), count: 5000)
  var number = 0
  mutating func evolve(_ event: Int) { number = event }
}

@Suite("Checking a large state")
struct StateSizeTests {
  @Test("A large property that a command leaves alone is not encoded again")
  func skipped() throws {
    var driver = try RoomDriver<Counted>()
    for number in 1...10 { try driver.send(number) }
    let before = encodings.withLock { $0 }
    try driver.send(11)
    #expect(encodings.withLock { $0 } == before)
  }

  @Test("Sizes and refusals are those of the whole state")
  func sameVerdicts() throws {
    var driver = try RoomDriver<Series>()
    let steps: [(Change, String?)] = [
      (.add(count: 1000), nil), (.select(1000), nil), (.select(1001), "unstorable"), (.set(1234.5), nil),
      (.spoil, "unstorable"), (.pad(2000), nil), (.select(7), nil), (.add(count: 1), nil),
      (.pad(RoomJSON.maxBytes - 3000), "limit_exceeded"), (.pad(0), nil), (.select(10), nil),
    ]
    for (change, refusal) in steps {
      #expect(try driver.send(change) == refusal, "\(change)")
      #expect(driver.machine.state.sizeBytes == driver.machine.state.json.count, "\(change)")
    }
    #expect(try (1...20).map { _ in try driver.send(.nest) }.last == "unstorable")
    _ = try RoomJSON.roundTrip(driver.room)
  }

  @Test("Unusual coding is checked as a whole")
  func unusual() throws {
    var driver = try RoomDriver<Unusual>()
    for number in [1, 100] { #expect(try driver.send(number) == nil) }
    #expect(driver.machine.state.sizeBytes == driver.machine.state.json.count)
  }
}
