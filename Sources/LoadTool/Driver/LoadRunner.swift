import Foundation
import NIOCore
import NIOPosix

package enum LoadFailure: Error, Equatable, Sendable, CustomStringConvertible {
  case scenario(String)
  case setup(String)
  case processGone([Int32])
  case merge(String)

  package var description: String {
    switch self {
    case .scenario(let complaint): "invalid scenario: \(complaint)"
    case .setup(let reason): "the run could not be set up: \(reason)"
    case .merge(let reason): "the reports cannot be merged: \(reason)"
    case .processGone(let ids): "no such process, or no permission to read it: \(ids)"
    }
  }
}

/// The progress of a run.
package enum LoadProgress: Sendable {
  /// How many of the connections or records to set up are ready.
  case settingUp(ready: Int, of: Int)
  case warmingUp
  /// The second that has just ended, from 1, and the longest wait that has not ended.
  case measured(second: Int, LoadReport.Second, pendingMicros: Double)
  case draining
}

/// Runs a workload against a server.
package struct LoadRunner: Sendable {
  package let workload: Workload
  package let target: LoadTarget
  /// More gateways of the same deployment. See `Workload.usesAllGateways`.
  package var others: [LoadTarget] = []
  /// Called with the progress of the run.
  package var progress: (@Sendable (LoadProgress) -> Void)?

  package init(_ workload: Workload, target: LoadTarget) {
    self.workload = workload
    self.target = target
  }

  /// Sets up, warms up, measures, waits for outstanding responses, and disconnects.
  ///
  /// It takes at most a few seconds longer than the times in the scenario. If the task is cancelled after the setup, it
  /// returns a partial report.
  ///
  /// - Throws: `LoadFailure` if the run could not begin. Errors of a run that began are in the report.
  package func run() async throws -> LoadReport {
    if let complaint = workload.parameters.complaint { throw LoadFailure.scenario(complaint) }
    let dialing = try await LoadDialing(target)
    switch workload {
    case .rooms(let scenario):
      return try await run(scenario.eventLoops, warmup: scenario.warmupSeconds, connections: scenario.connections) {
        LoadWorker(
          scenario: scenario, dialing: dialing,
          rooms: Array(stride(from: $0, to: scenario.rooms, by: scenario.eventLoops)), eventLoop: $1)
      }
    case .visits(let scenario):
      return try await run { VisitWorker(scenario: scenario, dialing: dialing, eventLoop: $1) }
    case .rush(let scenario):
      return try await run { RushWorker(scenario: scenario, dialing: dialing, eventLoop: $1) }
    case .storm(let scenario):
      return try await run(connections: scenario.connections) {
        StormWorker(scenario: scenario, dialing: dialing, eventLoop: $1)
      }
    case .requests(let scenario):
      let http2 = try await LoadDialing(target, protocols: ["h2"])
      return try await run(warmup: scenario.warmupSeconds) {
        RequestWorker(scenario: scenario, dialing: http2, makingRoomsBy: dialing, eventLoop: $1)
      }
    case .directory(let scenario):
      let http2 = try await LoadDialing(target, protocols: ["h2"])
      return try await run(warmup: scenario.warmupSeconds) {
        DirectoryWorker(scenario: scenario, dialing: http2, eventLoop: $1)
      }
    case .commands(let scenario):
      var dialings: [LoadDialing] = []
      for gateway in [target] + others { dialings.append(try await LoadDialing(scenario.target(at: gateway))) }
      DrillRunner.raiseDescriptorLimit()
      return try await run { [dialings] in CommandWorker(scenario: scenario, gateways: dialings, eventLoop: $1) }
    case .orders(let scenario):
      var dialings = [dialing]
      for other in others { dialings.append(try await LoadDialing(other)) }
      return try await run { [dialings] in OrderWorker(scenario: scenario, gateways: dialings, eventLoop: $1) }
    }
  }

  private func run<Worker: LoadWorking>(
    _ loops: Int = 1, warmup: Double = 0, connections: Int? = nil,
    _ make: @escaping @Sendable (_ index: Int, any EventLoop) -> Worker
  ) async throws -> LoadReport {
    try await withEventLoops(loops) { group in
      var workers: [NIOLoopBound<Worker>] = []
      for (index, eventLoop) in Array(group.makeIterator()).enumerated() {
        workers.append(try await NIOLoopBound(on: eventLoop) { make(index, $0) })
      }
      let measuring = Measuring(runner: self, workers: workers, warmup: warmup, connections: connections)
      do {
        let report = try await measuring.report()
        try await measuring.onAll { $0.closeAll() }
        return report
      } catch {
        // Report the first error, not one of the cleanup.
        try? await measuring.onAll { $0.closeAll() }
        throw error
      }
    }
  }
}

