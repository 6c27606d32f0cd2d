public import JSONText

/// The rules of a room: a pure state machine without clock, network or disk.
///
/// `decide` checks a command and returns the resulting events, or refuses it. `evolve` applies one event. An event
/// contains everything that `evolve` needs, because replaying a journal must give the same state on every node and in
/// every later version, whatever the tenant's settings are by then. Only decisions see settings.
public protocol RoomLogic: Sendable {
  associatedtype State: Storable
  associatedtype Command: RoomCommand
  associatedtype Event: Storable
  /// The tenant's settings at a decision.
  associatedtype Context: Sendable
  associatedtype Rejection: RoomRejection

  /// What error messages call these rooms.
  static var pluralName: String { get }

  /// The state of a new room.
  static func initialState(of room: RoomID) -> State

  /// Decides a command.
  ///
  /// - Parameters:
  ///   - participant: the sender.
  ///   - moment: the time, and the position of the first event.
  /// - Returns: the resulting events, in order. An accepted command that changes nothing returns an event that says so,
  ///   so that its retry is recognized. The result is empty only if the answer can never change, as for a repeated
  ///   `finalize`.
  /// - Throws: why the command is refused.
  static func decide(
    _ command: Command, by participant: ParticipantID, state: State, context: Context, at moment: Moment
  ) throws(Rejection) -> [Event]

  /// Applies one event. It must accept every event that any version has ever written.
  static func evolve(_ state: inout State, applying record: Recorded<Event>)

  /// When the room's timer should fire; nil: never.
  static func timerDue(_ state: State) -> Timestamp?

  /// The timer's events at this moment; empty if it is too early.
  static func timerEvents(_ state: State, context: Context, at moment: Moment) -> [Event]

  /// Whether nothing can happen in the room any more. Such a room needs no timer, and is deleted later.
  static func hasEnded(_ state: State) -> Bool

  /// Whether an event is only a record of its operation, so that whoever has not seen it still knows the present state.
  static func changesNothing(_ event: Event) -> Bool

  /// What the circuit breaker calls this kind of event.
  static func typeName(of event: Event) -> String

  /// Whether an event is reported to the records.
  ///
  /// - Parameter state: the state right after it.
  static func isReported(_ event: Event, in state: State) -> Bool

  /// Whether each such event gets a report, with its journal record. Otherwise the last of a turn does, with the state.
  static var reportsEachEvent: Bool { get }

  /// Whether the event begins a room that reports nothing, although its tenant has records.
  static func beginsUnreported(_ event: Event) -> Bool

  static func includes(_ participant: ParticipantID, in state: State) -> Bool

  /// Whether a participant's token that was issued at this time does not open the room any more.
  static func refuses(_ participant: ParticipantID, admittedAt: Timestamp, in state: State) -> Bool

  /// Whether `refuses` may be true for more tokens after this event.
  static func revokesTokens(_ event: Event) -> Bool

  /// Whether `refusal` and `presenceEvents` are called.
  static var watchesParticipants: Bool { get }

  /// False if `refusal` is always nil.
  static var hasAccessCheck: Bool { get }

  /// False if `presenceEvents` is always empty.
  static var followsPresence: Bool { get }

  /// Why somebody may not be in the room or read it; nil if they may. Asked again after each event.
  ///
  /// - Parameter participant: nil for a client without a name.
  static func refusal(of participant: ParticipantID?, in state: State, at moment: Moment) -> RefusalNotice?

  /// The events when the connected participants may have changed.
  static func presenceEvents(_ state: State, online: Set<ParticipantID>, at moment: Moment) -> [Event]

  /// The participants, in a stable order.
  static func participants(in state: State) -> [ParticipantID]

  /// The participant whose absence the room watches; nil if there is none.
  static func host(of state: State) -> ParticipantID?

  /// Whether the host is known to be a person. A program that only makes requests is never away.
  ///
  /// - Parameter operations: the ids of the host's operations that have not been checked yet.
  static func isHostAPerson(in state: State, operations: some Sequence<String>) -> Bool

  /// The room's tenant; nil if it has none yet.
  static func tenant(of state: State) -> TenantID?

  /// The approximate size in memory. It is called after each turn, so it must be fast.
  static func weightBytes(of state: State) -> Int
}

extension RoomLogic {
  public static var pluralName: String { "rooms" }

  /// By default nothing is reported.
  public static func isReported(_ event: Event, in state: State) -> Bool { false }
  public static var reportsEachEvent: Bool { false }
  public static func beginsUnreported(_ event: Event) -> Bool { false }

  /// By default every valid token opens the room.
  public static func refuses(_ participant: ParticipantID, admittedAt: Timestamp, in state: State) -> Bool { false }
  public static func revokesTokens(_ event: Event) -> Bool { false }

  public static func typeName(of event: Event) -> String { caseName(of: event) }

