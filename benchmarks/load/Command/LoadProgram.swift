import ArgumentParser

/// Loads a server from outside, as its clients do. It shares no code with the server.
@main
struct LoadProgram: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "stonepot",
    abstract: "Load tests and failover drills.",
    version: "0.4.0", subcommands: [LoadCommand.self, DrillCommand.self])
}
