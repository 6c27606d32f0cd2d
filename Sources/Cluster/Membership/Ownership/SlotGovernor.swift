public import RoomCore

/// Which slots this node claims, keeps, hands off and releases.
///
/// These rules are not needed for safety, which the store's compare-and-set on the epoch provides. They ensure that
/// each slot soon has an owner, that it is the one that placement wants, and that nodes with different views do not
/// fight.
///
/// - *Claim* a slot that placement gives to this node and whose owner is nobody, an earlier run of this node, dead by
///   gossip, or without a heartbeat for long.
/// - *Adopt* a slot that has stayed without a live owner, whatever placement says, and keep it for a time that doubles.
/// - *Hand off* a slot that placement gives to another live node, a few at a time.
/// - *Step down* from all slots when this node does not reach a majority of the nodes that write heartbeats. Until it
///   reaches one again it claims nothing. Others may claim its slots once gossip says that it is dead, even if its
///   heartbeat is recent. So only one side of a partition claims.
/// - Leave a slot alone for a while if it was lost soon after it was won, or if its claim was refused. The time
///   doubles.
///
/// The caller passes in each read of the store (`take`, after `Swim.mergeStore`) and the ends of claims and hand-offs.
/// It calls `decide` after each of these, after changes of the view or the table, and about every 100 ms
/// while anything is changing or a heartbeat is late.
public struct SlotGovernor: Sendable {
  struct Holding: Sendable {
    let epoch: Epoch
    let since: MonotonicTime
  }

  /// How much nodes have competed for a slot recently.
  struct Contention: Sendable {
    var fights: Int
    var lastAt: MonotonicTime
    var notBefore: MonotonicTime
  }

  struct HandOff: Sendable {
    let epoch: Epoch
    /// When the slot was released. Its rooms stand still until the next owner has claimed it.
    var releasedAt: MonotonicTime?
  }

  struct Reservation: Sendable {
    let node: NodeID
    let until: MonotonicTime
  }

  public let me: NodeID
  let name: String
  public let deadlines: Deadlines
  var generator: SeededGenerator

  var held: [Holding?] = Array(repeating: nil, count: Slot.count)
  var contention: [Contention?] = Array(repeating: nil, count: Slot.count)
  var claiming: [SlotClaim] = []
  var handingOff: [Slot: HandOff] = [:]
  /// The earliest time of the next hand-off.
  var handOffNotBefore = MonotonicTime.zero
  /// By how much this node divides the cluster's rate of hand-offs, because others hand off at the same time.
  var giverCount = 1
  /// Since when slots have been without a live owner, and could have been claimed.
  var orphans: [Slot: MonotonicTime] = [:]
  /// For how long adopted slots are not handed off. Their next owner has just failed to claim them.
  var adoptions: [Slot: (keptFor: Duration, until: MonotonicTime)] = [:]
  /// When a slot was last claimed or handed off.
  var progressAt = MonotonicTime.distantPast
  /// The rate of a drain, in rooms per second.
  var roomsDrainedPerSecond = 0.0
  /// Slots that an operator is moving to another node.
  var reservations: [Slot: Reservation] = [:]
  /// Slots that an operator has moved to this node. Cleared when the set of candidates changes.
  var pins: Set<Slot> = []

  var reading: StoreReading?
  /// Of the last readings.
  private(set) var latencies: [Duration] = []
  /// The longest of them. Limits on ages grow by it, so that a slow store delays decisions but does not prevent them.
  private(set) var storeLatency = Duration.zero
  /// Since when reads have come without a gap and have contained recent heartbeats of this node. Only then does an old
  /// heartbeat mean that the other node is at fault, and not the store.
  var storeIsWellSince: MonotonicTime?
  var minoritySince: MonotonicTime?
  /// When this node reached a majority again after it had stepped down.
  var returnedAt: MonotonicTime?
  /// When this node was last in a minority, or a gap in its reads of the store ended. It may not have stepped down.
  var lastIsolatedAt = MonotonicTime.distantPast
  /// Where the slots should be, as of the last `decide`.
  public internal(set) var placement = Placement(over: [])
  var placedAt = MonotonicTime.distantPast
  public internal(set) var hasSteppedDown = false
  public internal(set) var isDraining = false
  var hasSaidDrained = false
  var isSuperseded = false
  /// Set while this node leaves all slots to faster ones.
  var yieldedAt: MonotonicTime?
  /// The number of slots in all claims so far.
  public internal(set) var claimsMade = 0

  /// - Parameter seed: for all random choices.
  public init(me: NodeID, name: String, deadlines: Deadlines = Deadlines(), seed: UInt64) {
    self.me = me
    self.name = name
    self.deadlines = deadlines
    generator = SeededGenerator(seed: seed)
  }

