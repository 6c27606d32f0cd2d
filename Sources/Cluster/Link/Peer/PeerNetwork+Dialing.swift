import CoreMetrics
import Foundation
import Logging
package import Membership
import NIOCore
import NIOPosix
import Outgoing
package import RoomCore
import Synchronization

extension PeerNetwork {
  /// The state of an address to which a connection is kept.
  struct Dial {
    enum Status {
      case waiting(Scheduled<Void>)
      case resolving
      /// Waits because of `PeerSettings.maxDialing`.
      case queued([SocketAddress])
      case dialing(since: NIODeadline)
      case connected(PeerConnection)
      /// The process at this address is connected through another one.
      case duplicate(of: NodeID)
    }

    let number: UInt64
    var failures = 0
    var status = Status.resolving

    func cancel() {
      if case .waiting(let attempt) = status { attempt.cancel() }
    }
  }

  /// Keeps a connection to this address from now on.
  ///
  /// - Throws: if the address is on another machine and connections are not authenticated, or if the network is closed.
  package func connect(to address: PeerAddress) throws(PeerNetworkError) {
    guard credentials.protect || address.isLoopback else { throw .unprotected(address) }
    let (isClosed, new) = state.withLock { state -> (Bool, DialNumber?) in
      guard !state.isClosed else { return (true, nil) }
      guard state.dials[address] == nil else { return (false, nil) }
      state.lastDial += 1
      state.dials[address] = Dial(number: state.lastDial)
      return (false, DialNumber(address: address, number: state.lastDial))
    }
    if isClosed { throw .closed }
    if let new { dial(new) }
  }

  /// Closes the connection to an address with a goodbye, and does not reconnect.
  package func disconnect(from address: PeerAddress, reason: String) {
    let (dial, handshakes) = state.withLock { state in
      (state.dials.removeValue(forKey: address), state.unfinished.values.filter { $0.address == address })
    }
    for handshake in handshakes { handshake.channel.close(promise: nil) }
    guard let dial else { return }
    dial.cancel()
    if case .connected(let connection) = dial.status { connection.close(reason: reason) }
  }

  /// The connection to the process at this address, if there is one.
  package func connection(to address: PeerAddress) -> PeerConnection? {
    state.withLock { state in
      switch state.dials[address]?.status {
      case .connected(let connection): connection
      case .duplicate(let node): state.outgoing(to: node)
      case .waiting, .resolving, .queued, .dialing, nil: nil
      }
    }
  }

  /// The connection that this process has dialed to the node.
  package func connection(to node: NodeID) -> PeerConnection? { state.withLock { $0.outgoing(to: node) } }

  // MARK: - Attempts

  func dial(_ dial: DialNumber) {
    let isWanted = state.withLock { state in
      guard state.dials[dial.address]?.number == dial.number else { return false }
      state.dials[dial.address]?.status = .resolving
      return true
    }
    guard isWanted else { return }
    let address = dial.address
    guard credentials.protect || address.isLoopback else {
      return resolved(dial, to: .failure(.unreachable("nothing protects a connection to \(address)")))
    }
    guard let literal = try? SocketAddress(ipAddress: address.host, port: address.port) else { return resolve(dial) }
    resolved(dial, to: .success([literal]))
  }

  /// The process at this address has dialed this one. So it runs, and a backoff or a lookup from before is outdated.
  func dialAtOnce(_ address: PeerAddress) {
    let renewed = state.withLock { state -> DialNumber? in
      switch state.dials[address]?.status {
      case .waiting(let attempt): attempt.cancel()
      case .resolving: break
      case .queued, .dialing, .connected, .duplicate, nil: return nil
      }
      state.lastDial += 1
      state.dials[address] = Dial(number: state.lastDial)
      return DialNumber(address: address, number: state.lastDial)
    }
    if let renewed { dial(renewed) }
  }

