import CoreMetrics
package import Logging
package import Membership
package import RoomCore
package import Rooms
package import Store
import Synchronization

/// A process's part in its cluster: it exchanges gossip, claims and hands off slots, and updates the routing table.
///
/// The rules are values, such as `Swim` and `SlotGovernor`, and this class carries out their directives. They are protected by
/// one lock and called from any thread. Directives are carried out after the lock is released, so messages may overtake
/// each other, as they may on the network.
package final class ClusterAgent: Sendable {
  /// What a process with rooms needs, and a gateway does not.
  package struct Rooms: Sendable {
    let registry: any HostedRooms
    let store: any RoomStore
    let server: RoomServer
    let releases: ReleaseBatcher

    package init(registry: any HostedRooms, store: any RoomStore, server: RoomServer) {
      self.registry = registry
      self.store = store
      self.server = server
      releases = ReleaseBatcher { slots throws(StoreError) in try await store.release(slots) }
    }
  }

  struct State {
    var swim: Swim
    var governor: SlotGovernor?
    var trust: PeerTrust
    var isReadingHeartbeats = false
    /// Nil while no task responds to them.
    var heartbeatRequests: [HeartbeatRequest]?
    var latency = StoreLatencyMonitor()
    /// Of the last heartbeat that was written.
    var writeLatency = Duration.zero
    /// The store has lost commits since the last claim began.
    var isClaimOutdated = false
    var memberChangedAt = MonotonicTime.zero
    /// Since when the governor has been waiting, and the causes that were logged.
    var wait: (since: MonotonicTime, logged: Set<GovernorWait>)?
    /// When each address was last asked for.
    var dialed: [PeerAddress: MonotonicTime] = [:]
    var settings = SettingsExchange()
    var warnings: [String] = []
    /// By the names of the nodes that this process cannot connect to.
    var unconnectedSince: [String: MonotonicTime] = [:]
    var lastDecision = MonotonicTime.zero
    var lastTick = MonotonicTime.zero
    var timer = Timer.stopped
    /// Owners have changed since the last decision. Many such changes arrive together, so they are handled together.
    var isDecisionDue = false
    /// No timeout of the governor is near, so the decision after each read of the store is enough.
    var isAtRest = false
    var isLeaving = false
    var wasReached = false
    var lastHeartbeatResponse = MonotonicTime.distantPast
    /// When each member was last heard from directly.
    var heardAt: [NodeID: MonotonicTime] = [:]
    /// The last members that this process has seen die or leave, oldest first.
    var departures: [(record: MemberRecord, at: MonotonicTime)] = []
    var addresses: [PeerAddress: NodeID] = [:]

    var hasLeft: Bool { swim.ownRecord.status == .left }
    var trustedLines: [any PeerLine] { trust.lines.filter { trust.trusts($0, swim) } }
  }

  package let table: RoutingTable
  package let link: ClusterLink
  let tunnels: PeerTunnels
  let rooms: Rooms?
  let store: (any RoomStore)?
  private let settings: @Sendable () -> [SharedSetting]
  let clock: @Sendable () -> MonotonicTime
  let alarm: any Clock<Duration>
  let logger: Logger
  let state: Mutex<State>
  let network = Mutex<(any PeerLines)?>(nil)
  let metrics = ClusterMetrics()
  /// This node's weight when it is not draining.
  let weight: Int
  /// Opens when this node holds no slots any more.
  let drained = Latch<Void>()
  /// Opens when a later process runs under this one's name.
  let successor = Latch<Member>()
  /// Opens when a node has been connected.
  let metNode = Latch<Void>()
  let witness: StoreWitness?
  let deadlines: Deadlines

  /// - Parameters:
  ///   - incarnation: the wall clock, in milliseconds.
  ///   - seed: for all random choices in gossip and claims.
  ///   - store: against which peers are verified; nil for a gateway without one.
  ///   - settings: returns the current ones, because keys can be reloaded.
  ///   - clock: must also run while the process is stopped.
  ///   - alarm: used for sleeping.
  package init(
    own: Member, seeds: [PeerAddress], incarnation: UInt64, seed: UInt64, deadlines: Deadlines = Deadlines(),
    table: RoutingTable, link: ClusterLink, rooms: Rooms?, store: (any RoomStore)?, witness: StoreWitness?,
    settings: @escaping @Sendable () -> [SharedSetting] = { [] },
    clock: @escaping @Sendable () -> MonotonicTime, alarm: any Clock<Duration> = ContinuousClock(), logger: Logger
  ) {
    self.table = table
    self.link = link
    self.rooms = rooms
    self.store = store
    self.settings = settings
    self.witness = witness
    self.clock = clock
    self.alarm = alarm
    self.logger = logger
    self.deadlines = deadlines
    weight = own.weight
    tunnels = PeerTunnels(me: own.node, table: table, link: link, server: rooms?.server, logger: logger)
    let swim = Swim(own: own, incarnation: incarnation, seeds: seeds, deadlines: deadlines, seed: seed)
    let governor =
      rooms == nil ? nil : SlotGovernor(me: own.node, name: own.name, deadlines: deadlines, seed: seed &+ 1)
    state = Mutex(State(swim: swim, governor: governor, trust: PeerTrust(hasStore: store != nil, deadlines: deadlines)))
  }

  /// Runs until the task is cancelled. The network must be listening, with this agent's `PeerRouter` as its delegate.
  package func run(on network: any PeerLines) async {
    self.network.withLock { $0 = network }
    state.withLock { $0.timer = .scheduled(.distantFuture) }
    defer { state.withLock { $0.timer = .stopped } }
    carryOut(state.withLock { $0.swim.start(now: clock()) })
    await withTaskGroup { group in
      group.addTask { await self.alarm.repeatEvery(self.deadlines.verificationInterval) { self.compareWithPeers() } }
      group.addTask { await self.alarm.repeatEvery(Self.pruneInterval) { self.pruneDeparted(network) } }
      if let store {
        let interval = rooms == nil ? deadlines.verificationInterval : deadlines.readingInterval
        group.addTask { await self.alarm.repeatEvery(interval) { await self.readSlots(from: store) } }
      }
      if let rooms {
        group.addTask { await self.alarm.repeatEvery(self.deadlines.heartbeatInterval) { await self.beat(rooms) } }
      }
    }
  }

  private func compareWithPeers() {
    let own = settings()
    share(own)
    compareLatency()
    updateWarnings(own)
    reportDelays()
    tunnels.tick { node in state.withLock { $0.trust.verifier.isVerified(node) } }
    metrics.unreachableSlots.set(table.unreachableSlots)
  }

  /// Waits until a node has been connected.
  package func meetNode() async { _ = await metNode.wait() }

  // MARK: - What it knows

  /// Whether the owner of any slot is known and connected.
  package var reachesOwners: Bool { table.unreachableSlots < Slot.count }

  package var hasSteppedDown: Bool { state.withLock { $0.governor?.hasSteppedDown ?? false } }

  package var me: NodeID { state.withLock { $0.swim.me } }

  /// All members and what they own.
  package var report: ClusterReport {
    let slots = table.slotCounts
    let (warmRooms, remoteSessions) = (rooms?.registry.warmCount ?? 0, rooms?.server.sessionCount ?? 0)
    return state.withLock { state in
      let now = clock()
      return ClusterReport(
        me: state.swim.me,
        node: state.governor.map { governor in
          ClusterReport.Node(
            isFresh: governor.isFresh(now: now), isDraining: governor.isDraining,
            readAgo: governor.lastReadingAt.map { now - $0 }, warmRooms: warmRooms, remoteSessions: remoteSessions)
        },
        members: state.swim.view.members.map { entry in
          ClusterReport.Member(
            node: entry.record.node, name: entry.record.member.name,
            address: "\(entry.record.member.address)", isNode: entry.record.member.isNode,
            status: "\(entry.record.status)", weight: entry.record.member.weight,
            slots: slots[entry.record.node] ?? 0, heardAgo: state.heardAt[entry.record.node].map { now - $0 },
            wroteAgo: state.governor?.heartbeatAge(of: entry.record.node, now: now))
        },
        unowned: table.unreachableSlots, claimsMade: state.governor?.claimsMade ?? 0,
        departures: state.departures.map { record, time in
          ClusterReport.Departure(
            name: record.member.name, isFailover: record.status == .dead && record.member.isNode, age: now - time)
        })
    }
  }

  /// The name of the slot's owner, as far as this process knows.
  package func owner(of slot: Slot) -> String? {
    state.withLock { state in
      state.swim.ownership.owner(of: slot).map { state.swim.view[$0]?.record.member.name ?? $0.stableName }
    }
  }

  /// The owners of all slots in order, as far as this process knows.
  package var slots: [ClusterReport.Ownership] {
    state.withLock { state in
      Slot.all.map { slot in
        ClusterReport.Ownership(
          record: state.swim.ownership[slot], isPinned: state.governor?.isPinned(slot) ?? false)
      }
    }
  }
}
