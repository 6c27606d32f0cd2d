import Ordering
import RoomCore
import Rooms
import Store
import TestSupport

/// A whole cluster with clients in virtual time, from one seed. Causes the faults and checks the guarantees.
final class VirtualCluster: @unchecked Sendable {
  // Unchecked, because only the scheduler's thread uses it.
  let seed: UInt64
  let mutant: Mutant?
  let scheduler: Scheduler
  let network: VirtualNetwork
  let store: ModelStore
  private(set) var rooms = RoomSettings()
  private var chance: SplitMix64
  private var workload: SplitMix64
  private(set) var nodes: [VirtualProcess] = []
  private(set) var gateways: [VirtualProcess] = []
  private(set) var clients: [VirtualClient] = []
  /// Those whose operations the store may have lost.
  private var formerClients: [VirtualClient] = []
  private var failedOverAt = Int64.min
  /// The store as it was before the first fault.
  private var backup: ModelStore?
  private var hasStray = false
  /// The load balancer sends it no clients.
  private var drainedGateway: VirtualProcess?
  /// Whether faults repeat, and the store is also silent or full.
  private var hasOutages: Bool { seed.isMultiple(of: 2) }
  private var hasLostCommits: Bool { seed % 4 == 3 && !hasPoison }
  private var hasIdleIsland: Bool { seed % 4 == 1 }
  /// Whether a client sends a dish that traps its node, again and again.
  var hasPoison: Bool { seed % 5 == 1 }
  /// The epoch of the poisoned room's slot when its second crash was saved. No later owner may crash.
  private var quarantinedAt: Epoch?
  private let roomNames: [RoomID]
  private var isHealed = false
  private(set) var isFinishing = false

  /// All operations that clients have named, and the client of each.
  var named: [String: String] = [:]
  private(set) var violation: Violation?
  private(set) var trace: [String] = []
  private(set) var fingerprint = StableHasher(seed: 0)
  private(set) var counts = Counts()
  /// The positions that clients were told, with the times. Used to check readings.
  private var told: [RoomID: [(at: Int64, position: Int)]] = [:]
  private let keepsTrace: Bool

  struct Counts {
    var faults = 0
    var operations = 0
    var readings = 0
    var fenced = 0
    var claims = 0
    var commits = 0
    var steps = 0
  }

  private var nodeNames: [String] { (1...(seed % 10 == 7 ? 6 : 3)).map { "n\($0)" } }
  static let gatewayNames = ["g1", "g2"]
  private static let gatewayWithoutStore = "g2"
  private static let second: Int64 = 1_000_000_000
  /// An older answer is stale. This is the time for which an owner may serve reads, plus the difference of clocks.
  private static let staleness = 1_100_000_000 as Int64

  init(seed: UInt64, mutant: Mutant?, keepsTrace: Bool) {
    self.seed = seed
    self.mutant = mutant
    self.keepsTrace = keepsTrace
    var seeds = SplitMix64(seed: seed)
    scheduler = Scheduler(seed: seeds.next())
    network = VirtualNetwork(seed: seeds.next(), scheduler: scheduler)
    store = ModelStore(seed: seeds.next(), scheduler: scheduler)
    chance = SplitMix64(seed: seeds.next())
    workload = SplitMix64(seed: seeds.next())
    roomNames = (0..<5).map { number in
      guard let room = RoomID("room-\(seed)-\(number)") else { preconditionFailure("a room's name is not well-formed") }
      return room
    }
    store.mutant = mutant
    rooms.snapshotInterval = 20
    rooms.idleBeforePassivation = .seconds(2)
    rooms.replayLimit = 100
    rooms.addressRoomsPerHour = nil
    store.violation = { [weak self] in self?.violate(.safety, $0) }
  }

  // MARK: - The whole of it

  /// Runs until everything is answered or a guarantee is broken.
  func run() {
    for name in nodeNames { start(name, weight: 100) }
    for name in Self.gatewayNames { start(name, weight: nil) }
    startClients()
    read()
    if hasIdleIsland { runIdleIsland() }
    if hasLostCommits { scheduler.after(Int64(3 + chance.below(6)) * Self.second) { self.loseCommits() } }
    // An upgrade is finalized at some time.
    store.featureLevel = .rollback
    scheduler.after(Int64(chance.below(16)) * Self.second) { self.store.featureLevel = .current }
    if hasPoison { clients[0].poisonsFrom = scheduler.now + Int64(4 + workload.below(13)) * Self.second }
    let end = scheduler.now + 16 * Self.second
    scheduler.after(2 * Self.second) {
      self.backup = self.store.copy()
      self.disturb(until: end)
    }
    run(until: end)
    heal()
    let deadline = scheduler.now + 30 * Self.second
    run(until: scheduler.now + 2 * Self.second)
    isFinishing = true
    wait(until: deadline) { stillWaiting }
    if violation == nil { judge() }
    for client in clients { client.leave() }
    endSlowness()
    wait(until: scheduler.now + 30 * Self.second) { leak }
    counts.fenced = store.fenced
    counts.claims = store.claims
    counts.commits = store.commits
    counts.steps = scheduler.steps
    counts.operations = clients.reduce(0) { $0 + $1.acknowledged.count + $1.dishes.count }
    fingerprint.combine(Int64(scheduler.steps))
    fingerprint.combine(scheduler.now)
  }

