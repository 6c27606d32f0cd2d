public import RoomCore

/// What one room's crashes lead to.
public struct QuarantineStatus: Sendable, Equatable {
  /// The room is not loaded. Its data stays.
  public private(set) var isSetAside = false
  /// The fingerprint of a command that is refused.
  public private(set) var command: UInt64?
  /// Participants who are refused, because checking their access or making their view crashes.
  public private(set) var viewers: Set<ParticipantID> = []
  /// There may be any number of spectators. So after crashes for two of them, these steps are taken for none.
  public private(set) var pausedForSpectators: Set<RoomStep.Cause> = []
  /// Whether clients whose access to missed events is not known get the state instead.
  public private(set) var skipsHistory = false

  /// Whether nobody is refused anything: one crash may have been chance.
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

    skipsHistory = counted.contains { $0.cause == .history }
    let views = counted.map(\.step).filter(\.cause.hasViewer)
    if views.count > 1 {
      viewers = Set(views.compactMap(\.scope.participant))
      let ofSpectators = views.filter(\.scope.isSpectator)
      let spectators = Set(ofSpectators.compactMap(\.scope.participant))
      if spectators.count > 1 { pausedForSpectators = Set(ofSpectators.map(\.cause)) }
      isSetAside = viewers.count - spectators.count > Self.maxRefusedPlayers
    }
    let fingerprints = counted.filter { !$0.cause.hasViewer && $0.cause != .history }.map(\.command?.fingerprint)
    if fingerprints.count > 1 {
      if Set(fingerprints).count == 1 { command = fingerprints[0] }
      if command == nil { isSetAside = true }
    }
  }
}
