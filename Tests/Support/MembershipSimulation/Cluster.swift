import Membership
import RoomCore
import TestSupport

/// A whole cluster on a virtual clock and network, from one seed. `Swim`, `SlotGovernor` and the codec are real, the
/// rest is modelled.
final class Cluster {
  struct Network {
    var lossPercent = 0
    var duplicatePercent = 0
    var delay: ClosedRange<Int> = 200...2000  // µs
    /// How long a new connection may take, with backoff, handshake and verification.
    var maxConnectMillis = 0
    /// Blocked directions, as "from>to" by host.
    var blocked: Set<String> = []

    func isBlocked(_ from: String, _ to: String) -> Bool { !blocked.isEmpty && blocked.contains("\(from)>\(to)") }
  }

  indirect enum Event {
    case arrive([UInt8], at: String)
    case refused(Int, by: NodeID)
    case wake(Int)
    case work(Int)
    case decide(Int, isRegular: Bool)
    case readStore(Int)
    case wasRead(Int, ModelStore.Snapshot)
    case beat(Int)
    case claim(Int, [SlotClaim])
    case claimed(Int, [Slot: Epoch])
    case release(Int, [SlotRecord])
    case handedOff(Int, SlotRecord, to: NodeID)
  }

  static let seeds = ["n0", "n1"].map { PeerAddress(host: $0, port: 7000) }

  let seed: UInt64
  let deadlines: Deadlines
  var generator: SplitMix64
  var network = Network()
  var store = ModelStore()
  /// Added to each request to the store and to its response.
  var storeLatency = Duration.zero
  /// The part of a processor that each process gets; nil for no limit.
  var processorShare: Double?
  private(set) var now = MonotonicTime(nanoseconds: 1_000_000_000)
  private(set) var processes: [ModelProcess] = []
  /// The last process of each name.
  private(set) var hosts: [String: Int] = [:]
  var queue = EventQueue()

  /// What happened, one event per line.
  private(set) var trace: [String] = []
  private(set) var violations: [String] = []
  var messages = 0
  var deaths: [(at: MonotonicTime, seenBy: NodeID, dead: NodeID)] = []
  var stepDowns: [(at: MonotonicTime, node: NodeID)] = []
  /// The incarnations in which running members were suspected.
  var falseSuspicions: Set<String> = []

  init(seed: UInt64, deadlines: Deadlines = Deadlines()) {
    self.seed = seed
    self.deadlines = deadlines
    generator = SplitMix64(seed: seed)
  }

  // MARK: Scripts

  /// Starts a process with this name. The first two names are the seeds of all processes.
  @discardableResult
  func start(_ name: String, weight: Int? = 100) -> Int {
    let index = processes.count
    let node = NodeID("\(String(generator.next() | 1 << 63, radix: 36))-\(name)")
    let member = Member(
      node: node, name: name, address: PeerAddress(host: name, port: 7000),
      kind: weight.map { .node(weight: $0) } ?? .gateway)
    let swim = Swim(
      own: member, incarnation: UInt64(now.nanoseconds / 1_000_000),
      seeds: Self.seeds, deadlines: deadlines, seed: generator.next())
    let governor = SlotGovernor(me: node, name: name, deadlines: deadlines, seed: generator.next())
    processes.append(ModelProcess(swim, governor))
    hosts[name] = index
    note("\(name) starts as \(node)")
    carryOut(processes[index].swim.start(now: now), index)
    let events: [Event] = weight == nil ? [] : [.beat(index), .decide(index, isRegular: true)]
    for event in events + [.readStore(index)] { queue.add(event, at: now) }
    return index
  }

  func crash(_ index: Int) {
    processes[index].isRunning = false
    note("\(processes[index].name) crashes")
    // The kernel closes its sockets. Peers that were connected dial again at once and are refused.
    for other in processes.indices where other != index && processes[other].isRunning {
      queue.add(.refused(other, by: processes[index].node), at: now + .milliseconds(1 + generator.below(20)))
    }
  }

  func pause(_ index: Int, for duration: Duration) {
    (processes[index].pausedAt, processes[index].pausedUntil) = (now, now + duration)
    note("\(processes[index].name) is stopped for \(duration)")
  }

