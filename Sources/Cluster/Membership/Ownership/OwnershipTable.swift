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
public struct OwnershipTable: Sendable {
  private struct Entry {
    var epoch = Epoch.zero
    var owner: NodeID?
    var learnedAt = MonotonicTime(nanoseconds: .min)
  }

  private var entries = Array(repeating: Entry(), count: Slot.count)
  /// The same by owner.
  private var owned: [NodeID: Set<Slot>] = [:]

  public init() {}

  public subscript(slot: Slot) -> SlotRecord {
    let entry = entries[slot.number]
    return SlotRecord(slot: slot, epoch: entry.epoch, owner: entry.owner)
  }

  public func owner(of slot: Slot) -> NodeID? { entries[slot.number].owner }
  public func epoch(of slot: Slot) -> Epoch { entries[slot.number].epoch }

  /// When the present entry of a slot was received, claimed or read.
  public func learnedAt(_ slot: Slot) -> MonotonicTime { entries[slot.number].learnedAt }

  /// Whether every slot has a known owner.
  public var isComplete: Bool { entries.allSatisfy { $0.owner != nil } }

  public func slots(of node: NodeID) -> Set<Slot> { owned[node] ?? [] }

  /// All slots that were ever claimed, in order.
  public var records: [SlotRecord] {
    entries.indices.lazy.filter { entries[$0].epoch > .zero }.map { self[Slot($0)] }
  }

  /// Merges a record from a peer or an own claim.
  ///
  /// - Returns: whether it was new.
  public mutating func merge(_ record: SlotRecord, now: MonotonicTime) -> Bool {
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
      set(row, learnedAt: startedAt)
      if present != row { changed.append(row.slot) }
    }
    return changed
  }

  private mutating func set(_ record: SlotRecord, learnedAt: MonotonicTime) {
    let previous = owner(of: record.slot)
    entries[record.slot.number] = Entry(epoch: record.epoch, owner: record.owner, learnedAt: learnedAt)
    guard previous != record.owner else { return }
    if let owner = record.owner { owned[owner, default: []].insert(record.slot) }
    guard let previous else { return }
    owned[previous]?.remove(record.slot)
    if owned[previous]?.isEmpty == true { owned[previous] = nil }
  }
}
