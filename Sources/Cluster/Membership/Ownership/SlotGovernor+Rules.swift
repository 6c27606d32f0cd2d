internal import RoomCore

extension SlotGovernor {
  // MARK: Loss

  /// Slots that have another owner now, according to gossip or the store.
  mutating func losses(
    _ ownership: OwnershipTable, reading: StoreReading, now: MonotonicTime
  ) -> [SlotDirective] {
    var directives: [SlotDirective] = []
    for number in held.indices {
      guard let holding = held[number] else { continue }
      let slot = Slot(number)
      let known = ownership[slot]
      // What was learned before the claim ended may be older than the claim, unless its epoch is higher.
      let isOther =
        known.epoch > holding.epoch
        || (ownership.learnedAt(slot) > holding.since && (known.epoch != holding.epoch || known.owner != me))
      guard isOther else { continue }
      // The node's own release, read from the store before the hand-off was reported as finished.
      let isReleased = known.epoch == holding.epoch && known.owner == nil
      if isReleased && handingOff[slot] != nil { continue }
      held[slot.number] = nil
      handingOff[slot] = nil
      if now - holding.since < deadlines.contentionWindow { contend(slot, now: now) }
      directives.append(.lost(slot, at: holding.epoch))
    }
    return directives
  }

  /// Leaves a slot alone for a while. The time doubles with each loss, and a random part is added, so that two
  /// competing nodes do not retry at the same moment.
  mutating func contend(_ slot: Slot, now: MonotonicTime) {
    var fights = contention[slot.number]?.fights ?? 0
    if let last = contention[slot.number]?.lastAt, now - last > deadlines.contentionWindow * 2 { fights = 0 }
    let pause = min(deadlines.claimBackoff * (1 << min(fights, 20)), deadlines.claimBackoffMax)
    contention[slot.number] = Contention(
      fights: fights + 1, lastAt: now, notBefore: now + pause * (1 + generator.fraction() / 2))
  }

  func isLeftAlone(_ slot: Slot, now: MonotonicTime) -> Bool {
    contention[slot.number].map { now < $0.notBefore } ?? false
  }

  // MARK: Majority

  mutating func judgeMajority(
    _ view: ClusterView, _ ownership: OwnershipTable, reading: StoreReading, now: MonotonicTime
  ) -> [SlotDirective] {
    let fresh = freshNodes(view, reading: reading, now: now)
    let reached = fresh.filter { $0 == me || view[$0]?.status == .alive }
    let isTie = reached.count * 2 == fresh.count
    if isTie ? winsTie(reached, among: fresh, view, ownership, now: now) : reached.count * 2 > fresh.count {
      minoritySince = nil
      if hasSteppedDown { returnedAt = now }
      hasSteppedDown = false
      return []
    }
    let since = minoritySince ?? now
    (minoritySince, lastIsolatedAt) = (since, now)
    guard now - since >= stepDownDelay, !hasSteppedDown else { return [] }
    hasSteppedDown = true
    return [.stepDown(.minority(reached: reached.count, fresh: fresh.count), giveUpAll())]
  }

  /// Which of two equal halves continues: the one with all gateways, or else the only one with slots, or else the one with
  /// the lowest id.
  private func winsTie(
    _ half: [NodeID], among all: [NodeID], _ view: ClusterView, _ ownership: OwnershipTable, now: MonotonicTime
  ) -> Bool {
    let hasLowestID = half.first == all.first
    // Nodes up to 0.5.0, which may run until placement is bounded, only compare ids.
    guard reading?.isPlacementBounded == true else { return hasLowestID }
    let gateways = view.members.filter { !$0.record.member.isNode && $0.status != .left }
    // By name, because earlier runs stay in the view.
    let reached = Set(gateways.filter { $0.status == .alive }.map(\.record.member.name))
    if !reached.isEmpty, gateways.allSatisfy({ reached.contains($0.record.member.name) }) { return true }
    let owners = all.filter { !ownership.slots(of: $0).isEmpty }
    let hasSlots = owners.contains(where: half.contains)
    let lacksGateways = !gateways.isEmpty && reached.isEmpty
    // A half without gateways steps down, so that the other one wins even if a gateway has died.
    guard owners.allSatisfy(half.contains) else { return hasLowestID && hasSlots && !lacksGateways }
    // It only takes over if the other one has had the time to do so.
    if lacksGateways, let minoritySince, now - minoritySince < stepDownDelay * 2 + deadlines.returnGrace {
      return false
    }
    return hasSlots || !reached.isEmpty || hasLowestID
  }

