import Synchronization

/// A dictionary of rooms for any thread, with a lock for each slot.
///
/// So event loops do not wait for each other, as each has its own slots. All rooms of a slot are found quickly, because up to a
/// thousand slots per second can change their owner.
public final class RoomTable<Value: Sendable>: Sendable {
  private final class Shard: Sendable {
    let rooms = Mutex<[RoomID: Value]>([:])
  }

  private let shards = (0..<Slot.count).map { _ in Shard() }
  private let total = Atomic(0)

  public init() {}

  public var count: Int { total.load(ordering: .relaxed) }

  public subscript(room: RoomID) -> Value? {
    get { shards[Slot(of: room).number].rooms.withLock { $0[room] } }
    set { update(room) { $0 = newValue } }
  }

  /// - Parameter change: runs under the slot's lock, so it must not use the table.
  public func update<Result: Sendable>(_ room: RoomID, _ change: (inout Value?) -> Result) -> Result {
    shards[Slot(of: room).number].rooms.withLock { rooms in
      let before = rooms.count
      let result = change(&rooms[room])
      if rooms.count != before { total.add(rooms.count - before, ordering: .relaxed) }
      return result
    }
  }

  /// Rooms that are added or removed meanwhile may be missing.
  public func values(in slots: some Sequence<Slot> = Slot.all) -> [Value] {
    var values: [Value] = []
    for slot in slots {
      shards[slot.number].rooms.withLock { if !$0.isEmpty { values += $0.values } }
    }
    return values
  }
}
