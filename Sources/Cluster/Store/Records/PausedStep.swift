public import RoomCore

/// An open circuit breaker: a kind of step has crashed nodes in several rooms, and no room may take it.
///
/// A bug is in every room of its kind, so the quarantine of single rooms does not limit its crashes. A pause is computed
/// from the stored crashes, and so is the same on all nodes. It has the narrowest scope that would have prevented all of
/// them, and widens when a step outside of that scope crashes, too.
public struct PausedStep: Sendable, Equatable {
  public enum Scope: Sendable, Equatable {
    case participant(ParticipantID)
    case spectators
    case tenant(TenantID)
    case everybody
  }

  public let build: String
  public let cause: RoomStep.Cause
  /// Nil for all types.
  public let type: String?
  public let scope: Scope
  public let crashes: [RoomCrash]

  /// Such as `timer` or `command:play`.
  public var name: String { cause.rawValue + (type.map { ":\($0)" } ?? "") }

  /// In how many rooms a step must crash within `window`.
  private static let roomsForOneType = 3
  /// The same for steps of different types: the bug may be in what they share, or clients may invent types.
  private static let roomsForAllTypes = 4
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

  /// - Parameter crashes: of one build and cause, oldest first.
  private init?(_ crashes: [RoomCrash], type: String?, minRooms: Int) {
    guard let first = crashes.first, let build = first.build, Self.span(crashes, minRooms: minRooms) else { return nil }
    let scopes: [Scope?] = [
      first.step.participant.map { .participant($0) }, .spectators, first.step.tenant.map { .tenant($0) },
    ]
    scope = scopes.compactMap(\.self).first { scope in crashes.allSatisfy { scope.includes($0.step) } } ?? .everybody
    (self.build, self.cause, self.type, self.crashes) = (build, first.cause, type, crashes)
  }

  /// Whether so many rooms have crashed within the window.
  private static func span(_ crashes: [RoomCrash], minRooms: Int) -> Bool {
    var latest: [RoomID: Timestamp] = [:]
    return crashes.contains { crash in
      latest[crash.room] = crash.at
      latest = latest.filter { crash.at < $0.value.advanced(by: window) }
      return latest.count >= minRooms
    }
  }

  public func applies(to step: RoomStep) -> Bool {
    step.cause == cause && (type == nil || step.type == type) && scope.includes(step)
  }
}

extension PausedStep.Scope {
  public var name: String {
    switch self {
    case .participant: "participant"
    case .spectators: "spectators"
    case .tenant: "tenant"
    case .everybody: "everybody"
    }
  }

  fileprivate func includes(_ step: RoomStep) -> Bool {
    switch self {
    case .participant(let participant): step.participant == participant
    case .spectators: step.isSpectator
    case .tenant(let tenant): step.tenant == tenant
    case .everybody: true
    }
  }
}
