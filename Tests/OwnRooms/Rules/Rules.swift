import Foundation
import StonepotRooms

/// Rooms for the tests beside this folder. The variable RULES chooses one.
@main
enum Program {
  static func main() async {
    if ProcessInfo.processInfo.environment["RULES"] == "table" { await Table.main() } else { await Faulty.main() }
  }
}

/// A counter that fails on request.
struct Faulty: Room {
  static let name = "test"
  enum Command: Decodable {
    case add(amount: Int)
    case trapLater, trapWhenLoaded, recurse, hang
    case sleep(seconds: Double)
    case print(lines: Int)
  }
  enum Event: Codable {
    case added(amount: Int)
    case armed(at: Date)
    case decided(byProcess: Int32)
  }
  var total = 0
  var deadline: Date?

  func decide(_ command: Command, context: CommandContext) throws -> [Event] {
    switch command {
    case .add(let amount): return [.added(amount: amount)]
    case .trapLater: return [.armed(at: context.now)]
    case .trapWhenLoaded: return [.decided(byProcess: getpid())]
    case .recurse: return [.added(amount: depth(of: .max))]
    case .hang:
      FileHandle.standardError.write(Data("hanging\n".utf8))
      while true { pause() }
    case .print(let lines):
      for number in 0..<lines {
        let line = "line \(number) \(String(repeating: ".", count: 1000))"
        print(line)
        FileHandle.standardError.write(Data("\(line)\n".utf8))
      }
      return []
    case .sleep(let seconds):
      Thread.sleep(forTimeInterval: seconds)
      return []
    }
  }

  private func depth(of levels: Int) -> Int { levels == 0 ? 0 : depth(of: levels - 1) + 1 }

  func deadlinePassed() -> [Event] { fatalError("the timer traps") }

  mutating func evolve(_ event: Event) {
    switch event {
    case .added(let amount): total += amount
    case .armed(let time): deadline = time
    case .decided(let process): precondition(process == getpid(), "loading traps")
    }
  }
}

/// Two seats, and a secret for each.
struct Table: RoomWithViews {
  static let name = "test"
  static let signalTypes = ["cursor"]
  enum Command: Decodable {
    case keep(secrets: [String])
    case ban(participant: String)
    case spoil
  }
  enum Event: Codable {
    case seated([String])
    case kept(by: String, secret: String)
    case banned(String, from: String)
    case spoiled
  }
  struct View: Encodable { let seats: [String], secret: String? }
  var seats: [String] = []
  var secrets: [String: String] = [:]
  var banned: [String] = []
  var weights: [String: Double] = [:]

  func checkAccess(context: CommandContext) throws {
    precondition(!context.participant.hasPrefix("intruder"), "the access check traps")
    if banned.contains(context.participant) { throw Rejection("banned", "not in \(context.room)") }
    if seats.count == 2, !seats.contains(context.participant) {
      throw Rejection("full", String(repeating: "ü", count: 600))
    }
  }

  func presenceChanged(online: Set<String>, now: Date) -> [Event] {
    online.sorted() == seats ? [] : [.seated(online.sorted())]
  }

  func decide(_ command: Command, context: CommandContext) throws -> [Event] {
    switch command {
    case .keep(let secrets): secrets.map { .kept(by: context.participant, secret: $0) }
    case .ban(let participant): [.banned(participant, from: context.room)]
    case .spoil: [.spoiled]
    }
  }

  mutating func evolve(_ event: Event) {
    switch event {
    case .seated(let all): seats = all
    case .kept(let by, let secret): secrets[by] = secret
    case .banned(let participant, _): banned.append(participant)
    case .spoiled: for secret in secrets.values { weights[secret] = .infinity }
    }
  }

  func view(for participant: String) -> View {
    precondition(!participant.hasPrefix("spectator"), "the view traps")
    return View(seats: seats, secret: secrets[participant])
  }

  static func view(of event: Event, for participant: String) -> Event? {
    if case .kept(let by, _) = event, by != participant { nil } else { event }
  }
}
