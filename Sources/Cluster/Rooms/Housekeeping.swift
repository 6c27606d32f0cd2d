import Logging
import Metrics
import RoomCore
import Store
import Synchronization

extension RoomRegistry {
  /// Wakes rooms whose timers are due and unloads idle ones. Trimming the journal and deleting ended rooms may take
  /// long, so it runs concurrently. Returns when the task is cancelled.
  public func runHousekeeping(clock: some Clock<Duration>) async {
    await withTaskGroup { group in
      group.addTask {
        await clock.repeatEvery(self.settings.housekeepingInterval) {
          self.watchClock()
          await self.pollQuarantine()
          await self.wakeDueRooms()
          self.letIdleRoomsGo()
          self.tellPresence()
          self.watchMemory()
        }
      }
      group.addTask {
        await clock.repeatEvery(self.settings.cleaningInterval) {
          await self.trimJournal()
          for _ in 0..<self.settings.looksPerCleaning {
            guard !Task.isCancelled, await self.deleteEndedRooms() else { break }
          }
        }
      }
    }
  }

  /// Looks for due timers, and loads rooms for them.
  ///
  /// The timer of a room that cannot be loaded stays due. So each look continues after the last one, and starts again
  /// at the end.
  public func wakeDueRooms() async {
    let limit = settings.timersPerLook
    do throws(StoreError) {
      let timers = try await store.dueTimers(
        at: time.now(), in: ownership.owned, after: state.withLock { $0.lastDue }, limit: limit)
      state.withLock { $0.lastDue = timers.count < limit ? nil : timers.last }
      for timer in timers where !quarantine.isSetAside(timer.room) { _ = offer(.timer, to: timer.room) }
    } catch {
      logger.warning("due timers cannot be read", metadata: ["reason": "\(error.message)"])
    }
  }

  public func pollQuarantine() async {
    guard await quarantine.poll(owning: serves), Logic.watchesParticipants else { return }
    for room in warmRooms { _ = room.mailbox.offer(.wake, now: time.now()) }
  }

  public func letIdleRoomsGo() {
    let now = time.now()
    let idle = settings.idleBeforePassivation
    // Rooms with clients stay.
    for room in warmRooms where room.idleWeight.load(ordering: .relaxed) > 0 {
      let used = room.mailbox.lastUsed
      // If the clock was set back, rooms must not stay in memory until it has caught up.
      let isBeforeItsTime = used > now.advanced(by: idle)
      if used.advanced(by: idle) <= now || isBeforeItsTime { _ = room.mailbox.offer(.passivate, now: now) }
    }
  }

  /// Announces who is connected, in rooms whose sessions came from another owner and had time to return.
  public func tellPresence() {
    let now = time.now()
    for room in warmRooms {
      let due = room.presenceDue.load(ordering: .relaxed)
      guard due != 0, due <= now.millis else { continue }
      room.presenceDue.store(0, ordering: .relaxed)
      _ = room.mailbox.offer(.presence, now: now)
    }
  }

  /// Logs a warning if the clock was set back. The time of rooms stands still until the clock has caught up.
  func watchClock() {
    let now = time.now()
    let last = Timestamp(millis: lookedAt.exchange(now.millis, ordering: .relaxed))
    guard now < last else { return }
    logger.warning(
      "the clock was set back; rooms' time stands still until the clock has caught up",
      metadata: ["by": "\(last.millis - now.millis) ms"])
  }

  private func watchMemory() {
    metrics.memoryBytes.set(memory.usedBytes)
    relieveMemory()
  }

  /// Unloads idle rooms if memory is short, least recently used first: enough to have space for a while, but not more
  /// at once than the store can handle, as most of them save a snapshot. It runs at most four times a second and
  /// concurrently to its caller, because if all rooms have clients there is nothing to find.
  func relieveMemory() {
    guard memory.isTight else { return }
    let now = time.now()
    let last = relievedAt.load(ordering: .relaxed)
    // If the clock was set back, do not wait until it has caught up.
    guard last > now.millis || last &+ 250 <= now.millis else { return }
    guard relievedAt.compareExchange(expected: last, desired: now.millis, ordering: .relaxed).exchanged else { return }
    Task {
      var excess = memory.excessBytes
      var staying: [(room: Room<Encoder>, weight: Int, used: Timestamp)] = []
      for room in warmRooms {
        let weight = room.idleWeight.load(ordering: .relaxed)
        guard weight > 0 else { continue }
        if room.isAskedToLeave.load(ordering: .relaxed) {
          excess -= weight
        } else {
          staying.append((room, weight, room.mailbox.lastUsed))
        }
      }
      for (room, weight, _) in staying.sorted(by: { $0.used < $1.used }).prefix(256) where excess > 0 {
        room.isAskedToLeave.store(true, ordering: .relaxed)
        _ = room.mailbox.offer(.passivate, now: now)
        excess -= weight
      }
    }
  }

  private func trimJournal() async {
    let batch = 1000
    do throws(StoreError) {
      let before = time.now().advanced(by: .zero - settings.journalRetention)
      while try await store.trimJournal(before: before, in: ownership.owned, limit: batch) == batch {}
    } catch {
      logger.warning("journal not trimmed", metadata: ["reason": "\(error.message)"])
    }
  }
}
