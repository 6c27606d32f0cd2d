public import RoomCore

/// Which members live, as one process sees it: SWIM with Lifeguard's extensions, as a value.
///
/// In each interval a node pings the next member of its round. If no ack comes in time it asks others to ping. If they
/// get no answer either, the member is suspected, and all others are told. A suspect that lives refutes by raising its
/// incarnation. One that does not is dead when the suspicion times out. This information travels with the pings.
/// Lifeguard adds that a node first checks whether it is itself slow: missing nacks, suspicions of itself and gaps in
/// its own time raise its `localHealth`, which extends its timeouts.
///
/// That is not enough when all members are slow together. So timeouts also follow measured `RoundTrips`, and a
/// `SendBudget` bounds what a member sends, whatever it hears.
///
/// Each method takes an event and the time, and returns directives. The caller sends the messages, and calls `tick` no
/// later than `nextWake`. Messages may be lost, repeated, delayed and reordered.
///
/// Sources: A. Das, I. Gupta, A. Motivala, "SWIM: Scalable Weakly-consistent Infection-style Process Group Membership
/// Protocol", 2002; A. Dadgar, J. Phillips, J. Currey, "Lifeguard: Local Health Awareness for More Accurate Failure
/// Detection", 2017.
public struct Swim: Sendable {
  struct Peer: Sendable {
    var record: MemberRecord
    /// When it got its present status here.
    var since: MonotonicTime
    /// Set while the member is suspect.
    var suspicion: SuspicionTimer?
    var isGone = false
    var refusalsIgnoredUntil = MonotonicTime.distantPast
    /// Probes that begin earlier may fail without a suspicion.
    var connectingUntil = MonotonicTime.distantPast
    /// Of its last ack.
    var roundTrip = Duration.zero
    /// It was dead already when this member first heard of it. Passing that on would keep it in the tables for ever.
    var isHearsay = false

    var isLive: Bool { record.status.isLive }
  }

  /// A ping without an answer yet.
  struct Probe: Sendable {
    let sequence: UInt64
    let target: NodeID
    /// Whether the target was not suspected when the probe began.
    let wasAlive: Bool
    let isConnecting: Bool
    let startedAt: MonotonicTime
    let indirectAt: MonotonicTime
    var endsAt: MonotonicTime
    /// Several helpers were asked, and none has responded.
    var isUnwitnessed = false
    /// Members that were asked to ping, and have sent neither ack nor nack.
    var silentHelpers: [NodeID] = []
    var isIndirect = false
  }

  /// A ping for another member.
  struct Relay: Sendable {
    let sequence: UInt64
    let target: NodeID
    let requester: NodeID
    let requesterAddress: PeerAddress
    let requestSequence: UInt64
    let nackAt: MonotonicTime
    let endsAt: MonotonicTime
    var isNacked = false
  }

  static let maxRecords = 4096
  static let maxMembersInMessage = 32
  static let maxSlotsInMessage = 512

  public let deadlines: Deadlines
  let seeds: [PeerAddress]
  var generator: SeededGenerator

  var own: MemberRecord
  /// All other known members, dead ones included, sorted by id.
  var peers: [Peer] = []
  /// The owners of slots, from gossip and the store.
  public internal(set) var ownership = OwnershipTable()
  var memberNews = Dissemination<NodeID>()
  var ownershipNews = Dissemination<Slot>()

  var round: [NodeID] = []
  /// To be probed out of turn: silent helpers, and suspects that lack confirmations.
  var urgent: [NodeID] = []
  var probes: [Probe] = []
  var relays: [Relay] = []
  var lastSequence: UInt64 = 0
  var roundTrips = RoundTrips()
  var budget = SendBudget()

  /// 0 for a healthy node, up to `Deadlines.maxLocalHealth`. Timeouts are multiplied by `1 + localHealth`.
  public internal(set) var localHealth = 0
  /// Whether another member has answered.
  public internal(set) var hasJoined = false
  /// How often this node noticed that it had been stopped.
  public internal(set) var pauses = 0

  var isRunning = false
  var lastEventAt = MonotonicTime.zero
  var nextProbeAt = MonotonicTime.zero
  var nextGossipAt = MonotonicTime.zero
  var nextPushPullAt = MonotonicTime.zero
  var nextReconnectAt = MonotonicTime.zero
  var storeReadAt = MonotonicTime.distantPast

