package import RoomCore
package import Rooms
import Synchronization

/// Serves this node's rooms to other gateways. Each connection's requests go to the registry, and a room's output for
/// all sessions of a gateway is sent once.
package final class RoomServer: Sendable {
  private let registry: any HostedRooms
  private let numbers: SessionNumbers
  /// The owner of a room, as far as this node knows.
  private let owner: @Sendable (RoomID) -> PeerOwner
  private let visitors = Mutex<[ObjectIdentifier: Visitor]>([:])

  package init(
    registry: any HostedRooms, numbers: SessionNumbers, owner: @escaping @Sendable (RoomID) -> PeerOwner
  ) {
    self.registry = registry
    self.numbers = numbers
    self.owner = owner
  }

  /// The sessions of one connection. Each opening has a number on the connection, and is a session here.
  private final class Visitor: Sendable {
    struct State {
      var sessions: [SessionNumber: (number: SessionNumber, room: RoomID)] = [:]
      var subscribers: [RoomID: RemoteSubscriber] = [:]
      /// A tunnel can be cut from another thread while a session opens.
      var isDisconnected = false
    }

    let connection: any PeerLine
    /// Higher than that of all connections that were open when it came.
    let order: Int
    let state = Mutex(State())

    init(_ connection: any PeerLine, order: Int) { (self.connection, self.order) = (connection, order) }
  }

  /// The number of sessions from other processes.
  package var sessionCount: Int {
    visitors.withLock { $0.values.reduce(0) { $0 + $1.state.withLock { $0.sessions.count } } }
  }

  func hasSessions(of connection: any PeerLine) -> Bool {
    visitors.withLock { $0[ObjectIdentifier(connection)] }?.state.withLock { !$0.sessions.isEmpty } ?? false
  }

  // MARK: - From connections

  package func connected(_ connection: any PeerLine) {
    visitors.withLock { visitors in
      let last = visitors.values.map(\.order).max() ?? 0
      visitors[ObjectIdentifier(connection)] = Visitor(connection, order: last + 1)
    }
    // The origin of a tunnel may have connected directly meanwhile, and then does not use it.
    if !(connection is TunnelLine) { cutOlder(than: connection) }
  }

  /// A late copy of an operation could be applied after its retry was refused. The network replaces direct connections.
  func cutOlder(than connection: any PeerLine) {
    let lines = visitors.withLock { visitors in
      let order = visitors[ObjectIdentifier(connection)]?.order ?? 0
      return visitors.values.filter { $0.order < order }.map(\.connection)
    }
    for line in lines where line.peer.node == connection.peer.node {
      if line is TunnelLine || connection is TunnelLine { line.cut(.replaced) }
    }
  }

  package func disconnected(_ connection: any PeerLine) {
    guard let visitor = visitors.withLock({ $0.removeValue(forKey: ObjectIdentifier(connection)) }) else { return }
    let (sessions, subscribers) = visitor.state.withLock { state in
      defer { state = Visitor.State(isDisconnected: true) }
      return (state.sessions, state.subscribers)
    }
    for (_, session) in sessions {
      guard let subscriber = subscribers[session.room] else { continue }
      _ = registry.send(.close(session.number), to: session.room, from: subscriber)
    }
  }

  package func received(
    _ request: RoomRequest<AnyCommand>, ordinal: UInt64, for room: RoomID, on connection: any PeerLine
  ) {
    guard let visitor = visitors.withLock({ $0[ObjectIdentifier(connection)] }) else { return }
    if case .open = request { return open(request, room, visitor) }
    let found = visitor.state.withLock { state -> (SessionNumber, RemoteSubscriber)? in
      guard let session = state.sessions[request.session], session.room == room,
        let subscriber = state.subscribers[room]
      else { return nil }
      if case .close = request {
        state.sessions[request.session] = nil
        if subscriber.remove(session.number) { state.subscribers[room] = nil }
      }
      return (session.number, subscriber)
    }
    // If it is unknown, the room has ended here, and its gateway has not been told yet.
    guard let (number, subscriber) = found else { return }
    let admission = registry.send(request.renumbered(number), to: room, from: subscriber)
    if admission == .full, case .operation = request {
      connection.send(.full(room: room, session: request.session, ordinal: ordinal))
    } else if admission == .undecodable {
      // At once, so that no later operation overtakes this one.
      disconnected(connection)
      connection.cut(.violation("a command for room \(room) cannot be decoded"))
    }
  }

  private func open(_ request: RoomRequest<AnyCommand>, _ room: RoomID, _ visitor: Visitor) {
    guard registry.serves(room) else {
      visitor.connection.send(.notOwner(room: room, owner(room)))
      return
    }
    let number = numbers.next()
    let subscriber = visitor.state.withLock { state -> RemoteSubscriber? in
      guard state.sessions[request.session] == nil else { return nil }
      var subscriber = state.subscribers[room]
      if subscriber?.add(number, as: request.session) != true {
        subscriber = RemoteSubscriber(room: room, connection: visitor.connection) { [weak visitor] ended, sessions in
          visitor?.state.withLock { state in
            // Their gateway closes them at the room's next owner, and not here.
            for session in sessions { state.sessions[session] = nil }
            if state.subscribers[room] === ended { state.subscribers[room] = nil }
          }
        }
        _ = subscriber?.add(number, as: request.session)
      }
      state.subscribers[room] = subscriber
      state.sessions[request.session] = (number, room)
      return subscriber
    }
    guard let subscriber else { return visitor.connection.cut(.violation("a session's number is used twice")) }
    _ = registry.send(request.renumbered(number), to: room, from: subscriber)
    // The room has ended meanwhile, and its successor must not keep a session without a listener.
    if subscriber.hasEnded || visitor.state.withLock({ $0.isDisconnected }) {
      _ = registry.send(.close(number), to: room, from: subscriber)
    }
  }

  package func ask(_ question: RoomQuestion<AnyCommand>, of room: RoomID, number: UInt64, on connection: any PeerLine) {
    guard registry.serves(room) else {
      connection.send(.reply(number: number, .notOwner(owner(room))))
      return
    }
    registry.ask(question, of: room) { reply in connection.send(.reply(number: number, .answer(reply))) }
  }

  package func read(_ room: RoomID, for reader: ParticipantID?, number: UInt64, on connection: any PeerLine) {
    guard registry.serves(room) else {
      connection.send(.reading(number: number, .notOwner(owner(room))))
      return
    }
    registry.read(room, for: reader) { reading in connection.send(.reading(number: number, .answer(reading))) }
  }
}

