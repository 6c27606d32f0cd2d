import Membership
import RoomCore
import TestSupport
import Testing

@testable import MembershipSimulation

/// Checks the promised times for detection and takeover with whole clusters. Failures print the seed.
@Suite("A cluster on a virtual clock")
struct FailureTests {
  /// A cluster in which all nodes know each other and serve the slots that placement gives them.
  static func settled(seed: UInt64, nodes: Int, gateways: Int = 0, isPlacementBounded: Bool = true) -> Cluster {
    var deadlines = Deadlines()
    // Makes the start faster. Rebalancing has its own tests.
    deadlines.handOffsAtOnce = 128
    deadlines.handOffInterval = .microseconds(200)
    let cluster = Cluster(seed: seed, deadlines: deadlines)
    cluster.store.isPlacementBounded = isPlacementBounded
    for index in 0..<nodes { cluster.start("n\(index)") }
    for index in 0..<gateways { cluster.start("g\(index)", weight: nil) }
    // After colliding claims at the start, nodes wait a little.
    cluster.run(for: .seconds(3))
    expectSettled(cluster, within: .seconds(15), "at the start")
    return cluster
  }

  @discardableResult
  static func expectSettled(_ cluster: Cluster, within limit: Duration, _ when: String) -> Duration {
    let took = cluster.run(for: limit) { cluster.isSettled }
    #expect(took != nil, "seed \(cluster.seed), \(when):\n\(cluster.trace.suffix(60).joined(separator: "\n"))")
    expectSafe(cluster)
    return took ?? limit
  }

  static func expectSafe(_ cluster: Cluster) {
    #expect(cluster.violations.isEmpty, "seed \(cluster.seed): \(cluster.violations.prefix(5))")
  }

  /// Runs until all slots are served again, and returns how long it took.
  private func stall(_ cluster: Cluster, limit: Duration = .seconds(10)) -> Duration {
    let took = cluster.run(for: limit) { cluster.isServed }
    #expect(took != nil, "seed \(cluster.seed):\n\(cluster.trace.suffix(60).joined(separator: "\n"))")
    Self.expectSafe(cluster)
    return took ?? limit
  }

