package import Membership
package import RoomCore
internal import Rooms
package import Store
import Synchronization

/// Remembers when the store last confirmed this node's slots.
package final class StoreWitness: OwnershipWitness {
  private let store: any RoomStore
  private let freshness: Duration
  private let clock: @Sendable () -> MonotonicTime
  private let freshUntil = Atomic<Int64>(.min)
  private let confirmations = Mutex(Confirmations())

  /// The rooms that wait for a confirmation, and the read under way.
  private struct Confirmations {
    var waiting: [UnsafeContinuation<[SlotRecord]?, Never>] = []
    var isReading = false
  }

  package init(
    store: any RoomStore, freshness: Duration = Deadlines().freshness, clock: @escaping @Sendable () -> MonotonicTime
  ) {
    self.store = store
    self.freshness = freshness
    self.clock = clock
  }

  /// - Parameter time: before the read began.
  func sawStore(at time: MonotonicTime) {
    freshUntil.store((time + freshness).nanoseconds, ordering: .relaxed)
  }

  package var isFresh: Bool { clock().nanoseconds <= freshUntil.load(ordering: .relaxed) }

  /// All rooms that ask at the same time share one read. A room that asks during a read waits for the next one, because
  /// the present one may have begun too early.
  package func confirm(_ slot: Slot, at epoch: Epoch) async -> Bool? {
    let slots = await withUnsafeContinuation { continuation in
      let isFirst = confirmations.withLock { confirmations in
        confirmations.waiting.append(continuation)
        defer { confirmations.isReading = true }
        return !confirmations.isReading
      }
      if isFirst { Task { await self.readForAllWhoWait() } }
    }
    return slots.map { slots in slots.contains { $0.slot == slot && $0.epoch == epoch } }
  }

  private func readForAllWhoWait() async {
    while let waiting = nextWaiting() {
      var slots: [SlotRecord]?
      do throws(StoreError) {
        slots = try await store.slots()
      } catch {
        // Rooms then answer nothing. The error is logged where slots are read regularly.
      }
      for continuation in waiting { continuation.resume(returning: slots) }
    }
  }

  private func nextWaiting() -> [UnsafeContinuation<[SlotRecord]?, Never>]? {
    confirmations.withLock { confirmations in
      guard !confirmations.waiting.isEmpty else {
        confirmations.isReading = false
        return nil
      }
      defer { confirmations.waiting = [] }
      return confirmations.waiting
    }
  }
}

extension NodeID {
  /// Identifies one run of a node.
  ///
  /// - Parameter life: random for each start.
  package init(_ name: String, life: String) { self.init("\(name)~\(life)") }

  /// The name that stays the same after a restart.
  package var stableName: String { String(name.prefix { $0 != "~" }) }
}
