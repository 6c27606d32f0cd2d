internal import RoomCore

// What is said of members, and what follows from it.
extension Swim {
  mutating func apply(_ record: MemberRecord, now: MonotonicTime, _ directives: inout [SwimDirective]) {
    guard isRunning else { return }
    if record.node == me { return refute(record) }
    var record = record
    var isReplaced = false
    if record.member.name == own.member.name {
      meetNamesake(record, &directives)
      guard isRunning else { return }
      isReplaced = true
    }
    for index in peers.indices where peers[index].record.member.name == record.member.name {
      let other = peers[index].record
      if record.isOlderLife(than: other) { isReplaced = true }
      if other.isOlderLife(than: record) {
        set(index, to: other.asDead, now: now, &directives)
        peers[index].isGone = true
      }
    }
    if isReplaced { record = record.asDead }
    if let index = index(of: record.node) {
      set(index, to: peers[index].record.merged(with: record), now: now, &directives)
      if isReplaced { peers[index].isGone = true }
    } else {
      insert(record, isGone: isReplaced || record.status == .left, now: now, &directives)
    }
  }

  /// Turns a live member's death into a suspicion, which it can refute, unless others than the sender have accused it.
  ///
  /// A member that reaches few others takes the rest for dead, and its suspicions may never have arrived. In a full state
  /// each death is doubted, as in hashicorp/memberlist, because it may be from a partition that has ended.
  func doubted(_ record: MemberRecord, in message: GossipMessage) -> MemberRecord {
    guard record.status == .dead, let index = index(of: record.node), peers[index].isLive else { return record }
    let (known, sender) = (peers[index].record, message.sender.node)
    let isConfirmed = known.incarnation == record.incarnation && known.accusers.contains { $0 != sender }
    if isConfirmed, !message.body.isState { return record }
    return MemberRecord(
      member: record.member, status: .suspect, incarnation: record.incarnation, accusers: [sender])
  }

  /// Refutes what others say about this node.
  private mutating func refute(_ record: MemberRecord) {
    guard record.overrides(own) else { return }
    own = MemberRecord(member: own.member, status: .alive, incarnation: record.incarnation + 1)
    memberNews.add(me)
    worsenLocalHealth()
  }

  /// Handles a record of another run of this node's name, which is an earlier one unless it claims to be later.
  ///
  /// Before this node has joined, a higher incarnation only means that the wall clock was set back between the two.
  private mutating func meetNamesake(_ record: MemberRecord, _ directives: inout [SwimDirective]) {
    guard own.isOlderLife(than: record) else { return }
    if hasJoined && record.status.isLive {
      own = MemberRecord(member: own.member, status: .left, incarnation: own.incarnation)
      isRunning = false
      directives.append(.superseded(by: record.member))
    } else {
      own = MemberRecord(member: own.member, status: .alive, incarnation: record.incarnation + 1)
      memberNews.add(me)
    }
  }

  private mutating func insert(
    _ record: MemberRecord, isGone: Bool, now: MonotonicTime, _ directives: inout [SwimDirective]
  ) {
    if peers.count >= Self.maxRecords {
      let oldest = peers.indices.filter { !peers[$0].isLive }.min { peers[$0].since < peers[$1].since }
      guard let oldest else { return }
      peers.remove(at: oldest)
    }
    var peer = Peer(record: record, since: now)
    peer.isGone = isGone
    peer.isHearsay = !record.status.isLive
    peer.connectingUntil = connectDeadline(now: now)
    if record.status == .suspect { peer.suspicion = SuspicionTimer(startedAt: now) }
    peers.insert(peer, at: peers.partitioningIndex { $0.record.node >= record.node })
    guard record.status.isLive else { return }
    memberNews.add(record.node)
    // SWIM §4.3: at a random place in the present round, so that it is probed by the end of the next one.
    round.insert(record.node, at: Int.random(in: 0...round.count, using: &generator))
    directives.append(.changed(record, previous: nil))
  }

  /// Stores a record that is at least as strong as the known one.
  mutating func set(_ index: Int, to record: MemberRecord, now: MonotonicTime, _ directives: inout [SwimDirective]) {
    let old = peers[index]
    guard record != old.record else { return }
    peers[index].record = record
    // As in memberlist, accusers beyond the needed confirmations are no news.
    if record.overrides(old.record) || !isConfirmed(old.record) { memberNews.add(record.node) }
    if record.status.isLive, !old.isLive {
      (peers[index].isHearsay, peers[index].connectingUntil) = (false, connectDeadline(now: now))
    }
    let isAnew = record.status != old.record.status
    if isAnew { peers[index].since = now }
    let wasRefused = old.suspicion?.refusedUntil != nil
    switch record.status {
    case .alive:
      peers[index].suspicion = nil
      peers[index].isGone = false
      if old.suspicion != nil { urgent.removeAll { $0 == record.node } }
      if wasRefused || old.isGone { peers[index].refusalsIgnoredUntil = now + deadlines.refusalDistrust }
      if !old.isLive {
        round.insert(record.node, at: Int.random(in: 0...round.count, using: &generator))
      }
    case .suspect:
      if old.suspicion == nil || record.incarnation != old.record.incarnation {
        peers[index].suspicion = SuspicionTimer(startedAt: now)
        // A direct probe confirms the suspicion sooner, and informs the suspect.
        let isConfirmer = Int.random(in: 0..<liveCount, using: &generator) < deadlines.confirmers
        if isConfirmer, !record.accusers.contains(me), !urgent.contains(record.node) { urgent.append(record.node) }
      }
      peers[index].isGone = false
    case .dead, .left:
      peers[index].suspicion = nil
      peers[index].isGone = old.isGone || wasRefused || record.status == .left
      probes.removeAll { $0.target == record.node }
    }
    if isAnew || record.member != old.record.member {
      directives.append(.changed(record, previous: old.record.status))
    }
  }

