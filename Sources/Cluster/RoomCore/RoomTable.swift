/// A dictionary of rooms that finds all rooms of a slot quickly, because up to a thousand slots per second can change
/// their owner.
public struct RoomTable<Value> {
  @usableFromInline var slots: [[RoomID: Value]]
  @usableFromInline var total = 0

  @inlinable public init() { slots = Array(repeating: [:], count: Slot.count) }

  @inlinable public var count: Int { total }

  @inlinable public subscript(room: RoomID) -> Value? {
    get { slots[Slot(of: room).number][room] }
    set {
      let number = Slot(of: room).number
      total -= slots[number].count
      slots[number][room] = newValue
      total += slots[number].count
    }
  }

  /// All values in one slot.
  @inlinable public subscript(slot: Slot) -> some Collection<Value> { slots[slot.number].values }

  // A key path would be looked up for each slot.
  @inlinable public var values: some Collection<Value> { slots.lazy.flatMap { $0.values } }

  /// All values in these slots.
  @inlinable public func values(in slots: some Sequence<Slot>) -> [Value] { slots.flatMap { self[$0] } }
}

extension RoomTable: Sendable where Value: Sendable {}
