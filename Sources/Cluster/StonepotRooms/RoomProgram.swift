import ArgumentParser
import Gateway
import Link
import Logging
import Rooms
import Server

extension Room {
  /// Runs the command in the program's arguments.
  public static func main() async { await RoomProgram<Self>.main() }
}

private struct RoomProgram<Rules: Room>: AsyncParsableCommand {
  private typealias Application = CodableServer<Rules>

  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: Rules.name, abstract: "A server for \(Rules.name) rooms.",
      subcommands: [ServeCommand<Application>.self, NodeCommand<Application>.self, GatewayCommand<Application>.self])
  }
}

private struct CodableServer<Rules: Room>: ServerApplication {
  struct Options: ParsableArguments {}

  static var programName: String { Rules.name }

  var server: ServeSettings

  init(server: ServeSettings, options: Options, sources: inout SettingsSources) throws {
    guard Rules.name.wholeMatch(of: /[a-z0-9_-]{1,64}/) != nil else {
      throw StartFailure(message: "\(Rules.self).name must have 1 to 64 of the characters a-z 0-9 _ -")
    }
    guard !(Rules.self is AnyClass) else { throw StartFailure(message: "\(Rules.self) must be a struct, not a class") }
    do { _ = try RoomJSON.roundTrip(Rules()) } catch {
      throw StartFailure(message: "\(Rules.self)() cannot be stored as JSON: \(error)")
    }
    self.server = server
    // Missed events are read at once, and each may be large.
    self.server.rooms.replayLimit = 128
    // Stores and peers refuse another cluster's name, in every release. So they refuse another kind of room, too.
    self.server.cluster += " (\(Rules.name) rooms)"
  }

  func makeRooms(_ dependencies: RoomDependencies, records: Void) -> any HostedRooms {
    CodableRooms<Rules>(registry: dependencies.makeRegistry(contexts: TenantContexts {}))
  }

  func makeGateway(
    _ settings: GatewaySettings, backend: (records: Void, link: any RoomLink)?, logger: Logger
  ) -> any GatewayApplication { CodableGateway(party: Rules.name) }
}

private struct CodableRooms<Rules: Room>: HostedRooms {
  let registry: RoomRegistry<CodableEncoder<Rules>>

}
