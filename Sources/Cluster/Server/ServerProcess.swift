import ArgumentParser
import Foundation
import Gateway
import Link
import Logging
import Membership
import Metrics
import NIOCore
import NIOPosix
import RoomCore
import Rooms
import ServiceLifecycle
import Store
import Traces
import UnixSignals

/// A process that owns rooms, serves clients, or both.
package struct ServerProcess<Application: ServerApplication>: Sendable {
  private let application: Application
  private var settings: ServeSettings { application.server }
  /// Created when the log settings are known.
  let logger: Logger
  private let repeatedLogs = RepeatedLogs()
  private let time = WallClock()
  /// The kind of process, as traces name it.
  private let service: String

  package init(_ application: Application, serviceSuffix: String = "") {
    self.application = application
    service = Application.programName + serviceSuffix
    LoggingSystem.bootstrap { [repeatedLogs] label in
      var handler = StreamLogHandler.standardError(label: label)
      handler.logLevel = application.server.logLevel
      return repeatedLogs.wrapping(handler)
    }
    // Ends with the process.
    Task { [repeatedLogs] in await ContinuousClock().repeatEvery(RepeatedLogs.flushInterval) { repeatedLogs.flush() } }
    logger = Logger(label: Application.programName)
    OutputQueue.start(logger: logger)
  }

  package func run() async throws {
    let beginning = try await begin()
    let (histories, group) = (StoreHistories(), makeLoops())
    let store: any RoomStore & RecordStore
    let records: Application.Records
    do {
      (store, records) = try await openStore(commitsRooms: true, telling: histories, group, beginning)
    } catch is StartWait.Stopped {
      return logger.notice("stopped")
    }
    do {
      try await serve(from: store, records, histories, group, beginning)
    } catch {
      await store.close()
      guard let error = error as? StoreError else { throw error }
      throw StartFailure(message: "the store \(settings.store) cannot be used: \(error.message)")
    }
    logger.notice("stopped")
  }

  /// What every process sets up first.
  private struct Beginning {
    let metrics: PrometheusRegistry
    let gateway: GatewaySettings
    let peers: PeerCredentials
    /// SIGHUP, which otherwise ends the process, if there are files to reload. Handled before the process can be
    /// reached.
    let hangups: UnixSignalsSequence?
    let stop: Latch<Void>
    let wait: StartWait
  }

  private func begin() async throws -> Beginning {
    let stop = await stopSignal()
    let metrics = PrometheusRegistry()
    MetricsSystem.bootstrap(metrics)
    OutputQueue.startMetrics()
    Hindrance.record(.starting)
    logSettings()
    let descriptors = Descriptors.raiseLimit()
    var gatewaySettings = settings.gateway
    gatewaySettings.maxConnections = connections(within: descriptors)
    gatewaySettings.maxTurnedAway = Descriptors.turnedAway(of: descriptors)
    gatewaySettings.sampler = settings.traces.map { traces in
      TraceSampler(ratio: traces.ratio, perSecond: traces.perSecond) { Double.random(in: 0..<1) }
    }
    let limits = settings.limits(connections: gatewaySettings.maxConnections) + application.limits
    for case (let name, let value?) in limits + [("descriptors", descriptors)] {
      Meter(label: "stonepot_limit", dimensions: [("name", name)]).set(value)
    }
    gatewaySettings.certificate = try settings.tls.map { tls in
      try ServerCertificate(certificatePath: tls.certificate, keyPath: tls.key)
    }
    let hasFiles =
      gatewaySettings.certificate != nil || gatewaySettings.tokens?.hasFile == true
      || gatewaySettings.adminTokenFile != nil || gatewaySettings.metricsTokenFile != nil
      || settings.peers?.secretFile != nil || settings.peers?.tls != nil
    return Beginning(
      metrics: metrics, gateway: gatewaySettings, peers: try loadPeerCredentials(),
      hangups: hasFiles ? await UnixSignalsSequence(trapping: .sighup) : nil,
      stop: stop,
      wait: StartWait(
        settings: gatewaySettings,
        application: try application.makeGateway(gatewaySettings, backend: nil, logger: logger), metrics: metrics,
        stop: stop, logger: logger))
  }

  /// Limits clients' connections to the available descriptors. Without free ones the process could not even answer
  /// health checks.
  private func connections(within descriptors: Int) -> Int {
    let (wanted, most) = (settings.gateway.maxConnections, Descriptors.connections(of: descriptors))
    guard most < wanted else { return wanted }
    logger.log(
      level: deploymentAdviceLevel,
      """
      clients may have \(most) connections, not the \(wanted) of --max-connections: the process may have \(descriptors) \
      files and sockets open. Raise its hard limit (ulimit -Hn, LimitNOFILE=), or lower --max-connections
      """)
    return most
  }

  private func makeLoops() -> MultiThreadedEventLoopGroup {
    MultiThreadedEventLoopGroup(numberOfThreads: settings.loops ?? max(1, System.coreCount / 2))
  }

  private func serve(
    from store: any RoomStore & RecordStore, _ records: Application.Records, _ histories: StoreHistories,
    _ group: MultiThreadedEventLoopGroup, _ beginning: Beginning
  ) async throws {
    let rooms = try await NodeRooms(
      in: store, application, records: records, credentials: beginning.peers, group: group, time: time, logger: logger)
    rooms.follow(histories, logger)
    let node = rooms.member?.agent.me ?? rooms.claims.node
    let crashes = try await CrashReporter.start(
      on: group,
      node: .init(id: node, rooms: rooms.registry, crashes: store, turnTimeoutSeconds: settings.turnTimeoutSeconds),
      sharedFile: isFileShared ? store : nil, logger: logger)
    let added = try application.makeServices(records: records, link: rooms.link, group: group)
    let stats = ClusterStats(
      name: settings.peers?.name ?? SoleControl.name, node: node,
      metrics: beginning.metrics, records: application.clusterRecords(of: records), startedAt: time.now(),
      roomCount: { rooms.registry.warmCount }, writeStats: added.writeStats, agent: rooms.member?.agent)
    let readiness = Readiness(of: store, rooms.member, for: .writes, logger: logger)
    let gateway = try await Gateway(
      settings: beginning.gateway,
      application: application.makeGateway(beginning.gateway, backend: (records, rooms.link), logger: logger),
      link: rooms.link, group: group, numbers: rooms.numbers,
      operationSeed: randomName(), time: time, metrics: beginning.metrics, logger: logger,
      hindrance: { await readiness.reason() },
      cluster: rooms.control(stats, address: settings.gateway.address),
      store: store)
    let cluster: [any Service] = rooms.member.map { [ClusterService(member: $0)] } ?? []
    // The drain begins before services stop that may wait for the store.
    let own: [any Service] = [
      StoreMetricsService(store: store, commitsRooms: true), ClusterStatsService(stats: stats, gateway: gateway),
      RoomsService(registry: rooms.registry, gateway: gateway, agent: rooms.member?.agent, logger: logger), readiness,
    ]
    let services = added.stoppedLast + cluster + added.stoppedAfterRooms + own + added.stoppedFirst
    try await run(gateway, rooms.member, services, rooms.succession(in: settings.store), beginning)
    await crashes.flush()
    // Results are delivered to the event loops until the store is closed.
    await store.close()
    try await group.shutdownGracefully()
  }

  /// Runs a gateway, whose rooms are in other processes.
  func runGateway() async throws {
    do {
      try await serveClients()
    } catch is StartWait.Stopped {
      // There are no clients yet.
    }
    logger.notice("stopped")
  }

  private func serveClients() async throws {
    guard let peers = settings.peers else { throw StartFailure(message: "a gateway needs --peer-listen and --join") }
    let beginning = try await begin()
    let group = makeLoops()
    // Records are accessed here, and rooms at their owners. Nodes are verified against the store, so it comes first.
    let opened =
      settings.isStoreGiven
      ? try await openStore(commitsRooms: false, telling: StoreHistories(), group, beginning) : nil
    let (store, records) = (opened?.store, opened.flatMap { application.clusterRecords(of: $0.records) })
    try await CrashReporter.start(on: group, node: nil, sharedFile: isFileShared ? store : nil, logger: logger)
    let member = ClusterMember(
      peers, settings, rooms: nil, store: store, records: records, credentials: beginning.peers,
      lane: EventLoopLane(group.next()), group: group, logger: logger)
    try await member.listen()
    let taking = Task { await member.run() }
    logger.notice("looking for a node")
    try await beginning.wait.value(saying: "waiting for a node") { _ in
      // Wrong credentials may be why no node responds.
      let reloading = Task {
        await ContinuousClock().repeatEvery(.seconds(2)) { await onOwnThread { member.network.reloadCredentials() } }
      }
      defer { reloading.cancel() }
      await member.agent.meetNode()
    }
    let stats = ClusterStats(
      name: peers.name, node: member.agent.me, metrics: beginning.metrics, records: records, startedAt: time.now(),
      agent: member.agent)
    let readiness = Readiness(
      of: store, member, for: settings.isReadyInStoreOutage ? .answersUnlessOutage : .answers, logger: logger)
    let gateway = try await Gateway(
      settings: beginning.gateway,
      application: application.makeGateway(
        beginning.gateway, backend: opened.map { ($0.records, member.agent.link) }, logger: logger),
      link: member.agent.link, group: group, operationSeed: randomName(),
      time: time, metrics: beginning.metrics, logger: logger,
      hindrance: { await readiness.reason() },
      cluster: MemberControl(agent: member.agent, stats: stats), store: store)
    var own: [any Service] = [
      ClusterStatsService(stats: stats, gateway: gateway), DrainService(gateway: gateway), readiness,
    ]
    if let store { own.append(StoreMetricsService(store: store, commitsRooms: false)) }
    try await run(gateway, member, own, SuccessionService(member: member), beginning)
    await store?.close()
    await member.agent.leave()
    taking.cancel()
    await taking.value
    await member.network.close(reason: "the gateway is stopping")
    try await group.shutdownGracefully()
  }

  private func run(
    _ gateway: Gateway, _ member: ClusterMember?, _ own: [any Service], _ succession: (any Service)?,
    _ beginning: Beginning
  ) async throws {
    // Services stop in reverse order: rooms finish and clients are told before the sockets close.
    var running: [any Service] = [GatewayService(gateway: gateway, logger: logger, application: application)] + own
    if let traces = try traceService() { running.insert(traces, at: 0) }
    if let hangups = beginning.hangups {
      running.append(CredentialsService(gateway: gateway, network: member?.network, hangups: hangups, logger: logger))
    }
    // Service names for the log, because a full description would contain settings.
    func name(_ service: any Service) -> String { "\(type(of: service))" }
    var services = running.map { service in
      ServiceGroupConfiguration.ServiceConfiguration(service: service, serviceName: name(service))
    }
    let stop = StopService(signal: beginning.stop)
    services.append(
      .init(service: stop, successTerminationBehavior: .gracefullyShutdownGroup, serviceName: name(stop)))
    if let succession {
      services.append(
        .init(
          service: succession, failureTerminationBehavior: .gracefullyShutdownGroup, serviceName: name(succession)))
    }
    var configuration = ServiceGroupConfiguration(services: services, logger: logger)
    // A client that does not read must not keep the node from stopping.
    configuration.maximumGracefulShutdownDuration = Deadlines().endLimit
    defer { repeatedLogs.flush() }
    do {
      try await ServiceGroup(configuration: configuration).run()
    } catch let error as Superseded {
      logger.critical("\(error)")
      throw ExitCode(Superseded.exitCode)
    }
  }

  private func traceService() throws -> TraceService? {
    try settings.traces.map { traces in
      try TraceService(traces, service: service, instance: settings.peers?.name ?? SoleControl.name, logger: logger)
    }
  }

  private var isFileShared: Bool { if case .postgres = settings.store { false } else { settings.peers != nil } }

  private var isOnTerminal: Bool { OutputQueue.isTerminal(STDERR_FILENO) }

  /// What is wrong for a deployment is expected when somebody tries the server on their own machine.
  private var deploymentAdviceLevel: Logger.Level { isOnTerminal && settings.isLoopbackOnly ? .notice : .warning }

  private func logSettings() {
    let shown = isOnTerminal ? settings.summary.filter(\.isSet) : settings.summary
    let text = shown.map { "\($0.name)=\($0.value)" }.joined(separator: " ")
    logger.info("settings: \(shown.isEmpty ? "defaults" : text)")
    for warning in settings.warnings { logger.warning("\(warning)") }
    #if DEBUG
      logger.notice(
        """
        this is a debug build: good for trying, but several times slower. For load tests and production, build the \
        optimized program with `make server`, or a package of your own with `swift build -c release`
        """)
    #endif
    if settings.isOpen {
      logger.log(
        level: deploymentAdviceLevel,
        """
        authentication is OPEN: everybody is who they say they are. This is for development; \
        use --auth token for anything else
        """)
    }
  }

  private func loadPeerCredentials() throws -> PeerCredentials {
    guard let peers = settings.peers else { return PeerCredentials() }
    let certificate = try peers.tls.map { tls in
      try PeerCertificate(certificatePath: tls.certificate, keyPath: tls.key, authorityPath: tls.authority)
    }
    return PeerCredentials(
      secrets: peers.secret.map { Array($0.utf8).spellings(minBytes: PeerSecrets.minBytes) } ?? [],
      secretFile: try peers.secretFile.map { try PeerSecrets(path: $0) }, certificate: certificate)
  }

  /// Waits for an unavailable store, and fails on permanent errors.
  private func openStore(
    commitsRooms: Bool, telling histories: StoreHistories, _ group: any EventLoopGroup, _ beginning: Beginning
  ) async throws -> (store: any RoomStore & RecordStore, records: Application.Records) {
    if case .sqlite(let path) = settings.store, !FileManager.default.fileExists(atPath: path) {
      logger.info("creating an empty store", metadata: ["path": "\(URL(fileURLWithPath: path).path)"])
    }
    return try await beginning.wait.value(saying: "waiting for the store") { takesLong in
      while true {
        do {
          let store = try await settings.store.open(
            cluster: settings.cluster, mode: settings.peers == nil ? .exclusive : .shared,
            records: Application.migrations,
            connections: settings.storeConnections, commitsRooms: commitsRooms, logger: logger
          ) { histories.tell($0.history) }
          // A store that can only be read, for example because the disk is full, would fail a moment later.
          do {
            try await store.checkHealth()
            return (
              store, try await application.openRecords(in: store, histories: histories, group: group, logger: logger)
            )
          } catch {
            await store.close()
            throw error
          }
        } catch let error as StoreError {
          guard await settings.store.mayComeBack(after: error) else {
            let remedy = settings.store.remedy.map { "; \($0)" } ?? ""
            throw StartFailure(message: "the store \(settings.store) cannot be opened: \(error.message)\(remedy)")
          }
          logger.warning("waiting for the store \(settings.store)", metadata: ["reason": "\(error.message)"])
          takesLong()
        }
        try await Task.sleep(for: .seconds(1))
      }
    }
  }
}

/// An error for the user that ends the program.
package struct StartFailure: Error, CustomStringConvertible {
  package let message: String

  package init(message: String) { self.message = message }

  package var description: String { message }
}

private struct GatewayService: Service {
  let gateway: Gateway
  let logger: Logger
  let application: any ServerApplication

  func run() async throws {
    let settings = application.server
    try await gateway.run { port in
      let host = settings.gateway.urlHost
      if settings.gateway.takesClients {
        let scheme = settings.tls == nil ? "ws" : "wss"
        logger.notice("listening: \(scheme)://\(host):\(port)/parties/\(gateway.party)/{room}")
        application.didListen(port: port, logger: logger)
      } else {
        let scheme = settings.tls == nil ? "http" : "https"
        logger.notice("listening, but not for clients: \(scheme)://\(host):\(port)/v1/cluster")
      }
    }
  }
}
