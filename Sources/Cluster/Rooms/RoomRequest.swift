public import RoomCore
import Synchronization

/// A client's connection, numbered by the process that has its socket. Numbers are not reused.
public struct SessionNumber: Hashable, Sendable, CustomStringConvertible {
  public let number: UInt64

  public init(_ number: UInt64) { self.number = number }

  public var description: String { "session \(number)" }
}

/// Numbers the sessions of a process: its own clients' and those of other gateways.
public final class SessionNumbers: Sendable {
  private let last = Atomic<UInt64>(0)

  public init() {}

  public func next() -> SessionNumber { SessionNumber(last.wrappingAdd(1, ordering: .relaxed).newValue) }
}

/// A request from a session to its room. The requests of one session stay in order.
///
/// The largest cases are indirect, so that a waiting room's mailbox is small.
public enum RoomRequest<Command: RoomCommand>: Sendable {
  indirect case open(SessionOpening)
  /// - Parameter opId: the operation's id if the client has set it, and so expects an answer with it.
  indirect case operation(Operation<Command>, session: SessionNumber, opId: String?)
  /// A message for everybody in the room, which is not stored.
  case relay([UInt8], by: ParticipantID, session: SessionNumber)
  /// The session has lost output and needs the full state.
  case resync(SessionNumber)
  case close(SessionNumber)

  public var session: SessionNumber {
    switch self {
    case .open(let opening): opening.session
    case .operation(_, let session, _), .relay(_, _, let session), .resync(let session), .close(let session): session
    }
  }

  /// The same request with the session's number in another process.
  public func renumbered(_ session: SessionNumber) -> RoomRequest {
    switch self {
    case .open(var opening):
      opening.session = session
      return .open(opening)
    case .operation(let operation, _, let opId): return .operation(operation, session: session, opId: opId)
    case .relay(let text, let participant, _): return .relay(text, by: participant, session: session)
    case .resync: return .resync(session)
    case .close: return .close(session)
    }
  }
}

extension RoomRequest: Equatable where Command: Equatable {}

public struct SessionOpening: Sendable, Equatable {
  public var session: SessionNumber
  /// The participant in the client's token. Without a token it is the sender of the first accepted operation.
  public var participant: ParticipantID?
  public var dialect: Dialect
  /// The position from which the client wants to resume.
  public var since: SequenceNumber?
  /// The store's history of `since`; nil if the client does not name it.
  public var history: String?
  /// The client's key for the limit on new rooms; nil if it has a token.
  public var address: String?
  /// The last position sent to the client, if the session was open at another owner. The client then only gets what it
  /// missed.
  public var rehomedAt: SequenceNumber?
  /// When the client's token was issued; nil if it has none.
  public var admittedAt: Timestamp?
  /// Stands for the client's address, for the circuit breaker.
  public var network: String?

  public init(
    session: SessionNumber, participant: ParticipantID?, dialect: Dialect, since: SequenceNumber?,
    history: String? = nil, address: String? = nil, rehomedAt: SequenceNumber? = nil, admittedAt: Timestamp? = nil,
    network: String? = nil
  ) {
    self.session = session
    self.participant = participant
    self.dialect = dialect
    self.since = since
    self.history = history
    self.address = address
    self.rehomedAt = rehomedAt
    self.admittedAt = admittedAt
    self.network = network
  }

  /// Without positions of another history, which are invalid in this one.
  public func valid(in history: String?) -> SessionOpening {
    guard since != nil, let own = self.history, own != history else { return self }
    var opening = self
    opening.since = nil
    opening.history = nil
    return opening
  }
}

public enum Admission: Sendable, Equatable {
  case taken
  /// Too many requests are waiting.
  case full
  /// Another process has sent a command that this one cannot decode.
  case undecodable
}

// MARK: - Without a session

/// A question from outside of a session. The sender guarantees the participant's identity.
public struct RoomQuestion<Command: RoomCommand>: Sendable {
  /// Nil to read the state only.
  public let operation: Operation<Command>?
  /// The participant for whom the state is read, if any. A host who reads is not away.
  public let reader: ParticipantID?
  /// The client's key for the limit on new rooms; nil if the limit does not apply.
  public let address: String?

  public init(_ operation: Operation<Command>? = nil, reader: ParticipantID? = nil, address: String? = nil) {
    self.address = address
    self.operation = operation
    self.reader = reader
  }
}

extension RoomQuestion: Equatable where Command: Equatable {}

public enum RoomReply<State: Sendable>: Sendable {
  /// The operation was applied, now or earlier, and its last event has this position. The state may be later.
  case stands(at: SequenceNumber, State)
  case refused(RefusalNotice)
  /// The room cannot be read, or is not served here any more. The operation may have been applied, so it can be
  /// repeated with the same id.
  case unavailable

  public func map<Other>(_ transform: (State) throws -> Other) rethrows -> RoomReply<Other> {
    switch self {
    case .stands(let sequence, let state): .stands(at: sequence, try transform(state))
    case .refused(let notice): .refused(notice)
    case .unavailable: .unavailable
    }
  }
}

extension RoomReply: Equatable where State: Equatable {}

/// A room's state for a single read.
public enum RoomReading: Sendable, Equatable {
  case state([UInt8])
  /// Nothing has happened in the room yet.
  case empty
  /// The room cannot be read, or is not served here any more.
  case unavailable
  /// There is no memory for another room.
  case crowded
  /// The rules keep the reader out, or the room is quarantined.
  case refused(RefusalNotice)
}
