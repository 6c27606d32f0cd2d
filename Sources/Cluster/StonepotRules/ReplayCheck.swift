import RoomCore
import Synchronization

extension Room {
  /// For tests: checks that a restart after any of these events of a new room would not change its state.
  ///
  ///     try Counter.checkReplay([.added(amount: 2), .added(amount: 3)])
  ///
  /// - Throws: an error that names each property that is not stored, or depends on chance, the clock or the order of a
  ///   set or dictionary.
  public static func checkReplay(_ events: [Event]) throws {
    var (room, findings) = (Self(), ReplayCheck<Self>().unstableDefaults())
    for event in events {
      let (event, json) = try RoomJSON.roundTrip(event)
      findings.formUnion(try ReplayCheck().findings(applying: [json], to: room))
      room.evolve(event)
    }
    if !findings.isEmpty { throw ReplayDifference(description: findings.sorted().joined(separator: "\n")) }
  }
}

private struct ReplayDifference: Error, CustomStringConvertible {
  let description: String
}

/// Finds what a restart would change, by doing what it does on several copies: decode the state and the events, and
/// evolve. Swift seeds each set and dictionary with its address, so copies that exist together have different orders.
struct ReplayCheck<Rules: Room> {
  /// The replays miss the toss of a coin with a probability of 2^(1 − copies).
  var copies = 24

  func unstableDefaults() -> Set<String> {
    describe(
      differences(among: makeCopies { Rules() }),
      "its default is not always the same. Use a constant, and put random values and times into an event")
  }

  func findings(applying events: [[UInt8]], to room: Rules) throws -> Set<String> {
    let json = try RoomJSON.encode(room)
    var lost = try losses(of: room)
    let replays = try makeCopies {
      // `evolve` may trap on a state that has lost something.
      var copy = lost.isEmpty ? try RoomJSON.decode(Rules.self, from: json) : room
      for event in events { copy.evolve(try RoomJSON.decode(Rules.Event.self, from: event)) }
      return copy
    }
    lost.formUnion(try losses(of: replays[0]))
    return describe(lost, "it is not decoded as it was. Make it a var that CodingKeys lists, or compute it").union(
      describe(
        differences(among: replays).subtracting(lost),
        "it depends on chance, the clock, or the order of a Set or Dictionary. Sort, or choose the value in decide "
          + "and put it into the event"))
  }

  /// A temporary set would get the same address, and so the same order, for each copy. So freed memory is taken up between
  /// them, in each of the allocator's small sizes and some large ones.
  private func makeCopies(_ make: () throws -> Rules) rethrows -> [Rules] {
    let sizes = Array(stride(from: 16, through: 1024, by: 16)) + (11...16).map { 1 << $0 }
    var blocks: [UnsafeMutableRawPointer] = []
    defer { for block in blocks { block.deallocate() } }
    return try (0..<copies).map { _ in
      for size in sizes { blocks.append(.allocate(byteCount: size, alignment: 8)) }
      return try make()
    }
  }

  private func losses(of room: Rules) throws -> Set<String> {
    let decoded = try RoomJSON.roundTrip(room).value
    return Reflection(room: room, roundsDates: true).differences(from: Reflection(room: decoded, roundsDates: true))
  }

  /// Dates are compared exactly, because two readings of the clock may be in one millisecond.
  private func differences(among rooms: [Rules]) -> Set<String> {
    let all = rooms.map { Reflection(room: $0, roundsDates: false) }
    return Set(all.dropFirst().flatMap { $0.differences(from: all[0]) })
  }

  private func describe(_ paths: Set<String>, _ reason: String) -> Set<String> {
    Set(paths.map { "a restart can change \(Rules.self)\($0): \(reason)" })
  }
}

/// For each case of events, how many bytes of state may still be copied for checks.
private let credits = Mutex<[String: Int]>([:])

extension ReplayCheck {
  /// Logs the findings of some commands: of the first ones with each case of events, and then of so few that the average
  /// cost does not grow with the state.
  static func sample(_ changes: [(value: Rules.Event, json: [UInt8])], on room: Rules, sizeBytes: Int, in id: RoomID?) {
    let check = Self(copies: min(max(3, (32 << 10) / (sizeBytes + 1)), 16))
    let costBytes = check.copies * (sizeBytes + 256)
    let cases = Set(changes.map { "\(Rules.self).\(caseName(of: $0.value))" })
    let isDue = credits.withLock { credits in
      let paying = cases.filter { credits[$0] ?? costBytes >= costBytes }
      for name in cases {
        credits[name] = max(0, credits[name, default: 256 << 10] + (paying.contains(name) ? -costBytes : 512))
      }
      return !paying.isEmpty
    }
    guard isDue else { return }
    var findings = check.unstableDefaults()
    do {
      findings.formUnion(try check.findings(applying: changes.map(\.json), to: room))
    } catch {
      findings.insert("a replay of \(Rules.self) has made a state that cannot be stored; checkReplay says why")
    }
    for finding in findings.sorted() { RulesLog.warnOnce(finding, about: Rules.self, in: id) }
  }

  private static func caseName(of event: Rules.Event) -> String {
    let mirror = Mirror(reflecting: event)
    return mirror.displayStyle == .enum ? mirror.children.first?.label ?? "\(event)" : ""
  }
}