  /// Each lookup has its own thread, because one that hangs cannot be cancelled. Only the system's timeouts apply, so a
  /// slow DNS server still works.
  private func resolve(_ dial: DialNumber) {
    let address = dial.address
    let mayStart = state.withLock { state in
      guard state.lookups[address, default: 0] < settings.maxLookupsPerAddress else { return false }
      state.lookups[address, default: 0] += 1
      return true
    }
    guard mayStart else { return resolved(dial, to: .failure(.unreachable("its DNS lookups have not finished"))) }
    Thread.detachNewThread { [self] in
      let result = Result { try lookUp(address.host, address.port) }
      state.withLock { $0.lookups[address] = $0.lookups[address].flatMap { $0 > 1 ? $0 - 1 : nil } }
      resolved(dial, to: result.mapError { .unreachable("\($0)") })
    }
  }

  private func resolved(_ dial: DialNumber, to result: Result<[SocketAddress], PeerDialFailure>) {
    // Under the lock, because the loops may end once the network is closed.
    state.withLock { state in
      guard let entry = state.dials[dial.address], entry.number == dial.number, case .resolving = entry.status else {
        return
      }
      switch result {
      case .success(let addresses):
        state.dials[dial.address]?.status = .queued(addresses)
        group.any().execute { self.startQueuedDials() }
      case .failure(let failure): group.any().execute { self.dialFailed(failure, dial) }
      }
    }
  }

  func startQueuedDials() {
    let started = state.withLock { state in
      let (started, left) = state.takeQueuedDials(settings, now: .now())
      metrics.queuedDials.set(left)
      return started
    }
    for (dial, addresses) in started {
      let loop = group.next()
      loop.scheduleTask(in: settings.dialingWindow) { self.startQueuedDials() }
      ClientBootstrap(group: loop)
        .resolver(ResolvedAddresses(addresses, on: loop))
        .connectTimeout(settings.connectTimeout)
        .channelOption(.tcpOption(.tcp_nodelay), value: 1)
        .channelInitializer { self.configure($0, dial: dial) }
        .connect(host: dial.address.host, port: dial.address.port)
        .whenFailure { self.dialFailed(Self.failure(of: $0), dial) }
    }
  }

  /// Whether to keep this connection now that the peer has named itself. One connection per process is enough, even if
  /// it has two addresses.
  func wants(_ peer: PeerHello, _ dial: DialNumber) -> Bool {
    state.withLock { state in
      guard state.dials[dial.address]?.number == dial.number else { return false }
      guard state.outgoing(to: peer.node) != nil else { return true }
      state.dials[dial.address]?.status = .duplicate(of: peer.node)
      return false
    }
  }

  func dialFailed(_ failure: PeerDialFailure, _ dial: DialNumber) {
    defer { startQueuedDials() }
    let failures = state.withLock { $0.dials[dial.address]?.failures ?? 0 } + 1
    var (level, reason, isHopeless) = (Logger.Level.debug, "\(failure)", false)
    switch failure {
    case .duplicate, .stopped: return
    // `--join` may have this process's own name, as in pods. A name may lead elsewhere later, so it is tried again.
    case _ where failure.isOwnProcess && (try? SocketAddress(ipAddress: dial.address.host, port: 0)) == nil:
      retry(dial, isHopeless: true)
      return
    case .handshake(let refusal): (level, reason, isHopeless) = (.warning, "\(refusal)", true)
    case .tls(let refusal): (level, reason, isHopeless) = (.warning, refusal, true)
    // A few are normal while a peer stops or is busy.
    case .tooSlow: if failures > 5 { (level, reason) = (.warning, "handshakes time out") }
    case .broken(let cause): if failures > 5 { (level, reason) = (.warning, "handshakes fail: \(cause)") }
    case .unreachable(let cause): if failures == 2 { (level, reason) = (.notice, cause) }
    case .refused: break
    }
    guard retry(dial, isHopeless: isHopeless) else { return }
    metrics.failedDials.increment()
    logger.log(level: level, "no connection to \(dial.address): \(reason)")
    delegate.dialFailed(to: dial.address, failure)
  }

