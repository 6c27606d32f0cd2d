import RoomCore
import TestSupport

/// Causes faults, and ends them.
extension VirtualCluster {
  private enum Fault {
    case crash, pause, drain, crashGateway
    case isolate, island, oneWay, cutOffStore, cutOffBoth, cutOffGateway
    case badGossip, slowNetwork, brokenStreams
    case slowStore, failingStore, lostAnswers, distantStore, stray, silentStore, fullServer
    case leavingClient, slowClient, clockStep, shortProcessors

    /// Faults that often lead to two owners of a room are more frequent.
    static let lots: [Fault] = [
      .crash, .crash, .pause, .pause, .pause, .pause, .drain, .crashGateway, .isolate, .isolate, .island, .island,
      .oneWay,
      .cutOffStore, .cutOffBoth, .cutOffBoth, .cutOffGateway, .badGossip, .slowNetwork, .brokenStreams, .slowStore,
      .failingStore, .lostAnswers, .leavingClient, .slowClient, .clockStep, .distantStore, .stray, .stray,
      .shortProcessors,
    ]
    static let outageLots = lots + repeatElement([.silentStore, .fullServer], count: 3).joined()
  }

  func disturb(until end: Int64) {
    guard scheduler.now < end else { return }
    counts.faults += 1
    let fault = chance.pick(hasOutages ? Fault.outageLots : Fault.lots)
    let node = nodes.isEmpty ? nil : chance.pick(nodes)
    let time = Int64(chance.below(6_000)) * 1_000_000 + 500_000_000
    befall(fault, node, for: time)
    if hasOutages, chance.once(in: 2) {
      // Again, while the cluster recovers from it.
      scheduler.after(time + Int64(chance.below(2_000_000_000))) { [self] in
        guard scheduler.now < end else { return }
        counts.faults += 1
        befall(fault, nodes.first { $0.life.name == node?.life.name }, for: time)
      }
    }
    scheduler.after(Int64(200_000_000 + chance.below(1_300_000_000))) { self.disturb(until: end) }
  }

