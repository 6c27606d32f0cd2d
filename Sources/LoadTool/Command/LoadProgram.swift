import ArgumentParser
import StonepotVersion

/// Loads a server from outside, as its clients do. It shares only its version with the server.
@main
struct LoadProgram: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "stonepot",
    abstract: "Load tests and failover drills.",
    version: stonepotVersion,
    subcommands: [LoadCommand.self, DrillCommand.self, PlanCommand.self, ProbeCommand.self, ProxiesCommand.self])
}