  private var stepDownDelay: Duration { deadlines.stepDownGrace + storeLatency * 2 }

  /// The nodes that count for a majority, this one included, in order.
  ///
  /// A dead process counts until its heartbeat is old, because it cannot be distinguished from one that is cut off. If
  /// it can be (it left, was restarted, or its machine refuses connections) it does not count, unless it still writes.
  /// If several refuse and no other member is alive, they count until a heartbeat is missing: this node may be behind a
  /// firewall.
  private func freshNodes(_ view: ClusterView, reading: StoreReading, now: MonotonicTime) -> [NodeID] {
    var newest: [String: StoreReading.Heartbeat] = [:]
    for heartbeat in reading.heartbeats where heartbeat.age < newest[heartbeat.name]?.age ?? .seconds(Int64.max) {
      newest[heartbeat.name] = heartbeat
    }
    var (counted, refusing) = ([me], [(node: NodeID, stillWrites: Bool)]())
    for heartbeat in reading.heartbeats where heartbeat.name != name && newest[heartbeat.name] == heartbeat {
      guard age(of: heartbeat, reading: reading, now: now) <= maxFreshAge else { continue }
      guard let entry = view[heartbeat.node], entry.isGone, !entry.status.isLive else {
        counted.append(heartbeat.node)
        continue
      }
      let lastWriteAt = entry.since + deadlines.readingBound + storeLatency
      let stillWrites = reading.startedAt - heartbeat.age > lastWriteAt
      let isOverdue = reading.startedAt > lastWriteAt + deadlines.heartbeatInterval + storeLatency
      if entry.status == .dead, stillWrites || !isOverdue { refusing.append((heartbeat.node, stillWrites)) }
    }
    let mayBeCutOff = refusing.count > 1 && !view.members.contains { $0.status == .alive && $0.record.node != me }
    return (counted + refusing.filter { mayBeCutOff || $0.stillWrites }.map(\.node)).sorted()
  }

  func age(of heartbeat: StoreReading.Heartbeat, reading: StoreReading, now: MonotonicTime) -> Duration {
    // While the next reading is under way, nothing is known of later heartbeats.
    heartbeat.age + max(.zero, now - reading.endedAt - storeLatency)
  }

  /// Whether a node has not written for so long that its slots may be claimed even if it lives.
  ///
  /// - Parameter observed: how long the store must have worked before its silence counts.
  private func isSilent(
    _ node: NodeID, since: MonotonicTime?, observed: Duration, reading: StoreReading, now: MonotonicTime
  ) -> Bool {
    guard let storeIsWellSince, now - storeIsWellSince >= observed else { return false }
    let silence = reading[node].map { age(of: $0, reading: reading, now: now) } ?? since.map { now - $0 }
    return silence.map { $0 > deadlines.heartbeatDead + storeLatency * 2 } ?? true
  }

  // MARK: Placement

  /// Recomputes placement if the set of candidates has changed.
  mutating func computePlacement(_ view: ClusterView, reading: StoreReading, now: MonotonicTime) {
    let candidates = view.members.compactMap { entry -> Placement.Candidate? in
      let member = entry.record.member
      guard entry.status.isLive, member.weight > 0 else { return nil }
      if member.node == me {
        guard !isDraining else { return nil }
      } else if isSilent(
        member.node, since: entry.since, observed: deadlines.heartbeatDead, reading: reading, now: now)
      {
        return nil
      }
      return Placement.Candidate(node: member.node, name: member.name, weight: member.weight)
    }
    let hasOtherNodes = Placement.ordered(candidates) != placement.candidates
    guard hasOtherNodes || reading.isPlacementBounded != placement.isBounded else { return }
    placement = Placement(over: candidates, isBounded: reading.isPlacementBounded, reusing: placement)
    placedAt = now
    if hasOtherNodes { forgetMoves() }
  }

  mutating func forgetMoves() {
    pins = []
    reservations = [:]
    adoptions = [:]
  }

  /// The node that should own a slot: an operator's choice, or else placement's.
  func wantedOwner(of slot: Slot) -> NodeID? {
    reservations[slot]?.node ?? (pins.contains(slot) ? me : placement.owner(of: slot))
  }