  func isConfirmed(_ record: MemberRecord) -> Bool { record.accusers.count > deadlines.confirmations }

  /// This node itself suspects a member.
  mutating func suspect(_ index: Int, now: MonotonicTime, _ directives: inout [SwimDirective]) {
    let record = peers[index].record
    guard record.status.isLive else { return }
    let wasAlive = record.status == .alive
    let accused = MemberRecord(
      member: record.member, status: .suspect, incarnation: record.incarnation, accusers: record.accusers + [me])
    set(index, to: accused, now: now, &directives)
    // The suspect is told first.
    if wasAlive, budget.spend(.accusation) { send(.gossip, to: record.member, &directives) }
  }

  mutating func expireSuspicions(now: MonotonicTime, _ directives: inout [SwimDirective]) {
    let members = liveCount
    for index in peers.indices where peers[index].suspicion != nil && deadline(of: peers[index], among: members) <= now
    {
      set(index, to: peers[index].record.asDead, now: now, &directives)
    }
    let forgotten = deadlines.tombstoneRetention
    peers.removeAll { !$0.isLive && now - $0.since >= forgotten }
  }

  func deadline(of peer: Peer, among members: Int) -> MonotonicTime {
    guard var suspicion = peer.suspicion else { return .distantFuture }
    // If the helpers are silent, a firewall may be refusing all connections of this member.
    if suspicion.refusedUntil != nil, !suspicion.isNacked, peers.contains(where: { $0.record.status == .alive }) {
      suspicion.refusedUntil = nil
    }
    return suspicion.deadline(
      accusers: max(1, peer.record.accusers.count), members: members, localHealth: localHealth, slowdown: slowdown(),
      deadlines)
  }

  // MARK: Local health

  mutating func worsenLocalHealth() { localHealth = min(deadlines.maxLocalHealth, localHealth + 1) }
  mutating func improveLocalHealth() { localHealth = max(0, localHealth - 1) }

  /// By how much round trips extend timeouts: 1 while they take at most half of `pingTimeout`.
  ///
  /// - Parameter roundTrip: that of the member in question, which may be slower than the others.
  func slowdown(_ roundTrip: Duration = .zero) -> Double {
    let time = max(roundTrip, roundTrips.typical) * 2
    return time <= deadlines.pingTimeout ? 1 : min(time / deadlines.pingTimeout, deadlines.maxSlowdown)
  }

  /// Dialing and the handshake take up to four round trips in each direction.
  func connectDeadline(now: MonotonicTime) -> MonotonicTime {
    now + deadlines.connectGrace + deadlines.pingTimeout * 4 * (slowdown() - 1)
  }

  mutating func advance(to now: MonotonicTime) {
    noticePause(now: now)
    roundTrips.expire(now: now)
    if now >= budget.renewsAt { budget = SendBudget(renewsAt: now + deadlines.budgetInterval * pace) }
  }

  /// By how much regular work slows down. It is bounded, so that probes soon notice when round trips are fast again.
  var pace: Double { min(slowdown(), Double(1 + deadlines.maxLocalHealth)) }

  /// After a pause all deadlines have passed while acks are still unread. They must not be acted on.
  private mutating func noticePause(now: MonotonicTime) {
    defer { lastEventAt = max(lastEventAt, now) }
    guard now - lastEventAt > deadlines.pauseThreshold else { return }
    pauses += 1
    localHealth = deadlines.maxLocalHealth
    probes = []
    relays = []
    urgent = []
    roundTrips.forgetPending()
    nextProbeAt = now
    for index in peers.indices {
      // Peers close connections that stay silent.
      peers[index].connectingUntil = connectDeadline(now: now)
      if peers[index].suspicion != nil { peers[index].suspicion = SuspicionTimer(startedAt: now) }
    }
  }
}

extension MemberRecord {
  /// The record with status `dead`, unless the member has left.
  var asDead: MemberRecord {
    MemberRecord(member: member, status: max(status, .dead), incarnation: incarnation)
  }
}