  public static var watchesParticipants: Bool { false }
  public static var hasAccessCheck: Bool { false }
  public static var followsPresence: Bool { false }
  public static func refusal(of participant: ParticipantID?, in state: State, at moment: Moment) -> RefusalNotice? {
    nil
  }
  public static func presenceEvents(_ state: State, online: Set<ParticipantID>, at moment: Moment) -> [Event] { [] }

  public static func host(of state: State) -> ParticipantID? { nil }
  public static func isHostAPerson(in state: State, operations: some Sequence<String>) -> Bool { true }
}

/// The time of a decision, and the position of its first event.
public struct Moment: Sendable, Equatable {
  public let now: Timestamp
  public let sequence: SequenceNumber
  /// No event after this position has changed the state. Snapshots do not store it, so it is never before the snapshot
  /// from which the room was loaded.
  public let lastChange: SequenceNumber
  /// Nil while the host is connected, or if it is a program.
  public let hostAbsence: HostAbsence?
  /// Nil if the rules are called without a room.
  public let room: RoomID?

  public init(
    now: Timestamp, sequence: SequenceNumber, lastChange: SequenceNumber, hostAbsence: HostAbsence? = nil,
    room: RoomID? = nil
  ) {
    self.room = room
    self.now = now
    self.sequence = sequence
    self.lastChange = lastChange
    self.hostAbsence = hostAbsence
  }
}

/// A room's host has no connection. Like presence, this is not stored.
public struct HostAbsence: Sendable, Equatable {
  /// The host has had no connection and made no request since then, and perhaps for longer.
  public let since: Timestamp
  /// From when another participant may take over.
  public let takeOverAt: Timestamp

  public init(since: Timestamp, takeOverAt: Timestamp) {
    self.since = since
    self.takeOverAt = takeOverAt
  }
}

/// A request to change a room.
public protocol RoomCommand: Sendable {
  /// The approximate size in memory while it waits.
  var sizeBytes: Int { get }

  /// Hashes everything that distinguishes this command from others. A retry gives the same result.
  func fingerprint(into hasher: inout StableHasher)

  /// What operators are shown if the command crashes a node.
  var summary: String { get }

  /// What the circuit breaker calls this kind of command.
  var typeName: String { get }
}

extension RoomCommand {
  public var summary: String { caseName(of: self) }
  public var typeName: String { caseName(of: self) }
}

/// The name of an enum's case, without values that may be personal.
private func caseName(of value: Any) -> String { String("\(value)".prefix { $0 != "(" }) }

/// Why a room refused a command, which changed nothing.
public protocol RoomRejection: Error, Equatable {
  /// A stable code for programs: `item_not_found`.
  var code: String { get }
  /// An explanation for people, with the field and the rule.
  var message: String { get }
}

/// A value in journal and snapshots, as JSON that later versions must be able to read.
public protocol Storable: Sendable {
  func write(to writer: inout JSONWriter)
  static func read(from reader: inout JSONReader) throws(JSONError) -> Self
}

/// An event in the journal, with its position, its time and the operation that caused it.
public struct Recorded<Event: Sendable>: Sendable {
  public let sequence: SequenceNumber
  public let at: Timestamp
  /// Nil for an event of the room's timer, or of a change of presence.
  public let cause: Cause?
  public let event: Event

  public init(sequence: SequenceNumber, at: Timestamp, cause: Cause?, event: Event) {
    self.sequence = sequence
    self.at = at
    self.cause = cause
    self.event = event
  }

  public var participant: ParticipantID? { cause?.operation.participant }
}

/// The operation behind an event, with its fingerprint.
public struct Cause: Sendable, Hashable {
  public let operation: OperationID
  public let fingerprint: UInt64

  public init(operation: OperationID, fingerprint: UInt64) {
    self.operation = operation
    self.fingerprint = fingerprint
  }
}

/// A command with its id.
public struct Operation<Command: RoomCommand>: Sendable {
  public let id: OperationID
  /// The last position that the sender had seen when it first sent this operation; nil if the id is new, so that the
  /// operation cannot have been sent before.
  public let after: SequenceNumber?
  public let command: Command
  /// The id of the sender's previous operation, if this one must not overtake it.
  public var follows: String?
  /// Nil unless the operation is traced. It has no part in what is decided.
  public var trace: TraceParent?

  public init(
    id: OperationID, after: SequenceNumber?, command: Command, follows: String? = nil, trace: TraceParent? = nil
  ) {
    self.id = id
    self.after = after
    self.command = command
    self.follows = follows
    self.trace = trace
  }

  public func with<Other>(command: Other) -> Operation<Other> {
    Operation<Other>(id: id, after: after, command: command, follows: follows, trace: trace)
  }

  public var fingerprint: UInt64 {
    var hasher = StableHasher()
    command.fingerprint(into: &hasher)
    return hasher.finish()
  }
}

extension Operation: Equatable where Command: Equatable {}