  /// The slots that this node should own, in order.
  var wantedSlots: [Slot] {
    pins.isEmpty && reservations.isEmpty ? placement.slots(of: me) : Slot.all.filter { wantedOwner(of: $0) == me }
  }

  // MARK: Hand-off

  var pauseBetweenHandOffs: Duration { deadlines.handOffInterval * giverCount }

  /// A hand-off takes a release and a claim. With a slow store, more of them share each of those requests.
  private var maxHandOffs: Int {
    // The shortest, so that one slow response does not stop many rooms at once.
    let factor = Int((latencies.min() ?? .zero) / deadlines.handOffLatency)
    return deadlines.handOffsAtOnce * min(max(1, factor), deadlines.maxHandOffFactor)
  }

  /// How long other nodes may take to load this many rooms.
  func timeToMove(_ rooms: Int) -> Duration {
    .seconds(Double(rooms * giverCount) / (isDraining ? roomsDrainedPerSecond : deadlines.roomsHandedOffPerSecond))
  }

  mutating func handOffs(
    _ view: ClusterView, _ ownership: OwnershipTable, reading: StoreReading, now: MonotonicTime
  ) -> [SlotDirective] {
    handingOff = handingOff.filter { slot, handOff in
      guard let releasedAt = handOff.releasedAt else { return true }
      return ownership.owner(of: slot) == nil && now - releasedAt <= deadlines.claimWithin
    }
    if isDraining && placement.candidates.isEmpty {
      let all = giveUpAll()
      return all.isEmpty ? [] : [.release(all)]
    }
    let unwanted = heldSlots.filter { wantedOwner(of: $0.slot) != me }
    guard !unwanted.isEmpty else { return [] }
    if !isDraining {
      // Each node gets a part of the rate that is proportional to what it has to give.
      let misplaced = Slot.all.count { ownership.owner(of: $0) != placement.owner(of: $0) }
      giverCount = max(1, min((misplaced + unwanted.count / 2) / unwanted.count, placement.candidates.count - 1))
    }
    var directives: [SlotDirective] = []
    let atOnce = max(1, maxHandOffs / giverCount)
    handOffNotBefore = max(handOffNotBefore, now - pauseBetweenHandOffs * atOnce)
    for record in unwanted where handingOff.count < atOnce {
      let slot = record.slot
      // A move by an operator is done at once, because it expires soon.
      if isSettling(now: now) || isKept(slot, now: now) || handOffNotBefore > now, reservations[slot] == nil {
        continue
      }
      guard let next = wantedOwner(of: slot), canTake(next, view, reading: reading, now: now),
        !isLeftAlone(slot, now: now), handingOff[slot] == nil
      else { continue }
      handOffNotBefore = handOffNotBefore + pauseBetweenHandOffs
      handingOff[slot] = HandOff(epoch: record.epoch)
      directives.append(.handOff(record, to: next))
    }
    return directives
  }

  /// A dead node's slots go first, and all nodes get the time to compute the same placement.
  func isSettling(now: MonotonicTime) -> Bool {
    placement.isBounded && !isDraining && now - placedAt < deadlines.rebalanceDelay + storeLatency
  }

  func isKept(_ slot: Slot, now: MonotonicTime) -> Bool {
    guard let adoption = adoptions[slot] else { return false }
    // Nodes up to 0.5.0, which may run until placement is bounded, claim nothing while the store is slow.
    return now < adoption.until || (!placement.isBounded && storeLatency > deadlines.readingBound)
  }

  /// Whether another node will be able to claim a slot that is handed to it.
  func canTake(_ node: NodeID, _ view: ClusterView, reading: StoreReading, now: MonotonicTime) -> Bool {
    guard node != me, let entry = view[node], entry.status == .alive, entry.record.member.weight > 0 else {
      return false
    }
    let provenAt = max(entry.since + deadlines.rebalanceDelay, entry.connectingUntil + deadlines.suspectedWithin)
    guard isDraining || now >= provenAt else { return false }
    guard let heartbeat = reading[node] else { return false }
    return age(of: heartbeat, reading: reading, now: now) <= maxFreshAge
  }

  // MARK: Claim

