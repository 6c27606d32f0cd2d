public import RoomCore

/// What one room's crashes lead to.
public struct QuarantineStatus: Sendable, Equatable {
  /// The room is not loaded. Its data stays.
  public private(set) var isSetAside = false
  /// The fingerprint of a command that is refused.
  public private(set) var command: UInt64?
  /// Participants who are refused, because their view crashes.
  public private(set) var viewers: Set<ParticipantID> = []
  /// There may be any number of spectators, so after two of them all are refused.
  public private(set) var refusesSpectators = false

  /// Whether nothing is refused: one crash may have been chance.
  public var isOnlySuspected: Bool { !isSetAside && command == nil && viewers.isEmpty }

  /// A stall only counts for so long: its node may have been killed for another reason.
  private static let stallRetention = Duration.seconds(60)
  /// Three stalls in this time count for good: the room itself may exhaust the memory before its timeout.
  private static let recurrenceWindow = Duration.seconds(600)
  /// With more participants whose views crash, it is the room that is broken.
  private static let maxRefusedPlayers = 2

  /// - Returns: nil if none of the room's crashes counts.
  public init?(_ crashes: [RoomCrash], now: Timestamp) {
    let stalls = crashes.filter { $0.kind == .stall }.sorted { $0.at < $1.at }
    let isRecurring = zip(stalls, stalls.dropFirst(2)).contains { $1.at < $0.at.advanced(by: Self.recurrenceWindow) }
    let counted = crashes.filter { crash in
      crash.kind != .stall || isRecurring || now < crash.at.advanced(by: Self.stallRetention)
    }
    if counted.isEmpty { return nil }

    let views = counted.filter { $0.cause == .view }.map(\.step)
    if views.count > 1 {
      viewers = Set(views.compactMap(\.participant))
      let spectators = Set(views.filter(\.isSpectator).compactMap(\.participant))
      refusesSpectators = spectators.count > 1
      isSetAside = viewers.count - spectators.count > Self.maxRefusedPlayers
    }
    let fingerprints = counted.filter { $0.cause != .view }.map(\.command?.fingerprint)
    if fingerprints.count > 1 {
      if Set(fingerprints).count == 1 { command = fingerprints[0] }
      if command == nil { isSetAside = true }
    }
  }

  public func refuses(_ view: RoomStep) -> Bool {
    view.participant.map(viewers.contains) == true || (refusesSpectators && view.isSpectator)
  }
}
