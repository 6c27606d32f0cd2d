import ArgumentParser
import NIOHTTP1
import Server

struct AdminSetupLink: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "setup-link", abstract: "Print a link and a QR code with which an owner sets a restaurant up.",
    discussion: """
      Whoever opens the link first becomes the manager. It works once, within 24 hours.

      Example: stonepot admin setup-link --admin-token-file admin.token
      """)

  @OptionGroup var options: AdminOptions

  @Option(help: ArgumentHelp("The id of a restaurant that exists (default: a new one).", valueName: "id"))
  var tenant: String?

  @Flag(help: "End the unused links for the same restaurant, or those for new ones.")
  var withdrawEarlier = false

  @Flag(help: "Print the server's answer as JSON.")
  var json = false

  func validate() throws {
    // The server would take it for a new restaurant.
    if tenant?.isEmpty == true { throw ValidationError("--tenant must not be empty") }
  }

  func run() async throws {
    let request = SetupLinkRequest(tenant: tenant, withdrawsEarlier: withdrawEarlier)
    guard json else { return try await request.show(from: options.client()) }
    let answer = try await options.client().send(.POST, SetupLinkRequest.path, body: request.body)
    try writeOutput(line: String(decoding: answer, as: UTF8.self))
  }
}
