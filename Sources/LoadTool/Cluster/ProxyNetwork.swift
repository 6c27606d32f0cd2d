import NIOCore
import NIOPosix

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