/// A run after its workers were created.
private struct Measuring<Worker: LoadWorking> {
  let runner: LoadRunner
  let workers: [NIOLoopBound<Worker>]
  let warmup: Double
  /// The number of permanent connections; nil if connections come and go.
  let connections: Int?

  private var target: LoadTarget { runner.target }

  func report() async throws -> LoadReport {
    let before = try target.usage()
    let setup = try await setUp(before: before)
    let start = NIODeadline.now().uptimeNanoseconds + UInt64(warmup * 1e9)
    var seconds = runner.workload.parameters.measuredSeconds
    let window = LoadWindow(start: start, end: start + UInt64(seconds * 1e9))
    for worker in workers { try await worker.start(window) }
    if warmup > 0 { runner.progress?(.warmingUp) }
    await sleep(until: window.start)
    let startedAt = Date().timeIntervalSince1970
    let (serverAtStart, driverAtStart) = (try? target.usage(), ownCPUSeconds())
    _ = try await takeSecond()
    let timeline = try await gather(window)
    let (serverAtEnd, driverAtEnd) = (try? target.usage(), ownCPUSeconds())
    if Task.isCancelled {
      seconds = min(seconds, (Double(max(DrillRunner.now, start) - start) / 1e6).rounded() / 1000)
    } else {
      runner.progress?(.draining)
      for drained in workers.map({ $0.begin { $0.drain() } }) { try await drained.getUnlessCancelled() }
    }
    let isInterrupted = Task.isCancelled
    try await onAll {
      $0.tally.waits.close()
      return isInterrupted ? $0.interrupt() : nil
    }

    var tally = LoadTally()
    for worker in workers { tally.add(try await worker.call { $0.tally }) }
    if !target.processIDs.isEmpty, serverAtEnd == nil { tally.errors.note("a server process ended during the run") }
    let orders = try await workers.first?.call { $0.verdict }
    for objection in orders?.objections ?? [] { tally.errors.note(objection) }
    var server: LoadReport.Server?
    if let before, let serverAtStart, let serverAtEnd {
      let cpuSeconds = serverAtEnd.cpuSeconds - serverAtStart.cpuSeconds
      let grown = connections.map { ratio((serverAtEnd.residentKB - before.residentKB) * 1024, Double($0)) } ?? 0
      server = LoadReport.Server(
        cpuSeconds: cpuSeconds, operationsPerCPUSecond: rounded(ratio(tally.operations, cpuSeconds)),
        deliveriesPerCPUSecond: rounded(ratio(tally.deliveries, cpuSeconds)), residentBeforeKB: before.residentKB,
        residentAfterKB: serverAtEnd.residentKB, bytesPerConnection: rounded(grown),
        perOperation: serverAtEnd.counts(since: serverAtStart, per: tally.operations))
    }
    let driverSeconds = driverAtEnd - driverAtStart
    let driver = LoadReport.Driver(
      cpuSeconds: driverSeconds, cpuMicrosPerOperation: rounded(ratio(driverSeconds * 1e6, Double(tally.operations))),
      busyFraction: (ratio(driverSeconds, seconds) / Double(workers.count) * 1000).rounded() / 1000)
    var report = LoadReport(of: tally, runner.workload, at: target, seconds: seconds, driver: driver)
    (report.setup, report.timeline, report.server, report.orders) = (setup, timeline, server, orders)
    (report.startedAt, report.isInterrupted) = (startedAt, isInterrupted)
    return report
  }

