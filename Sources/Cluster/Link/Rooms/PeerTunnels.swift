import CoreMetrics
import Logging
import RoomCore
import Synchronization

/// Reaches the rooms of a node through another node, while there is no connection to it.
///
///     origin ── dialed connection ──> relay ── dialed connection ──> target
///
/// Nobody must tell a broken path from a failover: a dead node accepts no tunnel, so its sessions wait for the next owner.
/// Both ends treat a tunnel like a connection. The relay only passes its frames on, and never into another tunnel. It ends
/// with either of its connections, or when the origin has dialed the target again.
final class PeerTunnels: Sendable {
  private enum Role {
    /// At the origin, with the relays to try next.
    case opening(target: NodeID, fallbacks: ArraySlice<any PeerLine>)
    /// At the target, until the origin uses it.
    case accepted(TunnelLine)
    case endpoint(TunnelLine)
    case relay(to: TunnelHop)
  }

  private struct State {
    var roles: [ObjectIdentifier: [UInt64: Role]] = [:]
    var lastNumber: UInt64 = 0

    subscript(hop: TunnelHop) -> Role? {
      get { roles[ObjectIdentifier(hop.connection)]?[hop.number] }
      set {
        let key = ObjectIdentifier(hop.connection)
        roles[key, default: [:]][hop.number] = newValue
        if roles[key]?.isEmpty == true { roles[key] = nil }
      }
    }

    mutating func add(_ role: Role, on connection: any PeerLine) -> TunnelHop {
      lastNumber += 1
      let hop = TunnelHop(connection: connection, number: lastNumber)
      self[hop] = role
      return hop
    }

    func isOpening(to node: NodeID) -> Bool {
      roles.values.flatMap(\.values).contains { if case .opening(node, _) = $0 { true } else { false } }
    }
  }

  /// For one target in one tick, one after another.
  static let maxAttempts = 4
  /// A peer needs at most one for each member.
  private static let maxTunnelsPerConnection = 4096

  private let me: NodeID
  private let table: RoutingTable
  private let link: ClusterLink
  private let server: RoomServer?
  private let logger: Logger
  private let state = Mutex(State())
  private let count = Meter(label: "stonepot_peer_tunnels")

  init(me: NodeID, table: RoutingTable, link: ClusterLink, server: RoomServer?, logger: Logger) {
    (self.me, self.table, self.link, self.server, self.logger) = (me, table, link, server, logger)
  }

  func hasTunnels(on connection: any PeerLine) -> Bool {
    state.withLock { $0.roles[ObjectIdentifier(connection)] != nil }
  }

  // MARK: - Opening

  /// Opens tunnels to the owners that were needed since the last tick, and are not connected.
  ///
  /// - Parameter isVerified: whether a node writes to this process's store.
  func tick(isVerified: (NodeID) -> Bool) {
    let lines = table.lines
    for line in lines where line is TunnelLine && !isVerified(line.peer.node) {
      line.cut(.closedByUs("the peer has another store"))
    }
    count.set(lines.count { $0 is TunnelLine })
    for target in table.takeMissedOwners() where isVerified(target) && !state.withLock({ $0.isOpening(to: target) }) {
      let relays = lines.filter { $0.carriesTunnels && $0.peer.node != target }
      open(to: target, through: shuffled(relays).prefix(Self.maxAttempts))
    }
  }

  /// In an order that differs between origins and between attempts.
  private func shuffled(_ relays: [any PeerLine]) -> [any PeerLine] {
    let seed = state.withLock { $0.lastNumber }
    func rank(_ relay: any PeerLine) -> UInt64 {
      var hasher = StableHasher(seed: seed)
      hasher.combine(me.name)
      hasher.combine(relay.peer.node.name)
      return hasher.finish()
    }
    return relays.sorted { rank($0) < rank($1) }
  }

  private func open(to target: NodeID, through relays: ArraySlice<any PeerLine>) {
    guard let relay = relays.first, table.line(to: target) == nil else { return }
    let hop = state.withLock { $0.add(.opening(target: target, fallbacks: relays.dropFirst()), on: relay) }
    send(.open(origin: me, target: target, history: StoreHistory.named(in: relay.peer.features)), on: hop)
  }

