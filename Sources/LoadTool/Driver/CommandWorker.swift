import NIOCore

/// A drill's clients and their audit as a load, without faults. All calls must be on one event loop.
final class CommandWorker: LoadWorking {
  private let worker: DrillWorker
  private var start: UInt64 = 0

  init(scenario: CommandScenario, gateways: [LoadDialing], eventLoop: any EventLoop) {
    worker = DrillWorker(scenario: DrillScenario(scenario), gateways: gateways, eventLoop: eventLoop)
  }

  var tally: LoadTally {
    get { worker.tally }
    set { worker.tally = newValue }
  }

  var readiness: (ready: Int, all: Int) { worker.readiness }

  func setUp() -> EventLoopFuture<Void> { worker.setUp() }

  func run(_ window: LoadWindow) {
    start = window.start
    worker.onResponse = { [unowned self] _, due in
      worker.tally.record(.response, nanoseconds: DrillRunner.now - due, isMain: true)
      if window.contains(DrillRunner.now) { worker.tally.operations += 1 }
    }
    worker.onEvent = { [unowned self] bytes in
      guard window.contains(DrillRunner.now) else { return }
      worker.tally.deliveries += 1
      worker.tally.deliveredBytes += bytes
    }
    worker.run(window)
  }

  func drain() -> EventLoopFuture<Void> {
    worker.stop()
    return worker.drain().assumeIsolated().flatMap { [self] in
      tally.waits.close()
      return worker.readAll()
    }.map { [self] in
      let verdict = DrillVerdict(
        on: worker.histories, faults: FaultReport(isOthers: true), from: start, to: DrillRunner.now,
        limits: DrillLimits(maxDisconnects: 0))
      tally.errors.add(worker.errors)
      for text in verdict.objections + verdict.samples { tally.errors.note(text) }
      guard !worker.rateLimits.isEmpty else { return }
      tally.errors.note("the load has met a rate limit: \(RateLimit.remedy(for: worker.rateLimits.sorted()))")
    }.nonisolated()
  }

  func closeAll() -> EventLoopFuture<Void> { worker.closeAll() }
}
