import CoreMetrics
import Logging
import RoomCore
import Store
import Synchronization

/// Deletes rooms that ended long ago.
///
/// Only a room's logic knows whether it has ended, not the store. So each look takes the next rooms of this node's
/// slots by name, loads those without a write for the retention time, and asks the logic. That needs no mark in the
/// store, costs the same for any number of rooms and nodes, and finds each room eventually.
///
/// Rooms in memory are not touched. A room that is requested during its deletion is loaded afterwards.
extension RoomRegistry {
  /// Looks at the next rooms.
  ///
  /// - Returns: whether some had ended, and there are more to look at.
  @discardableResult
  public func deleteEndedRooms() async -> Bool {
    let slots = Set(ownership.owned.keys)
    guard let retention = settings.endedRetention, !slots.isEmpty else { return false }
    let before = time.now().advanced(by: .zero - retention)
    let limit = max(1, settings.roomsPerCleaning * slots.count / Slot.count)
    do throws(StoreError) {
      let page = try await store.rooms(in: slots, after: state.withLock { $0.lastCleaned }, limit: limit)
      state.withLock { $0.lastCleaned = page.count < limit ? nil : page.last?.room }
      try await quarantine.refresh()
      var ended: [RoomSummary] = []
      let isPaused = quarantine.hasLoadingCrash
      if isPaused {
        logger.warning("ended rooms are not deleted while a room has crashed in loading: see admin quarantine")
      }
      for summary in page where summary.updatedAt < before {
        // A suspect is tried again, so that it is quarantined and its alert fires.
        let status = quarantine.status(of: summary.room)
        guard isPaused ? status?.isOnlySuspected == true : status?.isSetAside != true else { continue }
        if try await hasEnded(summary.room, before: before) { ended.append(summary) }
      }
      // Concurrently, so that they share a transaction.
      await withTaskGroup { group in
        for summary in ended { group.addTask { await self.delete(summary) } }
      }
      return !ended.isEmpty && page.count == limit
    } catch {
      logger.warning("ended rooms cannot be read", metadata: ["reason": "\(error.message)"])
      return false
    }
  }

  private func hasEnded(_ id: RoomID, before time: Timestamp) async throws(StoreError) -> Bool {
    let reason: String
    do throws(StoreError) {
      guard let stored = try await store.load(id) else { return false }
      switch await restore(id, from: stored, before: time) {
      case .success(let hasEnded): return hasEnded
      case .failure(let fault): reason = fault.message
      }
    } catch {
      guard error.concernsContent else { throw error }
      reason = error.message
    }
    // A damaged room is left as it is.
    logger.warning("ended room cannot be read", metadata: ["room": "\(id)", "reason": "\(reason)"])
    return false
  }

  /// Runs on the room's lane, where a crash of the rules is traced to it.
  ///
  /// - Returns: whether the room has ended before `time`.
  private func restore(_ id: RoomID, from stored: StoredRoom, before time: Timestamp) async -> Result<Bool, RoomFault> {
    let (lane, steps) = lane(of: id)
    return await withUnsafeContinuation { continuation in
      lane.post { [settings, quarantine] in
        let result = Result { () throws(RoomFault) in
          let machine = try steps.load(
            id, from: stored, windowCapacity: settings.dedupCapacity, restrictions: quarantine.restrictions(of: id))
          // The store does not know the time of a snapshot that was imported without its journal, but the machine does.
          return Logic.hasEnded(machine.state) && machine.clock < time
        }
        steps.end()
        continuation.resume(returning: result)
      }
    }
  }

  private func delete(_ summary: RoomSummary) async {
    guard let epoch = ownership.epoch(of: summary.slot) else { return }
    await deleteWhileCold(summary.room) { [self] in
      do {
        guard
          try await store.deleteRoom(summary.room, endingAt: summary.head, slot: summary.slot, epoch: epoch)
        else { return }
        metrics.deletions.increment()
        try await quarantine.forget(summary.room)
      } catch {
        logger.warning("ended room not deleted", metadata: ["room": "\(summary.room)", "reason": "\(error)"])
      }
    }
  }
}