  /// At a relay or a target.
  private func receivedOpen(from origin: NodeID, to target: NodeID, history: String?, on hop: TunnelHop) {
    let isFull = state.withLock { $0.roles[ObjectIdentifier(hop.connection)]?.count == Self.maxTunnelsPerConnection }
    guard let server, hop.connection.direction == .incoming, !isFull else {
      hop.send(.close)
      return
    }
    if target == me {
      let line = TunnelLine(to: origin, over: hop, of: self)
      state.withLock { $0[hop] = .accepted(line) }
      server.connected(line)
      send(.accept, on: hop)
    } else if let next = table.line(to: target), next.carriesTunnels,
      StoreHistory.named(in: next.peer.features) == history
    {
      let onward = state.withLock { state in
        let onward = state.add(.relay(to: hop), on: next)
        state[hop] = .relay(to: onward)
        return onward
      }
      send(.open(origin: origin, target: target, history: history), on: onward)
    } else {
      hop.send(.close)
    }
  }

  private func accepted(by target: NodeID, on hop: TunnelHop) {
    let line = TunnelLine(to: target, over: hop, of: self)
    state.withLock { $0[hop] = .endpoint(line) }
    guard table.addIfAbsent(RemoteNode(line)) else { return line.cut(.replaced) }
    logger.warning("\(line.peer.name) is only reachable through \(hop.connection.peer.name). Check the network")
    link.ownersChanged()
  }

  // MARK: - Frames

  /// - Returns: the frame that has come out of a tunnel that ends here.
  func received(_ message: TunnelMessage, on hop: TunnelHop) -> (PeerFrame, TunnelLine)? {
    switch (message, state.withLock { $0[hop] }) {
    case (.open(let origin, let target, let history), nil):
      receivedOpen(from: origin, to: target, history: history, on: hop)
    // It has crossed this side's `close`.
    case (_, nil): break
    case (.close, _): end(hop, .closedByPeer)
    case (.accept, .opening(let target, _)?): accepted(by: target, on: hop)
    case (.accept, .relay(let next)?), (.data, .relay(let next)?): send(message, on: next)
    case (.data, .accepted(let line)?):
      // A direct connection may have ended it meanwhile.
      state.withLock { $0[hop] = $0[hop].map { _ in .endpoint(line) } }
      server?.cutOlder(than: line)
      return received(message, on: hop)
    case (.data(let bytes), .endpoint(let line)?): return line.read(bytes).map { ($0, line) }
    default: close(hop, .violation("a tunnel's message is out of order"))
    }
    return nil
  }

  /// The sender does not see a relay's backlog, and must not make it lose a connection that others use.
  private func send(_ message: TunnelMessage, on hop: TunnelHop) {
    if hop.connection.isOverloaded {
      close(hop, .overloaded)
    } else if hop.send(message) != .queued {
      close(hop, .failed("a frame cannot be sent"))
    }
  }

  // MARK: - Closing

  func close(_ hop: TunnelHop, _ reason: PeerDisconnection) {
    hop.send(.close)
    end(hop, reason)
  }

  func disconnected(_ connection: any PeerLine, _ reason: PeerDisconnection) {
    let numbers = state.withLock { $0.roles[ObjectIdentifier(connection)]?.keys.sorted() ?? [] }
    for number in numbers { end(TunnelHop(connection: connection, number: number), reason) }
  }

  private func end(_ hop: TunnelHop, _ reason: PeerDisconnection) {
    switch state.withLock({ $0[hop].take() }) {
    case nil: break
    case .opening(let target, let fallbacks)?: open(to: target, through: fallbacks)
    case .relay(let next)?: if state.withLock({ $0[next].take() }) != nil { next.send(.close) }
    case .accepted(let line)?, .endpoint(let line)?:
      logger.info("the tunnel to \(line.peer.name) has ended: \(reason)")
      server?.disconnected(line)
      guard let remote = table.remove(line) else { return }
      remote.lost()
      link.lost(remote)
    }
  }
}

extension PeerHello {
  /// The feature of processes that know the frame `tunnel`.
  package static let tunnels = "tunnels"
}

extension PeerLine {
  fileprivate var carriesTunnels: Bool { !(self is TunnelLine) && peer.features.contains(PeerHello.tunnels) }
}
