import ArgumentParser
import Server
@_exported public import StonepotRules
import Store

extension Room {
  /// Runs the command in the program's arguments.
  public static func main() async { await RoomProgram<Self>.mainMaskingPasswords() }
}

private struct RoomProgram<Rules: Room>: AsyncParsableCommand {
  private typealias Application = CodableServer<Rules>

  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: Rules.name, abstract: "A server for \(Rules.name) rooms.",
      subcommands: Application.serverCommands + [AdminCommand<Application>.self, StoreCommand<Application>.self])
  }
}

private struct AdminCommand<Application: CommandApplication>: ParsableCommand {
  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "admin",
      abstract: "Inspect a running cluster, move its slots, and manage quarantined rooms and tokens.",
      discussion: Application.adminDiscussion,
      subcommands: Application.adminCommands)
  }
}

private struct StoreCommand<Application: CommandApplication>: ParsableCommand {
  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "store", abstract: "Export, import, check, back up, restore and upgrade a store.",
      subcommands: Application.storeCommands)
  }
}

extension CodableServer: CommandApplication {
  typealias Logic = CodableLogic<Rules>
  typealias Finalize = FinalizeStore<Self>

  static var clusterSuffix: String { StoreIdentity.clusterSuffix(of: Rules.name) }
}