  private func befall(_ fault: Fault, _ node: VirtualProcess?, for time: Int64) {
    switch fault {
    case .silentStore, .fullServer:
      let names = chance.once(in: 2) ? nodeNames + Self.gatewayNames : node.map { [$0.life.name] } ?? []
      let path: WritableKeyPath<ModelStore.Weather, Set<String>> = fault == .silentStore ? \.silenced : \.withoutWriter
      change("\(fault) for \(names.joined(separator: ", "))", for: time) {
        $0.store.weather[keyPath: path].formUnion(names)
      } back: {
        $0.store.weather[keyPath: path].subtract(names)
      }
    case .crash:
      guard let node, !node.life.isPaused else { return }
      crash(node)
      scheduler.after(time) { self.start(node.life.name, weight: 100) }
    case .pause:
      guard let node, !node.life.isPaused else { return }
      note("\(node.life.name) is paused for \(time / 1_000_000) ms")
      node.life.pause()
      scheduler.after(time) {
        self.note("\(node.life.name) goes on")
        node.life.resume()
      }
    case .drain:
      guard let node, !node.life.isPaused else { return }
      note("\(node.life.name) is told to end")
      node.stop { [self] in
        guard !node.life.hasEnded else { return }
        crash(node)
        start(node.life.name, weight: 100)
      }
    case .stray: if let node { startStray(beside: node, for: time) }
    case .distantStore:
      guard let name = node?.life.name else { return }
      let distance = Int64(100 + chance.below(700)) * 1_000_000
      change("\(name) is \(distance / 1_000_000) ms from the store", for: 2 * time) {
        $0.store.weather.distance[name] = distance
      } back: {
        $0.store.weather.distance[name] = nil
      }
    case .crashGateway:
      guard gateways.count == 2, !hasStray else { return }
      let gateway = chance.pick(gateways)
      crash(gateway)
      scheduler.after(time) { self.start(gateway.life.name, weight: nil) }
    case .isolate, .oneWay:
      guard let node else { return }
      let others = nodeNames + (chance.once(in: 2) ? Self.gatewayNames : [])
      let ways = others.filter { $0 != node.life.name }.flatMap { other in
        let both = Self.ways(between: [node.life.name], and: [other])
        return fault == .isolate ? both : [chance.once(in: 2) ? both[0] : both[1]]
      }
      block(ways, for: time)
    case .island:
      guard let node, gateways.count == 2 else { return }
      cutOff(node, with: chance.pick(gateways), for: time)
    case .cutOffStore, .cutOffBoth:
      guard let node else { return }
      let name = node.life.name
      note("\(name) cannot reach the store for \(time / 1_000_000) ms")
      cutOffStore(name, for: time)
      if fault == .cutOffBoth {
        block(Self.ways(between: [name], and: nodeNames.filter { $0 != name }), for: time)
      }
    case .cutOffGateway:
      guard let node, !gateways.isEmpty else { return }
      let gateway = chance.pick(gateways).life.name
      block(Self.ways(between: [gateway], and: [node.life.name]), for: time)
    case .badGossip:
      let (loss, double, overtaking) = (chance.below(40), chance.below(20), chance.below(40))
      change("gossip gets lost (\(loss) %), doubled, overtaken", for: time) {
        $0.network.weather.lossPercent = loss
        $0.network.weather.duplicatePercent = double
        $0.network.weather.overtakingPercent = overtaking
      } back: {
        $0.network.weather.lossPercent = 0
        $0.network.weather.duplicatePercent = 0
        $0.network.weather.overtakingPercent = 0
      }
    case .slowNetwork:
      let delay = Int64(1 + chance.below(60)) * 1_000_000
      change("the network is slow: \(delay / 1_000_000) ms", for: time) {
        $0.network.weather.delay = 100_000...delay
      } back: {
        $0.network.weather.delay = 100_000...800_000
      }
    case .brokenStreams:
      note("streams break")
      for _ in 0..<3 { network.breakOne() }
    case .slowStore:
      let delay = Int64(10 + chance.below(300)) * 1_000_000
      change("the store is slow: \(delay / 1_000_000) ms", for: time) {
        $0.store.weather.delay = 1_000_000...delay
      } back: {
        $0.store.weather.delay = 300_000...2_000_000
      }
    case .failingStore:
      let percent = 5 + chance.below(40)
      change("\(percent) % of the store's calls fail", for: time) {
        $0.store.weather.failurePercent = percent
      } back: {
        $0.store.weather.failurePercent = 0
      }
    case .lostAnswers:
      let percent = 5 + chance.below(40)
      change("\(percent) % of the store's answers get lost", for: time) {
        $0.store.weather.lostAnswerPercent = percent
      } back: {
        $0.store.weather.lostAnswerPercent = 0
      }
    case .shortProcessors:
      let lives = (chance.once(in: 2) ? nodes + gateways : node.map { [$0] } ?? []).map(\.life)
      let cost = Int64(100 + chance.below(1000)) * 1000
      note("a step takes \(cost / 1000) µs in \(lives.map(\.name)) for \(time / 1_000_000) ms")
      for life in lives { life.stepCost = cost }
      scheduler.after(time) { if !self.isHealed { for life in lives { life.stepCost = 0 } } }
    case .leavingClient: for _ in 0..<4 { clients.randomElement(using: &chance)?.breakConnection() }
    case .slowClient: for _ in 0..<4 { clients.randomElement(using: &chance)?.socket?.stall(for: time / 4) }
    case .clockStep:
      guard let node else { return }
      let step = Int64(chance.below(4000)) - 2000
      note("the time of day of \(node.life.name) jumps by \(step) ms")
      node.life.wallOffsetMillis += step
    }
  }

  /// The standby stops following, a node restarts, and the primary fails together with that node.
  ///
  /// What clients were told no longer holds, so they are replaced once no owner may serve the old history.
  func loseCommits() {
    let (standby, name) = (store.copy(), chance.pick(nodeNames))
    counts.faults += 1
    befall(.crash, nodes.first { $0.life.name == name }, for: Self.second / 2)
    scheduler.after(6 * Self.second) { [self] in
      note("the store loses the commits of 6 s")
      store.rollBack(to: standby)
      befall(.crash, nodes.first { $0.life.name == name }, for: 6 * Self.second)
      for client in clients { client.leave() }
      (formerClients, clients, told, failedOverAt) = (clients, [], [:], scheduler.now)
      scheduler.after(Self.staleness) { self.startClients() }
    }
  }

  /// A stale read needs a deposed owner that makes no commits, and a takeover that no other fault delays.
  func runIdleIsland() {
    run(until: 3 * Self.second)
    counts.faults += 1
    let gateway = chance.pick(gateways)
    drainedGateway = gateway
    for client in clients where client.socket?.gateway === gateway { client.breakConnection() }
    scheduler.after(Self.second / 10) { [self] in cutOff(chance.pick(nodes), with: gateway, for: 5 * Self.second) }
    run(until: 8 * Self.second)
    drainedGateway = nil
  }

