import CoreMetrics
import Logging
import Membership
import RoomCore
import Rooms
import Store
import Synchronization

/// Carries out the directives of `SlotGovernor`: claims, hand-offs and releases.
extension ClusterAgent {
  func decide(isDue: Bool) {
    let now = clock()
    let directives = state.withLock { state -> [SlotDirective] in
      guard isDue || now >= state.nextDecision else { return [] }
      state.lastDecision = now
      state.isDecisionDue = false
      metrics.owned.set(state.swim.ownership.slots(of: state.swim.me).count)
      // The others claim what a drain has left over.
      guard !state.hasLeft else { return [] }
      return state.governor?.decide(view: state.swim.view, ownership: state.swim.ownership, now: now) ?? []
    }
    carryOut(directives)
    scheduleTick()
  }

  func carryOut(_ directives: [SlotDirective]) {
    guard let rooms else { return }
    for directive in directives {
      switch directive {
      case .claim(let claims): Task { await claim(claims, rooms) }
      case .handOff(let record, let next): Task { await handOff(record, to: next, rooms) }
      case .release(let records): Task { await release(records, rooms) }
      case .lost(let slot, let epoch):
        metrics.lost.increment()
        rooms.registry.depose(slot, epoch)
      case .stepDown(let reason, let records):
        logger.error("this node has stopped serving rooms: \(reason)", metadata: ["slots": "\(records.count)"])
        if reason != .slowStore { metrics.stepDowns.increment() }
        Task { await stepDown(reason, records, rooms) }
      case .drained:
        // An operator may have ended the drain meanwhile.
        state.withLock { if $0.governor?.isDraining == true { drained.open() } }
      }
    }
  }

  private func claim(_ claims: [SlotClaim], _ rooms: Rooms) async {
    metrics.claims.increment(by: claims.count)
    state.withLock { $0.isClaimOutdated = false }
    var won: [Slot: Epoch] = [:]
    do throws(StoreError) {
      won = try await rooms.store.claim(claims, for: me)
    } catch {
      logger.warning("slots cannot be claimed", metadata: ["reason": "\(error.message)"])
    }
    let now = clock()
    // Under one lock, so that a later step-down finds the gained slots, and no decision sees them claimed but not
    // announced.
    let (directives, news) = state.withLock { state in
      if state.isClaimOutdated { won = [:] }
      let directives = state.governor?.claimEnded(won: won, now: now) ?? []
      var kept = won
      for case .release(let unwanted) in directives {
        for record in unwanted { kept[record.slot] = nil }
      }
      rooms.registry.gain(kept)
      let records = kept.map { SlotRecord(slot: $0.key, epoch: $0.value, owner: state.swim.me) }
      return (directives, state.swim.announce(records, now: now))
    }
    carryOut(news)
    carryOut(directives)
    decide(isDue: true)
  }

  private func handOff(_ record: SlotRecord, to next: NodeID, _ rooms: Rooms) async {
    metrics.handOffs.increment()
    let handedOff = await rooms.registry.handOff([record.slot])
    var isReleased = true
    do throws(StoreError) {
      try await rooms.releases.release(record)
    } catch {
      isReleased = false
      logger.warning("a slot cannot be handed off", metadata: ["slot": "\(record.slot)", "reason": "\(error.message)"])
    }
    let now = clock()
    let news = state.withLock { [isReleased] state -> [SwimDirective] in
      state.governor?.handOffEnded(
        record.slot, at: record.epoch, rooms: handedOff.roomCount, released: isReleased, now: now)
      if isReleased {
        return state.swim.announce(
          [SlotRecord(slot: record.slot, epoch: record.epoch, owner: nil)], to: next, now: now)
      }
      // If the slot was not lost or released meanwhile, this node keeps it and serves it again.
      if state.governor?.epoch(of: record.slot) == record.epoch {
        rooms.registry.gain([record.slot: record.epoch])
      }
      return []
    }
    carryOut(news)
    decide(isDue: true)
  }

  private func release(_ records: [SlotRecord], _ rooms: Rooms) async {
    _ = await rooms.registry.handOff(Set(records.map(\.slot)))
    do throws(StoreError) {
      try await rooms.store.release(Dictionary(uniqueKeysWithValues: records.map { ($0.slot, $0.epoch) }))
      announceRelease(of: records)
    } catch {
      logger.warning("slots cannot be released", metadata: ["reason": "\(error.message)"])
    }
  }

  private func announceRelease(of records: [SlotRecord]) {
    let released = records.map { SlotRecord(slot: $0.slot, epoch: $0.epoch, owner: nil) }
    carryOut(state.withLock { $0.swim.announce(released, now: clock()) })
  }

  private func stepDown(_ reason: StepDownReason, _ records: [SlotRecord], _ rooms: Rooms) async {
    for record in records { rooms.registry.depose(record.slot, record.epoch) }
    // A claim only compares epochs, so peers need not wait for the slow write.
    if reason == .slowStore { announceRelease(of: records) }
    await release(records, rooms)
  }
}
