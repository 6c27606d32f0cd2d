public import RoomCore

/// One call of a room's rules, by what it may have in common with calls in other rooms.
public struct RoomStep: Sendable, Equatable {
  /// What the room was doing. The words are stored.
  public enum Cause: String, Sendable {
    case command, timer, loading, presence, reading, snapshot
    /// Checking one participant's access, and making their view.
    case access, view
    /// Replaying earlier events, to check a client's access to them.
    case history

    var hasViewer: Bool { self == .access || self == .view }
  }

  /// For whom a step runs. As a filter, it matches the steps that have each part that is set.
  public struct Scope: Sendable, Equatable {
    /// Who has sent the command, or whose access or view it is.
    public var participant: ParticipantID?
    /// Whether that viewer has sent none of the commands that the room remembers.
    public var isSpectator: Bool
    /// For a command: see `network(of:)`. A guest has another id in each order, and a client without a token any.
    public var network: String?
    /// For other steps: who has sent the first and the last of those commands, and so may have prepared the crash.
    public var firstSender, lastSender: ParticipantID?
    public var tenant: TenantID?

    public init(
      participant: ParticipantID? = nil, isSpectator: Bool = false, network: String? = nil,
      firstSender: ParticipantID? = nil, lastSender: ParticipantID? = nil, tenant: TenantID? = nil
    ) {
      (self.participant, self.isSpectator, self.network) = (participant, isSpectator, network)
      (self.firstSender, self.lastSender, self.tenant) = (firstSender, lastSender, tenant)
    }

    /// What both have in common.
    func widened(toInclude other: Scope) -> Scope {
      func common<Part: Equatable>(_ part: (Scope) -> Part?) -> Part? { part(self) == part(other) ? part(self) : nil }
      return Scope(
        participant: common(\.participant), isSpectator: isSpectator && other.isSpectator, network: common(\.network),
        firstSender: common(\.firstSender), lastSender: common(\.lastSender), tenant: common(\.tenant))
    }

    public func includes(_ other: Scope) -> Bool { widened(toInclude: other) == self }

    /// Its narrowest part, for operators.
    public var summary: (name: String, participant: ParticipantID?) {
      if let participant { return ("participant", participant) }
      if isSpectator { return ("spectators", nil) }
      if network != nil { return ("network", nil) }
      if let sender = lastSender ?? firstSender { return ("sender", sender) }
      return (tenant == nil ? "everybody" : "tenant", nil)
    }
  }

  public let cause: Cause
  /// The type of the command, or of the event that was replayed in loading.
  public let type: String?
  public let scope: Scope

  /// - Parameter type: a client may have invented it, so it is cut and kept to the characters of a room's name.
  public init(_ cause: Cause, type: String? = nil, for scope: Scope = Scope()) {
    (self.cause, self.scope) = (cause, scope)
    self.type = type.map { String($0.unicodeScalars.prefix(64).map { RoomID("\($0)") == nil ? "_" : Character($0) }) }
  }

  /// Stands for a client's address. It has 20 bits, so that thousands of addresses share it and it names nobody.
  public static func network(of address: String) -> String {
    var hasher = StableHasher()
    hasher.combine(address)
    return String(hasher.finish() >> 44, radix: 16)
  }
}
