import DequeModule
import Membership
import RoomCore
import TestSupport

/// What `ClusterAgent`, the network and the processors do.
extension Cluster {
  func happen(_ event: Event) {
    guard let index = subject(of: event) else { return }
    guard processes[index].isRunning else { return }
    if let until = processes[index].pausedUntil {
      if now < until {
        // Events for a stopped process are delivered when it wakes, in random order.
        return queue.add(event, at: until + .microseconds(generator.below(2000)))
      }
      processes[index].pausedUntil = nil
      // Its silence has ended its connections.
      processes[index].connectedAt = [:]
      for other in processes { other.connectedAt[processes[index].name] = nil }
    }
    guard processorShare != nil else { return handle(event, index) }
    let process = processes[index]
    if case .work = event {
      handle(process.backlog.removeFirst(), index)
      if process.backlog.isEmpty { return }
    } else {
      process.backlog.append(event)
      if process.backlog.count > 1 { return }
    }
    queue.add(.work(index), at: max(now, process.busyUntil))
  }

  private func spend(_ cost: Duration, _ index: Int) {
    guard let processorShare else { return }
    let time = Duration.nanoseconds(Int64(Double(cost.clampedNanoseconds) / processorShare))
    processes[index].busyUntil = max(now, processes[index].busyUntil) + time
  }

  private func cost(ofRecordsIn message: GossipMessage) -> Duration {
    ModelProcess.Cost.memberRecord * message.members.count + ModelProcess.Cost.slotRecord * message.ownership.count
  }

  private func handle(_ event: Event, _ index: Int) {
    spend(ModelProcess.Cost.event, index)
    switch event {
    case .work: preconditionFailure("the backlog contains its own timer")
    case .arrive(let bytes, _):
      do {
        guard let message = try GossipMessage.decode(bytes[...]) else {
          return violate("a message is of no known kind")
        }
        spend(ModelProcess.Cost.receive + cost(ofRecordsIn: message), index)
        carryOut(processes[index].swim.receive(message, now: now), index)
      } catch {
        violate("a message cannot be decoded: \(error)")
      }
    case .refused(_, let node):
      carryOut(processes[index].swim.connectionRefused(by: node, now: now), index)
    case .wake:
      guard processes[index].wakeAt <= now else { return }
      processes[index].wakeAt = .distantFuture
      carryOut(processes[index].swim.tick(now: now), index)
    case .decide(_, let isRegular):
      if !isRegular { processes[index].changedAt = now }
      if now - processes[index].changedAt <= deadlines.contentionWindow { decide(index) }
      guard isRegular else {
        processes[index].isDecisionDue = false
        return
      }
      check(index)
      queue.add(event, at: now + .milliseconds(200))
    case .readStore:
      guard processes[index].canReachStore else { return queue.add(event, at: now + deadlines.readingInterval) }
      queue.add(.wasRead(index, store.read(now: now)), at: now + storeDelay() + storeLatency)
    case .wasRead(_, let reading):
      queue.add(.readStore(index), at: now + deadlines.readingInterval)
      take(reading, index)
    case .beat:
      queue.add(.beat(index), at: now + deadlines.heartbeatInterval + storeLatency * 2)
      guard processes[index].canReachStore else { return }
      store.beat(processes[index].node, name: processes[index].name, now: now)
    case .claim(_, let intents):
      let won =
        processes[index].canReachStore ? store.claim(intents, for: processes[index].node, now: now) : [:]
      queue.add(.claimed(index, won), at: now + storeDelay())
    case .claimed(_, let won):
      carryOut(processes[index].governor.claimEnded(won: won, now: now), index)
      let records = won.keys.sorted().map {
        SlotRecord(slot: $0, epoch: won[$0] ?? .zero, owner: processes[index].node)
      }
      carryOut(processes[index].swim.announce(records, now: now), index)
      note("\(processes[index].name) won \(won.count)")
      decide(index)
    case .release(_, let records):
      guard processes[index].canReachStore else { return }
      store.release(records, now: now)
      announceRelease(of: records, to: nil, index)
    case .handedOff(_, let record, let next):
      let isHeld = processes[index].governor.epoch(of: record.slot) == record.epoch
      if isHeld && processes[index].canReachStore { store.release([record], now: now) }
      let released = isHeld && processes[index].canReachStore
      processes[index].governor.handOffEnded(
        record.slot, at: record.epoch, rooms: 1, released: released, now: now)
      if released { announceRelease(of: [record], to: next, index) }
      decide(index)
    }
  }

  private func take(_ reading: ModelStore.Snapshot, _ index: Int) {
    let process = processes[index]
    spend(ModelProcess.Cost.storeRead, index)
    _ = process.swim.mergeStore(reading.slots, startedAt: reading.takenAt)
    process.governor.take(
      StoreReading(
        startedAt: reading.takenAt, endedAt: now, heartbeats: reading.heartbeats,
        writeLatency: storeLatency * 2, isPlacementBounded: store.isPlacementBounded))
    let writers = reading.heartbeats.filter { $0.age <= deadlines.heartbeatFresh }
    carryOut(process.swim.join(writers.map { ($0.node, PeerAddress(host: $0.name, port: 7000)) }, now: now), index)
    decide(index)
  }

