package import Membership
import RoomCore
import TestSupport

/// What happens to a large cluster whose processes are short of processor time.
///
/// After each step the slots must be balanced soon, and few healthy members may have been suspected. At the end, messages,
/// tables and dialed addresses must be back at their level.
package struct ScaleScenario {
  package struct Failure: Error {
    package let message: String
  }

  private static let gateways = 2
  private static let balanceTimeout = Duration.seconds(30)

  private let cluster: Cluster
  private let nodes: Int
  private let churn: Duration
  private let report: (String) -> Void

  /// - Parameters:
  ///   - churn: for how long members come and go. The dead are forgotten within half of it, but not before a minute.
  ///   - report: gets a line of measurements for each step.
  package init(seed: UInt64, nodes: Int, churn: Duration, deadlines: Deadlines, report: @escaping (String) -> Void) {
    var deadlines = deadlines
    deadlines.tombstoneRetention = min(deadlines.tombstoneRetention, max(churn / 2, deadlines.redialTimeout))
    cluster = Cluster(seed: seed, deadlines: deadlines)
    cluster.processorShare = 0.06
    cluster.network.maxConnectMillis = 1500
    self.nodes = nodes
    self.churn = churn
    self.report = report
  }

  package func run() throws(Failure) {
    try step("half start") {
      for _ in 0..<nodes / 2 { startNode() }
      for number in 0..<Self.gateways { cluster.start("g\(number)", weight: nil) }
    }
    try step("half join") { for _ in nodes / 2..<nodes { startNode() } }
    let rate = messageRate()
    let busiest = liveNodes.map { cluster.store.slots(of: cluster.processes[$0].node).count }.max() ?? 0
    report("at rest: \(rate) messages a second from each member; the busiest node has \(busiest) slots")
    try replaceNode("one is killed") { cluster.crash($0) }
    try replaceNode("one freezes") { cluster.pause($0, for: .seconds(1_000_000)) }
    try pauseAndReturn()
    try cutOff()
    try step("the store loses claims") { failOver() }
    try slowDown()
    try comeAndGo()
    try expectRest(messageRate: rate)
  }

  // MARK: Steps

  private var liveNodes: [Int] { cluster.live.filter { !cluster.processes[$0].isGateway } }

  private func startNode() { cluster.start("n\(cluster.processes.count)") }

  private func replaceNode(_ name: String, after fault: (Int) -> Void) throws(Failure) {
    let victim = cluster.generator.pick(liveNodes)
    try step(name) { fault(victim) }
    try step("one joins") {
      cluster.crash(victim)
      startNode()
    }
  }

  private func pauseAndReturn() throws(Failure) {
    let end = cluster.now + Self.balanceTimeout
    try step("a third pause") {
      for index in liveNodes.prefix(nodes / 3) { cluster.pause(index, for: Self.balanceTimeout) }
    }
    cluster.run(for: end - cluster.now)
    try step("a third return") { cluster.run(for: .milliseconds(10)) }
  }

  /// The node still reaches the store, and must notice that it is alone before it takes others for dead.
  private func cutOff() throws(Failure) {
    let victim = cluster.generator.pick(liveNodes)
    let node = cluster.processes[victim].node
    let slots = Set(cluster.store.slots(of: node))
    cluster.partition([victim], from: cluster.live)
    guard cluster.run(for: Self.balanceTimeout, until: { !slots.isSuperset(of: cluster.store.slots(of: node)) }) == nil
    else { throw Failure(message: "a node that is cut off takes the slots of others") }
    // It takes all others for dead, which each of them has to refute.
    try step("one that was cut off returns", accused: nodes) { cluster.heal() }
  }

  /// A node joins, and is lost together with all that the store knew of it.
  private func failOver() {
    let standby = cluster.store
    startNode()
    cluster.run(for: .seconds(8))
    cluster.crash(cluster.processes.count - 1)
    cluster.store.rollBack(to: standby, now: cluster.now)
  }

  private func slowDown() throws(Failure) {
    cluster.storeLatency = .milliseconds(600)
    try step("one is killed, with a slow store") { cluster.crash(cluster.generator.pick(liveNodes)) }
    cluster.storeLatency = .zero
    try step("one joins") { startNode() }
    let delay = cluster.network.delay
    try step("the network becomes slow") {
      cluster.network.delay = 100_000...200_000
      cluster.run(for: .seconds(10))
    }
    try replaceNode("one freezes, with a slow network") { cluster.pause($0, for: .seconds(1_000_000)) }
    cluster.network.delay = delay
  }

  /// As pods do: each has a new name and address.
  private func comeAndGo() throws(Failure) {
    let end = cluster.now + churn
    while cluster.now < end {
      try step("a node is replaced", isReported: false) {
        let victim = cluster.generator.pick(liveNodes)
        if cluster.generator.once(in: 2) { cluster.crash(victim) } else { cluster.drain(victim) }
        startNode()
      }
      cluster.run(for: .seconds(cluster.generator.below(60)))
    }
  }

  // MARK: Checks

  private func step(_ name: String, isReported: Bool = true, accused: Int = 0, _ change: () -> Void) throws(Failure) {
    let (start, messages, claims) = (cluster.now, cluster.messages, cluster.store.claimsWon)
    cluster.forgetObservations()
    change()
    let served = cluster.run(for: Self.balanceTimeout) { cluster.isServed }.map { _ in cluster.now - start }
    let balanced = cluster.run(for: start + Self.balanceTimeout - cluster.now) { cluster.isSettled && cluster.isRouted }
    func millis(_ time: Duration?) -> String { time.map { "\($0.clampedMillis) ms" } ?? "-" }
    let line = """
      \(name): detected \(millis(cluster.deaths.first.map { $0.at - start })), served \(millis(served)), \
      balanced \(millis(balanced.map { _ in cluster.now - start })); \(cluster.store.claimsWon - claims) claims, \
      \(cluster.messages - messages) messages, \(cluster.falseSuspicions.count) false suspicions
      """
    if let violation = cluster.violations.first { throw Failure(message: "\(name): \(violation)") }
    guard balanced != nil, cluster.falseSuspicions.count - accused <= nodes, cluster.stepDowns.isEmpty else {
      throw Failure(message: "\(line), \(cluster.stepDowns.count) step-downs")
    }
    if isReported { report(line) }
  }

  /// For each member and second, once the last change is known.
  private func messageRate() -> Int {
    cluster.run(for: .seconds(15))
    let before = cluster.messages
    cluster.run(for: .seconds(10))
    return (cluster.messages - before) / 10 / cluster.live.count
  }

  private func expectRest(messageRate usual: Int) throws(Failure) {
    cluster.run(for: cluster.deadlines.tombstoneRetention)
    let (rate, swims) = (messageRate(), cluster.live.map { cluster.processes[$0].swim })
    let records = swims.map(\.view.members.count).max() ?? 0
    let addresses = swims.map { $0.wantedAddresses(now: cluster.now).count }.max() ?? 0
    let line = """
      at rest after \(cluster.processes.count - swims.count) have gone: \(rate) messages a second from each member, \
      \(records) members in a table, \(addresses) dialed addresses
      """
    // Seeds are dialed for ever, one of them each second.
    guard rate <= usual + 1, records == swims.count, addresses < swims.count + Cluster.seeds.count else {
      throw Failure(message: line)
    }
    report(line)
  }
}