  // MARK: What is known

  /// The slots that this node holds, in order.
  public var heldSlots: [SlotRecord] {
    held.indices.compactMap { number in
      held[number].map { SlotRecord(slot: Slot(number), epoch: $0.epoch, owner: me) }
    }
  }

  /// The epoch at which this node holds a slot; nil if it does not.
  public func epoch(of slot: Slot) -> Epoch? { held[slot.number]?.epoch }

  /// Whether this node may serve reads: it has read the store recently enough to know which slots it has lost, and has
  /// not stepped down.
  ///
  /// - Parameter now: when the read is served, from a clock that also runs while the process is stopped.
  public func isFresh(now: MonotonicTime) -> Bool {
    !hasSteppedDown && isFreshReading(now: now)
  }

  /// When the last read of the store began; nil before the first one.
  public var lastReadingAt: MonotonicTime? { reading?.startedAt }

  /// The age of a node's last heartbeat; nil if the store has none or was not read yet.
  public func heartbeatAge(of node: NodeID, now: MonotonicTime) -> Duration? {
    reading.flatMap { reading in reading[node].map { age(of: $0, reading: reading, now: now) } }
  }

  /// Whether an operator has moved the slot to this node, against placement.
  public func isPinned(_ slot: Slot) -> Bool { pins.contains(slot) }

  /// Whether this node may serve a read of a room in the slot.
  public func mayServe(_ slot: Slot, now: MonotonicTime) -> Bool {
    held[slot.number] != nil && isFresh(now: now)
  }

  // MARK: Events

  /// The store was read. The slots must already be in the table for `decide`.
  public mutating func take(_ reading: StoreReading) {
    guard reading.startedAt >= self.reading?.startedAt ?? reading.startedAt else { return }
    let longestGap = deadlines.freshness + deadlines.readingInterval + storeLatency * 2
    let isRegular = self.reading.map { reading.endedAt - $0.endedAt <= longestGap } ?? false
    if !isRegular, self.reading != nil { lastIsolatedAt = reading.endedAt }
    latencies = latencies.suffix(3) + [reading.latency]
    storeLatency = latencies.reduce(.zero, max)
    let isWritable = reading[me].map { $0.age <= maxFreshAge } ?? false
    if !isRegular || !isWritable { (storeIsWellSince, orphans) = (nil, [:]) }
    if isWritable { storeIsWellSince = storeIsWellSince ?? reading.endedAt }
    self.reading = reading
  }

  /// A claim has ended. `won` contains the new epochs, and is empty if the claim failed or its outcome is unknown.
  ///
  /// - Returns: a release, if this node may not hold slots any more.
  public mutating func claimEnded(won: [Slot: Epoch], now: MonotonicTime) -> [SlotDirective] {
    let claimed = claiming
    claiming = []
    let mayHold = !hasSteppedDown && !isSuperseded && !isDraining && yieldedAt == nil
    var unwanted: [SlotRecord] = []
    for intent in claimed {
      guard let epoch = won[intent.slot] else {
        contend(intent.slot, now: now)
        continue
      }
      progressAt = now
      if mayHold {
        held[intent.slot.number] = Holding(epoch: epoch, since: now)
      } else {
        unwanted.append(SlotRecord(slot: intent.slot, epoch: epoch, owner: me))
      }
    }
    return unwanted.isEmpty ? [] : [.release(unwanted)]
  }

  /// A hand-off has ended. If the slot was not released, the node still holds it and tries again later.
  ///
  /// - Parameters:
  ///   - epoch: the epoch that was handed off. The slot may have been released and claimed again meanwhile.
  ///   - rooms: the number of its rooms in memory, which others have to load.
  public mutating func handOffEnded(
    _ slot: Slot, at epoch: Epoch, rooms: Int, released: Bool, now: MonotonicTime
  ) {
    let isPresent = handingOff[slot]?.epoch == epoch
    if released {
      progressAt = now
      if held[slot.number]?.epoch == epoch { held[slot.number] = nil }
      if isPresent { handingOff[slot]?.releasedAt = now }
      handOffNotBefore = handOffNotBefore + max(.zero, timeToMove(rooms) - pauseBetweenHandOffs)
    } else if isPresent {
      handingOff[slot] = nil
      contend(slot, now: now)
    }
  }

  /// From now on nothing is claimed and everything is handed off. Tell other members with `Swim.setWeight`.
  ///
  /// - Parameter rooms: the number of rooms in memory. If there are many, more are moved per second.
  public mutating func drain(rooms: Int) {
    isDraining = true
    roomsDrainedPerSecond = max(
      deadlines.roomsHandedOffPerSecond, Double(rooms) / (deadlines.drainTarget / .seconds(1)))
    (handOffNotBefore, giverCount) = (.zero, 1)
    forgetMoves()
  }