  mutating func claims(
    _ view: ClusterView, _ ownership: OwnershipTable, reading: StoreReading, now: MonotonicTime
  ) -> [SlotDirective] {
    guard claiming.isEmpty else { return [] }
    // Computed once per owner.
    var answers: [NodeID: Bool] = [:]
    for slot in wantedSlots + orphansToAdopt(now: now) where held[slot.number] == nil {
      guard claiming.count < deadlines.claimsAtOnce, !isLeftAlone(slot, now: now) else { continue }
      let known = ownership[slot]
      if let owner = known.owner {
        let answer = answers[owner] ?? mayTakeFrom(owner, view, reading: reading, now: now)
        answers[owner] = answer
        guard answer else { continue }
      }
      claiming.append(SlotClaim(slot: slot, expected: known.epoch))
      if wantedOwner(of: slot) != me { keepAdopted(slot, now: now) }
    }
    claimsMade += claiming.count
    return claiming.isEmpty ? [] : [.claim(claiming)]
  }

  private mutating func keepAdopted(_ slot: Slot, now: MonotonicTime) {
    let last = adoptions[slot].flatMap { now - $0.until < deadlines.adoptionHoldMax ? $0.keptFor : nil }
    let keptFor = min(last.map { $0 * 2 } ?? deadlines.adoptionHold, deadlines.adoptionHoldMax)
    adoptions[slot] = (keptFor, now + storeLatency + keptFor)
  }

  mutating func findOrphans(_ view: ClusterView, _ ownership: OwnershipTable, reading: StoreReading, now: MonotonicTime)
  {
    // A minority takes live owners for dead.
    guard minoritySince == nil else {
      orphans = [:]
      return
    }
    let gone = ownership.owners.filter {
      view[$0]?.status.isLive != true && mayTakeFrom($0, view, reading: reading, now: now)
    }
    var slots = gone.flatMap(ownership.slots)
    if !ownership.isComplete { slots += Slot.all.filter { ownership.owner(of: $0) == nil } }
    orphans = Dictionary(uniqueKeysWithValues: slots.map { ($0, orphans[$0] ?? now) })
  }

  /// One node may adopt a slot at first. Their number doubles with each timeout, in case those cannot claim either.
  private func orphansToAdopt(now: MonotonicTime) -> [Slot] {
    guard !orphans.isEmpty, let rank = placement.candidates.firstIndex(where: { $0.node == me }) else { return [] }
    let timeout = deadlines.orphanTimeout + storeLatency * 2
    return orphans.filter { slot, since in
      guard now - since >= timeout, reservations[slot] == nil, wantedOwner(of: slot) != me else { return false }
      let adopters = 1 << min(Int((now - since) / timeout) - 1, 20)
      return (slot.number + rank) % placement.candidates.count < adopters
    }
    .keys.sorted()
  }

  /// Slots that the store assigns to this node although it neither holds nor wants them, after a claim or release with
  /// an unknown outcome. Nobody else may claim them while this node lives.
  mutating func strays(_ ownership: OwnershipTable, now: MonotonicTime) -> [SlotDirective] {
    guard claiming.isEmpty else { return [] }
    let strays = ownership.slots(of: me).filter {
      held[$0.number] == nil && wantedOwner(of: $0) != me && !isLeftAlone($0, now: now)
    }
    .sorted().map { ownership[$0] }
    for record in strays { contend(record.slot, now: now) }
    return strays.isEmpty ? [] : [.release(strays)]
  }

  private func mayTakeFrom(_ owner: NodeID, _ view: ClusterView, reading: StoreReading, now: MonotonicTime) -> Bool {
    // An earlier claim with an unknown outcome. Claiming again under a new epoch is always safe.
    if owner == me { return true }
    let entry = view[owner]
    if (reading[owner]?.name ?? entry?.record.member.name) == name { return true }
    guard let entry else {
      return isSilent(owner, since: nil, observed: deadlines.heartbeatInterval * 2, reading: reading, now: now)
    }
    if entry.status.isLive {
      return isSilent(owner, since: entry.since, observed: deadlines.heartbeatDead, reading: reading, now: now)
    }
    // A node that was cut off from all others may not know yet which of them live.
    if let returnedAt, now - returnedAt < deadlines.returnGrace { return false }
    return now - lastIsolatedAt >= deadlines.returnGrace
      || !freshNodes(view, reading: reading, now: now).contains(owner)
  }
}
