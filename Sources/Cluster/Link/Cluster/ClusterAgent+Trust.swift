import Logging
import Membership
import RoomCore
import Store
import Synchronization

/// Carries out the directives of `StoreVerifier`, and routes to the nodes that it has verified.
extension ClusterAgent {
  /// Whether this process's store is a copy of the one that its peers use. Operations that it takes would be lost.
  package var isOnCopy: Bool { store != nil && state.withLock { $0.trust.verifier.isOnCopy } }

  /// Whether half of the store's other nodes have connected to this one since it started. Its name may still lead to its
  /// predecessor, and a roll-out must not go on before then.
  package var wasReached: Bool {
    state.withLock { state in
      if !state.wasReached { state.wasReached = state.trust.isReached(state.swim.me) }
      return state.wasReached
    }
  }

  func trusts(_ line: any PeerLine) -> Bool { state.withLock { $0.trust.trusts(line, $0.swim) } }

  func connected(_ line: any PeerLine) {
    state.withLock { $0.trust.lines.append(line) }
    updateRoutes()
  }

  func disconnected(_ line: any PeerLine) {
    state.withLock { state in
      state.trust.lines.removeAll { $0 === line }
      state.settings.remove(line)
    }
    if let remote = table.remove(line) { lost(remote) }
    updateRoutes()
  }

  private func lost(_ remote: RemoteNode) {
    remote.lost()
    link.lost(remote)
  }

  func updateRoutes() {
    let history = store?.identity.history
    var (isAdded, replaced, revoked) = (false, [RemoteNode](), [any PeerLine]())
    // Under the lock, so that no route is added after its connection has ended.
    state.withLock { state in
      state.trust.update(history: history)
      // While a replaced connection ends, a node has two.
      var seen: Set<NodeID> = []
      for line in state.trust.dialedNodeLines.reversed() where seen.insert(line.peer.node).inserted {
        switch (state.trust.trusts(line, state.swim), table.remote(over: line) != nil) {
        case (true, false):
          isAdded = true
          if let old = table.add(RemoteNode(line)) { replaced.append(old) }
        case (false, true): revoked.append(line)
        default: break
        }
      }
    }
    scheduleTick()
    for remote in replaced { lost(remote) }
    for line in revoked { line.cut(.closedByUs("the peer has another store or history")) }
    guard isAdded else { return }
    metNode.open()
    link.ownersChanged()
  }

  // MARK: - Verifying

  func verifyPeers(now: MonotonicTime) {
    let (directives, isSplit) = state.withLock { state in
      (state.isReadingHeartbeats ? [] : state.trust.verifier.tick(now: now), state.trust.isSplit)
    }
    carryOut(directives)
    // The own store may have got the peers' history.
    if isSplit { updateRoutes() }
  }

  private func carryOut(_ directives: [StoreVerifier.Directive]) {
    for directive in directives {
      switch directive {
      case .request(let node): requestHeartbeats(from: [node])
      case .forgetCluster:
        logger.warning("this gateway has no store, and now follows the nodes of another store than before")
        carryOut(state.withLock { $0.swim.restart(now: clock()) })
      case .read(let limit, let startedAt):
        if let store {
          state.withLock { $0.isReadingHeartbeats = true }
          Task { await readHeartbeats(from: store, punctualWithin: limit, startedAt: startedAt) }
        } else {
          let nodes = state.withLock { $0.trust.proxy?.nodesToRead(now: clock()) ?? [] }
          requestHeartbeats(from: nodes, wantsSlots: true)
        }
      }
    }
  }

  private func readHeartbeats(from store: any RoomStore, punctualWithin limit: Duration, startedAt: MonotonicTime) async
  {
    defer {
      state.withLock { $0.isReadingHeartbeats = false }
      scheduleTick()
    }
    do throws(StoreError) {
      let table = try await store.heartbeats(punctualWithin: limit)
      verdictsChanged(state.withLock { $0.trust.verifier.take(table, startedAt: startedAt, now: clock()) })
    } catch {
      logger.warning("the heartbeats cannot be read", metadata: ["reason": "\(error.message)"])
    }
  }

  func requestHeartbeats(from nodes: [NodeID], wantsSlots: Bool = false) {
    let lines = state.withLock { $0.trust.nodeLines }
    let request = PeerFrame.heartbeatRequest(at: clock(), wantsSlots: wantsSlots)
    for node in nodes { lines.last { $0.peer.node == node }?.send(request) }
  }

  /// Asks all nodes. Only those that can write to the store respond.
  package func requestHeartbeats() {
    requestHeartbeats(from: state.withLock { $0.trust.dialedNodeLines.map(\.peer.node) })
  }

  package func hasHeartbeatResponse(within age: Duration) -> Bool {
    state.withLock { $0.lastHeartbeatResponse + age > clock() }
  }

  func received(_ response: HeartbeatResponse, from node: NodeID) {
    let directives = state.withLock { state in
      state.lastHeartbeatResponse = clock()
      state.latency.receive(response, from: node)
      return state.trust.receive(response, from: node, now: clock())
    }
    if store == nil { verdictsChanged(directives) } else { decideYielding() }
    if !response.slots.isEmpty, state.withLock({ $0.trust.proxy?.node == node }) {
      merge(storeRows: response.slots, startedAt: response.requestedAt)
    }
    scheduleTick()
  }

  /// Also joins the store's nodes, whatever the seeds are.
  private func verdictsChanged(_ directives: [StoreVerifier.Directive]) {
    carryOut(directives)
    updateRoutes()
    let joins = state.withLock { state in
      let nodes = state.trust.verifier.activeNodes.filter { !state.swim.isLive($0.node) }
      return state.swim.join(
        nodes.compactMap { node, address in PeerAddress(address).map { (node, $0) } }, now: clock())
    }
    carryOut(joins)
  }
}

extension RoomStore {
  func heartbeats(punctualWithin limit: Duration) async throws(StoreError) -> HeartbeatTable {
    let rows = try await nodes(punctualWithin: limit).map {
      ($0.node, HeartbeatTable.Row(address: $0.address, writtenAt: $0.writtenAt, age: $0.age))
    }
    return HeartbeatTable(history: identity.history, rows: Dictionary(uniqueKeysWithValues: rows))
  }
}