  private func subject(of event: Event) -> Int? {
    switch event {
    case .arrive(_, let host): hosts[host]
    case .refused(let index, _), .wake(let index), .work(let index), .decide(let index, _), .readStore(let index),
      .wasRead(let index, _),
      .beat(let index), .claim(let index, _), .claimed(let index, _), .release(let index, _),
      .handedOff(let index, _, _):
      index
    }
  }

  private func storeDelay() -> Duration { storeLatency + .microseconds(500 + generator.below(8000)) }

  private func announceRelease(of records: [SlotRecord], to next: NodeID?, _ index: Int) {
    let released = records.map { SlotRecord(slot: $0.slot, epoch: $0.epoch, owner: nil) }
    carryOut(processes[index].swim.announce(released, to: next, now: now), index)
  }

  private func decide(_ index: Int) {
    guard !processes[index].isGateway else { return }
    spend(ModelProcess.Cost.decision, index)
    let swim = processes[index].swim
    carryOut(processes[index].governor.decide(view: swim.view, ownership: swim.ownership, now: now), index)
  }

  // MARK: Directives

  private func carryOut(_ directives: [SlotDirective], _ index: Int) {
    let name = processes[index].name
    for directive in directives {
      switch directive {
      case .claim(let intents):
        note("\(name) claims \(intents.count)")
        queue.add(.claim(index, intents), at: now + storeDelay())
      case .handOff(let record, let next):
        queue.add(
          .handedOff(index, record, to: next), at: now + storeLatency * 2 + .milliseconds(5 + generator.below(20)))
      case .release(let records):
        note("\(name) releases \(records.count)")
        queue.add(.release(index, records), at: now + storeDelay())
      case .lost(let slot, _): note("\(name) lost \(slot)")
      case .stepDown(let reason, let records):
        note("\(name) steps down: \(reason), \(records.count)")
        stepDowns.append((now, processes[index].node))
        queue.add(.release(index, records), at: now + storeDelay())
      case .drained:
        note("\(name) is drained")
        carryOut(processes[index].swim.leave(now: now), index)
        store.forget(processes[index].node)
        processes[index].isRunning = false
      }
    }
  }

  func carryOut(_ directives: [SwimDirective], _ index: Int) {
    var mustDecide = false
    for directive in directives {
      switch directive {
      case .send(let message, let address, let node): send(message, to: address, node: node, from: index)
      case .dial(let address): dial(address.host, from: index)
      case .changed(let record, let previous):
        note("\(processes[index].name): \(record.member.name) \(record.node) is \(record.status)")
        if record.status == .dead && previous != .dead { deaths.append((now, processes[index].node, record.node)) }
        if record.status == .suspect, let host = hosts[record.member.name].map({ processes[$0] }), host.isRunning,
          host.pausedUntil == nil
        {
          falseSuspicions.insert("\(record.node) \(record.incarnation)")
        }
        spend(ModelProcess.Cost.statusChange, index)
        if record.status.isLive { dial(record.member.name, from: index) }
        mustDecide = true
      case .ownershipChanged(let slots): if processes[index].governor.isConcerned(with: slots) { mustDecide = true }
      case .superseded(let by):
        note("\(processes[index].name) is superseded by \(by.node)")
        carryOut(processes[index].governor.supersede(), index)
        processes[index].isRunning = false
      }
    }
    if mustDecide, !processes[index].isDecisionDue {
      processes[index].isDecisionDue = true
      queue.add(.decide(index, isRegular: false), at: now + .milliseconds(10))
    }
    let wake = max(now, processes[index].swim.nextWake)
    if wake < processes[index].wakeAt {
      processes[index].wakeAt = wake
      queue.add(.wake(index), at: wake)
    }
  }

  /// - Returns: whether the connection is established.
  @discardableResult
  private func dial(_ host: String, from index: Int) -> Bool {
    guard network.maxConnectMillis > 0 else { return true }
    if let time = processes[index].connectedAt[host] { return time <= now }
    processes[index].connectedAt[host] = now + .milliseconds(generator.below(network.maxConnectMillis))
    return false
  }

  private func send(_ message: GossipMessage, to address: PeerAddress, node: NodeID?, from index: Int) {
    messages += 1
    let from = processes[index].name
    let isOpen = !network.isBlocked(from, address.host)
    guard let recipient = hosts[address.host], processes[recipient].isRunning else {
      if isOpen, !network.isBlocked(address.host, from), let node {
        queue.add(.refused(index, by: node), at: now + .milliseconds(1))
      }
      return
    }
    guard isOpen, dial(address.host, from: index), !generator.chance(network.lossPercent, in: 100) else { return }
    // A silent connection is closed after two seconds.
    guard processes[recipient].pausedUntil == nil || now - processes[recipient].pausedAt < .seconds(2) else { return }
    spend(ModelProcess.Cost.send + cost(ofRecordsIn: message), index)
    let bytes = message.encode()
    for _ in 0..<(generator.chance(network.duplicatePercent, in: 100) ? 2 : 1) {
      let delay = network.delay.lowerBound + generator.below(network.delay.count)
      queue.add(.arrive(bytes, at: address.host), at: max(now, processes[index].busyUntil) + .microseconds(delay))
    }
  }
}
