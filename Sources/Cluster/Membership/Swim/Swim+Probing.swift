internal import RoomCore

// Pings, and pings on behalf of others: SWIM §3.1.
extension Swim {
  mutating func startProbes(now: MonotonicTime, _ directives: inout [SwimDirective]) {
    while !urgent.isEmpty, budget.allows(.urgentProbe) {
      let node = urgent.removeFirst()
      guard let record = index(of: node).map({ peers[$0].record }), record.status.isLive, !isConfirmed(record),
        !isProbing(node), budget.spend(.urgentProbe)
      else { continue }
      startProbe(of: node, isIndirectAtOnce: false, now: now, &directives)
    }
    guard now >= nextProbeAt else { return }
    nextProbeAt = now + deadlines.probeInterval * max(pace, Double(1 + localHealth))
    if let node = nextInRound() { startProbe(of: node, isIndirectAtOnce: false, now: now, &directives) }
  }

  /// Each live member once per round, in a new random order, so that no one waits longer than two rounds.
  private mutating func nextInRound() -> NodeID? {
    for _ in 0..<2 {
      while let node = round.popLast() {
        if let index = index(of: node), peers[index].isLive { return node }
      }
      round = peers.filter(\.isLive).map(\.record.node).shuffled(using: &generator)
    }
    return nil
  }

  private func isProbing(_ node: NodeID) -> Bool { probes.contains { $0.target == node } }

  mutating func startProbe(
    of node: NodeID, isIndirectAtOnce: Bool, now: MonotonicTime, _ directives: inout [SwimDirective]
  ) {
    guard let index = index(of: node), peers[index].isLive else { return }
    guard isIndirectAtOnce || !isProbing(node) else { return }
    lastSequence += 1
    roundTrips.sent(lastSequence, now: now)
    let factor = slowdown(peers[index].roundTrip) + Double(localHealth)
    probes.append(
      Probe(
        sequence: lastSequence, target: node, wasAlive: peers[index].record.status == .alive,
        isConnecting: !isIndirectAtOnce && now < peers[index].connectingUntil,
        startedAt: now, indirectAt: isIndirectAtOnce ? now : now + deadlines.pingTimeout * factor,
        endsAt: now + deadlines.probeInterval * factor))
    send(.ping(sequence: lastSequence, target: node), to: peers[index].record.member, &directives)
    if isIndirectAtOnce { askHelpers(probes.count - 1, &directives) }
  }

  mutating func advanceProbes(now: MonotonicTime, _ directives: inout [SwimDirective]) {
    for position in probes.indices where !probes[position].isIndirect && now >= probes[position].indirectAt {
      askHelpers(position, &directives)
    }
    for (position, probe) in probes.enumerated() where now >= probe.endsAt {
      // If nobody responds, everything may just have become slow. Late acks will show that.
      let factor = max(slowdown(), probe.isUnwitnessed && probe.wasAlive ? 3 : 1)
      probes[position].endsAt = max(
        probe.endsAt, probe.startedAt + deadlines.probeInterval * min(factor, deadlines.maxSlowdown))
    }
    let ended = probes.filter { now >= $0.endsAt }
    probes.removeAll { now >= $0.endsAt }
    for probe in ended where !probe.isConnecting {
      guard let index = index(of: probe.target), peers[index].isLive else { continue }
      // Silent helpers mean that this node or they are cut off. A direct probe will show which.
      if probe.wasAlive && !probe.silentHelpers.isEmpty { worsenLocalHealth() }
      for helper in probe.silentHelpers where !urgent.contains(helper) { urgent.append(helper) }
      suspect(index, now: now, &directives)
    }
  }

  private mutating func askHelpers(_ position: Int, _ directives: inout [SwimDirective]) {
    probes[position].isIndirect = true
    let probe = probes[position]
    guard !probe.isConnecting, let target = index(of: probe.target) else { return }
    let address = peers[target].record.member.address
    let alive = peers.indices.filter { $0 != target && peers[$0].record.status == .alive }
    let connected = alive.filter { peers[$0].connectingUntil <= lastEventAt }
    // Only a helper can save a member that has refused, so those that may still be connecting are better than none.
    let isRefused = peers[target].suspicion?.refusedUntil != nil
    let others = isRefused && connected.count < deadlines.indirectPings ? alive : connected
    let helpers = generator.sample(deadlines.indirectPings, of: others).map { peers[$0].record.member }
    for helper in helpers {
      send(
        .pingRequest(sequence: probe.sequence, target: probe.target, address: address), to: helper, &directives)
    }
    probes[position].isUnwitnessed = helpers.count > 1
    probes[position].silentHelpers = helpers.map(\.node)
  }