  /// - Parameters:
  ///   - incarnation: the wall clock in milliseconds, so that it is higher than that of an earlier run of this name.
  ///   - seeds: addresses of initial members; the node's own is ignored.
  ///   - seed: for all random choices.
  public init(own: Member, incarnation: UInt64, seeds: [PeerAddress], deadlines: Deadlines = Deadlines(), seed: UInt64)
  {
    self.own = MemberRecord(member: own, status: .alive, incarnation: incarnation)
    self.seeds = seeds.filter { $0 != own.address }
    self.deadlines = deadlines
    generator = SeededGenerator(seed: seed)
  }

  public var me: NodeID { own.node }
  public var ownRecord: MemberRecord { own }

  // MARK: Events

  /// Joins through the seeds.
  public mutating func start(now: MonotonicTime) -> [SwimDirective] {
    isRunning = true
    lastEventAt = now
    nextProbeAt = now
    nextGossipAt = now
    nextPushPullAt = now + deadlines.reconnectInterval
    nextReconnectAt = now
    return tick(now: now)
  }

  /// Exchanges states with some of the nodes that write heartbeats, if they are unknown or no longer dialed.
  public mutating func join(_ nodes: [(node: NodeID, address: PeerAddress)], now: MonotonicTime) -> [SwimDirective] {
    guard isRunning else { return [] }
    advance(to: now)
    let missing = nodes.filter { node, _ in
      guard let peer = index(of: node).map({ peers[$0] }) else { return node != me }
      return peer.record.status == .dead && (peer.isHearsay || now - peer.since >= deadlines.redialTimeout)
    }
    var directives = missing.map { SwimDirective.dial($0.address) }
    for (node, address) in missing.shuffled(using: &generator) where budget.spend(.stateRequest) {
      sendState(.pushPull, to: address, node: node, &directives)
    }
    return directives
  }

  /// Forgets all members and owners, and joins through the seeds again.
  public mutating func restart(now: MonotonicTime) -> [SwimDirective] {
    guard isRunning else { return [] }
    self = Swim(
      own: own.member, incarnation: own.incarnation + 1, seeds: seeds, deadlines: deadlines, seed: generator.next())
    return [.ownershipChanged(Array(Slot.all))] + start(now: now)
  }

  /// Must be called at `nextWake` or earlier.
  public mutating func tick(now: MonotonicTime) -> [SwimDirective] {
    guard isRunning else { return [] }
    var directives: [SwimDirective] = []
    advance(to: now)
    answerRelays(now: now, &directives)
    advanceProbes(now: now, &directives)
    expireSuspicions(now: now, &directives)
    startProbes(now: now, &directives)
    exchangeStates(now: now, &directives)
    spreadNews(now: now, &directives)
    return directives
  }

  /// A message has arrived.
  public mutating func receive(_ message: GossipMessage, now: MonotonicTime) -> [SwimDirective] {
    guard isRunning, message.sender.node != me else { return [] }
    var directives: [SwimDirective] = []
    advance(to: now)
    apply(message.sender, now: now, &directives)
    for record in message.members where record.node != message.sender.node {
      apply(doubted(record, in: message), now: now, &directives)
    }
    let news = message.ownership.filter { ownership.merge($0, now: now) }.map(\.slot)
    if !news.isEmpty {
      if news.contains(where: { ownership.owner(of: $0) == nil }) { ownerIsMissing(now: now) }
      ownershipNews.add(news)
      directives.append(.ownershipChanged(news))
    }
    guard isRunning else { return directives }
    answer(message, now: now, &directives)
    spreadNews(now: now, &directives)
    return directives
  }

  /// The connection to a member ended or failed, and a new one was refused: nothing listens there.
  public mutating func connectionRefused(by node: NodeID, now: MonotonicTime) -> [SwimDirective] {
    guard isRunning, let index = index(of: node), now >= peers[index].refusalsIgnoredUntil else { return [] }
    var directives: [SwimDirective] = []
    advance(to: now)
    guard peers[index].isLive else {
      if peers[index].record.status == .dead { peers[index].isGone = true }
      return []
    }
    suspect(index, now: now, &directives)
    // Without the probe it is an ordinary suspicion, until the next connection is refused.
    if peers[index].suspicion?.refusedUntil == nil, budget.spend(.refusalProbe) {
      let hasRefuted = peers[index].refusalsIgnoredUntil > .distantPast
      let grace = deadlines.refusalGrace * (hasRefuted ? slowdown() : 1)
      peers[index].suspicion?.refusedUntil = now + grace
      // If others still reach it, only this node is refused.
      startProbe(of: node, isIndirectAtOnce: true, now: now, &directives)
    }
    spreadNews(now: now, &directives)
    return directives
  }

