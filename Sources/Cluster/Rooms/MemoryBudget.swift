import Synchronization

/// Limits the memory of all loaded rooms, by estimate.
///
/// Above nine tenths, rooms without clients are unloaded early. At the limit no further room is loaded. Rooms with
/// clients stay and may grow, each within its order's limits, so the limit is approximate.
final class MemoryBudget: Sendable {
  /// An empty room: its actor, task, mailbox and tables.
  static let emptyRoomBytes = 6 << 10
  /// A session in a room's table.
  static let sessionBytes = 250

  private let limitBytes: Int
  private let used = Atomic<Int>(0)

  /// - Parameter limitBytes: nil: no limit.
  init(limitBytes: Int?) { self.limitBytes = limitBytes ?? .max }

  var usedBytes: Int { used.load(ordering: .relaxed) }

  func change(by bytes: Int) { used.add(bytes, ordering: .relaxed) }

  var isExhausted: Bool { usedBytes >= limitBytes }

  var isTight: Bool { usedBytes >= limitBytes / 10 * 9 }

  /// How much to free.
  var excessBytes: Int { max(0, usedBytes - limitBytes / 10 * 8) }
}