  private func startClients() {
    for (number, room) in roomNames.enumerated() {
      for part in 0..<3 {
        let kind = part == 2 && number % 2 == 0 ? VirtualClient.Kind.original : .persistent
        let id = "client-\(number)-\(formerClients.count + part)"
        clients.append(VirtualClient(id, kind, in: room, seed: workload.next(), self))
      }
    }
    for client in clients { scheduler.after(scheduler.random(0...2 * Self.second)) { client.start() } }
  }

  /// Stops early when a guarantee is broken.
  private func run(until end: Int64) { scheduler.run(until: end) { self.violation != nil } }

  /// Runs until `problem` is nil.
  private func wait(until deadline: Int64, for problem: () -> String?) {
    while violation == nil, let problem = problem() {
      guard scheduler.now < deadline else { return violate(.liveness, problem) }
      run(until: scheduler.now + Self.second / 4)
    }
  }

  /// What is still held or wrong after all clients have left.
  private var leak: String? {
    let processes = nodes + gateways
    if let holdings = processes.lazy.compactMap(\.holdings).first { return holdings }
    if let process = processes.first(where: { $0.routes != store.slots }) {
      return "\(process.life.name) routes to other owners than the store has"
    }
    if let host = Set(processes.flatMap(\.dialedHosts)).subtracting(nodeNames + Self.gatewayNames).first {
      return "\(host) is still dialed"
    }
    let count = network.streams.count
    return count <= processes.count * (processes.count - 1)
      ? nil : "\(processes.count) processes have \(count) connections"
  }

  private var stillWaiting: String? {
    for client in clients {
      if let waiting = client.waitsFor(head: head(of: client.room)) { return waiting }
    }
    let owners = nodes.filter { !$0.life.hasEnded && !store.weather.withoutWriter.contains($0.life.name) }
    if let row = store.slots.first(where: { row in !owners.contains { $0.node == row.owner } }) {
      return "nobody that can commit owns slot \(row.slot)"
    }
    return nil
  }

  /// Checks what can only be checked at the end.
  private func judge() {
    for client in clients { client.judge() }
    for (id, room) in store.rooms {
      for operation in room.causes.keys where operation.participant.value.hasPrefix("client-") {
        let isNamed = named[operation.value] == operation.participant.value
        // The gateway names the operations of the original app.
        let isOriginal = (clients + formerClients).contains {
          $0.kind == .original && $0.id == operation.participant.value
        }
        if !isNamed, !isOriginal { violate(.safety, "\(operation) is in \(id), and nobody asked for it") }
      }
    }
    if clients.contains(where: { $0.closings > 0 }) { violate(.liveness, "a client was sent away") }
  }

  // MARK: - Processes

  private func start(_ name: String, weight: Int?) {
    let life = Life(
      name, driftPPM: Int64(chance.below(400)) - 200, wallOffsetMillis: Int64(chance.below(400)) - 200, in: scheduler)
    let seed = chance.next()
    note("\(name) starts")
    scheduler.onLoop(of: life) { [self] in
      let process = VirtualProcess(
        life, name: name, weight: weight, on: name == Self.gatewayWithoutStore ? nil : store, seeds: nodeNames,
        seed: seed, cluster: self)
      if weight == nil { gateways.append(process) } else { nodes.append(process) }
      process.start(in: network)
    }
  }

  /// Runs a node on a restored backup: as a fourth one, under a running node's name, or at its address after a crash.
  private func startStray(beside node: VirtualProcess, for time: Int64) {
    // A gateway without a store must have met the cluster to know it again.
    guard !hasStray, !node.life.isPaused, gateways.count(where: \.reachesOwners) == 2 else { return }
    let (host, name) = chance.pick([("stray", "stray"), ("stray", node.life.name), (node.life.name, node.life.name)])
    if host == node.life.name { crash(node) }
    hasStray = true
    note("a node named \(name) starts at \(host) on a copy of the store, for \(time / 1_000_000) ms")
    let (life, seed) = (Life(host, driftPPM: 0, wallOffsetMillis: 0, in: scheduler), chance.next())
    scheduler.onLoop(of: life) { [self] in
      let stray = VirtualProcess(
        life, name: name, weight: 100, on: backup?.copy(), seeds: nodeNames + Self.gatewayNames, seed: seed,
        cluster: self)
      stray.start(in: network)
      scheduler.after(time) { [self] in
        if let fooled = (nodes + gateways).first(where: { $0.hasMember(stray.node) }) {
          violate(.safety, "\(fooled.life.name) has taken a node of another store for a member")
        }
        crash(stray)
        hasStray = false
        if host == node.life.name { start(host, weight: 100) }
      }
    }
  }

  private func crash(_ process: VirtualProcess) {
    note("\(process.life.name) crashes")
    process.life.end()
    network.detach(process.life.name)
    nodes.removeAll { $0 === process }
    gateways.removeAll { $0 === process }
    if !process.isNode { loseClients(of: process) }
  }

