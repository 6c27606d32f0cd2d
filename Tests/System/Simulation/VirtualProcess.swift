import Logging
import Membership
import NIOCore
import Ordering
import RestaurantAPI
import RoomCore
import Rooms
import Store
import Synchronization
import TestSupport

@testable import Gateway
@testable import Link

/// One run of a node or gateway: the product's own code on a virtual event loop, network and store.
final class VirtualProcess: @unchecked Sendable {
  // Unchecked, because only the scheduler's thread uses it.
  let life: Life
  let node: NodeID
  let isNode: Bool
  let scheduler: Scheduler
  private let peers: VirtualPeers
  private let agent: ClusterAgent
  private let router: PeerRouter
  private let registry: RoomRegistry<TrappingEncoder>?
  /// Only in gateways.
  let hub: SessionHub?

  private struct WallTime: TimeSource {
    let life: Life
    func now() -> Timestamp { Timestamp(millis: life.wallMillis) }
  }

  static let peerPort = 7000

  /// Called on the process's event loop.
  ///
  /// - Parameters:
  ///   - life: its name is the host's.
  ///   - weight: nil for a gateway.
  ///   - model: nil for a gateway without a store.
  init(
    _ life: Life, name: String, weight: Int?, on model: ModelStore?, seeds: [String], seed: UInt64,
    cluster: VirtualCluster
  ) {
    self.life = life
    isNode = weight != nil
    scheduler = cluster.scheduler
    var chance = SplitMix64(seed: seed)
    node = NodeID(name, life: String(chance.next() | 1 << 63, radix: 36))
    let loop = VirtualLoop(of: life, in: cluster.scheduler)
    let lane = EventLoopLane(loop)
    let clock: @Sendable () -> MonotonicTime = { MonotonicTime(nanoseconds: life.steadyNanoseconds) }
    let logger = Logger(label: life.name) { [weak cluster] _ in TraceLogHandler(life.name, cluster) }
    let address = PeerAddress(host: life.name, port: Self.peerPort)
    let time = WallTime(life: life)
    let numbers = SessionNumbers()

    var witness: StoreWitness?
    var local: (any RoomNode)?
    let store = model.map { [node] in StoreClient($0, for: node, life: life) }
    if weight != nil, let client = store {
      let storeWitness = StoreWitness(store: client, clock: clock)
      let tenant = TenantContext()
      var encoder = TrappingEncoder(history: client.identity.history)
      encoder.trap = { [weak cluster] in cluster?.trap(in: life) }
      let registry = RoomRegistry(
        store: client, encoder: encoder, settings: cluster.rooms, time: time,
        lanes: [lane], ownership: SlotOwnership(),
        witness: cluster.mutant == .alwaysFresh ? SoleOwner() as any OwnershipWitness : storeWitness,
        crashes: cluster.hasPoison || cluster.hasFaultyRooms ? client : nil, logger: logger,
        contexts: TenantContexts { tenant })
      self.registry = registry
      local = LocalNode(TrappingRooms(registry: registry))
      witness = storeWitness
    } else {
      registry = nil
    }
    let table = RoutingTable(me: node, local: local, clock: clock)
    let link = ClusterLink(routing: table, scheduler: lane)
    var serving: ClusterAgent.Rooms?
    if let registry = registry.map(TrappingRooms.init), let store {
      serving = .init(
        registry: registry, store: store,
        server: RoomServer(registry: registry, numbers: numbers) { table.owner(of: $0) })
    }
    agent = ClusterAgent(
      own: Member(node: node, name: name, address: address, kind: weight.map { .node(weight: $0) } ?? .gateway),
      seeds: seeds.filter { $0 != life.name }.map { PeerAddress(host: $0, port: Self.peerPort) },
      incarnation: UInt64(life.wallMillis), seed: chance.next(), table: table, link: link, rooms: serving,
      store: store, witness: witness, clock: clock, alarm: VirtualClock(scheduler: cluster.scheduler, life: life),
      logger: logger)
    let identity = PeerHello(
      cluster: "simulation", node: node, name: name, kind: weight == nil ? .gateway : .node,
      address: "\(address)", features: Self.features(history: (model ?? cluster.store).history))
    peers = VirtualPeers(identity, life: life, seed: chance.next(), in: cluster.network)
    router = PeerRouter(for: agent)
    peers.delegate = router
    if weight == nil {
      var settings = GatewaySettings()
      // The rate limit uses the machine's real clock.
      settings.messagesPerSecond = 0
      let way: any RoomLink = cluster.mutant.map { MutantLink(link, $0) } ?? link
      hub = SessionHub(
        loops: [LoopHandle(onLoop: loop, settings: settings)], link: way, settings: settings, time: time,
        numbers: numbers, operationSeed: node.name, metrics: GatewayMetrics(), logger: logger,
        application: OrderGateway(settings: APISettings(), records: nil, time: time, logger: logger))
    } else {
      hub = nil
    }
    store?.historyChanged = { [weak self, weak cluster] history in
      guard let self, let registry else { return }
      var encoder = TrappingEncoder(history: history)
      encoder.trap = { [weak cluster] in cluster?.trap(in: life) }
      registry.beginAnew(with: encoder)
      peers.replaceFeatures(Self.features(history: history))
      agent.roomsBeganAnew()
    }
  }