  /// Claims slots again after a drain.
  public mutating func endDrain() {
    isDraining = false
    hasSaidDrained = false
  }

  /// An operator moves a slot to a node, whatever placement says. All nodes must be told: the slot's owner hands it
  /// off, and the others leave it alone until that node has claimed it or `Deadlines.moveWithin` has passed.
  ///
  /// The node keeps the slot until the set of candidates changes. Then placement decides again.
  public mutating func move(_ slot: Slot, to node: NodeID, now: MonotonicTime) {
    if node == me && isDraining { return }
    reservations[slot] = Reservation(node: node, until: now + deadlines.moveWithin)
    if node == me { pins.insert(slot) } else { pins.remove(slot) }
  }

  /// Gives up all slots at once, because a hand-off would take many slow writes, or ends that. Tell other members with
  /// `Swim.setWeight`.
  public mutating func setYielding(_ isYielding: Bool, now: MonotonicTime) -> [SlotDirective] {
    yieldedAt = isYielding ? now : nil
    guard isYielding else { return [] }
    placement = Placement(over: [])
    forgetMoves()
    return [.stepDown(.slowStore, giveUpAll())]
  }

  /// The store has lost commits, perhaps this node's claims, whose epochs others would then win too. So it holds nothing
  /// until it has read the store and claimed again.
  public mutating func storeLostCommits() -> [SlotDirective] {
    (reading, storeIsWellSince) = (nil, nil)
    return giveUpAll().map { .lost($0.slot, at: $0.epoch) }
  }

  /// Gives up held slots that the rooms do not serve at that epoch, so that they are claimed again.
  ///
  /// Rooms drop a slot when the store refuses a write. After lost commits, a late refusal can hit a newer claim.
  public mutating func reconcile(served: [Slot: Epoch]) -> [SlotDirective] {
    heldSlots.filter { served[$0.slot] != $0.epoch && handingOff[$0.slot] == nil }.map { record in
      held[record.slot.number] = nil
      return .lost(record.slot, at: max(record.epoch, served[record.slot] ?? .zero))
    }
  }

  /// A later run of this node exists, according to `Swim`.
  public mutating func supersede() -> [SlotDirective] {
    isSuperseded = true
    hasSteppedDown = true
    return [.stepDown(.superseded, giveUpAll())]
  }

  // MARK: Decision

  /// What to do now.
  public mutating func decide(view: ClusterView, ownership: OwnershipTable, now: MonotonicTime) -> [SlotDirective] {
    guard !isSuperseded, let reading else { return [] }
    var directives = losses(ownership, reading: reading, now: now)
    if let yieldedAt {
      // The release may have failed.
      if reading.startedAt - yieldedAt > deadlines.heartbeatDead { directives += strays(ownership, now: now) }
    } else if isUsable(reading, now: now) {
      directives += judgeMajority(view, ownership, reading: reading, now: now)
      computePlacement(view, reading: reading, now: now)
      if !reservations.isEmpty { reservations = reservations.filter { now < $0.value.until } }
      findOrphans(view, ownership, reading: reading, now: now)
      if !hasSteppedDown {
        directives += handOffs(view, ownership, reading: reading, now: now)
        directives += strays(ownership, now: now)
        if minoritySince == nil && !isDraining {
          directives += claims(view, ownership, reading: reading, now: now)
        }
      }
    }
    if isDraining && !hasSaidDrained && claiming.isEmpty && held.allSatisfy({ $0 == nil }) {
      hasSaidDrained = true
      directives.append(.drained)
    }
    return directives
  }

  /// Whether a change of these slots' owners may need a decision at once.
  public func isConcerned(with slots: [Slot]) -> Bool {
    slots.contains { held[$0.number] != nil || handingOff[$0] != nil || wantedOwner(of: $0) == me }
  }

  /// Unlike a room's read, a decision needs no fresh reading: the store refuses a claim that is outdated.
  func isUsable(_ reading: StoreReading, now: MonotonicTime) -> Bool {
    now - reading.endedAt <= deadlines.freshness + storeLatency
  }

  var maxFreshAge: Duration { deadlines.heartbeatFresh + storeLatency }

  private func isFreshReading(now: MonotonicTime) -> Bool {
    guard let reading else { return false }
    return now - reading.startedAt <= deadlines.freshness
  }

  mutating func giveUpAll() -> [SlotRecord] {
    let all = heldSlots
    held = Array(repeating: nil, count: Slot.count)
    handingOff = [:]
    return all
  }
}