  /// Leaves the cluster. Later calls have no effect.
  public mutating func leave(now: MonotonicTime) -> [SwimDirective] {
    guard isRunning else { return [] }
    own = MemberRecord(member: own.member, status: .left, incarnation: own.incarnation)
    var directives: [SwimDirective] = []
    for peer in peers where peer.isLive { send(.leave, to: peer.record.member, &directives) }
    isRunning = false
    return directives
  }

  /// Changes this node's weight. 0 means that it drains.
  public mutating func setWeight(_ weight: Int, now: MonotonicTime) -> [SwimDirective] {
    guard isRunning, own.member.isNode, own.member.weight != weight else { return [] }
    var member = own.member
    member.kind = .node(weight: min(max(0, weight), Member.maxWeight))
    own = MemberRecord(member: member, status: .alive, incarnation: own.incarnation + 1)
    memberNews.add(me)
    var directives: [SwimDirective] = []
    spreadNews(now: now, &directives)
    return directives
  }

  /// Announces which slots this node has claimed or released, after the store has it. All members are told at once, or
  /// some in a large cluster and the rest by gossip, because clients wait for it.
  ///
  /// - Parameter next: the node that should claim a released slot. Only it is told at once, because its claim follows.
  public mutating func announce(
    _ records: [SlotRecord], to next: NodeID? = nil, now: MonotonicTime
  ) -> [SwimDirective] {
    guard isRunning else { return [] }
    // Also if a read of the store came first, because not all members read the store.
    let news = records.filter { ownership.merge(own: $0, now: now) || ownership[$0.slot] == $0 }.map(\.slot)
    guard !news.isEmpty else { return [] }
    ownershipNews.add(news)
    var directives: [SwimDirective] = []
    advance(to: now)
    let told = next.flatMap(index).map { [$0] } ?? firstToTell(of: news)
    for index in told where budget.spend(.announcement) { send(.gossip, to: peers[index].record.member, &directives) }
    // This counts as a round of gossip.
    if directives.count >= min(deadlines.gossipFanout, liveCount - 1) { nextGossipAt = now + deadlines.gossipInterval }
    return directives + [.ownershipChanged(news)]
  }

  /// Indexes of `peers`: previous owners, which wait to hand off the next slots, then gateways, then other nodes.
  private mutating func firstToTell(of slots: [Slot]) -> [Int] {
    let previous = Set(slots.compactMap(ownership.previousOwner))
    func rank(_ member: Member) -> Int { previous.contains(member.node) ? 0 : member.isNode ? 2 : 1 }
    let ranked = livePeers.shuffled(using: &generator).map { (index: $0, rank: rank(peers[$0].record.member)) }
    let count = max(deadlines.gossipFanout, Int(Double(deadlines.toldAtOnce) / slowdown()))
    // News is never sent more often than `retransmitLimit`.
    return ranked.sorted { $0.rank < $1.rank }.prefix(min(count, retransmitLimit)).map(\.index)
  }

  /// The next owner will announce itself. If that message is lost, the store or a full exchange has it.
  mutating func ownerIsMissing(now: MonotonicTime) {
    guard now - storeReadAt > deadlines.heartbeatDead else { return }
    nextPushPullAt = min(nextPushPullAt, now + deadlines.reconnectInterval)
  }

  /// Merges the owner that a node named when it was asked for a room that it does not serve.
  public mutating func heard(_ record: SlotRecord, now: MonotonicTime) -> [SwimDirective] {
    guard isRunning, ownership.merge(record, now: now) else { return [] }
    if record.owner == nil { ownerIsMissing(now: now) }
    return [.ownershipChanged([record.slot])]
  }

  /// Merges rows of the store. They are not gossiped, because all members get them.
  ///
  /// - Returns: the slots whose entries have changed.
  public mutating func mergeStore(_ rows: [SlotRecord], startedAt: MonotonicTime) -> [Slot] {
    storeReadAt = max(storeReadAt, startedAt)
    return ownership.merge(storeRows: rows, startedAt: startedAt)
  }

  // MARK: What is known

