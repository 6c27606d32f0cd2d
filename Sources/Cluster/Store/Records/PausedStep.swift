public import RoomCore

/// An open circuit breaker: a kind of step has crashed nodes in several rooms, and no room may take it.
///
/// A bug is in every room of its kind, so the quarantine of single rooms does not limit its crashes. A pause is computed
/// from the stored crashes, and so is the same on all nodes. It has the narrowest scope that would have prevented all of
/// them, and widens when a step outside of that scope crashes, too.
public struct PausedStep: Sendable, Equatable {
  public let build: String
  public let cause: RoomStep.Cause
  /// Nil for all types.
  public let type: String?
  public let scope: RoomStep.Scope
  public let crashes: [RoomCrash]

  /// Such as `timer` or `command:play`.
  public var name: String { cause.rawValue + (type.map { ":\($0)" } ?? "") }

  /// In how many rooms a step must crash within `window`.
  private static let roomsForOneType = 3
  /// The same for steps of different types: the bug may be in what they share, or clients may invent types.
  private static let roomsForAllTypes = 4
  /// Two rooms are enough after this many crashes of one type, as when the views of many participants crash in each.
  private static let maxCrashes = 5
  private static let window = Duration.seconds(24 * 3600)
  /// A slow step that ends deletes its stall. Those that are older than this have lost their node.
  private static let minStallAge = Duration.seconds(30)

  /// The pauses of all builds, sorted.
  public static func all(after crashes: [RoomCrash], now: Timestamp) -> [PausedStep] {
    let stalls = crashes.filter { $0.kind == .stall && $0.at.advanced(by: minStallAge) <= now }
    // A node may be killed during any room's stall, but hardly twice.
    let recurring = Dictionary(grouping: stalls, by: \.room).values.filter { $0.count > 1 }.joined()
    let counted = (crashes.filter { $0.kind != .stall } + recurring).sorted { $0.at < $1.at }
    return Dictionary(grouping: counted) { [$0.build, $0.cause.rawValue] }.values.flatMap { ofCause in
      let types = Dictionary(grouping: ofCause, by: \.step.type)
      let pauses = types.compactMap { PausedStep($0.value, type: $0.key, minRooms: roomsForOneType) }
      let others = ofCause.filter { crash in !pauses.contains { $0.type == crash.step.type } }
      return pauses + [PausedStep(others, type: nil, minRooms: roomsForAllTypes)].compactMap(\.self)
    }.sorted { ($0.name, $0.build) < ($1.name, $1.build) }
  }

  /// - Parameter all: the crashes of one build and cause, oldest first.
  private init?(_ all: [RoomCrash], type: String?, minRooms: Int) {
    var start = all.startIndex
    let isTripped = all.indices.contains { end in
      while all[start].at.advanced(by: Self.window) <= all[end].at { start += 1 }
      let rooms = Set(all[start...end].map(\.room)).count
      return rooms >= minRooms || (type == all[end].step.type && rooms > 1 && end - start + 1 >= Self.maxCrashes)
    }
    guard isTripped, let build = all[start].build else { return nil }
    // An older crash by somebody else must not widen it.
    crashes = Array(all[start...])
    scope = crashes.reduce(all[start].step.scope) { $0.widened(toInclude: $1.step.scope) }
    (self.build, self.cause, self.type) = (build, all[start].cause, type)
  }
}