  private func setUp(before: ProcFile.Usage?) async throws -> LoadReport.Setup? {
    let start = NIODeadline.now()
    try await withThrowingTaskGroup(of: Void.self) { group in
      group.addTask {
        while !Task.isCancelled {
          try await Task.sleep(for: .seconds(1))
          try await tellReadiness()
        }
      }
      for (worker, setup) in workers.map({ ($0, $0.begin { $0.setUp() }) }) { try await worker.finishSetUp(setup) }
      group.cancelAll()
    }
    guard let connections else { return nil }
    let seconds = Double((NIODeadline.now() - start).nanoseconds) / 1e9
    let after = try target.usage()
    let cpuSeconds = before.flatMap { before in after.map { $0.cpuSeconds - before.cpuSeconds } }
    return LoadReport.Setup(
      connections: connections, seconds: (seconds * 1000).rounded() / 1000,
      connectionsPerSecond: rounded(ratio(connections, seconds)), serverCPUSeconds: cpuSeconds,
      connectionsPerCPUSecond: cpuSeconds.map { rounded(ratio(connections, $0)) },
      perConnection: after?.counts(since: before, per: connections))
  }

  private func tellReadiness() async throws {
    var (ready, all) = (0, 0)
    for worker in workers {
      let readiness = try await worker.call { $0.readiness }
      (ready, all) = (ready + readiness.ready, all + readiness.all)
    }
    runner.progress?(.settingUp(ready: ready, of: all))
  }

  /// Collects the figures of each second until the end of the window.
  private func gather(_ window: LoadWindow) async throws -> [LoadReport.Second] {
    var timeline: [LoadReport.Second] = []
    while true {
      let next = window.start + UInt64(timeline.count + 1) * 1_000_000_000
      // An incomplete last second does not count.
      guard next <= window.end else { break }
      await sleep(until: next)
      if Task.isCancelled { break }
      let taken = try await takeSecond()
      let second = LoadReport.Second(taken)
      timeline.append(second)
      runner.progress?(.measured(second: timeline.count, second, pendingMicros: Double(taken.longestPending) / 1000))
    }
    await sleep(until: window.end)
    return timeline
  }

  private func takeSecond() async throws -> LoadSecond {
    var second = LoadSecond()
    for worker in workers { second.add(try await worker.call { $0.tally.takeSecond() }) }
    return second
  }

  func onAll(_ body: @escaping @Sendable (Worker) -> EventLoopFuture<Void>?) async throws {
    for done in workers.map({ $0.begin(body) }) { try await done.get() }
  }

  /// Returns early if the task is cancelled.
  private func sleep(until time: UInt64) async {
    let now = NIODeadline.now().uptimeNanoseconds
    if time > now { try? await Task.sleep(nanoseconds: time - now) }
  }
}

/// Event loops for one run. They are shut down at its end.
func withEventLoops<Report>(
  _ count: Int, _ body: (MultiThreadedEventLoopGroup) async throws -> Report
) async throws -> Report {
  let group = MultiThreadedEventLoopGroup(numberOfThreads: count)
  do {
    let report = try await body(group)
    try await group.shutdownGracefully()
    return report
  } catch {
    // Report the first error, not one of the shutdown.
    try? await group.shutdownGracefully()
    throw error
  }
}

extension LoadTarget {
  /// - Returns: nil if no process was given.
  /// - Throws: `LoadFailure.processGone`.
  func usage() throws -> ProcFile.Usage? {
    guard !processIDs.isEmpty else { return nil }
    guard let usage = ProcFile.usage(of: processIDs) else { throw LoadFailure.processGone(processIDs) }
    return usage
  }
}

func ratio(_ count: Int, _ divisor: Double) -> Double { ratio(Double(count), divisor) }
func ratio(_ value: Double, _ divisor: Double) -> Double { divisor > 0 ? value / divisor : 0 }
