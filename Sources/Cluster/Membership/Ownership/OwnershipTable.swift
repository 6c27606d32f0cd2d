public import RoomCore

extension SlotRecord {
  /// The higher epoch wins; within an epoch, releasing comes after owning.
  public func overrides(_ other: SlotRecord) -> Bool {
    epoch > other.epoch || (epoch == other.epoch && owner == nil && other.owner != nil)
  }
}

/// The owners of all slots, as this process knows them. Gossip is a hint; the store is authoritative.
///
/// A claim is gossiped only after it was committed. So a read of the store that began after some news was received is
/// at least as recent, and its rows replace older entries even if their epoch is lower, as in a restored store. If the
/// read began before, the higher epoch wins.
///
/// A record that the store has refuted in this way is not believed again. Otherwise members that have not read the store
/// yet would keep infecting those that have.
public struct OwnershipTable: Sendable {
  private struct Entry {
    var epoch = Epoch.zero
    var owner: NodeID?
    var learnedAt = MonotonicTime(nanoseconds: .min)
  }

  private var entries = Array(repeating: Entry(), count: Slot.count)
  /// The same by owner.
  private var owned: [NodeID: Set<Slot>] = [:]

  /// The owner before the present entry of each slot.
  private var previousOwners = [NodeID?](repeating: nil, count: Slot.count)
  private var refuted: [Slot: [SlotRecord]] = [:]
  private static let maxRefutedPerSlot = 4
  /// From the last read of the store. A lost claim may be repeated, and without reads only gossip tells of that.
  private static let refutationTimeout = Duration.seconds(10)

  public init() {}

  public subscript(slot: Slot) -> SlotRecord {
    let entry = entries[slot.number]
    return SlotRecord(slot: slot, epoch: entry.epoch, owner: entry.owner)
  }

  public func owner(of slot: Slot) -> NodeID? { entries[slot.number].owner }
  public func epoch(of slot: Slot) -> Epoch { entries[slot.number].epoch }

  func previousOwner(of slot: Slot) -> NodeID? { previousOwners[slot.number] }

  /// When the present entry of a slot was received, claimed or read.
  public func learnedAt(_ slot: Slot) -> MonotonicTime { entries[slot.number].learnedAt }

  /// Whether every slot has a known owner.
  public var isComplete: Bool { owned.values.reduce(0) { $0 + $1.count } == Slot.count }

  var owners: some Collection<NodeID> { owned.keys }

  public func slots(of node: NodeID) -> Set<Slot> { owned[node] ?? [] }

  /// All slots that were ever claimed, in order.
  public var records: [SlotRecord] {
    entries.indices.lazy.filter { entries[$0].epoch > .zero }.map { self[Slot($0)] }
  }

  /// Merges a record from a peer.
  ///
  /// - Returns: whether it was new.
  public mutating func merge(_ record: SlotRecord, now: MonotonicTime) -> Bool {
    let isRefuted =
      refuted[record.slot]?.contains(record) == true && now <= learnedAt(record.slot) + Self.refutationTimeout
    return !isRefuted && merge(own: record, now: now)
  }

  /// The same for what this node has written itself.
  mutating func merge(own record: SlotRecord, now: MonotonicTime) -> Bool {
    guard record.overrides(self[record.slot]) else { return false }
    set(record, learnedAt: now)
    return true
  }

  /// Merges rows read from the store.
  ///
  /// - Parameter startedAt: before the read began.
  /// - Returns: the slots whose entries have changed, in the order of `rows`.
  public mutating func merge(storeRows rows: [SlotRecord], startedAt: MonotonicTime) -> [Slot] {
    var changed: [Slot] = []
    for row in rows {
      let present = self[row.slot]
      let isTruth = entries[row.slot.number].learnedAt < startedAt
      guard isTruth || row.overrides(present) else { continue }
      guard present != row else {
        entries[row.slot.number].learnedAt = startedAt
        continue
      }
      // Records that the store has overtaken lose anyway.
      let wrong = (refuted[row.slot, default: []] + [present]).filter { $0.overrides(row) }
      refuted[row.slot] = wrong.isEmpty ? nil : wrong.suffix(Self.maxRefutedPerSlot)
      set(row, learnedAt: startedAt)
      changed.append(row.slot)
    }
    return changed
  }

  private mutating func set(_ record: SlotRecord, learnedAt: MonotonicTime) {
    let previous = owner(of: record.slot)
    entries[record.slot.number] = Entry(epoch: record.epoch, owner: record.owner, learnedAt: learnedAt)
    guard previous != record.owner else { return }
    if let owner = record.owner { owned[owner, default: []].insert(record.slot) }
    guard let previous else { return }
    previousOwners[record.slot.number] = previous
    owned[previous]?.remove(record.slot)
    if owned[previous]?.isEmpty == true { owned[previous] = nil }
  }
}
