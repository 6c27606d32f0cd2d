import Logging
import Membership
import RoomCore
import Rooms
import Store
import Synchronization

/// Reads the slots in the store. Gossip cannot take back a claim that the store has lost, so gateways need them too.
extension ClusterAgent {
  func readSlots(from store: any RoomStore) async {
    do throws(StoreError) {
      let (startedAt, history) = (clock(), store.identity.history)
      let rows = try await store.slots()
      guard let rooms else { return merge(storeRows: rows, startedAt: startedAt) }
      state.withLock { $0.latency.recordRead(latency: clock() - startedAt) }
      try await takeReading(of: rows, startedAt: startedAt, history: history, store)
      // Under the lock that claims take to tell the rooms.
      carryOut(state.withLock { $0.governor?.reconcile(served: rooms.registry.servedSlots) ?? [] })
    } catch {
      logger.warning("the slots cannot be read", metadata: ["reason": "\(error.message)"])
    }
  }

  func merge(storeRows rows: [SlotRecord], startedAt: MonotonicTime) {
    let changed = state.withLock { $0.swim.mergeStore(rows, startedAt: startedAt) }
    if !changed.isEmpty { carryOut([.ownershipChanged(changed)]) }
  }

  private func takeReading(
    of rows: [SlotRecord], startedAt: MonotonicTime, history: String, _ store: any RoomStore
  ) async throws(StoreError) {
    // Around a death or a restart it matters who has written last.
    let isCalm = state.withLock { startedAt - $0.memberChangedAt > deadlines.heartbeatDead }
    let nodesStartedAt = clock()
    let nodes = try await store.nodes(punctualWithin: isCalm ? deadlines.heartbeatPunctual : .zero)
    state.withLock { $0.latency.recordRead(latency: clock() - nodesStartedAt) }
    guard store.identity.history == history else { return }
    let reading = StoreReading(
      startedAt: startedAt, endedAt: clock(),
      heartbeats: nodes.map { StoreReading.Heartbeat(node: $0.node, name: $0.node.stableName, age: $0.age) },
      writeLatency: state.withLock { $0.writeLatency },
      isPlacementBounded: store.statistics.featureLevel >= FeatureLevel.boundedPlacement.rawValue)
    merge(storeRows: rows, startedAt: startedAt)
    let isSettled = isCalm && table.unchangedFor > deadlines.contentionWindow && table.unreachableSlots == 0
    let hasLateNode = nodes.contains { $0.age > deadlines.heartbeatPunctual && $0.age <= deadlines.contentionWindow }
    state.withLock { state in
      state.governor?.take(reading)
      state.isAtRest = isSettled && !hasLateNode && state.governor?.isDraining == false
    }
    decide(isDue: true)
    // After the decision: slots that it found lost are no longer this node's.
    let isServing = state.withLock { $0.governor.map { !$0.hasSteppedDown } ?? false }
    if isServing { witness?.sawStore(at: startedAt) }
  }

  /// The registry has restarted its rooms because the store has a new history. This node claims its slots again, and its
  /// sessions open again.
  package func roomsBeganAnew() {
    let losses = state.withLock { state in
      state.isClaimOutdated = true
      return state.governor?.storeLostCommits() ?? []
    }
    carryOut(losses)
    if let local = table.local { link.lost(local) }
    updateRoutes()
  }
}
