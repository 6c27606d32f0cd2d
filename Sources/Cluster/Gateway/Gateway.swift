import CoreMetrics
import Foundation
import Hummingbird
package import Link
package import Logging
package import NIOCore
import NIOPosix
package import Rooms
import ServiceLifecycle
package import Store

/// The part of a node that clients talk to: HTTP and WebSocket on one port.
///
/// It reaches rooms only through its link. It runs until the task is cancelled or the service group shuts down
/// gracefully. Call `beginDraining` and `closeSessions` before that, so that clients are told to reconnect.
package struct Gateway: Sendable {
  private let hub: SessionHub
  private let settings: GatewaySettings
  private let logger: Logger
  private let group: any EventLoopGroup
  let routes: Routes

  /// - Parameters:
  ///   - group: the event loops of the connections.
  ///   - numbers: numbers the process's sessions.
  ///   - operationSeed: unique to this gateway and this start; the ids that it gives to operations are made from it.
  ///   - hindrance: why the process cannot serve now, for `/readyz`; nil if it can.
  ///   - cluster: nil if operators cannot ask this process.
  ///   - store: for operators who look at rooms; nil if this process has none.
  package init(
    settings: GatewaySettings, application: any GatewayApplication, link: any RoomLink, group: any EventLoopGroup,
    numbers: SessionNumbers = SessionNumbers(), operationSeed: String, time: any TimeSource,
    metrics: PrometheusRegistry, logger: Logger,
    hindrance: @escaping @Sendable () async -> String?, cluster: (any ClusterControl)? = nil,
    store: (any RoomStore & RecordStore)? = nil
  ) async throws {
    var loops: [LoopHandle] = []
    for loop in group.makeIterator() {
      loops.append(try await loop.submit { LoopHandle(onLoop: loop, settings: settings) }.get())
    }
    hub = SessionHub(
      loops: loops, link: link, settings: settings, time: time, numbers: numbers,
      operationSeed: operationSeed, metrics: GatewayMetrics(), logger: logger, application: application)
    routes = Routes(hub: hub, metrics: metrics, hindrance: hindrance, cluster: cluster, store: store)
    self.settings = settings
    self.logger = logger
    self.group = group
    if let certificate = settings.certificate { noteExpiry(of: certificate) }
    if let keys = settings.tokens?.keyFile { logger.notice("token keys in use: \(keys.value.summary)") }
  }

  /// Serves until the service group shuts down and all connections have closed, or until the task is cancelled.
  ///
  /// - Parameter onListening: called with the port when connections are accepted.
  package func run(onListening: @escaping @Sendable (Int) async -> Void) async throws {
    let connections = hub.connections
    let channel = GatewayChannel(
      http: HTTPService(routes.router().buildResponder(), application: hub.application, time: hub.time, logger: logger),
      hub: hub, logger: logger)
    let bootstrap = ServerBootstrap(group: group)
      .serverChannelOption(.backlog, value: 4096)
      // Connections accepted in one tick. With NIO's four, a wave of reconnects waits long at a busy loop.
      .serverChannelOption(.maxMessagesPerRead, value: 32)
      .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
      // Connections inherit it.
      .serverChannelOption(.tcpOption(.tcp_nodelay), value: 1)
      .childChannelInitializer { channel.setup($0) }
    let listener: any Channel
    do {
      let local = try await SocketAddress.resolving(settings.host, port: settings.port)
      listener = try await bootstrap.bind(to: local).get()
    } catch {
      throw CannotListen(description: "cannot listen on \(settings.host):\(settings.port): \(error)")
    }
    let looks = scheduleLooks()
    let working = Task { await hub.application.run(on: LoopExecutor(group.next())) }
    defer {
      working.cancel()
      for look in looks { look.cancel() }
    }
    await onListening(listener.localAddress?.port ?? 0)
    try await withTaskCancellationOrGracefulShutdownHandler {
      try await listener.closeFuture.get()
      await connections.allClosed()
      await hub.application.finish()
    } onCancelOrGracefulShutdown: {
      listener.close(promise: nil)
      connections.quiesce()
    }
  }

  package var party: String { hub.application.party }

  /// The number of this process's own clients.
  package var sessionCount: Int { hub.sessionCount }

  /// Refuses new sessions, and `/readyz` reports that.
  package func beginDraining() {
    hub.beginStopping()
    hub.application.beginDraining()
  }

  /// Closes every WebSocket with 1012, which tells its client to reconnect, spread over `limit`.
  package func closeSessions(within limit: Duration) async { await hub.closeAll(within: limit) }

  /// Uses the certificate's files for new connections if they have changed and are valid. Blocks.
  package func reloadCertificate() {
    guard let certificate = settings.certificate else { return }
    switch certificate.reload() {
    case .unchanged: break
    case .replaced:
      hub.metrics.reloads.increment()
      noteExpiry(of: certificate)
    case .refused(let reason):
      hub.metrics.failedReloads.increment()
      logger.warning("the TLS certificate was not replaced: \(reason)")
    }
  }

  /// Uses the key file for checking tokens if it has changed and is valid. Blocks.
  package func reloadTokenKeys() {
    guard let keys = settings.tokens?.keyFile else { return }
    switch keys.reload() {
    case .unchanged: break
    case .replaced:
      hub.metrics.tokenKeyReloads.increment()
      logger.notice("token keys in use: \(keys.value.summary)")
    case .refused(let reason):
      hub.metrics.failedTokenKeyReloads.increment()
      logger.warning("the token keys were not replaced: \(reason)")
    }
  }

  /// The same for the files of the admin token and the metrics token.
  package func reloadOperatorTokens() {
    for (name, file) in [("admin", settings.adminTokenFile), ("metrics", settings.metricsTokenFile)] {
      switch file?.reload() {
      case nil, .unchanged: break
      case .replaced: logger.notice("the \(name) token was replaced")
      case .refused(let reason): logger.warning("the \(name) token was not replaced: \(reason)")
      }
    }
  }

  private func noteExpiry(of certificate: ServerCertificate) {
    let expiry = certificate.value.expirySeconds
    hub.metrics.certificateExpires(at: expiry)
    logger.notice("TLS certificate in use until \(Date(timeIntervalSince1970: expiry).formatted(.iso8601))")
    if let defect = certificate.defect { logger.warning("clients may not be able to connect: \(defect)") }
  }

  private func scheduleLooks() -> [RepeatedTask] {
    hub.loops.map { handle in
      handle.loop.scheduleRepeatedTask(initialDelay: .seconds(1), delay: .seconds(1)) { _ in
        handle.run { context in context.look(at: .now()) }
      }
    }
  }
}

struct CannotListen: Error, CustomStringConvertible {
  let description: String
}
