internal import RoomCore

// How news and full state travel.
extension Swim {
  /// Sends a round of gossip, if there is news and the last round was long enough ago.
  mutating func spreadNews(now: MonotonicTime, _ directives: inout [SwimDirective]) {
    guard isRunning, now >= nextGossipAt, !memberNews.isEmpty || !ownershipNews.isEmpty else { return }
    nextGossipAt = now + deadlines.gossipInterval * slowdown()
    let live = livePeers
    for index in generator.sample(deadlines.gossipFanout, of: live) {
      send(.gossip, to: peers[index].record.member, &directives)
    }
    // Nobody to tell; a new member gets the full state.
    if live.isEmpty {
      memberNews = Dissemination()
      ownershipNews = Dissemination()
    }
  }

  /// Exchanges full states: with a random member regularly, more often while the owner of a slot is unknown, and with
  /// members that cannot be reached.
  mutating func exchangeStates(now: MonotonicTime, _ directives: inout [SwimDirective]) {
    if now >= nextPushPullAt {
      nextPushPullAt = now + deadlines.pushPullInterval
      if !ownership.isComplete { ownerIsMissing(now: now) }
      if let member = livePeers.randomElement(using: &generator).map({ peers[$0].record.member }) {
        sendState(.pushPull, to: member.address, node: member.node, &directives)
      }
    }
    if now >= nextReconnectAt {
      nextReconnectAt = now + deadlines.reconnectInterval
      let lost = unreachedAddresses(now: now)
      for address in hasJoined ? generator.sample(1, of: lost) : lost {
        sendState(.pushPull, to: address, node: nil, &directives)
      }
    }
  }

  /// Addresses of seeds and dead members, in order. Members that were restarted are left out.
  func unreachedAddresses(now: MonotonicTime) -> [PeerAddress] {
    let live = peers.filter(\.isLive).map(\.record.member) + [own.member]
    let names = Set(live.map(\.name))
    let hasLiveNode = peers.contains { $0.isLive && $0.record.member.isNode }
    let dead = peers.filter { !hasLiveNode || (!$0.isHearsay && now - $0.since < deadlines.redialTimeout) }
      .map(\.record).filter { $0.status == .dead && !names.contains($0.member.name) }
    return Set(seeds + dead.map(\.member.address)).subtracting(live.map(\.address)).sorted()
  }

  // MARK: Sending

  /// How often each piece of news is sent.
  var retransmitLimit: Int {
    deadlines.retransmitFactor * max(1, Int(FixedPoint.log2(of: liveCount).rounded(.up)))
  }

  mutating func send(_ body: GossipMessage.Body, to member: Member, _ directives: inout [SwimDirective]) {
    send(body, to: member.address, node: member.node, &directives)
  }

  mutating func send(
    _ body: GossipMessage.Body, to address: PeerAddress, node: NodeID, _ directives: inout [SwimDirective]
  ) {
    var told: [NodeID] = []
    // Lifeguard §4.3, "buddy system": a member hears first what is said about itself.
    if let index = index(of: node), peers[index].record.status != .alive {
      told.append(node)
      if !peers[index].isLive { told += successors(of: peers[index].record) }
    }
    let times = retransmitLimit
    told += memberNews.take(limit: Self.maxMembersInMessage, times: times).filter { !told.contains($0) }
    let slots = ownershipNews.take(limit: Self.maxSlotsInMessage, times: times)
    let message = GossipMessage(
      sender: own, body: body, members: told.compactMap(record), ownership: slots.map { ownership[$0] })
    directives.append(.send(message, to: address, node: node))
  }

  mutating func sendState(
    _ body: GossipMessage.Body, to address: PeerAddress, node: NodeID?, _ directives: inout [SwimDirective]
  ) {
    // The recipient must learn what is said about its own name.
    let name = node.flatMap(record)?.member.name
    let told = peers.filter { peer in
      // A member that has just forgotten a dead one must not hear of it again.
      let isRecent = !peer.isHearsay && lastEventAt - peer.since < deadlines.tombstoneRetention / 2
      return peer.isLive || isRecent || peer.record.member.name == name || peer.record.member.address == address
    }
    let message = GossipMessage(
      sender: own, body: body, members: told.prefix(GossipMessage.maxMembers).map(\.record),
      ownership: ownership.records)
    directives.append(.send(message, to: address, node: node))
  }

  /// Live members of the same name, so that an outdated run learns why it is over.
  private func successors(of record: MemberRecord) -> [NodeID] {
    peers.filter { $0.isLive && $0.record.member.name == record.member.name && $0.record.node != record.node }
      .map(\.record.node)
  }

  private func record(of node: NodeID) -> MemberRecord? {
    node == me ? own : index(of: node).map { peers[$0].record }
  }
}
