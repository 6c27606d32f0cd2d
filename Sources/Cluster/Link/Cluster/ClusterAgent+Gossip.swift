import CoreMetrics
import Logging
import Membership
import RoomCore
import Synchronization

/// Handles gossip, and carries out the directives of `Swim`.
extension ClusterAgent {
  func received(gossip bytes: [UInt8], on connection: any PeerLine) {
    do throws(BinaryError) {
      guard let message = try GossipMessage.decode(bytes[...]) else { return }
      let now = clock()
      let directives = state.withLock { state -> [SwimDirective] in
        guard let message = state.trust.filter(message, from: connection, state.swim) else { return [] }
        state.heardAt[message.sender.node] = now
        return state.swim.receive(message, now: now)
      }
      carryOut(directives)
    } catch {
      connection.cut(.violation("gossip cannot be read: \(error.reason)"))
    }
  }

  /// A node that was asked for a room names the owner.
  func heard(_ owner: PeerOwner, of room: RoomID) {
    guard let epoch = owner.epoch else { return }
    let record = SlotRecord(slot: Slot(of: room), epoch: epoch, owner: owner.node)
    let now = clock()
    carryOut(state.withLock { $0.swim.heard(record, now: now) })
  }

  /// Nothing listens at a member's address, which suggests that its process has ended.
  func connectionRefused(by address: PeerAddress) {
    let now = clock()
    let directives = state.withLock { state in
      state.addresses[address].map { state.swim.connectionRefused(by: $0, now: now) } ?? []
    }
    carryOut(directives)
  }

  func carryOut(_ directives: [SwimDirective]) {
    defer { scheduleTick() }
    var hasLivenessChanged = false
    for directive in directives {
      switch directive {
      case .send(let message, let address, let node): send(message, to: address, node)
      case .dial(let address): if let network = network.withLock({ $0 }) { dial(address, network) }
      case .changed(let record, let previous):
        memberChanged(record, previous)
        if record.status.isLive != previous?.isLive { hasLivenessChanged = true }
      case .ownershipChanged(let slots): ownersChanged(slots)
      case .superseded(let member):
        carryOut(state.withLock { $0.governor?.supersede() ?? [] })
        // No slots are left to hand off.
        drained.open()
        successor.open(member)
      }
    }
    guard hasLivenessChanged else { return }
    link.ownersChanged()
    decide(isDue: true)
  }

  private func send(_ message: GossipMessage, to address: PeerAddress, _ node: NodeID?) {
    guard let network = network.withLock({ $0 }) else { return }
    var connection = node.flatMap { network.line(to: $0) } ?? network.line(to: address)
    if connection == nil {
      dial(address, network)
      connection = node.flatMap { incomingLine(from: $0, for: message) }
    }
    guard let connection, trusts(connection) else { return }
    metrics.gossipSent.increment()
    connection.send(.gossip(message.encode()))
  }

  /// The member's own connection, if it may carry the message while this process has none to it.
  ///
  /// A node must dial and be dialed. If it got responses behind a firewall that allows only one of the two, it would refute
  /// its death again and again.
  private func incomingLine(from member: NodeID, for message: GossipMessage) -> (any PeerLine)? {
    state.withLock { state in
      guard let line = state.trust.lines.last(where: { $0.peer.node == member }) else { return nil }
      if line.peer.kind == .gateway, state.trust.canDial(state.swim.me) { return line }
      // A process that joins needs the owners. Its clients would wait for the next exchange.
      guard case .pushPullReply = message.body, state.swim.isConnecting(member, now: clock()) else { return nil }
      return line
    }
  }

  private func dial(_ address: PeerAddress, _ network: any PeerLines) {
    state.withLock { $0.dialed[address] = clock() }
    do {
      try network.connect(to: address)
    } catch {
      logger.error("a peer cannot be dialed: \(error)", metadata: ["address": "\(address)"])
    }
  }

  static let pruneInterval = Duration.seconds(10)

  /// Forgets the addresses and ids of members that have gone. Pods get new ones with each start.
  func pruneDeparted(_ network: any PeerLines) {
    let now = clock()
    let unused = state.withLock { state in
      let (swim, wanted) = (state.swim, state.swim.wantedAddresses(now: now))
      state.addresses = state.addresses.filter { swim.knows($0.value) }
      state.heardAt = state.heardAt.filter { swim.knows($0.key) }
      table.forgetGone { !swim.knows($0) }
      // An address that was dialed for a response gets the time to become a member's.
      let unused = state.dialed.filter { !wanted.contains($0.key) && now - $0.value >= Self.pruneInterval }.keys
      for address in unused { state.dialed[address] = nil }
      return unused.sorted()
    }
    for address in unused { network.disconnect(from: address, reason: "no member has this address") }
  }

  private func memberChanged(_ record: MemberRecord, _ previous: MemberStatus?) {
    if record.status != previous {
      logger.notice(
        "\(record.member.name) is \(record.status)",
        metadata: ["node": "\(record.node)", "address": "\(record.member.address)"])
    }
    // The table is updated under the lock, so that later news cannot overtake it.
    let isAtItsAddress = state.withLock { state in
      (state.isDecisionDue, state.isAtRest, state.memberChangedAt) = (true, false, clock())
      if record.status.isLive {
        state.addresses[record.member.address] = record.node
      } else {
        state.heardAt[record.node] = nil
        if previous?.isLive == true {
          state.departures = state.departures.suffix(ClusterReport.maxDepartures - 1) + [(record, clock())]
        }
      }
      table.update(record.node, isGone: !state.swim.isLive(record.node))
      return state.addresses[record.member.address] == record.node
    }
    if let network = network.withLock({ $0 }) {
      if record.status.isLive {
        dial(record.member.address, network)
      } else if record.status == .left, isAtItsAddress {
        network.disconnect(from: record.member.address, reason: "the member has left")
      }
    }
  }

  private func ownersChanged(_ slots: [Slot]) {
    let isNew = state.withLock { state in
      state.isAtRest = false
      if state.governor?.isConcerned(with: slots) ?? true { state.isDecisionDue = true }
      return table.update(slots.map { state.swim.ownership[$0] })
    }
    guard isNew else { return }
    link.ownersChanged(in: slots)
    table.abandonMovedRequests()
  }
}
