import ArgumentParser
import Foundation
import Load

/// `stonepot drill all`: each built-in drill that applies, with its own limits.
extension DrillCommand {
  func runAll() async throws {
    guard history == nil, reports.baseline == nil, builtIn.member.isEmpty, !builtIn.faultsOnly else {
      throw ValidationError("--history, --baseline, --member and --faults-only need a single drill")
    }
    var command = self
    command.builtIn.strict = true
    command.load.loadShare =
      load.loadShare ?? (load.rate == nil && load.orders == nil ? DrillLoadOptions.defaultShare : nil)
    try await command.runSuite()
  }

  private func runSuite() async throws {
    let (setup, began) = (try makeSetup(), Date())
    let target = try setup.adapter == nil ? ownClusterSummary : gateways().map(\.url).joined(separator: ", ")
    var report = DrillSuiteReport(target: target, date: began.formatted(.iso8601))
    let runners = try BuiltInDrill.allCases.map { try makeRunner(for: $0, suffix: "-\($0.rawValue)") }
    for (drill, var runner) in zip(BuiltInDrill.allCases, runners) {
      let name = "\(report.drills.count + 1)/\(BuiltInDrill.allCases.count) \(drill.rawValue)"
      runner.progress = { Self.tell(second: $0, issued: $1, unanswered: $2, prefix: "\(name): ") }
      var entry = DrillSuiteReport.Entry(drill)
      entry.skipReason = skipReason(of: drill, setup, after: report)
      do {
        try Task.checkCancellation()
        if entry.skipReason == nil {
          try await run(drill, runner, setup, into: &entry) { StatusLine.drill.show("\(name): \($0)") }
        }
      } catch  where Task.isCancelled {
        if !(error is CancellationError) { StatusLine.drill.say("\(error)") }
        entry.skipReason = "interrupted"
      } catch {
        if report.drills.allSatisfy({ $0.verdict == nil }) {
          throw reports.exit(because: "\(error)", .drill, html: html)
        }
        entry.error = "\(error)".redacted
      }
      report.drills.append(entry)
      if !builtIn.dryRun, !Task.isCancelled { StatusLine.drill.show("\(name): \(entry.outcome)") }
    }
    if builtIn.dryRun { return }
    (report.seconds, report.isInterrupted) = (rounded(Date().timeIntervalSince(began)), Task.isCancelled)
    StatusLine.drill.clear()
    print(report.summary(pagePath: html))
    try ReportFiles.write(
      [
        (json, { try ReportFiles.json(report) }), (reports.junit, { Data(report.junit.utf8) }),
        (html, { Data(report.page.utf8) }),
      ], status: .drill)
    if !report.isPassed { throw ExitCode(1) }
  }

  private func skipReason(of drill: BuiltInDrill, _ setup: DrillSetup, after report: DrillSuiteReport) -> String? {
    guard setup.adapter != nil else { return drill.skipReason(with: setup) }
    // An operator's program need not know more than kill, stop and start.
    guard drill.onlyStopsProcesses else { return BuiltInDrill.needsOwnCluster }
    return report.drills.allSatisfy(\.objections.isEmpty)
      ? nil : "your cluster gets no more faults after a failed drill"
  }

  private func run(
    _ drill: BuiltInDrill, _ runner: DrillRunner, _ setup: DrillSetup, into entry: inout DrillSuiteReport.Entry,
    log: @escaping @Sendable (String) -> Void
  ) async throws {
    let members = try await members(behind: runner)
    let steps: [DrillStep]
    do { steps = try drill.steps(for: members, only: [], setup: setup) } catch {
      entry.skipReason = error.description
      return
    }
    if builtIn.dryRun {
      print("\n\(drill.rawValue):")
      return printPlan(steps, runner)
    }
    var setup = setup
    setup.adapter = try await setup.adapter?.prepared(for: steps)
    let result = try await run(drill, steps, runner, setup, log: log)
    if result.isSkipped { entry.skipReason = result.verdict.notes.joined() } else { entry.verdict = result.verdict }
  }
}
