package import NIOCore
import NIOPosix

/// TCP proxies on the links of a cluster's processes, which cut and delay them without root.
package struct LinkProxies: Sendable {
  private let network: NIOLoopBoundBox<ProxyNetwork>

  package init() {
    let eventLoop = MultiThreadedEventLoopGroup.singleton.next()
    network = .makeBoxSendingValue(ProxyNetwork(on: eventLoop), eventLoop: eventLoop)
  }

  /// - Parameter address: where the process's peers connect, or where it connects to the store.
  package func listen(
    for link: NetworkLink, of name: String, at address: SocketAddress, target: SocketAddress
  ) async throws {
    try await onLoop { $0.listen(.init(link: .init(name: name, kind: link), address: address, target: target)) }.get()
  }

  package func cut(_ link: NetworkLink, of name: String) async throws {
    try await onLoop {
      $0.cuts.insert(.init(name: name, kind: link))
      $0.dropped[name] = 0
    }
  }

  package func mend(_ name: String) async throws {
    try await onLoop { network in
      network.cuts = network.cuts.filter { $0.name != name }
      for connection in network.connections.values { connection.advance() }
    }
  }

  package func delayStore(of name: String, seconds: Double) async throws {
    try await onLoop { $0.delays[.init(name: name, kind: .store)] = .ofSeconds(seconds) }
  }

  /// How many reads were held back since the process's last cut began.
  package func dropped(of name: String) async throws -> Int { try await onLoop { $0.dropped[name] ?? 0 } }

  /// The store's sessions whose process has closed them during a cut: how many there were, and how many are still open.
  func deadSessions() async throws -> (total: Int, open: Int) {
    try await onLoop { ($0.deadSessionCount, $0.connections.values.count(where: \.isDeadSession)) }
  }

  package func close() async throws { try await onLoop { $0.close() }.get() }

  private func onLoop<Value: Sendable>(_ body: @escaping @Sendable (ProxyNetwork) -> Value) async throws -> Value {
    try await network.eventLoop.submit { body(network.value) }.get()
  }
}

/// The listeners, connections and faults of `LinkProxies`. All calls must be on its event loop.
final class ProxyNetwork {
  struct Link: Hashable {
    let name: String
    let kind: NetworkLink
  }

  struct Route {
    let link: Link
    let address, target: SocketAddress
  }

  let eventLoop: any EventLoop
  var cuts: Set<Link> = []
  var delays: [Link: TimeAmount] = [:]
  var dropped: [String: Int] = [:]
  var deadSessionCount = 0
  var connections: [ObjectIdentifier: ProxyConnection] = [:]
  private var listeners: [Link: any Channel] = [:]
  private var isClosed = false

  init(on eventLoop: any EventLoop) { self.eventLoop = eventLoop }

  func listen(_ route: Route) -> EventLoopFuture<Void> {
    let bound = NIOLoopBound(self, eventLoop: eventLoop)
    return ServerBootstrap(group: eventLoop)
      .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
      .childChannelInitializer { channel in
        channel.eventLoop.makeCompletedFuture { try ProxyConnection(route, in: bound.value).accept(channel) }
      }
      .bind(to: route.address).assumeIsolated().map { listener in
        if self.isClosed { listener.close(promise: nil) } else { self.listeners[route.link] = listener }
      }.nonisolated()
  }

  /// Peers detect a dead process by its refused connections, so its proxy must refuse them, too, until it is back.
  func refuseIfDown(_ route: Route) -> EventLoopFuture<Void> {
    probe(route).assumeIsolated().recover { _ in
      guard let listener = self.listeners.removeValue(forKey: route.link) else { return }
      listener.close(promise: nil)
      self.listenWhenBack(route)
    }.nonisolated()
  }

  private func probe(_ route: Route) -> EventLoopFuture<Void> {
    ClientBootstrap(group: eventLoop).connect(to: route.target).map { $0.close(promise: nil) }
  }

  private func listenWhenBack(_ route: Route) {
    eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(20)) { [self] in
      guard !isClosed else { return }
      probe(route).assumeIsolated().flatMap { self.listen(route) }.whenFailure { _ in self.listenWhenBack(route) }
    }
  }

  func close() -> EventLoopFuture<Void> {
    isClosed = true
    let channels = Array(listeners.values) + connections.values.flatMap(\.channels)
    return .andAllComplete(channels.closeAll(), on: eventLoop)
  }
}
