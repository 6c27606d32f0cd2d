package import Membership
package import RoomCore
import Rooms
import Synchronization

/// Finds the node that serves a room and the connection to it, from gossip, the store and the open connections.
package final class RoutingTable: RoomRouting {
  private struct State {
    var records: [SlotRecord?] = Array(repeating: nil, count: Slot.count)
    var remotes: [NodeID: RemoteNode] = [:]
    var slotCounts: [NodeID?: Int] = [nil: Slot.count]
    /// Slots that were not at their supposed owner: the epoch, and until when nobody is sent there.
    var doubts: [Slot: (epoch: Epoch, until: MonotonicTime)] = [:]
    /// Members that are considered dead.
    var gone: Set<NodeID> = []
    /// Live owners that were needed, but not connected.
    var missedOwners: Set<NodeID> = []
    /// The last change of an owner or a member, or loss of a connection.
    var changedAt = MonotonicTime.zero
  }

  private let me: NodeID
  let local: (any RoomNode)?
  private let clock: @Sendable () -> MonotonicTime
  private let state = Mutex(State())
  /// Long enough for news to arrive, and short in case the doubt was wrong.
  private static var doubtTime: Duration { .milliseconds(100) }

  package init(me: NodeID, local: (any RoomNode)?, clock: @escaping @Sendable () -> MonotonicTime) {
    self.me = me
    self.local = local
    self.clock = clock
  }

  // MARK: - For links

  package func node(for room: RoomID) -> (any RoomNode)? {
    let slot = Slot(of: room)
    let now = clock()
    return state.withLock { state in
      guard let record = state.records[slot.number], let owner = record.owner, !state.gone.contains(owner) else {
        return nil
      }
      if let doubt = state.doubts[slot] {
        if doubt.epoch == record.epoch, now < doubt.until { return nil }
        state.doubts[slot] = nil
      }
      if owner == me { return local }
      if let remote = state.remotes[owner] { return remote }
      state.missedOwners.insert(owner)
      return nil
    }
  }

  package func reportWrongOwner(of room: RoomID) {
    let slot = Slot(of: room)
    let until = clock() + Self.doubtTime
    state.withLock { state in
      guard let record = state.records[slot.number] else { return }
      state.doubts[slot] = (record.epoch, until)
    }
  }

  package func owner(of room: RoomID) -> PeerOwner {
    let record = state.withLock { $0.records[Slot(of: room).number] }
    return PeerOwner(epoch: record?.epoch, node: record?.owner)
  }

  // MARK: - For news

  func isOwn(_ slot: Slot) -> Bool { state.withLock { $0.records[slot.number]?.owner == me } }

  var unchangedFor: Duration { clock() - state.withLock { $0.changedAt } }

  func line(toOwnerOf slot: Slot) -> (any PeerLine)? {
    state.withLock { state in
      guard let owner = state.records[slot.number]?.owner, !state.gone.contains(owner) else { return nil }
      return state.remotes[owner]?.connection
    }
  }

  // MARK: - For tunnels

  /// The connections and tunnels to nodes, in order.
  var lines: [any PeerLine] { state.withLock { $0.remotes }.sorted { $0.key < $1.key }.map(\.value.connection) }

  func line(to node: NodeID) -> (any PeerLine)? { state.withLock { $0.remotes[node]?.connection } }

  /// The live owners that links have found no connection to since the last call, in order.
  func takeMissedOwners() -> [NodeID] {
    state.withLock { exchange(&$0.missedOwners, with: []).subtracting($0.gone) }.sorted()
  }

  /// - Returns: false if the node is connected already.
  func addIfAbsent(_ remote: RemoteNode) -> Bool {
    state.withLock { state in
      guard state.remotes[remote.connection.peer.node] == nil else { return false }
      state.remotes[remote.connection.peer.node] = remote
      return true
    }
  }

  // MARK: - Updates

  /// - Returns: whether anything has changed.
  @discardableResult
  package func update(_ records: [SlotRecord]) -> Bool {
    state.withLock { state in
      var isNew = false
      for record in records where state.records[record.slot.number] != record {
        state.slotCounts[state.records[record.slot.number]?.owner, default: 0] -= 1
        state.slotCounts[record.owner, default: 0] += 1
        state.records[record.slot.number] = record
        isNew = true
      }
      if isNew { (state.slotCounts, state.changedAt) = (state.slotCounts.filter { $0.value > 0 }, clock()) }
      return isNew
    }
  }

  /// Lets requests go to their room's next owner. The old one may wait for the store long after it was deposed.
  func abandonMovedRequests() {
    for (node, remote) in state.withLock({ $0.remotes }).sorted(by: { $0.key < $1.key }) {
      remote.abandonRequests { owner(of: $0).node.map { $0 != node } ?? false }
    }
  }

  package func update(_ node: NodeID, isGone: Bool) {
    state.withLock { state in
      state.changedAt = clock()
      if isGone { state.gone.insert(node) } else { state.gone.remove(node) }
    }
  }

  func forgetGone(where isForgotten: (NodeID) -> Bool) {
    state.withLock { $0.gone = $0.gone.filter { !isForgotten($0) } }
  }

  /// - Returns: the node's previous connection.
  package func add(_ remote: RemoteNode) -> RemoteNode? {
    state.withLock { $0.remotes.updateValue(remote, forKey: remote.connection.peer.node) }
  }

  /// - Returns: the node at the other end, if this was its present connection.
  package func remove(_ connection: any PeerLine) -> RemoteNode? {
    state.withLock { state in
      state.changedAt = clock()
      guard let remote = state.remotes[connection.peer.node], remote.connection === connection else { return nil }
      state.remotes[connection.peer.node] = nil
      return remote
    }
  }

  package func remote(over connection: any PeerLine) -> RemoteNode? {
    state.withLock { state in
      let remote = state.remotes[connection.peer.node]
      return remote?.connection === connection ? remote : nil
    }
  }

  /// The number of slots without an owner that lives and is connected.
  var unreachableSlots: Int {
    state.withLock { state in
      state.slotCounts.reduce(0) { sum, entry in
        guard let owner = entry.key, !state.gone.contains(owner), owner == me || state.remotes[owner] != nil else {
          return sum + entry.value
        }
        return sum
      }
    }
  }

  /// The number of slots of each node; nil is the key for slots without an owner.
  package var slotCounts: [NodeID?: Int] { state.withLock { $0.slotCounts } }
}
