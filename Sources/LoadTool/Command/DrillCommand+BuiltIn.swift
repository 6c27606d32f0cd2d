import ArgumentParser
import Foundation
import Load

struct BuiltInDrillOptions: ParsableArguments {
  @Flag(help: "List the built-in drills.")
  var list = false

  @Option(
    help: """
      How to stop and start the processes of your cluster: systemd, compose, kubectl, or the path of a program that takes \
      kill, stop or start and a name. Further words are passed to the command.
      """, transform: CommandAdapter.init)
  var adapter: CommandAdapter?

  @Option(help: ArgumentHelp("Only stop this process. May be repeated.", valueName: "name"))
  var member: [String] = []

  @Flag(help: "Print the steps of a built-in drill instead of running them.")
  var dryRun = false

  var isGiven: Bool { adapter != nil || !member.isEmpty || dryRun }
}

extension DrillCommand {
  /// A script in the current folder hides a built-in drill of its name.
  var builtInDrill: BuiltInDrill? {
    guard let script, seconds == nil else { return nil }
    let isScript =
      FileManager.default.isExecutableFile(atPath: script) && !URL(fileURLWithPath: script).hasDirectoryPath
    return isScript ? nil : BuiltInDrill(rawValue: script)
  }

  static func listDrills() {
    for drill in BuiltInDrill.allCases { print(drill.rawValue.padding(to: 14) + drill.summary) }
  }

  func runBuiltIn(_ drill: BuiltInDrill) async throws {
    guard let adapter = builtIn.adapter else { return try await runOnLocalCluster(drill) }
    let runner = try makeRunner(gateways())
    let steps = try await RunLoadCommand.orExit("drill") {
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
      return try drill.steps(for: status.liveMembers, only: builtIn.member)
    }
    if builtIn.dryRun { return printPlan(steps, runner, adapter) }
    try await cancellingOnSignal { try await runSteps(steps, runner, adapter) }
  }

  private func runOnLocalCluster(_ drill: BuiltInDrill) async throws {
    guard url.isEmpty else {
      throw ValidationError("--url needs --adapter; without both, \(drill.rawValue) starts its own cluster")
    }
    let cluster = try await RunLoadCommand.orExit("drill") { try LocalCluster() }
    var command = self
    command.orders = orders ?? 3
    command.changes = ["restaurants=3", "receiver=127.0.0.1:0"] + changes
    let runner = try command.makeRunner(cluster.gateways)

    let steps = try await RunLoadCommand.orExit("drill") { try drill.steps(for: cluster.members, only: builtIn.member) }
    if builtIn.dryRun {
      print("start three nodes and two gateways on this machine, with SQLite in a temporary folder")
      return printPlan(steps, runner, cluster)
    }
    try await cancellingOnSignal {
      Self.say("starting three nodes and two gateways")
      do {
        try await RunLoadCommand.orExit("drill") { try await cluster.start() }
        try await runSteps(steps, runner, cluster)
      } catch {
        try await cluster.stop()
        Self.say("the cluster's logs and store are in \(cluster.folder.path)")
        throw error
      }
      try await cluster.stop()
      try FileManager.default.removeItem(at: cluster.folder)
    }
  }

  private func runSteps(_ steps: [DrillStep], _ runner: DrillRunner, _ adapter: any ClusterAdapter) async throws {
    try await runAndReport(runner, auditing: adapter as? LocalCluster) {
      let injector = FaultInjector(adapter: adapter, cluster: try await ClusterStatusClient(runner.gateways)) {
        Self.say("  \($0)")
      }
      return try await injector.run(steps)
    }
  }

  private func printPlan(_ steps: [DrillStep], _ runner: DrillRunner, _ adapter: any ClusterAdapter) {
    let orders = runner.orders.map { " and \($0.ordersPerSecond) whole orders" } ?? ""
    print("load the cluster with \(rate) operations\(orders) a second")
    for step in steps { print(step.describe(with: adapter)) }
  }
}
