import CoreMetrics
package import RoomCore
package import Rooms
import Synchronization

/// The link to rooms that move between nodes.
///
/// For each room with sessions of this gateway there is a route, with a connection to the room's present owner. When
/// the owner is lost, the route looks for the next one and tells the sessions to open again there. Output of earlier
/// owners is dropped: an old owner may not know yet that it was deposed. What a session sends before it has opened
/// again is also dropped, because the session keeps its operations until they are settled and sends them again.
///
/// So the link only knows where each room is. What a client has seen and what has no answer, its session knows.
///
/// Positions are valid within one history of the store. If sessions have got positions of one, and the next owner's store
/// has another, they are closed and their clients reconnect for the full state.
package final class ClusterLink: RoomLink {
  fileprivate final class Route: Sendable {
    struct State {
      /// The room's sessions, and whether each has opened at the present owner.
      var sessions: [SessionNumber: Bool] = [:]
      var owner: OwnerConnection?
      /// The history of the last owner that has sent a session the room's state.
      var history: String?
      /// Lookups since a session was last connected.
      var attempts = 0
      /// Whether a lookup is scheduled. Then there is no owner. Only the scheduler's jobs reset it, one at a time.
      var isLooking = false
      /// Counts the searches for an owner, so that a lookup that is left from an earlier one does not join the next.
      var search = 0

      /// - Returns: the sessions that were open there.
      mutating func loseOwner() -> [SessionNumber] {
        let open = sessions.filter(\.value).map(\.key)
        owner = nil
        for session in open { sessions[session] = false }
        return open
      }
    }

    let room: RoomID
    let subscriber: any RoomSubscriber
    let state = Mutex(State())
    /// The number of the owner whose output is passed on. Locked while output is passed on, so that no output of an
    /// earlier owner arrives after the sessions were told of the next one. A subscriber that is called under this lock
    /// may send, but must not look for an owner synchronously.
    let heardOwner = Mutex(0)

    init(room: RoomID, subscriber: any RoomSubscriber) {
      self.room = room
      self.subscriber = subscriber
    }
  }

  private let routing: any RoomRouting
  let scheduler: any LinkScheduler
  private let settings: LinkSettings
  private let metrics = LinkMetrics()
  private let routes = RoomTable<Route>()

  package init(
    routing: any RoomRouting, scheduler: any LinkScheduler, settings: LinkSettings = LinkSettings()
  ) {
    self.routing = routing
    self.scheduler = scheduler
    self.settings = settings
  }

  package var movesRooms: Bool { true }

  // MARK: - From sessions to rooms

  package func open(_ opening: SessionOpening, in room: RoomID, from subscriber: any RoomSubscriber) -> Int? {
    let route = route(to: room, for: subscriber, opening: opening.session)
    let owner = route.state.withLock { state -> OwnerConnection? in
      if state.owner != nil { state.sessions[opening.session] = true }
      return state.owner
    }
    guard let owner else {
      findOwnerSoon(route)
      return nil
    }
    _ = owner.send(.open(opening.valid(in: owner.history)))
    return owner.number
  }

  package func send(
    _ request: RoomRequest<AnyCommand>, to room: RoomID, from subscriber: any RoomSubscriber
  ) -> Admission {
    switch request {
    case .open(let opening):
      _ = open(opening, in: room, from: subscriber)
      return .taken
    case .close(let session): return close(session, in: room)?.send(request) ?? .taken
    case .operation(_, let session, _), .relay(_, _, let session), .resync(let session):
      let owner = routes[room]?.state.withLock { $0.sessions[session] == true ? $0.owner : nil }
      return owner?.send(request) ?? .taken
    }
  }

  /// - Returns: the owner at which the session was open.
  private func close(_ session: SessionNumber, in room: RoomID) -> OwnerConnection? {
    routes.update(room) { entry in
      guard let route = entry else { return nil }
      return route.state.withLock { state in
        let wasOpen = state.sessions.removeValue(forKey: session) ?? false
        if state.sessions.isEmpty { entry = nil }
        return wasOpen ? state.owner : nil
      }
    }
  }

  /// The room's route, with the session added.
  private func route(to room: RoomID, for subscriber: any RoomSubscriber, opening session: SessionNumber) -> Route {
    routes.update(room) { entry in
      let route: Route
      if let known = entry, known.subscriber === subscriber {
        route = known
      } else {
        route = Route(room: room, subscriber: subscriber)
        entry = route
      }
      route.state.withLock { $0.sessions[session] = $0.sessions[session] ?? false }
      return route
    }
  }

  // MARK: - From rooms to sessions

  /// Passes on an owner's output, if it is the present owner.
  fileprivate func deliver(_ output: RoomOutput, from owner: OwnerConnection) {
    guard let route = owner.route else { return }
    var items = output.items[...]
    var ending: RoomEnding?
    if case .ended(let reason)? = items.last {
      ending = reason
      items.removeLast()
    }
    if !items.isEmpty {
      route.heardOwner.withLock { number in
        guard number == owner.number else { return }
        if items.contains(where: { $0.opensSession }) {
          route.state.withLock { state in
            state.history = owner.history ?? state.history
            if ending == nil { state.attempts = 0 }
          }
        }
        route.subscriber.deliver(RoomOutput(epoch: output.epoch, items: Array(items), owner: number))
      }
    }
    guard let ending, route.state.withLock({ $0.owner === owner }) else { return }
    switch ending {
    case .crowded: scheduler.run(after: .zero) { self.giveUp(route, .crowded) }
    case .moved:
      routing.reportWrongOwner(of: route.room)
      lose(owner)
    // This is the right node, but it cannot serve the room now.
    case .unavailable: lose(owner)
    }
  }

  /// The node does not serve the room, or cannot be reached.
  private func lose(_ owner: OwnerConnection) {
    guard let route = owner.route else { return }
    let isPresent = route.state.withLock { state in
      guard state.owner === owner else { return false }
      _ = state.loseOwner()
      return true
    }
    guard isPresent else { return }
    metrics.losses.increment()
    findOwnerSoon(route)
  }

  /// A node cannot be reached any more.
  package func lost(_ node: any RoomNode) {
    let owners = routes.values().compactMap { route in route.state.withLock { $0.owner } }.filter { $0.node === node }
    for owner in owners { lose(owner) }
  }

  /// The owners of these slots have changed. Routes that look for an owner retry at once, and those to another node
  /// switch to the present owner. The old owner would report the move itself, but it may be cut off or wait for an
  /// unreachable store.
  package func ownersChanged(in slots: some Sequence<Slot> = Slot.all) {
    for route in routes.values(in: slots) {
      let (isLooking, owner) = route.state.withLock { ($0.isLooking, $0.owner) }
      if isLooking {
        scheduler.run(after: .zero) { self.findOwner(route, in: nil) }
      } else if let owner, let node = routing.node(for: route.room), node !== owner.node {
        lose(owner)
      }
    }
  }

  // MARK: - Finding owners

  private func findOwnerSoon(_ route: Route) {
    let next = route.state.withLock { state -> (delay: Duration, search: Int)? in
      guard state.owner == nil, !state.isLooking else { return nil }
      state.isLooking = true
      state.search += 1
      return (settings.delay(before: state.attempts), state.search)
    }
    if let next { scheduler.run(after: next.delay) { self.findOwner(route, in: next.search) } }
  }

  /// - Parameter search: nil for an extra lookup, beside the one that is scheduled.
  private func findOwner(_ route: Route, in search: Int?) {
    guard routes[route.room] === route else { return }
    let node = routing.node(for: route.room)
    if node == nil, search == nil { return }
    let attempts = route.state.withLock { state -> Int? in
      guard state.isLooking, search == nil || search == state.search else { return nil }
      if node == nil { state.attempts += 1 }
      return state.attempts
    }
    guard let attempts else { return }
    if attempts > settings.maxAttempts { return giveUp(route, .unavailable) }
    guard let node else {
      scheduler.run(after: settings.delay(before: attempts)) { self.findOwner(route, in: search) }
      return
    }
    // The next owner's output waits until all sessions have been told: a session that is still at the last owner must
    // not see a change of the next one before.
    route.heardOwner.withLock { number in
      let owner = OwnerConnection(number: number + 1, to: node, on: route, of: self)
      let news = route.state.withLock { state -> RoomOutput.Item in
        state.isLooking = false
        if let known = state.history, let next = owner.history, known != next {
          state.history = nil
          state.attempts = 0
          return .ended(.moved)
        }
        state.owner = owner
        state.attempts += 1
        return .rehoming(owner.number)
      }
      if case .rehoming = news { metrics.moves.increment() }
      number = owner.number
      route.subscriber.deliver(RoomOutput(epoch: .zero, items: [news]))
    }
  }

  private func giveUp(_ route: Route, _ ending: RoomEnding) {
    metrics.failures.increment()
    let (owner, sessions) = route.state.withLock { state in
      let owner = state.owner
      state.isLooking = false
      state.attempts = 0
      return (owner, state.loseOwner())
    }
    // Their gateway closes them itself, and finds no owner here to tell.
    for session in sessions { _ = owner?.send(.close(session)) }
    route.heardOwner.withLock { number in
      number += 1
      route.subscriber.deliver(RoomOutput(epoch: .zero, items: [.ended(ending)]))
    }
  }

  // MARK: - Asking once

  package func read(_ room: RoomID, for reader: ParticipantID?) async -> RoomReading {
    await atOwner(of: room, attempts: settings.readAttempts) { await $0.read(room, for: reader) } ?? .unavailable
  }

  package func ask(_ question: RoomQuestion<AnyCommand>, of room: RoomID) async -> RoomReply<AnyState> {
    let reply = await atOwner(of: room, attempts: settings.askAttempts) { node in
      let reply = await node.ask(question, of: room)
      if case .unavailable? = reply { return nil as RoomReply<AnyState>? }
      return reply
    }
    return reply ?? .unavailable
  }

  /// - Parameter body: returns nil if the node does not serve the room.
  private func atOwner<Answer>(
    of room: RoomID, attempts: Int, _ body: (any RoomNode) async -> Answer?
  ) async -> Answer? {
    for attempt in 0..<attempts {
      if let node = routing.node(for: room) {
        if let answer = await body(node) { return answer }
        routing.reportWrongOwner(of: room)
      }
      await withUnsafeContinuation { continuation in
        scheduler.run(after: settings.delay(before: attempt + 1)) { continuation.resume() }
      }
    }
    return nil
  }

  package func canOpen(_ room: RoomID) -> Bool { routing.node(for: room)?.canOpen(room) ?? true }

  /// The number of rooms with sessions of this gateway.
  package var routeCount: Int { routes.count }
}

/// A route's connection to one of the room's owners.
private final class OwnerConnection: RoomSubscriber {
  /// The owner's number, as the route counts them.
  let number: Int
  let node: any RoomNode
  let history: String?
  private let link: ClusterLink
  private let room: RoomID
  private let weakRoute: Weak<ClusterLink.Route>

  init(number: Int, to node: any RoomNode, on route: ClusterLink.Route, of link: ClusterLink) {
    self.number = number
    self.node = node
    history = node.history
    self.link = link
    room = route.room
    weakRoute = Weak(route)
  }

  var route: ClusterLink.Route? { weakRoute.value }
  var keepsOperations: Bool { true }

  func send(_ request: RoomRequest<AnyCommand>) -> Admission { node.send(request, to: room, from: self) }
  func deliver(_ output: RoomOutput) { link.deliver(output, from: self) }
}

/// A weak reference: the route owns the connection, and a room may keep a subscriber for long after the route is gone.
private final class Weak<Value: AnyObject & Sendable>: Sendable {
  private let reference: Mutex<Reference>

  private struct Reference: ~Copyable {
    weak var value: Value?
  }

  init(_ value: Value) { reference = Mutex(Reference(value: value)) }

  var value: Value? { reference.withLock { $0.value } }
}