  /// Dials again after a delay, if the address is still needed.
  ///
  /// - Parameter isHopeless: one side refused, which is unlikely to change soon.
  /// - Returns: false if the address is not needed, or is being dialed already.
  @discardableResult
  func retry(_ dial: DialNumber, isHopeless: Bool) -> Bool {
    state.withLock { state in
      guard var entry = state.dials[dial.address], entry.number == dial.number, !state.isClosed else { return false }
      switch entry.status {
      case .waiting, .queued, .duplicate: return false
      // Of two connections to a name's addresses, the second has failed.
      case .connected(let connection) where connection.isOpen: return false
      case .resolving, .dialing, .connected: break
      }
      entry.failures += 1
      let chance = Double.random(in: 0..<1, using: &state.random)
      let wait = settings.backoff(afterFailures: isHopeless ? .max : entry.failures, chance: chance)
      entry.status = .waiting(group.next().scheduleTask(in: wait) { self.dial(dial) })
      state.dials[dial.address] = entry
      return true
    }
  }

  private static func failure(of error: any Error) -> PeerDialFailure {
    func isRefusal(_ error: any Error) -> Bool { (error as? IOError)?.errnoCode == ECONNREFUSED }
    if isRefusal(error) { return .refused }
    if let error = error as? NIOConnectionError, !error.connectionErrors.isEmpty,
      error.connectionErrors.allSatisfy({ isRefusal($0.error) })
    {
      return .refused
    }
    return .unreachable("\(error)")
  }
}

extension PeerDialFailure {
  var isOwnProcess: Bool {
    switch self {
    case .handshake(.refusedByUs(let refusal)), .handshake(.refusedByPeer(let refusal)): refusal.code == .itself
    default: false
    }
  }
}

extension PeerNetwork.State {
  /// Marks as many as may start now. Addresses that have failed least come first, so dead ones do not delay the others.
  fileprivate mutating func takeQueuedDials(
    _ settings: PeerSettings, now: NIODeadline
  ) -> (started: [(PeerNetwork.DialNumber, [SocketAddress])], left: Int) {
    var free = settings.maxDialing
    var queued: [(dial: PeerNetwork.DialNumber, addresses: [SocketAddress], failures: Int)] = []
    for (address, dial) in dials {
      if case .dialing(let since) = dial.status, now < since + settings.dialingWindow { free -= 1 }
      if case .queued(let addresses) = dial.status {
        queued.append((.init(address: address, number: dial.number), addresses, dial.failures))
      }
    }
    let started = queued.sorted { $0.failures < $1.failures }.prefix(max(0, free))
    for next in started { dials[next.dial.address]?.status = .dialing(since: now) }
    return (started.map { ($0.dial, $0.addresses) }, queued.count - started.count)
  }

  func outgoing(to node: NodeID) -> PeerConnection? {
    for dial in dials.values {
      if case .connected(let connection) = dial.status, connection.peer.node == node, connection.isOpen {
        return connection
      }
    }
    return nil
  }

  /// - Returns: false if the connection is not needed.
  mutating func connect(_ dial: PeerNetwork.DialNumber, _ connection: PeerConnection) -> Bool {
    guard var entry = dials[dial.address], entry.number == dial.number else { return false }
    switch entry.status {
    case .connected, .duplicate: return false
    case .resolving, .queued, .dialing: break
    case .waiting(let attempt): attempt.cancel()
    }
    entry.status = .connected(connection)
    entry.failures = 0
    dials[dial.address] = entry
    return true
  }

  /// The other addresses of this process, which can be dialed now that its connection has ended.
  func takeDuplicates(of node: NodeID) -> [PeerNetwork.DialNumber] {
    dials.compactMap { address, dial in
      guard case .duplicate(node) = dial.status else { return nil }
      return PeerNetwork.DialNumber(address: address, number: dial.number)
    }
  }
}
