public import RoomCore

/// The nodes in the store at one moment.
public struct StoreReading: Sendable, Equatable {
  /// A node's heartbeat. Gateways write none.
  public struct Heartbeat: Sendable, Equatable {
    public let node: NodeID
    public let name: String
    /// Measured by the store's clock when it was read.
    public let age: Duration

    public init(node: NodeID, name: String, age: Duration) {
      self.node = node
      self.name = name
      self.age = age
    }
  }

  /// Before the read began. Everything committed until then is included.
  public let startedAt: MonotonicTime
  public let endedAt: MonotonicTime
  /// Sorted by node id.
  public let heartbeats: [Heartbeat]
  /// How much older than usual heartbeats may be because the store is slow.
  let latency: Duration
  /// Whether the store's feature level says that all nodes use `Placement` with its bound.
  let isPlacementBounded: Bool

  /// - Parameter writeLatency: of this node's last heartbeat.
  public init(
    startedAt: MonotonicTime, endedAt: MonotonicTime? = nil, heartbeats: [Heartbeat],
    writeLatency: Duration = .zero, isPlacementBounded: Bool = false
  ) {
    self.startedAt = startedAt
    self.endedAt = endedAt ?? startedAt
    // A heartbeat ages while it is committed, and again while the next one is.
    latency = max(self.endedAt - startedAt, writeLatency * 2)
    self.isPlacementBounded = isPlacementBounded
    self.heartbeats = heartbeats.sorted { $0.node < $1.node }
  }

  subscript(node: NodeID) -> Heartbeat? {
    let position = heartbeats.partitioningIndex { $0.node >= node }
    return position < heartbeats.count && heartbeats[position].node == node ? heartbeats[position] : nil
  }
}

public enum StepDownReason: Sendable, Equatable {
  /// This node reaches `reached` of the `fresh` nodes with a recent heartbeat, itself included.
  case minority(reached: Int, fresh: Int)
  /// A later process runs under this node's name.
  case superseded
  /// Its writes take much longer than its peers'.
  case slowStore
}

/// What a `SlotGovernor` asks its caller to do.
public enum SlotDirective: Sendable, Equatable {
  /// Claim these in the store and report with `claimEnded`. There is one claim at a time.
  case claim([SlotClaim])
  /// Stop accepting operations for the slot, commit, save snapshots, release the slot in the store and tell `to`.
  /// Report with `handOffEnded`.
  case handOff(SlotRecord, to: NodeID)
  /// Stop serving these, commit, and release them in the store. They are no longer held.
  case release([SlotRecord])
  /// Drop the slot's rooms up to this epoch without writing to the store: another node owns them.
  case lost(Slot, at: Epoch)
  /// Stop serving all rooms. These slots may be released in the store, if it can be reached, so that others need not
  /// wait. They are no longer held.
  case stepDown(StepDownReason, [SlotRecord])
  /// The drain is complete: no slot is held, and this node may stop.
  case drained
}