  /// Answers a message according to its kind.
  mutating func answer(_ message: GossipMessage, now: MonotonicTime, _ directives: inout [SwimDirective]) {
    let sender = message.sender.member
    switch message.body {
    case .ping(let sequence, _):
      if budget.spend(.ack) { send(.ack(sequence: sequence, target: me), to: sender, &directives) }
    case .ack(let sequence, let target):
      if target == sender.node { measure(sequence, from: target, now: now) }
      acknowledge(sequence, target: target, now: now, &directives)
    case .pingRequest(let sequence, let target, let address):
      relay(sequence, target: target, address: address, for: sender, now: now, &directives)
    case .nack(let sequence):
      guard let position = probes.firstIndex(where: { $0.sequence == sequence }) else { return }
      probes[position].isUnwitnessed = false
      probes[position].silentHelpers.removeAll { $0 == sender.node }
      if let index = index(of: probes[position].target) { peers[index].suspicion?.isNacked = true }
    case .pushPull:
      hasJoined = true
      guard budget.spend(.stateResponse) else { return }
      sendState(.pushPullReply, to: sender.address, node: sender.node, &directives)
    case .pushPullReply:
      hasJoined = true
    case .leave:
      break  // The sender's record says it.
    case .gossip:
      // A member that is considered dead is told, so that it can refute.
      if let index = index(of: sender.node), !peers[index].isLive, message.sender.status.isLive,
        budget.spend(.accusation)
      {
        send(.gossip, to: sender, &directives)
      }
    }
  }

  private mutating func measure(_ sequence: UInt64, from node: NodeID, now: MonotonicTime) {
    // The ack of a member that has been paused or cut off may be of any age.
    guard let index = index(of: node), peers[index].isLive,
      let time = roundTrips.acknowledged(sequence, by: node, now: now)
    else { return }
    peers[index].roundTrip = time
    if now - time >= peers[index].since { peers[index].connectingUntil = .distantPast }
  }

  private mutating func acknowledge(
    _ sequence: UInt64, target: NodeID, now: MonotonicTime, _ directives: inout [SwimDirective]
  ) {
    if let position = relays.firstIndex(where: { $0.sequence == sequence }), relays[position].target == target {
      let relay = relays.remove(at: position)
      send(
        .ack(sequence: relay.requestSequence, target: target), to: relay.requesterAddress, node: relay.requester,
        &directives)
    }
    guard let position = probes.firstIndex(where: { $0.sequence == sequence }), probes[position].target == target
    else { return }
    probes.remove(at: position)
    improveLocalHealth()
    // The probe began after the refusal, so somebody has reached the member since.
    if let index = index(of: target), peers[index].suspicion?.refusedUntil != nil {
      peers[index].suspicion?.refusedUntil = nil
      peers[index].refusalsIgnoredUntil = now + deadlines.refusalDistrust
    }
  }

  private mutating func relay(
    _ sequence: UInt64, target: NodeID, address: PeerAddress, for requester: Member, now: MonotonicTime,
    _ directives: inout [SwimDirective]
  ) {
    guard budget.spend(.relay) else { return }
    guard target != me else {
      return send(.ack(sequence: sequence, target: me), to: requester, &directives)
    }
    lastSequence += 1
    roundTrips.sent(lastSequence, now: now)
    let isRefused = index(of: target).map { peers[$0].isGone || peers[$0].suspicion?.refusedUntil != nil } ?? false
    let nackAt = isRefused ? now : now + deadlines.pingTimeout * slowdown()
    relays.append(
      Relay(
        sequence: lastSequence, target: target, requester: requester.node, requesterAddress: requester.address,
        requestSequence: sequence, nackAt: nackAt, endsAt: nackAt + deadlines.probeInterval * slowdown()))
    send(.ping(sequence: lastSequence, target: target), to: address, node: target, &directives)
  }

  /// Reports that a ping for another member has no answer yet. A late ack is still passed on.
  mutating func answerRelays(now: MonotonicTime, _ directives: inout [SwimDirective]) {
    for position in relays.indices where !relays[position].isNacked && now >= relays[position].nackAt {
      relays[position].isNacked = true
      let relay = relays[position]
      send(
        .nack(sequence: relay.requestSequence), to: relay.requesterAddress, node: relay.requester, &directives)
    }
    relays.removeAll { now >= $0.endsAt }
  }
}
