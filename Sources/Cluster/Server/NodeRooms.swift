import Gateway
import Link
import Logging
import Membership
import NIOCore
package import RoomCore
package import Rooms
import ServiceLifecycle
import Store

/// A node's rooms, and how it comes to own their slots: as a member of a cluster, or alone.
struct NodeRooms: Sendable {
  let numbers = SessionNumbers()
  let registry: any HostedRooms
  let claims: SoleClaims
  /// Nil for a server alone.
  let member: ClusterMember?
  let link: any RoomLink

  init<Application: ServerApplication>(
    in store: any RoomStore & CrashStore, _ application: Application, records: Application.Records,
    credentials: PeerCredentials,
    group: any EventLoopGroup, time: WallClock, logger: Logger
  ) async throws {
    let settings = application.server
    let lanes = group.makeIterator().map { EventLoopLane($0) }
    let ownership = SlotOwnership()
    let witness: any OwnershipWitness =
      settings.peers == nil ? SoleOwner() : StoreWitness(store: store, clock: { SteadyClock.now })
    registry = application.makeRooms(
      RoomDependencies(
        store: store, settings: settings.rooms, time: time, lanes: lanes, ownership: ownership, witness: witness,
        logger: logger), records: records)
    claims = SoleClaims(in: store, as: NodeID(SoleControl.name, life: randomName()))
    if let peers = settings.peers {
      member = ClusterMember(
        peers, settings, rooms: (registry, numbers, witness as? StoreWitness),
        store: store, records: application.clusterRecords(of: records), credentials: credentials, lane: lanes[0],
        group: group, logger: logger)
    } else {
      member = nil
      ownership.gain(try await claims.claimAll())
    }
    link = member?.agent.link ?? LocalLink(to: registry)
  }

  /// Loads all rooms anew whenever the store gets a new history.
  func follow(_ histories: StoreHistories, _ logger: Logger) {
    histories.listen { history in
      logger.critical(
        """
        the store has lost commits that clients were told of, and has a new history: all rooms are loaded anew, and \
        their clients come back for what is left
        """, metadata: ["history": "\(history)"])
      // The order matters: whoever hears of the new history must not find a room of the old one.
      registry.historyChanged(to: history)
      if let member { return member.historyChanged(to: history) }
      Task { await claims.claimAnew(for: registry, logger) }
    }
  }

  func control(_ stats: ClusterStats, address: String) -> any ClusterControl {
    if let member { return MemberControl(agent: member.agent, stats: stats) }
    return SoleControl(claims: claims, registry: registry, stats: stats, address: address)
  }

  /// Stops the process when another has taken its place. A file is locked instead.
  func succession(in store: StoreAddress) -> (any Service)? {
    if let member { return SuccessionService(member: member) }
    return if case .postgres = store { SoleService(claims: claims) } else { nil }
  }
}

/// What a node gives to its application's rooms.
package struct RoomDependencies {
  let store: any RoomStore & CrashStore
  let settings: RoomSettings
  let time: any TimeSource
  let lanes: [any RoomLane]
  package let ownership: SlotOwnership
  let witness: any OwnershipWitness
  let logger: Logger

  package func makeRegistry<Encoder>(
    contexts: TenantContexts<Encoder.Logic.Context>,
    reported: @escaping ReportListener = { _, _, _ in }
  ) -> RoomRegistry<Encoder> {
    RoomRegistry(
      store: store, encoder: Encoder(history: store.identity.history), settings: settings, time: time, lanes: lanes,
      ownership: ownership, witness: witness, crashes: store, logger: logger, reported: reported, contexts: contexts)
  }
}

struct RoomsService: Service {
  let registry: any HostedRooms
  let gateway: Gateway
  let agent: ClusterAgent?
  let deadlines = Deadlines()
  let logger: Logger

  func run() async throws {
    // Its last calls of a slow store must not delay the drain.
    async let housekeeping: Void = cancelWhenGracefulShutdown {
      await registry.runHousekeeping(clock: ContinuousClock())
    }
    // It throws if the task is cancelled, which also ends the rooms.
    try? await gracefulShutdown()
    await stop()
    await housekeeping
  }

  private func stop() async {
    gateway.beginDraining()
    guard let agent else {
      // Before rooms finish, because that would disconnect all clients at once.
      await gateway.closeSessions(within: deadlines.goodbyeLimit)
      return await finishRooms()
    }
    // Other nodes take over what they can before the rest is finished here.
    await agent.drain(within: deadlines.drainLimit)
    await finishRooms()
    // Concurrently, because a store that does not answer must not delay the clients.
    async let leaving: Void = agent.leave()
    await gateway.closeSessions(within: deadlines.goodbyeLimit)
    await leaving
  }

  /// If the disk hangs, rooms cannot finish, but all clients are still told to reconnect.
  private func finishRooms() async {
    let registry = registry
    let finished = Latch<Void>()
    Task {
      await registry.stop()
      finished.open()
    }
    if await finished.wait(atMost: deadlines.finishLimit, on: .continuous) == nil, !Task.isCancelled {
      logger.warning("the rooms have not finished within \(deadlines.finishLimit): the store does not answer")
    }
  }
}