  private static func features(history: String) -> [String] {
    [StoreHistory.feature(history), PeerHello.storeVerification, PeerHello.tunnels]
  }

  func start(in network: VirtualNetwork) {
    network.attach(peers)
    Task { await agent.run(on: peers) }
    if let registry {
      Task { await registry.runHousekeeping(clock: VirtualClock(scheduler: scheduler, life: life)) }
    }
  }

  /// What a crash reporter would save now.
  var crash: RoomCrash? {
    registry?.runningStep(onLane: 0)?.crash(.trap, of: node, build: "", at: Timestamp(millis: life.wallMillis))
  }

  var routes: [SlotRecord] { agent.state.withLock { $0.swim.ownership.records } }
  var dialedHosts: [String] { peers.dialedHosts }

  var reachesOwners: Bool { agent.reachesOwners }

  /// What the process holds for clients; nil if nothing.
  var holdings: String? {
    let node = agent.report.node
    let (sessions, rooms) = ((hub?.sessionCount ?? 0) + (node?.remoteSessions ?? 0), node?.warmRooms ?? 0)
    return sessions + rooms == 0 ? nil : "\(life.name) has \(sessions) sessions and \(rooms) rooms"
  }

  func hasMember(_ node: NodeID) -> Bool { agent.state.withLock { $0.swim.knows(node) } }

  /// Stops as after SIGTERM.
  func stop(then: @escaping @Sendable () -> Void) {
    scheduler.onLoop(of: life) { [self] in
      Task {
        await agent.drain(within: .seconds(10))
        await registry?.stop()
        await agent.leave()
        then()
      }
    }
  }

  /// Opens a session for a client that has connected. Called on the process's event loop.
  func open(_ entry: RoomEntry, _ socket: VirtualSocket) -> RoomSession? {
    guard let hub else { return nil }
    let session = RoomSession(entry: entry, hub: hub, loopIndex: 0)
    session.opened(socket)
    return session
  }

  /// Reads a room's state, as over HTTP.
  func read(_ room: RoomID, then: @escaping @Sendable (RoomReading) -> Void) {
    guard let hub else { return }
    scheduler.onLoop(of: life) {
      Task { then(await hub.link.read(room, for: nil)) }
    }
  }
}

/// Writes the log messages of processes into the simulation's trace.
private struct TraceLogHandler: LogHandler {
  var metadata: Logger.Metadata = [:]
  var logLevel = Logger.Level.info
  private let name: String
  private weak var cluster: VirtualCluster?

  init(_ name: String, _ cluster: VirtualCluster?) {
    self.name = name
    self.cluster = cluster
  }

  subscript(metadataKey key: String) -> Logger.Metadata.Value? {
    get { metadata[key] }
    set { metadata[key] = newValue }
  }

  func log(event: LogEvent) {
    let fields = (event.metadata ?? [:]).sorted { $0.key < $1.key }.map { " \($0.key)=\($0.value)" }.joined()
    cluster?.note("\(name): \(event.message)\(fields)")
  }
}
