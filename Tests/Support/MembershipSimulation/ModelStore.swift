import Membership
import RoomCore

/// A model of the store for ownership: slot rows with compare-and-set, and heartbeats.
struct ModelStore {
  private(set) var rows = Slot.all.map { SlotRecord(slot: $0, epoch: .zero, owner: nil) }
  /// When each row was last written.
  private(set) var writtenAt = Array(repeating: MonotonicTime.zero, count: Slot.count)
  /// All claims that were won, even if the store has lost them.
  private(set) var history: Set<SlotRecord> = []
  var isPlacementBounded = true
  private(set) var claimsWon = 0
  private(set) var claimsRefused = 0
  private var heartbeats: [(node: NodeID, name: String, at: MonotonicTime)] = []

  mutating func claim(_ intents: [SlotClaim], for node: NodeID, now: MonotonicTime) -> [Slot: Epoch] {
    var won: [Slot: Epoch] = [:]
    for intent in intents {
      let row = rows[intent.slot.number]
      guard row.epoch == intent.expected else {
        claimsRefused += 1
        continue
      }
      write(SlotRecord(slot: row.slot, epoch: row.epoch.next, owner: node), now: now)
      history.insert(rows[row.slot.number])
      won[row.slot] = row.epoch.next
      claimsWon += 1
    }
    return won
  }

  mutating func release(_ records: [SlotRecord], now: MonotonicTime) {
    for record in records where rows[record.slot.number].epoch == record.epoch {
      write(SlotRecord(slot: record.slot, epoch: record.epoch, owner: nil), now: now)
    }
  }

  mutating func beat(_ node: NodeID, name: String, now: MonotonicTime) {
    let position = heartbeats.firstIndex { $0.node >= node } ?? heartbeats.endIndex
    if position < heartbeats.endIndex, heartbeats[position].node == node {
      heartbeats[position].at = now
      return
    }
    heartbeats.insert((node, name, now), at: position)
  }

  mutating func forget(_ node: NodeID) { heartbeats.removeAll { $0.node == node } }

  /// A failover to a standby that lacks the latest commits.
  mutating func rollBack(to standby: ModelStore, now: MonotonicTime) {
    for row in standby.rows { write(row, now: now) }
    heartbeats = standby.heartbeats
  }

  struct Snapshot {
    let takenAt: MonotonicTime
    let slots: [SlotRecord]
    let heartbeats: [StoreReading.Heartbeat]
  }

  func read(now: MonotonicTime) -> Snapshot {
    Snapshot(
      takenAt: now, slots: rows,
      heartbeats: heartbeats.map { StoreReading.Heartbeat(node: $0.node, name: $0.name, age: now - $0.at) })
  }

  func slots(of node: NodeID) -> [Slot] { rows.filter { $0.owner == node }.map(\.slot) }

  private mutating func write(_ row: SlotRecord, now: MonotonicTime) {
    rows[row.slot.number] = row
    writtenAt[row.slot.number] = now
  }
}
