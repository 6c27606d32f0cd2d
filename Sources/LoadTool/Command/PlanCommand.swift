import ArgumentParser
import Foundation
import Load

/// For `cluster/plan`.
struct PlanCommand: ParsableCommand {
  enum Store: String, ExpressibleByArgument, CaseIterable { case sqlite, postgres }

  static let configuration = CommandConfiguration(
    commandName: "plan", abstract: "Print a random plan of faults. The same seed gives the same plan.",
    discussion: """
      Each line has the milliseconds since the start, the action, and the process or store. Each fault is also ended by the \
      plan. An empty line begins another round, whose times start at 0 again.
      """, shouldDisplay: false)

  @Argument var seed: Int
  @Argument var store = Store.sqlite

  @Option(help: "The processes that may have faults.")
  var only = LocalCluster.names.joined(separator: ",")

  @Flag(help: "Add repeated faults, dropped packets and a full server.")
  var rounds = false

  @Flag(help: "Only long outages of the store.")
  var outages = false

  func run() throws {
    if outages, rounds || store != .postgres { throw ValidationError("--outages needs postgres, and no --rounds") }
    let plan = FaultPlan(seed: seed, hasPostgres: store == .postgres, names: only.components(separatedBy: ","))
    let chosen = outages ? plan.outages : Array(plan.rounds.prefix(rounds ? .max : 1))
    print(chosen.map { $0.map { "\($0)\n" }.joined() }.joined(separator: "\n"), terminator: "")
  }
}