  func drain(_ index: Int) {
    processes[index].governor.drain(rooms: 0)
    carryOut(processes[index].swim.setWeight(0, now: now), index)
  }

  func cut(_ from: String, _ to: String) { network.blocked.insert("\(from)>\(to)") }

  /// Blocks both directions between two groups.
  func partition(_ side: [Int], from other: [Int]) {
    for left in side {
      for right in other {
        cut(processes[left].name, processes[right].name)
        cut(processes[right].name, processes[left].name)
      }
    }
    note("\(side) is cut off from \(other)")
  }

  func heal() {
    network.blocked = []
    for index in processes.indices { processes[index].canReachStore = true }
    note("healed")
  }

  func setReachesStore(_ index: Int, _ reaches: Bool) { processes[index].canReachStore = reaches }

  func forgetObservations() { (trace, deaths, stepDowns, falseSuspicions) = ([], [], [], []) }

  /// - Returns: the time until `isDone`, or nil if the limit was reached.
  @discardableResult
  func run(for limit: Duration, until isDone: () -> Bool = { false }) -> Duration? {
    let start = now
    let end = now + limit
    var checked = now
    while let time = queue.nextTime, time <= end {
      if let (time, event) = queue.popFirst() {
        now = time
        happen(event)
      }
      if now - checked >= .milliseconds(10) {
        checked = now
        if isDone() { return now - start }
      }
    }
    now = end
    return isDone() ? limit : nil
  }

  // MARK: Checks

  var live: [Int] { processes.indices.filter { processes[$0].isRunning && processes[$0].pausedUntil == nil } }

  /// Whether all running processes agree that exactly they are alive.
  var isConverged: Bool {
    let expected = live.map { processes[$0].node }.sorted()
    return live.allSatisfy { index in
      let view = processes[index].swim.view
      return view.members.filter { $0.status == .alive }.map(\.record.node) == expected
        && view.live.count == expected.count
    }
  }

  /// Whether each slot is held by the owner in the store, and that owner may serve it. With a slow store it asks
  /// the store before each read.
  var isServed: Bool {
    let fresh = live.filter { storeLatency > .zero || processes[$0].governor.isFresh(now: now) }
    let holders = Dictionary(uniqueKeysWithValues: fresh.map { (processes[$0].node, processes[$0].governor) })
    return store.rows.allSatisfy { row in
      guard let owner = row.owner, let epoch = holders[owner]?.epoch(of: row.slot) else { return false }
      return epoch == row.epoch
    }
  }

  /// Whether all agree on who is alive, and the nodes that placement wants serve all slots.
  var isSettled: Bool {
    let governors = live.map { processes[$0] }.filter { !$0.isGateway }.map(\.governor)
    let isPlaced = governors.allSatisfy { governor in
      governor.placement.candidates.count == governors.count
        && governor.heldSlots.allSatisfy { governor.placement.owner(of: $0.slot) == governor.me }
    }
    return isPlaced && isServed && isConverged
  }

  /// Whether each process knows the owners that the store has.
  var isRouted: Bool { live.allSatisfy { processes[$0].swim.ownership.records == store.rows } }

  /// Checks the safety rules each time a process decides.
  func check(_ index: Int) {
    let (node, governor) = (processes[index].node, processes[index].governor)
    for held in governor.heldSlots {
      let (row, epoch) = (store.rows[held.slot.number], held.epoch)
      guard epoch != row.epoch || node != row.owner else { continue }
      if !store.history.contains(SlotRecord(slot: row.slot, epoch: epoch, owner: node)) {
        violate("\(node) holds slot \(row.slot) at epoch \(epoch), which it never won")
      }
      let isOld = row.epoch > epoch && now - store.writtenAt[row.slot.number] > deadlines.freshness
      if isOld && governor.mayServe(row.slot, now: now) {
        violate("\(node) serves slot \(row.slot) at epoch \(epoch), long after \(row.epoch)")
      }
    }
  }

  func violate(_ what: String) { violations.append("\(now): \(what)") }
  func note(_ what: String) { trace.append("\(now) \(what)") }
}
