import CoreMetrics
import Foundation
package import Logging
package import Membership
package import NIOCore
import NIOPosix
import NIOSSL
package import Outgoing
import RoomCore
import Synchronization

/// All connections of this process to its peers. Accepts connections, and keeps one to each required address by
/// reconnecting.
///
/// The delegate is retained until the network is closed.
package final class PeerNetwork: Sendable {
  /// Identifies one call of `connect`, until `disconnect` or `dialAtOnce`.
  struct DialNumber: Hashable, Sendable {
    let address: PeerAddress
    let number: UInt64
  }

  let settings: PeerSettings
  let metrics = PeerMetrics()
  let delegate: any PeerDelegate
  let group: any EventLoopGroup
  let credentials: PeerCredentials
  let lookUp: OutgoingClient.LookUp
  let logger: Logger
  let state: Mutex<State>

  struct State {
    /// The hello without a nonce.
    var identity: PeerHello
    var random: Chance
    var listener: (any Channel)?
    var isClosed = false
    /// Accepted connections during their handshake.
    var pending = 0
    /// All channels that have not finished their handshake, with the address if this side has dialed.
    var unfinished: [ObjectIdentifier: (channel: any Channel, address: PeerAddress?)] = [:]
    var connections: [ObjectIdentifier: PeerConnection] = [:]
    /// The latest connection that each process has dialed.
    var incoming: [NodeID: PeerConnection] = [:]
    var dials: [PeerAddress: Dial] = [:]
    var lastDial: UInt64 = 0
    /// The number of DNS lookups that are under way.
    var lookups: [PeerAddress: Int] = [:]

    mutating func nonce() -> [UInt8] {
      (0..<PeerLimits.nonceBytes).map { _ in UInt8.random(in: 0...255, using: &random) }
    }
  }

  /// - Parameter random: for nonces and for delays between attempts. Must not be predictable.
  package init(
    _ identity: PeerHello, credentials: PeerCredentials, settings: PeerSettings = PeerSettings(),
    group: any EventLoopGroup, random: any RandomNumberGenerator & Sendable, delegate: any PeerDelegate,
    logger: Logger, lookUp: @escaping OutgoingClient.LookUp = { try HostLookup.addresses(of: $0, port: $1) }
  ) {
    self.lookUp = lookUp
    self.settings = settings
    self.credentials = credentials
    self.group = group
    self.delegate = delegate
    self.logger = logger
    state = Mutex(State(identity: identity, random: Chance(generator: random)))
    noteCertificate()
  }

  /// Uses the files of certificate and secrets for new connections if they have changed and are valid. Open connections
  /// stay. Blocks.
  package func reloadCredentials() {
    switch credentials.reloadSecrets() {
    case .unchanged: break
    case .replaced: logger.notice("new secrets are in use for peers")
    case .refused(let reason): logger.warning("the secrets for peers were not replaced: \(reason)")
    }
    let previous = credentials.now.tls
    switch credentials.reloadCertificate() {
    case .unchanged: break
    case .replaced:
      metrics.reloads.increment()
      logger.notice("a new certificate is in use for peers")
      noteCertificate()
      if let previous, let reason = credentials.now.tls?.handshakeFailure(with: previous) {
        logger.warning("peers that still have the previous certificate files cannot connect: \(reason)")
      }
    case .refused(let reason):
      metrics.failedReloads.increment()
      logger.warning("the certificate for peers was not replaced: \(reason)")
    }
  }

  private func noteCertificate() {
    guard let tls = credentials.now.tls else { return }
    metrics.certificateExpires(at: tls.expirySeconds)
    logger.info(
      "the certificate chain for peers expires at \(Date(timeIntervalSince1970: tls.expirySeconds).formatted(.iso8601))"
    )
    if case .failure(let error) = tls.verifier {
      logger.warning(
        "the authorities for peers must have different subjects, because a certificate fails strict parsing: \(error)")
    }
    if let defect = credentials.certificateDefect { logger.warning("peers may not be able to connect: \(defect)") }
  }

  /// How this process introduces itself. Its address is known when it listens.
  package var identity: PeerHello { state.withLock { $0.identity } }

  // MARK: - Connections

  /// All authenticated connections.
  package var connections: [PeerConnection] { state.withLock { Array($0.connections.values) } }

  /// Accepts connections from now on.
  ///
  /// - Parameter address: with port 0 the system chooses one.
  /// - Returns: the address that it listens on. Peers are told this one if the identity has none.
  @discardableResult
  package func listen(on address: PeerAddress) async throws -> PeerAddress {
    guard credentials.protect || address.isLoopback else { throw PeerNetworkError.unprotected(address) }
    let local = try await SocketAddress.resolving(address.host, port: address.port)
    let listener = try await ServerBootstrap(group: group)
      .serverChannelOption(.backlog, value: 256)
      .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
      .childChannelOption(.tcpOption(.tcp_nodelay), value: 1)
      .childChannelInitializer { self.accept($0) }
      .bind(to: local).get()
    let bound = PeerAddress(host: address.host, port: listener.localAddress?.port ?? address.port)
    let isClosed = state.withLock { state in
      if state.isClosed || state.listener != nil { return true }
      state.listener = listener
      if state.identity.address.isEmpty { state.identity.address = bound.description }
      return false
    }
    if isClosed {
      try await listener.close().get()
      throw PeerNetworkError.closed
    }
    return bound
  }

  /// Changes what peers are told of this process. Those that have dialed are disconnected, and learn it when they
  /// reconnect.
  package func replaceFeatures(_ features: [String], reason: String) {
    let outdated = state.withLock { state in
      state.identity.features = features
      return state.connections.values.filter { $0.direction == .incoming }
    }
    for connection in outdated { connection.close(reason: reason) }
  }

  /// Says goodbye to all peers, and returns when all connections have closed.
  package func close(reason: String) async {
    let (listener, unfinished, connections) = state.withLock { state in
      state.isClosed = true
      for dial in state.dials.values { dial.cancel() }
      state.dials = [:]
      return (state.listener, state.unfinished.values.map(\.channel), Array(state.connections.values))
    }
    var ends = connections.map(\.closeFuture) + unfinished.map(\.closeFuture)
    if let listener {
      ends.append(listener.closeFuture)
      listener.close(promise: nil)
    }
    for channel in unfinished { channel.close(promise: nil) }
    for connection in connections { connection.close(reason: reason) }
    let allEnded = EventLoopFuture.andAllComplete(ends, on: group.any())
    // This future never fails.
    try? await allEnded.get()
  }

  // MARK: - Channels

  private func accept(_ channel: any Channel) -> EventLoopFuture<Void> {
    let isWelcome = state.withLock { state in
      guard !state.isClosed, state.pending < settings.maxPending else { return false }
      state.pending += 1
      return true
    }
    guard isWelcome else {
      metrics.refusedConnections.increment()
      return channel.close()
    }
    return configure(channel, dial: nil).flatMapErrorThrowing { error in
      self.state.withLock { $0.pending -= 1 }
      throw error
    }
  }

  func configure(_ channel: any Channel, dial: DialNumber?) -> EventLoopFuture<Void> {
    channel.eventLoop.makeCompletedFuture {
      let credentials = credentials.now
      let hello = state.withLock { state in
        var hello = state.identity
        hello.nonce = state.nonce()
        return hello
      }
      let pipeline = channel.pipeline.syncOperations
      if let tls = credentials.tls { try pipeline.addHandler(tls.makeHandler(isDialer: dial != nil)) }
      let handshake = PeerHandshake(dial == nil ? .acceptor : .dialer, own: hello, secrets: credentials.secrets)
      try pipeline.addHandler(PeerChannelHandler(self, handshake, dial: dial))
      track(channel, dial: dial)
    }
  }

  private func track(_ channel: any Channel, dial: DialNumber?) {
    let key = ObjectIdentifier(channel)
    let isClosed = state.withLock { state in
      state.unfinished[key] = (channel, dial?.address)
      return state.isClosed || dial.map { state.dials[$0.address]?.number != $0.number } == true
    }
    channel.closeFuture.whenComplete { _ in
      self.state.withLock { state in
        if state.unfinished[key]?.channel === channel { state.unfinished[key] = nil }
      }
    }
    if isClosed { channel.close(promise: nil) }
  }

  // MARK: - What a channel's handler tells

  func direction(of dial: DialNumber?) -> PeerConnection.Direction {
    dial.map { .outgoing(to: $0.address) } ?? .incoming
  }

  /// - Parameter features: what the peer was told.
  /// - Returns: false if the connection is not needed.
  func established(
    _ connection: PeerConnection, on channel: any Channel, dial: DialNumber?, said features: [String]
  ) -> Bool {
    let (isWanted, replaced, count) = state.withLock { state -> (Bool, PeerConnection?, Int) in
      guard !state.isClosed, features == state.identity.features else { return (false, nil, 0) }
      if let dial {
        guard state.connect(dial, connection) else { return (false, nil, 0) }
      }
      state.unfinished[ObjectIdentifier(channel)] = nil
      state.connections[ObjectIdentifier(connection)] = connection
      var replaced: PeerConnection?
      if dial == nil {
        state.pending -= 1
        replaced = state.incoming.updateValue(connection, forKey: connection.peer.node)
      }
      return (true, replaced, state.connections.count)
    }
    guard isWanted else { return false }
    // The peer has lost this connection, and this side has not noticed yet.
    replaced?.cut(.replaced)
    metrics.connections.set(count)
    logger.info("connected to \(connection.peer.name)", metadata: ["peer": "\(connection.peer.node)"])
    if dial != nil {
      startQueuedDials()
    } else if let address = PeerAddress(connection.peer.address) {
      dialAtOnce(address)
    }
    return true
  }

  func ended(_ connection: PeerConnection, dial: DialNumber?) {
    let (count, waiting) = state.withLock { state in
      state.connections[ObjectIdentifier(connection)] = nil
      let node = connection.peer.node
      if state.incoming[node] === connection { state.incoming[node] = nil }
      return (state.connections.count, dial == nil ? [] : state.takeDuplicates(of: node))
    }
    metrics.connections.set(count)
    let reason = connection.ending
    logger.info(
      "the connection to \(connection.peer.name) has ended: \(reason)", metadata: ["peer": "\(connection.peer.node)"])
    delegate.disconnected(connection, reason)
    if let dial { retry(dial, isHopeless: false) }
    for duplicate in waiting { self.dial(duplicate) }
  }

  func handshakeFailed(_ failure: PeerDialFailure, dial: DialNumber?) {
    if let dial { return dialFailed(failure, dial) }
    state.withLock { $0.pending -= 1 }
    if case .tls(let reason) = failure { return logger.warning("a peer's connection has failed: \(reason)") }
    // The dialing side knows whether that is a mistake.
    if !failure.isOwnProcess { logger.notice("a peer's connection has failed: \(failure)") }
  }
}

/// A type-erased random number generator.
struct Chance: RandomNumberGenerator, Sendable {
  var generator: any RandomNumberGenerator & Sendable

  mutating func next() -> UInt64 { generator.next() }
}
