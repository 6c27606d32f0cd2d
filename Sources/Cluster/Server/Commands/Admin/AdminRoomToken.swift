package import ArgumentParser
import Gateway
import Link
import RoomCore

package struct AdminRoomToken<Application: CommandApplication>: AsyncParsableCommand {
  package static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "token", abstract: "Print a room token, signed with --token-keys or STONEPOT_TOKEN_SECRET.",
      discussion:
        "Example: \(Application.programName) admin token --room lunch --participant asha --token-keys keys.json")
  }

  @Option(help: ArgumentHelp("The room that it opens.", valueName: "name"))
  var room: String

  @Option(help: ArgumentHelp("Whose token it is.", valueName: "id"))
  var participant: String

  @Option(help: ArgumentHelp("Their tenant (default: none).", valueName: "id"))
  var tenant: String?

  @Option(help: ArgumentHelp("How long it is valid, at most a year.", valueName: "seconds"))
  var lifetime = 3600

  @Option(.tokenKeys) var tokenKeys: Setting<String?>
  @Option(.tokenAudience) var tokenAudience: Setting<String?>
  @OptionGroup var config: ConfigOption

  package init() {}

  package func run() async throws {
    guard let room = RoomID(room) else { throw ValidationError("\(room) is not a room's name") }
    guard ParticipantID(participant).isWellFormed else {
      throw ValidationError("--participant must have \(ParticipantID.form)")
    }
    guard (1...31_536_000).contains(lifetime) else { throw ValidationError("--lifetime must be 1 to 31536000") }
    var sources = try SettingsSources(config, needsFile: false)
    let (secret, keys) = (try sources.read(.tokenSecret), try sources.read(tokenKeys, isUsed: false))
    let audience = try tokenAudience.option ?? sources.read(tokenAudience, isUsed: false)
    sources.printWarnings()
    guard secret != nil || keys != nil else { throw ValidationError("give --token-keys, or set STONEPOT_TOKEN_SECRET") }
    let tokens = try await RoomTokens(
      secret: secret, keys: try keys.map { try TokenKeyFile(keySet: $0) },
      audience: audience)
    let end = WallClock().now().advanced(by: .seconds(lifetime))
    try writeOutput(
      line: await tokens.sign(
        participant: ParticipantID(participant), room: room, tenant: tenant.map { TenantID($0) }, expiresAt: end))
  }
}
