import CoreMetrics
package import RoomCore

/// The cluster as one process sees it.
package struct ClusterReport: Sendable {
  package struct Member: Sendable {
    package let node: NodeID
    package let name: String
    package let address: String
    package let isNode: Bool
    package let status: String
    package let weight: Int
    package let slots: Int
    /// When this process last heard from the member directly; nil for itself and for members that it only knows by
    /// gossip.
    package let heardAgo: Duration?
    /// The age of the member's heartbeat in the store; nil for gateways, which write none and do not read them.
    package let wroteAgo: Duration?
  }

  /// What only a node reports.
  package struct Node: Sendable {
    /// Whether it has read the store recently enough to serve reads.
    package let isFresh: Bool
    package let isDraining: Bool
    /// How long ago its last read of the store began; nil before the first one.
    package let readAgo: Duration?
    package let warmRooms: Int
    /// Sessions of other processes in this node's rooms.
    package let remoteSessions: Int
  }

  package struct Ownership: Sendable {
    package let record: SlotRecord
    /// Whether an operator has moved the slot to this node, against placement.
    package let isPinned: Bool

    package init(record: SlotRecord, isPinned: Bool) {
      self.record = record
      self.isPinned = isPinned
    }
  }

  /// A member has died or left.
  package struct Departure: Sendable {
    package let name: String
    /// Whether it was a node that did not hand its slots over.
    package let isFailover: Bool
    package let age: Duration
  }

  static let maxDepartures = 50

  package let me: NodeID
  /// Nil for a gateway.
  package let node: Node?
  package let members: [Member]
  /// The number of slots without an owner that this process reaches.
  package let unowned: Int
  package let claimsMade: Int
  /// Oldest first.
  package let departures: [Departure]
}

extension ClusterReport {
  /// A server without a cluster, as its only member. It owns all slots.
  package init(alone me: NodeID, named name: String, at address: String, warmRooms: Int, readAgo: Duration?) {
    self.init(
      me: me,
      node: Node(isFresh: true, isDraining: false, readAgo: readAgo, warmRooms: warmRooms, remoteSessions: 0),
      members: [
        Member(
          node: me, name: name, address: address, isNode: true, status: "alive", weight: 100, slots: Slot.count,
          heardAgo: nil, wroteAgo: nil)
      ],
      unowned: 0, claimsMade: Slot.count, departures: [])
  }
}

/// Why a process refuses an operator's request.
package enum OperatorRefusal: Error, Sendable, Equatable {
  case ownsNothing
  case isLeaving
  /// There is no other node for the slots.
  case isAlone
  case unknownNode(String)
  /// The node drains, or is a gateway.
  case takesNothing(String)
  case unowned(Slot)
  case unreachable(NodeID)

  /// A stable code for programs.
  package var code: String {
    switch self {
    case .ownsNothing: "owns_nothing"
    case .isLeaving: "stopping"
    case .isAlone: "alone"
    case .unknownNode: "unknown_node"
    case .takesNothing: "takes_nothing"
    case .unowned: "unowned"
    case .unreachable: "unreachable"
    }
  }

  package var message: String {
    switch self {
    case .ownsNothing: "a gateway owns no slots"
    case .isLeaving: "the process is stopping"
    case .isAlone: "there is no other node for the slots"
    case .unknownNode(let name): "there is no live member \(name)"
    case .takesNothing(let name): "\(name) accepts no slots: it is a gateway, or drains"
    case .unowned(let slot): "slot \(slot) has no owner now"
    case .unreachable(let node): "there is no connection to \(node.stableName)"
    }
  }
}

struct ClusterMetrics: Sendable {
  let owned = Meter(label: "stonepot_slots")
  let unreachableSlots = Meter(label: "stonepot_slots_unreachable")
  let foreignPeers = Meter(label: "stonepot_foreign_peers")
  let differingSettings = Meter(label: "stonepot_settings_differing")
  let yielding = Meter(label: "stonepot_slow_node")
  let slotWait = Meter(label: "stonepot_slots_wait_seconds")
  let roundTrip = Meter(label: "stonepot_gossip_round_trip_seconds")
  let gossipSent = Counter(label: "stonepot_gossip_sent_total")
  let claims = Counter(label: "stonepot_slots_claimed_total")
  let handOffs = Counter(label: "stonepot_slots_handed_off_total")
  let lost = Counter(label: "stonepot_slots_lost_total")
  let stepDowns = Counter(label: "stonepot_step_downs_total")
}
