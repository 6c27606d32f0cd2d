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
    command.load.loadShare = load.loadShare ?? (load.rate == nil ? DrillLoadOptions.defaultShare : nil)
    try await cancellingOnSignal { [command] in try await command.runSuite() }
  }

  private func runSuite() async throws {
    let (setup, began) = (try makeSetup(), Date())
    let target = setup.adapter == nil ? ownClusterSummary : urls.joined(separator: ", ")
    var report = DrillSuiteReport(target: target, date: began.formatted(.iso8601))
    for drill in BuiltInDrill.allCases {
      var runner = try makeRunner(for: drill, isOneOfAll: true)
      let name = "\(report.drills.count + 1)/\(BuiltInDrill.allCases.count) \(drill.rawValue)"
      runner.progress = { Self.tell(second: $0, issued: $1, unanswered: $2, prefix: "\(name): ") }
      var entry = DrillSuiteReport.Entry(drill)
      entry.skipReason = skipReason(of: drill, setup, after: report)
      do {
        if entry.skipReason == nil { try await run(drill, runner, setup, into: &entry) { Self.show("\(name): \($0)") } }
      } catch {
        try Task.checkCancellation()
        guard report.drills.contains(where: { $0.verdict != nil }) else {
          Self.say("\(error)")
          throw ExitCode(2)
        }
        entry.error = "\(error)"
      }
      report.drills.append(entry)
      if !builtIn.dryRun { Self.show("\(name): \(entry.outcome)") }
    }
    if builtIn.dryRun { return }
    report.seconds = rounded(Date().timeIntervalSince(began))
    Self.clearProgress()
    print(report.summary(pagePath: html))
    if let html { try RunLoadCommand.write(Data(report.page.utf8), to: html) }
    if let path = reports.junit { try RunLoadCommand.write(Data(report.junit.utf8), to: path) }
    if let json { try RunLoadCommand.write(RunLoadCommand.encode(report), to: json) }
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
    entry.verdict = try await run(drill, steps, runner, setup, log: log).verdict
  }
}
