internal import RoomCore

/// Why a node cannot claim or hand off slots that it should.
public enum GovernorWait: String, Sendable, CaseIterable {
  case storeRead = "store_read"
  case minority
  case claim
  case backoff
  case unknownOwner = "unknown_owner"
  case handOff = "hand_off"
  case nextOwner = "next_owner"
  case settling

  public var explanation: String {
    switch self {
    case .storeRead: "reads of the store fail or do not finish"
    case .minority: "this node does not reach a majority of the nodes that write heartbeats"
    case .claim: "the store has not responded to a claim"
    case .backoff: "claims or hand-offs have failed, or another node competes for the slots"
    case .unknownOwner: "their owner is not a member, and its heartbeat has not been seen to stop"
    case .handOff: "rooms have not finished their commits, or the store has not responded to a release"
    case .nextOwner: "their next owner is suspect, has only just joined, writes no heartbeats, or has not claimed them"
    case .settling: "the placement has just changed; a slow store, or nodes that keep restarting, prolong this"
    }
  }
}

extension SlotGovernor {
  /// What has kept this node from making progress; nil if it has nothing to do, or has just claimed or handed off a slot.
  public func wait(view: ClusterView, ownership: OwnershipTable, now: MonotonicTime) -> GovernorWait? {
    guard !isSuperseded, yieldedAt == nil, now - progressAt > deadlines.claimWithin else { return nil }
    guard let reading, isUsable(reading, now: now) else { return .storeRead }
    if minoritySince != nil { return .minority }
    if !claiming.isEmpty { return .claim }
    if handingOff.values.contains(where: { $0.releasedAt == nil }) { return .handOff }
    for slot in wantedSlots where held[slot.number] == nil {
      if isLeftAlone(slot, now: now) { return .backoff }
      if let owner = ownership.owner(of: slot), view[owner] == nil { return .unknownOwner }
    }
    for slot in ownership.slots(of: me).sorted() {
      guard let next = wantedOwner(of: slot), next != me else { continue }
      if isLeftAlone(slot, now: now) { return .backoff }
      if isKept(slot, now: now) || !canTake(next, view, reading: reading, now: now) { return .nextOwner }
      if isSettling(now: now) { return .settling }
    }
    return nil
  }
}
