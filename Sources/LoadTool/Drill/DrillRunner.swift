import Glibc
import NIOCore
import NIOPosix

/// Runs the load of a drill while faults are made in the cluster, and collects the histories.
package struct DrillRunner: Sendable {
  package struct Result: Sendable {
    package var verdict: DrillVerdict
    package var histories: [RoomHistory]
    /// When the load began.
    package var start: UInt64
    /// Whether the faults cannot be made on this machine.
    package var isSkipped: Bool
  }

  /// What a whole order costs: two processors serve about 13 a second, or else 10 000 operations.
  private static let operationsPerOrder = 800.0

  package private(set) var scenario: DrillScenario
  /// Clients that lose their gateway connect to the next one.
  package var gateways: [LoadTarget]
  /// Whole orders that are placed beside the load on rooms; nil for none.
  package var orders: OrderScenario?
  package var limits = DrillLimits()
  /// In operations a second, if it was measured.
  private var capacity: Double?
  /// Called about once a second.
  package var progress: (@Sendable (_ second: Double, _ issued: Int, _ unanswered: Int) -> Void)?

  package init(scenario: DrillScenario, gateways: [LoadTarget]) {
    self.scenario = scenario
    self.gateways = gateways
  }

  /// Nanoseconds of the clock that histories use.
  package static var now: UInt64 { NIODeadline.now().uptimeNanoseconds }

  /// - Parameter faults: makes the faults. The load begins before it is called, and ends when the cluster has recovered
  ///   from them or that has taken too long. If the task is cancelled, it must end its faults and return; the verdict is
  ///   then partial.
  /// - Throws: `LoadFailure` if the load could not begin.
  package func run(during faults: @Sendable () async throws -> FaultReport) async throws -> Result {
    try await withWorkers { try await run($0, $1, $2, during: faults) }
  }

  /// Measures the capacity with as many other rooms, and lowers each of the two loads to a share of it.
  package mutating func limitRate(toPercentOfCapacity percent: Double) async throws {
    var probe = DrillRunner(scenario: scenario, gateways: gateways)
    probe.scenario.roomPrefix += "-capacity"
    probe.scenario.quietRooms = 0
    probe.scenario.patienceSeconds = max(scenario.patienceSeconds, 10)
    let measured = try await probe.withWorkers { worker, _, _ in
      try await worker.finishSetUp()
      let rate = try await worker.eventLoop.flatSubmit { worker.value.measureCapacity() }.get()
      let limits = try await worker.call { $0.rateLimits.sorted() }
      guard limits.isEmpty else {
        throw LoadFailure.setup("a rate limit hides the capacity: \(RateLimit.remedy(for: limits))")
      }
      return rate
    }
    guard measured > 0 else { throw LoadFailure.setup("no operation was accepted while the capacity was measured") }
    capacity = measured.rounded()
    let share = (measured * percent / 100).rounded(.up)
    scenario.operationsPerSecond = min(scenario.operationsPerSecond, share)
    if let rate = orders?.ordersPerSecond {
      orders?.ordersPerSecond = min(rate, max(OrderScenario.rates.lowerBound, rounded(share / Self.operationsPerOrder)))
    }
  }

  private func withWorkers<Value>(
    _ body: (NIOLoopBound<DrillWorker>, NIOLoopBound<OrderWorker>?, [LoadDialing]) async throws -> Value
  ) async throws -> Value {
    if let complaint = scenario.complaint ?? orders?.complaint { throw LoadFailure.scenario(complaint) }
    guard !gateways.isEmpty else { throw LoadFailure.scenario("there is no gateway") }
    Self.raiseDescriptorLimit()
    return try await withEventLoops(orders == nil ? 1 : 2) { group in
      var dialings: [LoadDialing] = []
      for gateway in gateways { dialings.append(try await LoadDialing(gateway)) }
      let worker = try await NIOLoopBound(on: group.next()) { [scenario, dialings] in
        DrillWorker(scenario: scenario, gateways: dialings, eventLoop: $0)
      }
      var orders: NIOLoopBound<OrderWorker>?
      if let scenario = self.orders {
        orders = try await NIOLoopBound(on: group.next()) { [dialings] in
          OrderWorker(scenario: scenario, gateways: dialings, eventLoop: $0)
        }
      }
      do {
        let result = try await body(worker, orders, dialings)
        try await close(worker, orders)
        return result
      } catch {
        // Report the first error, not one of the cleanup.
        try? await close(worker, orders)
        throw error
      }
    }
  }

  /// The usual soft limit of 1024 is below the default number of clients and their journal readers.
  static func raiseDescriptorLimit() {
    let resource = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
    var limit = rlimit()
    guard getrlimit(resource, &limit) == 0 else { return }
    limit.rlim_cur = limit.rlim_max
    setrlimit(resource, &limit)
  }

  private func close(_ worker: NIOLoopBound<DrillWorker>, _ orders: NIOLoopBound<OrderWorker>?) async throws {
    try await orders?.begin { $0.closeAll() }.get()
    try await worker.begin { $0.closeAll() }.get()
  }

  private func run(
    _ worker: NIOLoopBound<DrillWorker>, _ orders: NIOLoopBound<OrderWorker>?, _ dialings: [LoadDialing],
    during faults: @Sendable () async throws -> FaultReport
  ) async throws -> Result {
    try await worker.finishSetUp()
    try await orders?.finishSetUp()
    let deployment = await Deployment(fetchingFrom: gateways)
    let start = Self.now
    try await orders?.call { $0.tally.waits.keepsSlowWaits = true }
    try await orders?.start(LoadWindow(start: start, end: .max))
    try await worker.start(LoadWindow(start: start, end: .max))
    let watch = OwnershipWatch(cluster: ClusterStatusClient(gateways: dialings), start: start)
    let (report, ownership) = try await withThrowingTaskGroup(of: [OwnershipMoment].self) { group in
      group.addTask {
        // It ends by cancellation.
        try? await tell(worker, since: start)
        return []
      }
      group.addTask { await watch.run() }
      let report = try await faults()
      if let timeout = recoveryTimeoutSeconds(after: report) {
        try await waitForNormalService(worker, orders, timeoutSeconds: timeout)
      }
      group.cancelAll()
      return (report, try await group.reduce([], +))
    }
    let loadEnd = Self.now
    try await orders?.call {
      $0.stop()
      $0.tally.waits.window.end = loadEnd
    }
    try await worker.begin {
      $0.stop()
      $0.tally.waits.window.end = loadEnd
      return $0.drain()
    }.getUnlessCancelled(grace: .seconds(1))
    let end = Self.now
    var waits = try await worker.call { $0.closeWaits() }
    // The last parties come first: reading the journals is a load of its own.
    try await orders?.begin { $0.drain() }.getUnlessCancelled()
    if let more = try await orders?.call({ $0.closeWaits() }) { waits.add(more, withRates: false) }
    let cleanup = Task.isCancelled ? orders?.begin { $0.interrupt() } : nil
    try await worker.begin { $0.readAll() }.getUnlessCancelled(grace: .seconds(3))
    try await cleanup?.get()
    let (histories, errors, rateLimits) = try await worker.call { ($0.histories, $0.errors, $0.rateLimits.sorted()) }
    var verdict = DrillVerdict(
      on: histories, waits: waits, faults: report, from: start, to: end, loadEnd: loadEnd, limits: limits,
      isInterrupted: Task.isCancelled)
    verdict.rateLimits = rateLimits
    verdict.ownership = ownership
    (verdict.operationsPerSecond, verdict.capacityPerSecond) = (scenario.operationsPerSecond, capacity)
    verdict.ordersPerSecond = self.orders?.ordersPerSecond
    verdict.deployment = await deployment.refreshed(from: gateways)
    if !errors.isEmpty { verdict.objections += errors.samples }
    verdict.add(orders: try await orders?.call { $0.verdict })
    return Result(verdict: verdict, histories: histories, start: start, isSkipped: report.ending == .skipped)
  }

  /// Waits until no step was slow for as long as a recovery needs, or until the timeout or a cancellation.
  private func waitForNormalService(
    _ worker: NIOLoopBound<DrillWorker>, _ orders: NIOLoopBound<OrderWorker>?, timeoutSeconds: Double
  ) async throws {
    let start = Self.now
    while Double(Self.now - start) / 1e9 < timeoutSeconds {
      let ofOrders = try await orders?.call { $0.tally.waits.lastSlow(at: Self.now) } ?? 0
      let lastSlow = max(start, ofOrders, try await worker.call { $0.tally.waits.lastSlow(at: Self.now) })
      // Steps that were due at the end of that time must have had their chance to be slow.
      if Self.now > lastSlow + DrillVerdict.Mark.normalService + DrillVerdict.slow { return }
      do { try await Task.sleep(for: .milliseconds(20)) } catch { return }
    }
  }

  /// How long the load goes on after the faults, unless normal service is observed; nil if there is nothing to observe.
  private func recoveryTimeoutSeconds(after report: FaultReport) -> Double? {
    guard report.ending == .done, let last = report.marks.last else { return nil }
    let left = limits.maxRecoverySeconds.map { $0 - Double(Self.now - last.time) / 1e9 } ?? 10
    return max(0, left) + Double(DrillVerdict.Mark.normalService + 2 * DrillVerdict.slow) / 1e9
  }

  /// Runs until it is cancelled.
  private func tell(_ worker: NIOLoopBound<DrillWorker>, since start: UInt64) async throws {
    guard let progress else { return }
    while !Task.isCancelled {
      let now = try await worker.call { $0.progress }
      progress(Double(Self.now - start) / 1e9, now.issued, now.unanswered)
      try await Task.sleep(for: .seconds(1))
    }
  }
}
