import ArgumentParser
import Foundation
import Load

extension DrillCommand {
  /// A script in the current folder hides a built-in drill of its name.
  var builtInName: String? { script.flatMap { seconds != nil || BuiltInDrillOptions.isProgram($0) ? nil : $0 } }

  static func listDrills() {
    for drill in BuiltInDrill.allCases { print(drill.rawValue.padding(to: 17) + drill.summary) }
  }

  func makeSetup() throws -> DrillSetup {
    guard url.isEmpty || builtIn.adapter != nil else {
      throw ValidationError("--url needs --adapter; without both, \(script ?? "") starts its own cluster")
    }
    if !builtIn.dryRun, let program = builtIn.adapter?.missingProgram {
      throw ValidationError("the adapter needs \(program), which is not in PATH")
    }
    return try builtIn.setup(isLibraryProgram: load.commands != nil)
  }

  func runBuiltIn(_ drill: BuiltInDrill) async throws {
    var setup = try makeSetup()
    let runner = try makeRunner(for: drill)
    if let reason = drill.skipReason(with: setup) {
      throw reports.exit(because: "\(drill.rawValue): \(reason)", isSkipped: true, .drill, html: html)
    }
    let steps = try await reports.orExit(.drill, html: html) {
      try await drill.steps(for: members(behind: runner), only: builtIn.member, setup: setup)
    }
    if builtIn.dryRun { return printPlan(steps, runner) }
    setup.adapter = try await reports.orExit(.drill, html: html) { try await builtIn.adapter?.prepared(for: steps) }
    if builtIn.faultsOnly, let adapter = setup.adapter { return try await printFaults(steps, runner, adapter) }
    let began = Date()
    let result = try await reports.orExit(.drill, html: html) {
      try await run(drill, steps, runner, setup, log: StatusLine.drill.say)
    }
    try publish(result, began: began)
  }

  /// The live members of a healthy cluster.
  func members(behind runner: DrillRunner) async throws -> [ClusterStatus.Member] {
    guard let adapter = builtIn.adapter else { return LocalCluster.members }
    let cluster = try await ClusterStatusClient(runner.gateways)
    var status = try await cluster.fetch()
    // A slot that moves has no owner for a moment.
    for _ in 0..<25 where status.unownedSlots > 0 {
      try await Task.sleep(for: .milliseconds(200))
      status = try await cluster.fetch()
    }
    guard status.unownedSlots == 0 else {
      throw DrillError("the cluster is not healthy: \(status.unownedSlots) slots have no owner")
    }
    try adapter.validate(status.liveMembers, behind: runner.gateways)
    return status.liveMembers
  }

  /// On the adapter's cluster, or else on one that it starts and removes.
  func run(
    _ drill: BuiltInDrill, _ steps: [DrillStep], _ runner: DrillRunner, _ setup: DrillSetup,
    log: @escaping @Sendable (String) -> Void
  ) async throws -> DrillRunner.Result {
    func run(_ runner: DrillRunner, _ adapter: any ClusterAdapter) async throws -> DrillRunner.Result {
      let injector = try await FaultInjector(adapter: adapter, load: runner) { log("  \($0.line)") }
      return try await runLoad(runner, log: log) {
        await injector.run(steps)
      }
    }
    if let adapter = setup.adapter { return try await run(runner, adapter) }
    log("starting three nodes and two gateways")
    let cluster = try await LocalCluster(for: drill, setup: setup)
    var runner = runner
    runner.gateways = cluster.gateways.map(load.target(at:))
    var outcome: Result<DrillRunner.Result, any Error>
    do {
      try await cluster.start()
      var result = try await run(runner, cluster)
      do {
        if result.verdict.isInterrupted != true { try await cluster.audit(into: &result.verdict) }
      } catch is CancellationError {
        result.verdict.interrupt()
      } catch {
        result.verdict.objections.append("the store cannot be audited: \(error)".redacted)
      }
      outcome = .success(result)
    } catch {
      outcome = .failure(error)
    }
    do { try await cluster.stop() } catch {
      StatusLine.drill.say("\(error)")
      outcome = outcome.map { result in
        var result = result
        result.verdict.objections.append("\(error)")
        return result
      }
    }
    if case .success(let result) = outcome, result.verdict.isPassed || result.isSkipped {
      try FileManager.default.removeItem(at: cluster.folder)
    } else {
      StatusLine.drill.say(
        "the cluster's logs\(setup.postgresURL == nil ? " and store" : "") are in \(cluster.folder.path)")
    }
    return try outcome.get()
  }

  var ownClusterSummary: String {
    "three nodes and two gateways on this machine, with "
      + (builtIn.store == nil ? "SQLite in a temporary folder" : "PostgreSQL in a temporary database")
  }

  func printPlan(_ steps: [DrillStep], _ runner: DrillRunner) {
    if builtIn.adapter == nil { print("start \(ownClusterSummary)") }
    let orders = runner.orders.map { " and \($0.ordersPerSecond) whole orders" } ?? ""
    let rate = "\(load.loadShare == nil ? "" : "up to ")\(runner.scenario.operationsPerSecond)"
    print("load the cluster with \(rate) operations\(orders) a second")
    for step in steps {
      for line in step.describe(with: { builtIn.adapter?.commandLine($0, $1) ?? LocalCluster.describe($0, $1) }) {
        print(line)
      }
    }
  }

  private func printFaults(_ steps: [DrillStep], _ runner: DrillRunner, _ adapter: CommandAdapter) async throws {
    let injector = try await FaultInjector(adapter: adapter, load: runner) { event in
      do { try printNow(event.line) } catch { StatusLine.drill.say(event.line) }
    }
    switch await injector.run(steps).ending {
    case .done: break
    case .skipped: throw ExitCode(FaultScript.skipped)
    case .failed(let reason), .unproven(let reason):
      StatusLine.drill.say(reason)
      throw ExitCode(1)
    }
  }
}
