package import RoomCore
package import Rooms
import Synchronization

/// The rooms of another node, over a connection that this process has dialed.
package final class RemoteNode: RoomNode {
  private struct State {
    var visits: [RoomID: Visit] = [:]
    var openings: [SessionNumber: Opening] = [:]
    /// The session of each opening.
    var sessions: [SessionNumber: SessionNumber] = [:]
    var lastOpening: UInt64 = 0
    var readings: [UInt64: UnsafeContinuation<RoomReading?, Never>] = [:]
    var replies: [UInt64: UnsafeContinuation<RoomReply<AnyState>?, Never>] = [:]
    /// The room of each of these.
    var askedRooms: [UInt64: RoomID] = [:]
    /// The last number of a question or reading.
    var lastNumber: UInt64 = 0
    var isLost = false

    mutating func open(_ session: SessionNumber, in room: RoomID, _ subscriber: any RoomSubscriber) -> Opening {
      lastOpening += 1
      let opening = Opening(number: SessionNumber(lastOpening), room: room)
      openings[session] = opening
      sessions[opening.number] = session
      visits[room, default: Visit(subscriber: subscriber)].subscriber = subscriber
      visits[room]?.sessions.insert(session)
      return opening
    }

    /// - Returns: the session's previous opening.
    @discardableResult
    mutating func close(_ session: SessionNumber) -> Opening? {
      guard let opening = openings.removeValue(forKey: session) else { return nil }
      sessions[opening.number] = nil
      visits[opening.room]?.sessions.remove(session)
      if visits[opening.room]?.sessions.isEmpty == true { visits[opening.room] = nil }
      return opening
    }

    /// The room has ended there.
    ///
    /// - Returns: the subscriber, and openings that may have been sent before the end arrived. They must be closed, or
    ///   they would stay open for ever.
    mutating func end(_ room: RoomID) -> (subscriber: (any RoomSubscriber)?, crossed: [SessionNumber]) {
      guard let visit = visits[room] else { return (nil, []) }
      let closed = visit.sessions.compactMap { close($0) }
      return (visit.subscriber, closed.filter { !$0.isAnswered }.map(\.number))
    }
  }

  /// This process's sessions in one room.
  private struct Visit {
    var subscriber: any RoomSubscriber
    var sessions: Set<SessionNumber> = []
  }

  /// One opening of a session. Each has its own number on the connection: when a session opens again, late answers to
  /// its previous opening must not be taken for new ones.
  private struct Opening {
    let number: SessionNumber
    let room: RoomID
    /// The number of operations sent.
    var sent: UInt64 = 0
    /// Whether the room has answered the opening.
    var isAnswered = false
  }

  let connection: any PeerLine
  /// Constant per connection: a node whose history changes closes its connections.
  package let history: String?
  private let state = Mutex(State())

  package init(_ connection: any PeerLine) {
    self.connection = connection
    history = StoreHistory.named(in: connection.peer.features)
  }

  /// Whether it has sessions, or questions without an answer.
  var isInUse: Bool { state.withLock { !($0.openings.isEmpty && $0.readings.isEmpty && $0.replies.isEmpty) } }

  // MARK: - Requests

  package func send(
    _ request: RoomRequest<AnyCommand>, to room: RoomID, from subscriber: any RoomSubscriber
  ) -> Admission {
    switch request {
    case .open(let opening):
      open(opening, in: room, subscriber)
      return .taken
    // Other requests are few and are not repeated, so they are always sent.
    case .operation, .relay: if connection.isOverloaded { return .full }
    case .resync, .close: break
    }
    let opening = state.withLock { state -> Opening? in
      let session = request.session
      if case .close = request { return state.close(session) }
      if case .operation = request { state.openings[session]?.sent += 1 }
      return state.openings[session]
    }
    // Without an opening, the room has ended there, and the session will send its operations to the next owner.
    if let opening {
      connection.send(.request(room: room, request.renumbered(opening.number), ordinal: opening.sent))
    }
    return .taken
  }

  private func open(_ opening: SessionOpening, in room: RoomID, _ subscriber: any RoomSubscriber) {
    let isLost = state.withLock { state in
      guard !state.isLost else { return true }
      let outdated = state.close(opening.session)
      var renumbered = opening
      renumbered.session = state.open(opening.session, in: room, subscriber).number
      // Sent under the lock: if the room ends at this moment, the resulting close must come after the opening.
      connection.send(.request(room: room, .open(renumbered)))
      // After the new opening, so that the participant does not seem to have left.
      if let outdated { close([outdated.number], in: room) }
      return false
    }
    // The caller found this node before it was lost, and would not be told otherwise.
    if isLost { subscriber.deliver(RoomOutput(epoch: .zero, items: [.ended(.unavailable)])) }
  }

  private func close(_ openings: [SessionNumber], in room: RoomID) {
    for number in openings { connection.send(.request(room: room, .close(number))) }
  }

  package func read(_ room: RoomID, for reader: ParticipantID?) async -> RoomReading? {
    await answer(to: \.readings, of: room) { .read(number: $0, room: room, reader: reader) }
  }

  package func ask(_ question: RoomQuestion<AnyCommand>, of room: RoomID) async -> RoomReply<AnyState>? {
    await answer(to: \.replies, of: room) { .ask(number: $0, room: room, question) }
  }

  private typealias Waiting<Answer> = any WritableKeyPath<State, [UInt64: UnsafeContinuation<Answer?, Never>]>
    & Sendable

  /// Sends a frame with a new number, and waits for the answer with that number.
  private func answer<Answer: Sendable>(to waiting: Waiting<Answer>, of room: RoomID, _ frame: (UInt64) -> PeerFrame)
    async -> Answer?
  {
    await withUnsafeContinuation { continuation in
      let number = state.withLock { state -> UInt64? in
        guard !state.isLost else { return nil }
        state.lastNumber += 1
        state[keyPath: waiting][state.lastNumber] = continuation
        state.askedRooms[state.lastNumber] = room
        return state.lastNumber
      }
      guard let number else { return continuation.resume(returning: nil) }
      if connection.send(frame(number)) != .queued { finish(number, waiting, nil) }
    }
  }

  private func finish<Answer: Sendable>(_ number: UInt64, _ waiting: Waiting<Answer>, _ answer: Answer?) {
    state.withLock { state -> UnsafeContinuation<Answer?, Never>? in
      let continuation = state[keyPath: waiting].removeValue(forKey: number)
      if continuation != nil { state.askedRooms[number] = nil }
      return continuation
    }?.resume(returning: answer)
  }

  /// Stops waiting for responses of these rooms, as after a lost connection.
  func abandonRequests(where hasMoved: (RoomID) -> Bool) {
    for (number, room) in state.withLock({ $0.askedRooms }).sorted(by: { $0.key < $1.key }) where hasMoved(room) {
      finish(number, \.readings, nil)
      finish(number, \.replies, nil)
    }
  }

  package func canOpen(_ room: RoomID) -> Bool { true }

  // MARK: - Answers, on the connection's event loop

  package func received(_ output: RoomOutput, of room: RoomID) {
    let (subscriber, items, crossed) = state.withLock { state in
      let items = output.items.compactMap { item -> RoomOutput.Item? in
        guard case .to(let number, let answer) = item else { return item }
        // If there is no session, it has closed or opened again meanwhile.
        guard let session = state.sessions[number] else { return nil }
        if item.opensSession { state.openings[session]?.isAnswered = true }
        return .to(session, answer)
      }
      guard case .ended? = items.last else { return (state.visits[room]?.subscriber, items, [SessionNumber]()) }
      let (subscriber, crossed) = state.end(room)
      return (subscriber, items, crossed)
    }
    close(crossed, in: room)
    subscriber?.deliver(RoomOutput(epoch: output.epoch, items: items))
  }

  package func full(_ number: SessionNumber, _ ordinal: UInt64, in room: RoomID) {
    let (subscriber, session) = state.withLock { ($0.visits[room]?.subscriber, $0.sessions[number]) }
    guard let session else { return }
    subscriber?.deliver(RoomOutput(epoch: .zero, items: [.to(session, .overflowed(ordinal: ordinal))]))
  }

  package func notOwner(of room: RoomID) {
    let (subscriber, crossed) = state.withLock { $0.end(room) }
    close(crossed, in: room)
    subscriber?.deliver(RoomOutput(epoch: .zero, items: [.ended(.moved)]))
  }

  package func reading(_ number: UInt64, _ reading: AtOwner<RoomReading>) { finish(number, \.readings, reading.answer) }

  package func reply(_ number: UInt64, _ reply: AtOwner<RoomReply<AnyState>>) {
    finish(number, \.replies, reply.answer)
  }

  /// The connection has ended.
  package func lost() {
    let (readings, replies) = state.withLock { state in
      let (readings, replies) = (state.readings, state.replies)
      // Breaks the cycle: subscribers keep a reference to this node.
      state = State()
      state.isLost = true
      return (readings, replies)
    }
    for reading in readings.values { reading.resume(returning: nil) }
    for reply in replies.values { reply.resume(returning: nil) }
  }
}
