public import RoomCore

/// The heartbeats in one store at one moment.
public struct HeartbeatTable: Sendable, Equatable {
  public struct Row: Sendable, Equatable {
    /// Where peers reach the node.
    public let address: String
    /// In microseconds since 1970, by the store's clock.
    public let writtenAt: Int64
    public let age: Duration

    public init(address: String, writtenAt: Int64, age: Duration) {
      self.address = address
      self.writtenAt = writtenAt
      self.age = age
    }
  }

  public let history: String
  public let rows: [NodeID: Row]

  public init(history: String, rows: [NodeID: Row]) {
    self.history = history
    self.rows = rows
  }

  func freshRows(_ deadlines: Deadlines) -> [NodeID: Row] { rows.filter { $0.value.age <= deadlines.heartbeatFresh } }

  /// The nodes that have written since `earlier` was read.
  func writers(since earlier: HeartbeatTable) -> [NodeID] {
    rows.filter { earlier.rows[$0.key]?.writtenAt != $0.value.writtenAt }.map(\.key)
  }

  /// Whether this may be a later state of the store that had `earlier`.
  func continues(_ earlier: HeartbeatTable) -> Bool {
    // A row that `earlier` lacks is new, give or take a slow commit. An old one is from before a backup.
    let slowCommitMicros: Int64 = 5_000_000
    let newest = earlier.rows.values.map(\.writtenAt).reduce(0, max) - slowCommitMicros
    return history == earlier.history
      && rows.allSatisfy { $0.value.writtenAt >= earlier.rows[$0.key]?.writtenAt ?? newest }
  }
}

/// A node's response to a heartbeat request. After the request it has written its heartbeat, and then read all.
public struct HeartbeatResponse: Sendable, Equatable {
  /// From the request, by the requester's clock.
  public let requestedAt: MonotonicTime
  public let table: HeartbeatTable
  /// The longest of the node's recent heartbeat writes.
  public let latency: Duration
  /// The node's `StoreVerifier.isOnCopy`.
  public let isOnCopy: Bool
  /// All rows of the store, for a gateway. Nodes up to 0.5.0 send none.
  public let slots: [SlotRecord]

  public init(
    requestedAt: MonotonicTime, table: HeartbeatTable, latency: Duration, isOnCopy: Bool, slots: [SlotRecord] = []
  ) {
    self.requestedAt = requestedAt
    self.table = table
    self.latency = latency
    self.isOnCopy = isOnCopy
    self.slots = slots
  }
}
