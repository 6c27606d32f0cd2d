package import ArgumentParser
import Foundation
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

  @Option(help: ArgumentHelp("The servers' key file (default: STONEPOT_TOKEN_KEYS).", valueName: "path"))
  var tokenKeys: String?

  @Option(help: ArgumentHelp("The servers' audience (default: STONEPOT_TOKEN_AUDIENCE).", valueName: "name"))
  var tokenAudience: String?

  package init() {}

  package func run() async throws {
    guard let room = RoomID(room) else { throw ValidationError("\(room) is not a room's name") }
    guard ParticipantID(participant).isWellFormed else {
      throw ValidationError("--participant must have \(ParticipantID.form)")
    }
    guard (1...31_536_000).contains(lifetime) else { throw ValidationError("--lifetime must be 1 to 31536000") }
    let environment = ProcessInfo.processInfo.environment
    let (secret, keys) = (environment["STONEPOT_TOKEN_SECRET"], tokenKeys ?? environment["STONEPOT_TOKEN_KEYS"]?.bare)
    guard secret != nil || keys != nil else { throw ValidationError("give --token-keys, or set STONEPOT_TOKEN_SECRET") }
    let tokens = try await RoomTokens(
      secret: secret, keys: try keys.map { try TokenKeyFile(keySet: $0) },
      audience: tokenAudience ?? environment["STONEPOT_TOKEN_AUDIENCE"]?.bare)
    let end = WallClock().now().advanced(by: .seconds(lifetime))
    print(
      try await tokens.sign(
        participant: ParticipantID(participant), room: room, tenant: tenant.map { TenantID($0) }, expiresAt: end))
  }
}