  /// Only the epoch stops a deposed owner if it keeps all clients, so that its successor writes nothing first.
  func runBusyIsland() {
    run(until: 3 * Self.second)
    let owners = roomNames.map { store.slots[Slot(of: $0).number].owner }
    guard let name = nodes.first(where: { owners.contains($0.node) })?.life.name else { return }
    counts.faults += 1
    block(Self.ways(between: [name] + Self.gatewayNames, and: nodeNames.filter { $0 != name }), for: 5 * Self.second)
    run(until: 8 * Self.second)
  }

  private func cutOff(_ node: VirtualProcess, with gateway: VirtualProcess, for time: Int64) {
    let side = [node.life.name, gateway.life.name]
    let others = (nodeNames + Self.gatewayNames).filter { !side.contains($0) }
    cutOffStore(node.life.name, for: time)
    block(Self.ways(between: side, and: others), for: time)
    // Neither clients that change from one side to the other nor reads may get an older state.
    for number in 1...10 {
      scheduler.after(Int64(number) * 300_000_000) {
        self.clients.randomElement(using: &self.chance)?.breakConnection()
      }
      scheduler.after(Int64(number) * time / 10) { [self] in
        for room in roomNames { read(room, through: gateway) }
      }
    }
  }

  /// Both directions between each pair of processes from the two groups.
  private static func ways(between side: [String], and others: [String]) -> [VirtualNetwork.Way] {
    side.flatMap { one in others.flatMap { [.init(from: one, to: $0), .init(from: $0, to: one)] } }
  }

  private func cutOffStore(_ name: String, for time: Int64) {
    store.weather.unreachable.insert(name)
    scheduler.after(time) { self.store.weather.unreachable.remove(name) }
  }

  private func block(_ ways: [VirtualNetwork.Way], for time: Int64) {
    note("cut: \(ways.map { "\($0.from)>\($0.to)" }.joined(separator: " ")) for \(time / 1_000_000) ms")
    network.weather.blocked.formUnion(ways)
    scheduler.after(time) { [self] in
      guard !isHealed else { return }
      network.weather.blocked.subtract(ways)
      network.unblock()
    }
  }

  private func change(
    _ what: String, for time: Int64, _ change: (VirtualCluster) -> Void, back: @escaping (VirtualCluster) -> Void
  ) {
    note("\(what) for \(time / 1_000_000) ms")
    change(self)
    scheduler.after(time) {
      guard !self.isHealed else { return }
      self.note("over: \(what)")
      back(self)
    }
  }

  func heal() {
    note("all is well again")
    network.weather = VirtualNetwork.Weather()
    network.unblock()
    store.weather = ModelStore.Weather()
    for node in nodes + gateways { node.life.resume() }
    isHealed = true
    endSlowness()
    if seed.isMultiple(of: 3) { startSecondFault() }
    if hasFirewall { addFirewall() }
    guard seed.isMultiple(of: 4) else { return }
    let name = chance.pick(nodeNames)
    note("but \(name) never gets a connection for commits again")
    store.weather.withoutWriter = [name]
  }

  /// The cluster must recover while this lasts.
  private func startSecondFault() {
    switch seed / 3 % 4 {
    case 0:
      note("but processors stay short")
      for process in nodes + gateways { process.life.stepCost = 300_000 }
    case 1:
      note("but the store stays slow")
      store.weather.delay = 200_000_000...400_000_000
    case 2:
      note("but the network stays slow")
      network.weather.delay = 100_000_000...200_000_000
    default:
      let (gateway, node) = (chance.pick(Self.gatewayNames), chance.pick(nodeNames))
      note("but \(gateway) never reaches \(node) again")
      network.weather.blocked = Set(Self.ways(between: [gateway], and: [node]))
    }
  }

  private func addFirewall() {
    let (names, isInbound) = [(nodeNames, true), (nodeNames, false), (Self.gatewayNames, true)][Int(seed / 12 % 3)]
    let name = chance.pick(names)
    note("but \(name) never \(isInbound ? "accepts" : "opens") a connection again")
    let others = (nodeNames + Self.gatewayNames).filter { $0 != name }
    network.addFirewall(others.map { isInbound ? .init(from: $0, to: name) : .init(from: name, to: $0) })
  }

  func endSlowness() {
    for process in nodes + gateways { process.life.stepCost = 0 }
    (store.weather.delay, network.weather.delay) = (ModelStore.Weather().delay, VirtualNetwork.Weather().delay)
  }
}