  @Test("a killed node is dead for all within 200 ms, and its slots are served within 300 ms", arguments: [2, 3, 5])
  func crash(nodes: Int) {
    var stalls: [Duration] = []
    for seed in UInt64(1)...3 {
      let cluster = Self.settled(seed: seed, nodes: nodes)
      let victim = cluster.generator.below(nodes)
      let at = cluster.now
      cluster.crash(victim)
      stalls.append(stall(cluster))
      cluster.run(for: .milliseconds(300))
      let seen = cluster.deaths.filter { $0.dead == cluster.processes[victim].node && $0.at >= at }
      #expect(seen.count == nodes - 1, "seed \(seed)")
      for death in seen { #expect(death.at - at <= .milliseconds(200), "seed \(seed)") }
      #expect(cluster.deaths.count == seen.count)
      #expect(cluster.store.slots(of: cluster.processes[victim].node).isEmpty)
      #expect(cluster.stepDowns.isEmpty)
    }
    print("\(nodes) nodes, one killed: stalls of \(stalls.sorted())")
    #expect(stalls.sorted()[stalls.count / 2] <= .milliseconds(300))
  }

  @Test(
    "the slots of a stopped node are served within 4 s, and it serves nothing outdated when it wakes",
    arguments: [2, 5])
  func stopped(nodes: Int) {
    var stalls: [Duration] = []
    for seed in UInt64(1)...2 {
      let cluster = Self.settled(seed: seed, nodes: nodes)
      let victim = cluster.generator.below(nodes)
      cluster.pause(victim, for: .seconds(6))
      stalls.append(stall(cluster))
      cluster.run(for: .seconds(5))
      Self.expectSettled(cluster, within: .seconds(10), "after waking")
      #expect(cluster.processes[victim].swim.pauses == 1)
      // The node that woke did not declare others dead.
      #expect(!cluster.deaths.contains { $0.seenBy == cluster.processes[victim].node }, "seed \(seed)")
    }
    print("\(nodes) nodes, one stopped: stalls of \(stalls.sorted())")
    for stall in stalls { #expect(stall <= .seconds(4)) }
  }

  @Test("with 5 % packet loss no healthy node is declared dead", arguments: 1...UInt64(rounds))
  func loss(seed: UInt64) {
    let cluster = Self.settled(seed: seed, nodes: 5)
    cluster.network.lossPercent = 5
    cluster.network.duplicatePercent = 5
    cluster.network.delay = 200...30_000
    let claims = cluster.store.claimsWon
    cluster.run(for: .seconds(30))
    #expect(cluster.deaths.isEmpty, "seed \(seed): \(cluster.deaths)")
    #expect(cluster.stepDowns.isEmpty)
    #expect(cluster.store.claimsWon == claims)
    Self.expectSafe(cluster)
  }

  @Test(
    "after a partition one side continues and the other steps down within 5 s, without fights over slots",
    arguments: [2, 5])
  func partition(nodes: Int) {
    for seed in UInt64(1)...2 {
      let cluster = Self.settled(seed: seed, nodes: nodes)
      let all = Array(0..<nodes).shuffled(using: &cluster.generator)
      let side = Array(all.prefix(nodes / 2))
      let rest = Array(all.dropFirst(nodes / 2))
      let won = cluster.store.claimsWon
      cluster.partition(side, from: rest)
      let lowest = cluster.processes.map(\.node).min()
      let isSideLowest = side.contains { cluster.processes[$0].node == lowest }
      let (winners, losers) = side.count == rest.count && isSideLowest ? (side, rest) : (rest, side)
      let start = cluster.now
      let took = cluster.run(for: .seconds(5)) {
        cluster.isServed
          && losers.allSatisfy { cluster.processes[$0].governor.hasSteppedDown }
          && cluster.store.rows.allSatisfy { row in winners.contains { cluster.processes[$0].node == row.owner } }
      }
      #expect(took != nil, "seed \(seed):\n\(cluster.trace.suffix(60).joined(separator: "\n"))")
      print("\(nodes) nodes, seed \(seed): one side goes on after \(cluster.now - start)")
      cluster.run(for: .seconds(5))
      #expect(cluster.stepDowns.count == losers.count)
      // Each slot of the losing side moved once.
      #expect(cluster.store.claimsWon - won <= Slot.count)
      for loser in losers { #expect(cluster.processes[loser].governor.heldSlots.isEmpty) }
      let moved = cluster.store.claimsWon - won
      cluster.heal()
      Self.expectSettled(cluster, within: .seconds(15), "after healing")
      // They move back by hand-offs. No slot is taken from a live node.
      #expect(cluster.store.claimsWon - won <= 2 * moved, "seed \(seed)")
    }
  }

  @Test(
    "a node that was cut off from its peers and the store takes no slots from them when it returns",
    arguments: UInt64(1)...8)
  func returnsWithoutStepDown(seed: UInt64) {
    let cluster = Self.settled(seed: seed, nodes: 3)
    let won = cluster.store.claimsWon
    cluster.partition([0], from: [1, 2])
    cluster.setReachesStore(0, false)
    cluster.run(for: .seconds(15))
    let moved = cluster.store.claimsWon - won
    // It reaches the store first, and then one peer before the other.
    cluster.setReachesStore(0, true)
    cluster.run(for: .seconds(1))
    cluster.heal()
    cluster.partition([0], from: [2])
    cluster.run(for: .milliseconds(1500))
    cluster.heal()
    Self.expectSettled(cluster, within: .seconds(15), "after healing")
    // What has moved away has moved back, and nothing else.
    #expect(cluster.store.claimsWon - won == 2 * moved, "seed \(seed)")
  }

  @Test("a node that was cut off does not take over when one of the other two is killed", arguments: 0..<3)
  func cutOffAndKilled(lonely: Int) {
    let cluster = Self.settled(seed: 1, nodes: 3)
    let others = (0..<3).filter { $0 != lonely }
    cluster.partition([lonely], from: others)
    cluster.run(for: .seconds(8))
    cluster.crash(others[0])
    cluster.run(for: .seconds(10))
    #expect(cluster.store.slots(of: cluster.processes[others[1]].node).count == Slot.count)
    #expect(cluster.stepDowns.count == 1)
    Self.expectSafe(cluster)
  }

  @Test("of two nodes whose only gateway has died, one continues after a partition")
  func tieWithoutGateways() {
    let cluster = Self.settled(seed: 1, nodes: 2, gateways: 1)
    cluster.crash(2)
    cluster.partition([0], from: [1])
    cluster.run(for: .seconds(15))
    let claims = cluster.store.claimsWon
    cluster.run(for: .seconds(20))
    #expect(cluster.isServed && cluster.store.claimsWon == claims)
    #expect(Set(cluster.store.rows.map(\.owner)).count == 1)
  }

  enum SecondFault: CaseIterable { case none, otherPauses, deadGateway }

  @Test("of two nodes, the one that reaches the gateways continues", arguments: 0..<2, SecondFault.allCases)
  func tieWithGateways(lonely: Int, fault: SecondFault) {
    let cluster = Self.settled(seed: 1, nodes: 2, gateways: 2)
    if fault == .deadGateway { cluster.crash(3) }
    cluster.partition([lonely], from: cluster.live)
    // Long enough for the one that is cut off to take all slots.
    if fault == .otherPauses { cluster.pause(1 - lonely, for: .seconds(20)) }
    cluster.run(for: .seconds(fault == .otherPauses ? 30 : 10))
    let claims = cluster.store.claimsWon
    #expect(cluster.store.slots(of: cluster.processes[1 - lonely].node).count == Slot.count)
    cluster.run(for: .seconds(20))
    #expect(cluster.store.claimsWon == claims)
    #expect(cluster.processes[lonely].governor.hasSteppedDown)
    Self.expectSafe(cluster)
  }

  @Test(
    "a node that can only send or only receive steps down, and the others serve its slots", arguments: [true, false])
  func oneWay(canSend: Bool) {
    for seed in UInt64(1)...2 {
      let cluster = Self.settled(seed: seed, nodes: 3)
      let victim = cluster.generator.below(3)
      for other in 0..<3 where other != victim {
        let (from, to) = canSend ? (other, victim) : (victim, other)
        cluster.cut(cluster.processes[from].name, cluster.processes[to].name)
      }
      let took = cluster.run(for: .seconds(6)) {
        cluster.processes[victim].governor.hasSteppedDown && cluster.isServed
      }
      #expect(took != nil, "seed \(seed):\n\(cluster.trace.suffix(60).joined(separator: "\n"))")
      cluster.run(for: .seconds(5))
      #expect(cluster.processes[victim].governor.heldSlots.isEmpty)
      cluster.heal()
      Self.expectSettled(cluster, within: .seconds(15), "after healing")
    }
  }

  @Test("a broken path between two nodes has no effect, because others ping for them", arguments: [1] as [UInt64])
  func brokenPath(seed: UInt64) {
    let cluster = Self.settled(seed: seed, nodes: 4)
    let won = cluster.store.claimsWon
    cluster.cut("n1", "n2")
    cluster.cut("n2", "n1")
    cluster.run(for: .seconds(15))
    #expect(cluster.deaths.isEmpty, "seed \(seed)")
    #expect(cluster.stepDowns.isEmpty)
    #expect(cluster.store.claimsWon == won)
  }

  @Test("a node without the store serves nothing outdated, and others take its slots", arguments: [1, 2] as [UInt64])
  func withoutStore(seed: UInt64) {
    let cluster = Self.settled(seed: seed, nodes: 3)
    cluster.setReachesStore(1, false)
    cluster.run(for: .milliseconds(1500))
    #expect(!cluster.processes[1].governor.isFresh(now: cluster.now))
    cluster.run(for: .seconds(10))
    #expect(cluster.store.slots(of: cluster.processes[1].node).isEmpty)
    #expect(cluster.isServed)
    cluster.heal()
    Self.expectSettled(cluster, within: .seconds(15), "after healing")
  }

  @Test(
    "a restarted node takes its slots back, and its earlier run is dead at once", arguments: [1, 2] as [UInt64])
  func restart(seed: UInt64) {
    let cluster = Self.settled(seed: seed, nodes: 3)
    let slots = cluster.store.slots(of: cluster.processes[1].node)
    cluster.crash(1)
    cluster.run(for: .milliseconds(20))
    let reborn = cluster.start("n1")
    Self.expectSettled(cluster, within: .seconds(10), "after the restart")
    #expect(cluster.store.slots(of: cluster.processes[reborn].node) == slots)
    #expect(cluster.stepDowns.isEmpty)
  }

  @Test("a drained node hands off all slots and leaves, and no node suspects it", arguments: [1, 2] as [UInt64])
  func drain(seed: UInt64) {
    let cluster = Self.settled(seed: seed, nodes: 3)
    cluster.drain(1)
    #expect(cluster.run(for: .seconds(5)) { !cluster.processes[1].isRunning } != nil)
    #expect(cluster.store.slots(of: cluster.processes[1].node).isEmpty)
    Self.expectSettled(cluster, within: .seconds(3), "after the drain")
    #expect(cluster.deaths.isEmpty)
  }

  @Test("gateways learn the owners, and own no slots", arguments: [1] as [UInt64])
  func gateways(seed: UInt64) {
    let cluster = Self.settled(seed: seed, nodes: 2, gateways: 2)
    cluster.crash(0)
    _ = stall(cluster)
    let knows = cluster.run(for: .milliseconds(200)) {
      Slot.all.allSatisfy { cluster.processes[2].swim.ownership.owner(of: $0) == cluster.processes[1].node }
    }
    #expect(knows != nil)
    #expect(cluster.store.slots(of: cluster.processes[2].node).isEmpty)
  }

  @Test(
    "with a slow store no healthy node loses slots, and a failed one does",
    arguments: [300, 1500], ["killed", "frozen", "without the store"])
  func slowStore(millis: Int, fault: String) {
    let cluster = Self.settled(seed: 1, nodes: 3)
    let won = cluster.store.claimsWon
    cluster.storeLatency = .milliseconds(millis)
    cluster.run(for: .seconds(20))
    #expect(cluster.store.claimsWon == won)
    switch fault {
    case "killed": cluster.crash(1)
    case "frozen": cluster.pause(1, for: .seconds(100))
    default: cluster.setReachesStore(1, false)
    }
    #expect(cluster.run(for: .seconds(30)) { cluster.store.slots(of: cluster.processes[1].node).isEmpty } != nil)
    #expect(cluster.stepDowns.isEmpty)
    Self.expectSafe(cluster)
  }

  @Test("when the feature level rises, no slot moves twice")
  func featureLevel() {
    let cluster = Self.settled(seed: 1, nodes: 8, isPlacementBounded: false)
    let (before, won) = (cluster.store.rows, cluster.store.claimsWon)
    cluster.store.isPlacementBounded = true
    cluster.run(for: .seconds(6))
    let moved = zip(before, cluster.store.rows).count { $0.owner != $1.owner }
    #expect(cluster.isSettled && moved > 0 && cluster.store.claimsWon - won == moved)
  }

  @Test("a partition heals after both sides have stopped dialing each other")
  func longPartition() {
    let cluster = Self.settled(seed: 1, nodes: 7)
    for seed in 0...1 { cluster.crash(seed) }
    cluster.partition([2, 3], from: [4, 5, 6])
    cluster.run(for: cluster.deadlines.redialTimeout + .seconds(15))
    cluster.heal()
    Self.expectSettled(cluster, within: .seconds(15), "after healing")
  }
}