  /// All members, this one included.
  public var view: ClusterView {
    var members = peers.map {
      ClusterView.Entry(record: $0.record, since: $0.since, isGone: $0.isGone, connectingUntil: $0.connectingUntil)
    }
    let position = members.partitioningIndex { $0.record.node >= me }
    members.insert(ClusterView.Entry(record: own, since: .zero, isGone: false), at: position)
    return ClusterView(me: me, members: members)
  }

  /// Whether it is or was a member.
  public func knows(_ node: NodeID) -> Bool { node == me || index(of: node) != nil }

  public func isLive(_ node: NodeID) -> Bool { node == me || index(of: node).map { peers[$0].isLive } ?? false }

  /// Whether a member has only just joined or returned, and has not responded to a probe.
  public func isConnecting(_ node: NodeID, now: MonotonicTime) -> Bool {
    index(of: node).map { peers[$0].isLive && now < peers[$0].connectingUntil } ?? false
  }

  /// The addresses to keep a connection to.
  public func wantedAddresses(now: MonotonicTime) -> Set<PeerAddress> {
    Set(livePeers.map { peers[$0].record.member.address } + unreachedAddresses(now: now))
  }

  /// How long members take to respond to pings, apart from the slowest.
  public var roundTrip: Duration { roundTrips.typical }

  /// When `tick` must be called at the latest.
  public var nextWake: MonotonicTime {
    guard isRunning else { return .distantFuture }
    var wake = min(nextProbeAt, nextPushPullAt, nextReconnectAt, lastEventAt + deadlines.probeInterval)
    if !memberNews.isEmpty || !ownershipNews.isEmpty { wake = min(wake, nextGossipAt) }
    for probe in probes { wake = min(wake, probe.isIndirect ? probe.endsAt : probe.indirectAt) }
    for relay in relays where !relay.isNacked { wake = min(wake, relay.nackAt) }
    let members = liveCount
    peers.span.borrowEach { if $0.suspicion != nil { wake = min(wake, deadline(of: $0, among: members)) } }
    return urgent.isEmpty ? wake : min(wake, budget.allows(.urgentProbe) ? lastEventAt : budget.renewsAt)
  }

  /// The number of live members, this one included.
  var liveCount: Int {
    var count = 1
    peers.span.borrowEach { if $0.isLive { count += 1 } }
    return count
  }

  /// Indexes of `peers`. `Peer.isLive` would copy each of them.
  var livePeers: [Int] { peers.indices.filter { peers[$0].record.status.isLive } }

  func index(of node: NodeID) -> Int? {
    let position = peers.partitioningIndex { $0.record.node >= node }
    return position < peers.count && peers[position].record.node == node ? position : nil
  }
}

/// What a `Swim` asks its caller to do.
public enum SwimDirective: Sendable, Equatable {
  /// `node` is nil for a seed whose member is unknown.
  case send(GossipMessage, to: PeerAddress, node: NodeID?)
  /// Connect to the address, because messages will follow.
  case dial(PeerAddress)
  /// A member came, left, is suspected, or changed its weight. `previous` is nil for a new one.
  case changed(MemberRecord, previous: MemberStatus?)
  /// The owners of these slots have changed in `Swim.ownership`.
  case ownershipChanged([Slot])
  /// A later process runs under this node's name. This one does not take part any more, and must serve nothing.
  case superseded(by: Member)
}

/// The members that one process knows, dead ones included, sorted by id.
public struct ClusterView: Sendable, Equatable {
  public struct Entry: Sendable, Equatable {
    public let record: MemberRecord
    /// When it got its present status in this view.
    public let since: MonotonicTime
    /// Not just unreachable: it left, was restarted, or its machine refuses connections.
    public let isGone: Bool
    /// Until then it may miss probes, because it has not responded to one yet.
    let connectingUntil: MonotonicTime

    public init(record: MemberRecord, since: MonotonicTime, isGone: Bool, connectingUntil: MonotonicTime = .distantPast)
    {
      self.record = record
      self.since = since
      self.isGone = isGone
      self.connectingUntil = connectingUntil
    }

    public var status: MemberStatus { record.status }
  }

  public let me: NodeID
  public let members: [Entry]

  public init(me: NodeID, members: [Entry]) {
    self.me = me
    self.members = members.sorted { $0.record.node < $1.record.node }
  }

  public subscript(node: NodeID) -> Entry? {
    let position = members.partitioningIndex { $0.record.node >= node }
    return position < members.count && members[position].record.node == node ? members[position] : nil
  }

  public var live: [MemberRecord] { members.lazy.map(\.record).filter { $0.status.isLive } }
}
