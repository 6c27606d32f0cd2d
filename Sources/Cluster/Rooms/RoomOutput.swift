public import RoomCore

/// What a room sends at once, in order. Everything in it has been committed.
public struct RoomOutput: Sendable, Equatable {
  public enum Item: Sendable, Equatable {
    /// A change for all live sessions, as text per dialect.
    case broadcast(at: SequenceNumber, full: [UInt8]?, delta: [UInt8]?)
    /// For all live sessions of dialect `delta`, and of `full` if the encoder `hasFullTransients`; not stored.
    case transient([UInt8])
    case to(SessionNumber, SessionOutput<[UInt8]>)
    /// The room has a new owner. Each session opens again there and sends unsettled operations again. Sent by links,
    /// not by rooms, with the owner's number.
    case rehoming(Int)
    /// The room is not served here any more. Each session must open again.
    case ended(RoomEnding)

    /// Whether it tells a session the room's position and so makes it live.
    public var opensSession: Bool {
      switch self {
      case .to(_, .sync), .to(_, .resuming): true
      default: false
      }
    }
  }

  public let epoch: Epoch
  public let items: [Item]
  /// The number of the room's owner that sends it, as counted by the link; nil if rooms cannot move, or if the link
  /// itself sends it.
  public let owner: Int?

  public init(epoch: Epoch, items: [Item], owner: Int? = nil) {
    self.epoch = epoch
    self.items = items
    self.owner = owner
  }
}

/// Output for one session.
///
/// `Text` is a message, or a message framed for sockets.
public enum SessionOutput<Text: Sendable>: Sendable {
  case message(Text)
  /// The session's own form of a broadcast.
  case change(at: SequenceNumber, Text)
  /// The full state at `head`. The session is live from here on. Text is nil if there is nothing to send yet.
  case sync(head: SequenceNumber, Text?)
  /// The session continues from its client's position. It is live from here on, but its output waits until `history`
  /// has been sent. Text is nil if the client is not to notice.
  case resuming(head: SequenceNumber, Text?)
  /// Missed changes; a long history comes in several parts.
  case history([Text], isLast: Bool)
  /// This many more of the session's operations have been answered, in the order in which they were sent. Comes after
  /// the answers, for subscribers that keep operations.
  case settled(Int)
  /// The session's participant from now on. For subscribers that keep operations.
  case bound(ParticipantID)
  /// The operation with this number was refused because the mailbox was full. Operations are counted from the session's
  /// opening at this owner. Sent by links that could not tell the sender directly.
  case overflowed(ordinal: UInt64)
  /// The session's token does not open the room any more. The room has closed the session, and its client must get
  /// nothing that follows.
  case revoked
  /// The room does not admit the session, or has closed it. Its client must get nothing that follows.
  case refused(RefusalNotice)

  public func map<Other>(_ convert: (Text) -> Other) -> SessionOutput<Other> {
    switch self {
    case .message(let text): .message(convert(text))
    case .change(let sequence, let text): .change(at: sequence, convert(text))
    case .sync(let head, let text): .sync(head: head, text.map(convert))
    case .resuming(let head, let text): .resuming(head: head, text.map(convert))
    case .history(let texts, let isLast): .history(texts.map(convert), isLast: isLast)
    case .settled(let count): .settled(count)
    case .bound(let participant): .bound(participant)
    case .overflowed(let ordinal): .overflowed(ordinal: ordinal)
    case .revoked: .revoked
    case .refused(let notice): .refused(notice)
    }
  }
}

extension SessionOutput: Equatable where Text: Equatable {}

/// Why a room is not served. The numbers are part of the peer protocol.
public enum RoomEnding: UInt8, Error, Equatable {
  /// The node stops, or another one owns the slot.
  case moved = 1
  /// The room cannot be read from the store.
  case unavailable = 2
  /// There is no memory for another room.
  case crowded = 3
}

/// Receives a room's output. Each gateway with sessions in the room has one.
public protocol RoomSubscriber: AnyObject, Sendable {
  /// Called on the room's executor; must not block.
  func deliver(_ output: RoomOutput)

  /// Whether it keeps operations until they are settled, and sends them again to the next owner. Then a room that ends
  /// does not refuse them.
  var keepsOperations: Bool { get }
}

extension RoomSubscriber {
  public var keepsOperations: Bool { false }
}
