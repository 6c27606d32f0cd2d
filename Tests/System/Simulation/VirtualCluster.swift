import Ordering
import RoomCore
import Rooms
import Store
import TestSupport

/// A whole cluster with clients in virtual time, from one seed. Checks the guarantees.
final class VirtualCluster: @unchecked Sendable {
  // Unchecked, because only the scheduler's thread uses it.
  let seed: UInt64
  let mutant: Mutant?
  let scheduler: Scheduler
  let network: VirtualNetwork
  let store: ModelStore
  private(set) var rooms = RoomSettings()
  var chance: SplitMix64
  private var workload: SplitMix64
  private(set) var nodes: [VirtualProcess] = []
  private(set) var gateways: [VirtualProcess] = []
  var clients: [VirtualClient] = []
  /// Those whose operations the store may have lost.
  var formerClients: [VirtualClient] = []
  var failedOverAt = Int64.min
  /// The store as it was before the first fault.
  private var backup: ModelStore?
  var hasStray = false
  /// The load balancer sends it no clients.
  var drainedGateway: VirtualProcess?
  /// Whether faults repeat, and the store is also silent or full.
  var hasOutages: Bool { seed.isMultiple(of: 2) }
  private var hasLostCommits: Bool { seed % 4 == 3 && !hasPoison }
  private var hasIdleIsland: Bool { seed % 4 == 1 }
  private var hasBusyIsland: Bool { seed % 12 == 2 }
  /// Whether, in the end, one process's connections can only be opened from one side.
  var hasFirewall: Bool { seed % 12 == 5 }
  /// Whether a client sends a dish that traps its node, again and again.
  var hasPoison: Bool { seed % 5 == 1 }
  /// Whether that dish is sent in a hundred rooms, and whether one participant does it.
  var hasFaultyRooms: Bool { seed % 5 == 4 && !hasLostCommits }
  var hasOnePoisoner: Bool { seed % 10 == 4 }
  /// The epoch of the poisoned room's slot when its second crash was saved. No later owner may crash.
  private var quarantinedAt: Epoch?
  let roomNames: [RoomID]
  var isHealed = false
  private(set) var isFinishing = false

  /// All operations that clients have named, and the client of each.
  var named: [String: String] = [:]
  private(set) var violation: Violation?
  private(set) var trace: [String] = []
  private var lastLine = ""
  private(set) var fingerprint = StableHasher(seed: 0)
  var counts = Counts()
  /// The positions that clients were told, with the times. Used to check readings.
  var told: [RoomID: [(at: Int64, position: Int)]] = [:]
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

  var nodeNames: [String] { (1...(seed % 10 == 7 ? 6 : 3)).map { "n\($0)" } }
  static let gatewayNames = ["g1", "g2"]
  private static let gatewayWithoutStore = "g2"
  static let second: Int64 = 1_000_000_000
  /// An older answer is stale. This is the time for which an owner may serve reads, plus the difference of clocks.
  static let staleness = 1_100_000_000 as Int64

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
    if hasBusyIsland { runBusyIsland() }
    if hasLostCommits { scheduler.after(Int64(3 + chance.below(6)) * Self.second) { self.loseCommits() } }
    // An upgrade is finalized at some time.
    store.featureLevel = .rollback
    scheduler.after(Int64(chance.below(16)) * Self.second) { self.store.featureLevel = .current }
    if hasPoison { clients[0].poisonsFrom = scheduler.now + Int64(4 + workload.below(13)) * Self.second }
    if hasFaultyRooms { startPoisoners() }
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
    if hasFirewall { expectRest() }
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

  func startClients() {
    for (number, room) in roomNames.enumerated() {
      for part in 0..<3 {
        let kind = part == 2 && number % 2 == 0 ? VirtualClient.Kind.original : .persistent
        let id = "client-\(number)-\(formerClients.count + part)"
        clients.append(VirtualClient(id, kind, in: room, seed: workload.next(), self))
      }
    }
    for client in clients { scheduler.after(scheduler.random(0...2 * Self.second)) { client.start() } }
  }

  private func startPoisoners() {
    for number in 0..<100 {
      guard let room = RoomID("faulty-\(seed)-\(number)") else {
        preconditionFailure("a room's name is not well-formed")
      }
      let client = VirtualClient(
        "client-poisoner-\(hasOnePoisoner ? 0 : number)", .persistent, in: room, seed: workload.next(), self)
      client.poisonsFrom = 0
      clients.append(client)
      scheduler.after(scheduler.random(4 * Self.second...16 * Self.second)) { client.start() }
    }
  }

  /// Stops early when a guarantee is broken.
  func run(until end: Int64) { scheduler.run(until: end) { self.violation != nil } }

  /// Runs until `problem` is nil.
  private func wait(until deadline: Int64, for problem: () -> String?) {
    while violation == nil, let problem = problem() {
      guard scheduler.now < deadline else { return violate(.liveness, problem) }
      run(until: scheduler.now + Self.second / 4)
    }
  }

  private func expectRest() {
    run(until: scheduler.now + 30 * Self.second)
    let (slots, line) = (store.slots, lastLine)
    run(until: scheduler.now + 15 * Self.second)
    if lastLine != line { violate(.liveness, "the cluster does not come to rest: \(lastLine)") }
    if store.slots != slots { violate(.liveness, "slots keep moving") }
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

  func start(_ name: String, weight: Int?) {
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
  func startStray(beside node: VirtualProcess, for time: Int64) {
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

  func crash(_ process: VirtualProcess) {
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
    guard let report = node.crash, report.cause == .command,
      clients.contains(where: { $0.poisonsFrom != nil && $0.room == report.room })
    else {
      return violate(.safety, "\(life.name) does not know what has crashed it")
    }
    let slot = store.slots[Slot(of: report.room).number]
    if let quarantinedAt, slot.owner == node.node, slot.epoch > quarantinedAt {
      violate(.safety, "\(life.name) crashes in \(report.room), which had crashed two nodes before its claim")
    }
    if !store.weather.unreachable.union(store.weather.silenced).contains(life.name) { store.crashes.append(report) }
    if hasPoison, store.crashes.count == 2 { quarantinedAt = quarantinedAt ?? slot.epoch }
    if hasFaultyRooms, store.crashes.count > 8 { violate(.safety, "one bug has crashed \(store.crashes.count) nodes") }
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

  // MARK: - Readings

  private func read() {
    scheduler.after(Int64(100_000_000 + workload.below(200_000_000))) { [self] in
      if let gateway = gateway(workload.next()) { read(workload.pick(roomNames), through: gateway) }
      if !isFinishing { read() }
    }
  }

  func read(_ room: RoomID, through gateway: VirtualProcess) {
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
    lastLine = line
    if keepsTrace { trace.append(line) }
  }
}