  /// A room's rules trap. The crash is saved if the node reaches the store, and a supervisor starts it again.
  func trap(in life: Life) {
    guard let node = nodes.first(where: { $0.life === life }) else { return }
    guard let report = node.crash, report.cause == .command, report.room == clients[0].room else {
      return violate(.safety, "\(life.name) does not know what has crashed it")
    }
    let slot = store.slots[Slot(of: report.room).number]
    if let quarantinedAt, slot.owner == node.node, slot.epoch > quarantinedAt {
      violate(.safety, "\(life.name) crashes in \(report.room), which had crashed two nodes before its claim")
    }
    if !store.weather.unreachable.union(store.weather.silenced).contains(life.name) { store.crashes.append(report) }
    if store.crashes.count == 2 { quarantinedAt = quarantinedAt ?? slot.epoch }
    crash(node)
    scheduler.after(Self.second) { self.start(life.name, weight: 100) }
  }

  /// The machine of a process that has ended closes its sockets.
  private func loseClients(of gateway: VirtualProcess) {
    for client in clients {
      guard let socket = client.socket, socket.gateway === gateway else { continue }
      scheduler.after(scheduler.random(100_000...2_000_000)) { client.closed(socket.number, code: nil) }
    }
  }

  func gateway(_ number: UInt64) -> VirtualProcess? {
    let available = gateways.filter { $0 !== drainedGateway }
    return available.isEmpty ? nil : available[Int(number % UInt64(available.count))]
  }

  // MARK: - Faults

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

  private func disturb(until end: Int64) {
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
  private func loseCommits() {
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
  private func runIdleIsland() {
    run(until: 3 * Self.second)
    counts.faults += 1
    let gateway = chance.pick(gateways)
    drainedGateway = gateway
    for client in clients where client.socket?.gateway === gateway { client.breakConnection() }
    scheduler.after(Self.second / 10) { [self] in cutOff(chance.pick(nodes), with: gateway, for: 5 * Self.second) }
    run(until: 8 * Self.second)
    drainedGateway = nil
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

  private func heal() {
    note("all is well again")
    network.weather = VirtualNetwork.Weather()
    network.unblock()
    store.weather = ModelStore.Weather()
    for node in nodes + gateways { node.life.resume() }
    isHealed = true
    endSlowness()
    if seed.isMultiple(of: 3) { startSecondFault() }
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

  private func endSlowness() {
    for process in nodes + gateways { process.life.stepCost = 0 }
    (store.weather.delay, network.weather.delay) = (ModelStore.Weather().delay, VirtualNetwork.Weather().delay)
  }

  // MARK: - Readings

  private func read() {
    scheduler.after(Int64(100_000_000 + workload.below(200_000_000))) { [self] in
      if let gateway = gateway(workload.next()) { read(workload.pick(roomNames), through: gateway) }
      if !isFinishing { read() }
    }
  }

  private func read(_ room: RoomID, through gateway: VirtualProcess) {
    guard !gateway.life.hasEnded else { return }
    let latest = told[room]?.last { $0.at <= scheduler.now - Self.staleness }?.position ?? 0
    let startedAt = scheduler.now
    gateway.read(room) {
      if startedAt > self.failedOverAt + Self.staleness { self.judge($0, of: room, atLeast: latest) }
    }
  }

  private func judge(_ reading: RoomReading, of room: RoomID, atLeast latest: Int) {
    guard case .state(let text) = reading else {
      if case .empty = reading, latest > 0 { violate(.safety, "\(room) is read as empty after \(latest)") }
      return
    }
    counts.readings += 1
    guard let position = Message(String(decoding: text, as: UTF8.self))?.seq else { return }
    if position < latest { violate(.safety, "\(room) is read at \(position) after \(latest)") }
    if position > head(of: room) { violate(.safety, "\(room) is read at \(position) before it is saved") }
  }

  func acknowledged(_ room: RoomID, _ position: Int) {
    let latest = max(told[room]?.last?.position ?? 0, position)
    told[room, default: []].append((scheduler.now, latest))
  }

  // MARK: - The truth

  func head(of room: RoomID) -> Int { Int(store.rooms[room]?.head.number ?? 0) }
  func record(_ position: Int, of room: RoomID) -> Recorded<OrderEvent> {
    guard let events = store.rooms[room]?.events else { preconditionFailure("\(room) has no events") }
    return events[position - 1]
  }
  func positions(of operation: OperationID, in room: RoomID) -> [SequenceNumber] {
    store.rooms[room]?.causes[operation] ?? []
  }

  func count(of dish: String, in room: RoomID) -> Int { store.rooms[room]?.dishes[dish] ?? 0 }

  // MARK: - What is said of it

  func violate(_ kind: Violation.Kind, _ what: String) {
    note("WRONG: \(what)")
    if violation == nil { violation = Violation(kind: kind, what: what) }
  }

  func note(_ text: @autoclosure () -> String) {
    let line = "\(scheduler.now / 1000) µs  \(text())"
    fingerprint.combine(line)
    if keepsTrace { trace.append(line) }
  }
}
