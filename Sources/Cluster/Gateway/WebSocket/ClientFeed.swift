import NIOCore
import RoomCore

/// What one client has been sent, and what waits for it.
///
/// Whatever happens to the room's owner or to the network, a client gets each change once and in order, or the full
/// state instead. The answer to its own operation comes after the change that the operation made.
struct ClientFeed {
  private enum State {
    /// Nothing is sent until the room has answered the opening.
    case waiting
    case live
    /// Changes wait until the client has the ones that it missed.
    case resuming(Backlog)
    /// The client is too slow. It gets no changes until it has caught up, and then the full state.
    case lagging(since: NIODeadline)
  }

  private struct Backlog {
    enum Piece {
      case changes(FramedChanges.Run)
      case answer(ByteBuffer)
    }

    /// The missed changes, as far as they have been read.
    var missed: [ByteBuffer] = []
    private(set) var pieces: [Piece] = []
    /// The number of frames with changes.
    private(set) var count = 0

    mutating func append(_ run: FramedChanges.Run) {
      pieces.append(.changes(run))
      count += run.count
    }

    mutating func append(answer: ByteBuffer) { pieces.append(.answer(answer)) }

    /// Answers are kept even if the changes are dropped.
    var answers: [ByteBuffer] {
      pieces.compactMap { if case .answer(let frame) = $0 { frame } else { nil } }
    }
  }

  /// What the session has to do next.
  enum Need {
    case nothing
    /// Request the full state from the room.
    case state
    /// Count the client as lagging.
    case toCountLag
  }

  private let dialect: Dialect
  private let getsTransients: Bool
  /// The position that the client had seen when it connected.
  private let since: SequenceNumber?
  /// How many changes may wait while the client resumes.
  private let maxBacklog: Int
  private var state = State.waiting
  /// Answers that arrived while the client waited. They are sent after the next state, which contains their changes.
  /// Their number is limited by what the client sends.
  private var heldAnswers: [ByteBuffer] = []
  /// The last position sent to the client.
  private(set) var seen = SequenceNumber.zero
  /// The last position in the backlog.
  private var backlogSeen = SequenceNumber.zero
  /// Whether the client knows the room's position, so that it can continue from `seen`.
  private(set) var hasBegun = false

  init(dialect: Dialect, since: SequenceNumber?, maxBacklog: Int, hasFullTransients: Bool = false) {
    self.dialect = dialect
    getsTransients = dialect == .delta || hasFullTransients
    self.since = since
    self.maxBacklog = maxBacklog
  }

  // MARK: - From the room

  mutating func send(_ changes: FramedChanges, to socket: any ClientSocket) -> Need {
    guard let run = changes[dialect] else {
      if case .live = state { seen = changes.last }
      return .nothing
    }
    switch state {
    case .waiting, .lagging: return .nothing
    case .resuming(var backlog):
      state = .waiting
      guard backlog.count < maxBacklog else {
        heldAnswers += backlog.answers
        return .state
      }
      backlog.append(run)
      state = .resuming(backlog)
      backlogSeen = changes.last
      return .nothing
    case .live:
      guard socket.isWritable else { return lag() }
      socket.send(run.bytes, count: run.count)
      seen = changes.last
      return .nothing
    }
  }

  /// From here on the client gets only the full state, when it has caught up.
  private mutating func lag() -> Need {
    if case .lagging = state { return .nothing }
    state = .lagging(since: .now())
    return .toCountLag
  }

  mutating func sendTransient(_ frame: ByteBuffer, to socket: any ClientSocket) -> Need {
    guard getsTransients else { return .nothing }
    switch state {
    case .waiting, .lagging: return .nothing
    case .resuming(var backlog):
      guard backlog.count < maxBacklog else { return .nothing }
      state = .waiting
      backlog.append(FramedChanges.Run(bytes: frame, count: 1))
      state = .resuming(backlog)
      return .nothing
    case .live:
      guard socket.isWritable else { return lag() }
      socket.send(frame)
      return .nothing
    }
  }

  /// Answers are never dropped. Their number is limited by what the client sends.
  mutating func send(answer frame: ByteBuffer, to socket: any ClientSocket) {
    switch state {
    case .waiting: heldAnswers.append(frame)
    case .resuming(var backlog):
      state = .waiting
      backlog.append(answer: frame)
      state = .resuming(backlog)
    case .live, .lagging: socket.send(frame)
    }
  }

  mutating func send(state frame: ByteBuffer?, at head: SequenceNumber, to socket: any ClientSocket) -> Need {
    if case .resuming(let backlog) = state { heldAnswers += backlog.answers }
    let answers = heldAnswers
    heldAnswers = []
    // After the state, which contains their changes.
    defer { for frame in answers { socket.send(frame) } }
    guard socket.isWritable else { return lag() }
    if let frame { socket.send(frame) }
    seen = head
    state = .live
    hasBegun = true
    return .nothing
  }

  /// - Parameter frame: nil if the client is not to notice.
  mutating func resume(_ frame: ByteBuffer?, through head: SequenceNumber, to socket: any ClientSocket) {
    if let frame {
      socket.send(frame)
      seen = since ?? .zero
      hasBegun = true
    }
    backlogSeen = head
    var backlog = Backlog()
    for frame in heldAnswers { backlog.append(answer: frame) }
    heldAnswers = []
    state = .resuming(backlog)
  }

  mutating func send(missed frames: [ByteBuffer], isLast: Bool, to socket: any ClientSocket) {
    guard case .resuming(var backlog) = state else { return }
    state = .waiting
    backlog.missed += frames
    guard isLast else {
      state = .resuming(backlog)
      return
    }
    for frame in backlog.missed { socket.send(frame) }
    for piece in backlog.pieces {
      switch piece {
      case .changes(let run): socket.send(run.bytes, count: run.count)
      case .answer(let frame): socket.send(frame)
      }
    }
    seen = max(seen, backlogSeen)
    state = .live
  }

  // MARK: - From the client

  /// The socket accepts data again.
  mutating func socketDrained() -> Need {
    guard case .lagging = state else { return .nothing }
    state = .waiting
    return .state
  }

  /// Whether the client has been lagging for longer than `limit`.
  func isLagging(for limit: TimeAmount, now: NIODeadline) -> Bool {
    if case .lagging(let since) = state { now >= since + limit } else { false }
  }

  // MARK: - Another owner

  /// The room has a new owner, at which the session opens again.
  ///
  /// - Returns: the position from which the client continues without noticing; nil if it gets the full state.
  mutating func moved() -> SequenceNumber? {
    if case .lagging = state { return nil }
    if case .resuming(let backlog) = state { heldAnswers += backlog.answers }
    state = .waiting
    return hasBegun ? seen : nil
  }
}
