/// Creates a room's messages to clients, so that the room is independent of their format.
///
/// Every message is encoded once, however many clients get it, unless the encoder has views.
public protocol RoomEncoder: Sendable {
  associatedtype Logic: RoomLogic

  /// The store's history id, as in messages: a client's `since` is valid within one history only.
  var history: String { get }

  init(history: String)

  /// Whether events and states differ by participant.
  static var hasViews: Bool { get }

  /// The encoder for one participant's view, or for that of a client without a name.
  func view(for participant: ParticipantID?) -> Self

  /// An encoder whose announcements in dialect `delta` also have the view, if it differs from that of `previous`. Clients
  /// cannot compute their view from the events that they see.
  ///
  /// - Parameter previous: nil if the client's view is not known.
  func addingView(changedSince previous: Logic.State?) -> Self

  /// An encoder that does not make the view. Its messages have an error in place of events and states.
  func withholdingView() -> Self

  /// Whether dialect `full` gets presence and relayed messages, too. Its gateway must agree.
  static var hasFullTransients: Bool { get }

  /// The message for an event; nil if the dialect has none.
  ///
  /// - Parameters:
  ///   - state: the state right after the event.
  ///   - online: the connected participants.
  func announcement(
    of record: Recorded<Logic.Event>, state: Logic.State, online: Set<ParticipantID>, in dialect: Dialect
  ) -> [UInt8]?

  /// The whole state; nil if the dialect has no message for an empty room. A single read uses the full dialect.
  func sync(
    state: Logic.State, head: SequenceNumber, online: Set<ParticipantID>, in dialect: Dialect, now: Timestamp,
    hostAbsence: HostAbsence?
  ) -> [UInt8]?

  /// Announces the events after `since`, up to `head`.
  func resumption(since: SequenceNumber, head: SequenceNumber, now: Timestamp, hostAbsence: HostAbsence?) -> [UInt8]

  /// Tells the sender the position of its operation.
  func acknowledgement(of operation: String, at sequence: SequenceNumber, now: Timestamp) -> [UInt8]

  /// Tells the sender that its operation was not applied.
  func refusal(_ refusal: RefusalNotice, now: Timestamp) -> [UInt8]

  /// - Parameter hostAbsence: only for the host.
  func presence(of participant: ParticipantID, isOnline: Bool, now: Timestamp, hostAbsence: HostAbsence?) -> [UInt8]

  /// Lists who is connected, after the room has moved. If it is nil, each of the state's participants is announced.
  func presence(ofAll online: Set<ParticipantID>, now: Timestamp) -> [UInt8]?

  /// Tells clients that the tenant's settings have changed, such as its menu. Nil if they need not know.
  func settingsChange(now: Timestamp) -> [UInt8]?

  /// Whether the sender of this command expects the whole state if nothing changed, as for a repeated join.
  func asksForState(_ command: Logic.Command) -> Bool
}

/// Why an operation was not applied, as clients are told.
public struct RefusalNotice: RoomRejection {
  public let code: String
  public let message: String
  /// Whether a retry with the same `opId` may succeed.
  public let isRetryable: Bool
  public let operation: String?

  public init(code: String, message: String, isRetryable: Bool = false, operation: String? = nil) {
    self.code = code
    self.message = message
    self.isRetryable = isRetryable
    self.operation = operation
  }

  public func naming(_ operation: String?) -> RefusalNotice {
    RefusalNotice(code: code, message: message, isRetryable: isRetryable, operation: operation)
  }

  public static let overloaded = RefusalNotice(
    code: "overloaded", message: "the room has too many operations waiting; try again", isRetryable: true)
  public static let crowded = RefusalNotice(
    code: "overloaded", message: "there is no memory for another room now; try again later", isRetryable: true)
  public static let tenantFull = RefusalNotice(
    code: "limit_exceeded", message: "the tenant has too many connections; try again later",
    isRetryable: true)
  public static let storeUnavailable = RefusalNotice(
    code: "store_unavailable", message: "the operation could not be saved and was not applied; try again",
    isRetryable: true)
  public static let removed = RefusalNotice(
    code: "removed", message: "this participant was removed from the order; only a new invitation lets them in again")
  public static let identityMismatch = RefusalNotice(
    code: "identity_mismatch", message: "participantId is not the participant that this connection acts for")
  public static let unstorable = RefusalNotice(
    code: "unstorable", message: "the store cannot take this operation; it was not applied")
  public static let roomQuarantined = RefusalNotice(
    code: "room_quarantined", message: "this room has crashed the server, and is closed until an operator releases it")
  public static let viewQuarantined = RefusalNotice(
    code: "view_quarantined",
    message:
      "showing this room to this participant crashes the server, so they are refused until an operator releases it")
  public static let stepPaused = RefusalNotice(
    code: "step_paused", message: "showing rooms to clients like this one has crashed the server, and is paused")
  /// The codes of the quarantine and its circuit breaker.
  public static let quarantineCodes: Set = [
    roomQuarantined.code, "command_quarantined", viewQuarantined.code, stepPaused.code,
  ]
  public static let outcomeUnknown = RefusalNotice(
    code: "outcome_unknown",
    message: "it is not known whether the operation was saved; send it again with the same opId",
    isRetryable: true)
}

extension RoomEncoder {
  public static var hasViews: Bool { false }
  public func view(for participant: ParticipantID?) -> Self { self }
  public func addingView(changedSince previous: Logic.State?) -> Self { self }
  public func withholdingView() -> Self { self }
  public static var hasFullTransients: Bool { false }
  public func settingsChange(now: Timestamp) -> [UInt8]? { nil }
  public func presence(ofAll online: Set<ParticipantID>, now: Timestamp) -> [UInt8]? { nil }
}