/// Sends a room's output over a connection, for all sessions of its gateway in the room.
private final class RemoteSubscriber: RoomSubscriber {
  private let room: RoomID
  private let connection: any PeerLine
  private let onEnd: @Sendable (RemoteSubscriber, [SessionNumber]) -> Void
  private let state = Mutex(State())

  private struct State {
    /// For each session here, its number on the connection.
    var sessions: [SessionNumber: SessionNumber] = [:]
    /// Nothing more is sent, because the gateway may already have the room from its next owner.
    var hasEnded = false
  }

  init(
    room: RoomID, connection: any PeerLine, onEnd: @escaping @Sendable (RemoteSubscriber, [SessionNumber]) -> Void
  ) {
    self.room = room
    self.connection = connection
    self.onEnd = onEnd
  }

  var keepsOperations: Bool { true }
  var hasEnded: Bool { state.withLock { $0.hasEnded } }

  /// - Returns: false if the room has ended for this subscriber.
  func add(_ session: SessionNumber, as number: SessionNumber) -> Bool {
    state.withLock { state in
      if !state.hasEnded { state.sessions[session] = number }
      return !state.hasEnded
    }
  }

  /// - Returns: whether no session is left.
  func remove(_ session: SessionNumber) -> Bool {
    state.withLock { state in
      state.sessions[session] = nil
      return state.sessions.isEmpty
    }
  }

  func deliver(_ output: RoomOutput) {
    let isEnd = if case .ended? = output.items.last { true } else { false }
    let sessions = state.withLock { state -> [SessionNumber: SessionNumber]? in
      if state.hasEnded { return nil }
      state.hasEnded = isEnd
      return state.sessions
    }
    guard let sessions else { return }
    if isEnd { onEnd(self, Array(sessions.values)) }
    for part in output.parts({ sessions[$0] }) { connection.send(.output(room: room, part)) }
  }
}
