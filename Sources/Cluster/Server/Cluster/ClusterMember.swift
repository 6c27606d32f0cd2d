import Foundation
import Gateway
import JSONText
import Link
import Logging
import Membership
import NIOCore
import RoomCore
import Rooms
import ServiceLifecycle
import Store

/// A clock that also runs while the process or the machine is suspended.
enum SteadyClock {
  private static let start = ContinuousClock.now

  static var now: MonotonicTime {
    let (seconds, attoseconds) = (ContinuousClock.now - start).components
    return MonotonicTime(nanoseconds: seconds * 1_000_000_000 + attoseconds / 1_000_000_000)
  }
}

/// This process as a member of its cluster.
struct ClusterMember: Sendable {
  let agent: ClusterAgent
  let network: PeerNetwork
  private let listening: PeerAddress
  private let executor: LoopExecutor
  /// Those that do not change.
  private let features: [String]

  /// - Parameters:
  ///   - rooms: nil for a gateway.
  ///   - store: nil for a gateway without one, like `records`.
  init(
    _ peers: ServeSettings.Peers, _ settings: ServeSettings,
    rooms: (registry: any HostedRooms, numbers: SessionNumbers, witness: StoreWitness?)?,
    store: (any RoomStore)?, records: (any ClusterRecords)?, credentials: PeerCredentials, lane: EventLoopLane,
    group: any EventLoopGroup, logger: Logger
  ) {
    let clock: @Sendable () -> MonotonicTime = { SteadyClock.now }
    let me = NodeID(peers.name, life: randomName())
    let table = RoutingTable(me: me, local: rooms.map { LocalNode($0.registry) }, clock: clock)
    let own = Member(
      node: me, name: peers.name, address: peers.address, kind: rooms == nil ? .gateway : .node(weight: peers.weight))
    var serving: ClusterAgent.Rooms?
    var history: [String] = []
    if let rooms, let store {
      history = [StoreHistory.feature(store.identity.history)]
      serving = ClusterAgent.Rooms(
        registry: rooms.registry, store: store,
        server: RoomServer(registry: rooms.registry, numbers: rooms.numbers) { table.owner(of: $0) })
    }
    agent = ClusterAgent(
      own: own, seeds: peers.seeds, incarnation: UInt64(clamping: WallClock().now().millis),
      seed: .random(in: .min ... .max), table: table, link: ClusterLink(routing: table, scheduler: lane),
      rooms: serving,
      store: store, witness: rooms?.witness,
      settings: { [gateway = settings.gateway] in
        gateway.sharedSettings + (records?.sharedSettings ?? []) + [credentials.sharedSetting]
      },
      clock: clock, alarm: LoopClock(lane.loop), logger: logger)
    executor = LoopExecutor(lane.loop)
    features =
      NewsExchange.features(takesClients: settings.gateway.takesClients)
      + [PeerHello.storeVerification, PeerHello.tunnels]
    let news = records?.news ?? NewsExchange()
    let identity = PeerHello(
      cluster: settings.cluster, node: me, name: peers.name, kind: rooms == nil ? .gateway : .node,
      address: peers.address.description,
      features: features + history)
    network = PeerNetwork(
      identity,
      credentials: credentials, group: group,
      random: SystemRandomNumberGenerator(), delegate: PeerRouter(for: agent, news: news), logger: logger)
    news.join(agent, network)
    listening = peers.listen
  }

  /// Why the process is not ready because of its cluster; nil if it is.
  var hindrance: Hindrance? {
    if agent.isOnCopy { return .storeCopy }
    if network.identity.kind == .gateway { return agent.reachesOwners ? nil : .noOwner }
    guard agent.wasReached else { return .unreachable }
    return agent.hasSteppedDown ? .minority : nil
  }

  /// Until the task is cancelled.
  func run() async { await executor.run { _ in await agent.run(on: network) } }

  func listen() async throws {
    do {
      try await network.listen(on: listening)
    } catch {
      throw StartFailure(message: "cannot listen for peers on \(listening): \(error)")
    }
  }

  /// The store has a new history. Sessions of other processes end here and open again, and are told the new history.
  func historyChanged(to history: String) {
    network.replaceFeatures(features + [StoreHistory.feature(history)], reason: "the store has a new history")
    agent.roomsBeganAnew()
  }
}

extension GatewaySettings {
  fileprivate var sharedSettings: [SharedSetting] {
    guard takesClients else { return [] }
    let mode = SharedSetting("--auth", value: tokens == nil ? "open" : "token")
    return [mode, adminToken?.sharedSetting].compactMap(\.self) + (tokens?.sharedSettings ?? [])
  }
}

struct ClusterService: Service {
  let member: ClusterMember

  func run() async throws {
    try await member.listen()
    await cancelWhenGracefulShutdown { await member.run() }
    await member.network.close(reason: "the node is stopping")
  }
}

/// Stops the process when a later one runs under its name.
struct SuccessionService: Service {
  let member: ClusterMember

  func run() async throws {
    let successor = await cancelWhenGracefulShutdown { await member.agent.superseded() }
    if let successor {
      throw Superseded(
        description: "a later process runs under the name \(successor.name), at \(successor.address): this one ends. "
          + "Each process needs a --name of its own")
    }
  }
}

/// A later process has replaced this one.
struct Superseded: Error, CustomStringConvertible {
  /// Not 1, so that a supervisor can distinguish it. If the process were restarted, it would replace its successor.
  static let exitCode: Int32 = 3

  let description: String
}

/// Tells a gateway's clients to reconnect elsewhere when it stops.
struct DrainService: Service {
  let gateway: Gateway

  func run() async throws {
    try await gracefulShutdown()
    gateway.beginDraining()
    await gateway.closeSessions(within: Deadlines().goodbyeLimit)
  }
}
