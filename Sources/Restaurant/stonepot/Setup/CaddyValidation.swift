import Foundation
import Server

/// Asks Caddy whether it would take a configuration, before that is written.
struct CaddyValidation {
  private let caddy: SystemTool
  /// Of the Caddyfile.
  private let folder: String

  /// - Throws: if Caddy is not installed.
  init(folder: String) throws {
    guard let caddy = SystemTool("caddy") else {
      throw StartFailure(
        message: "HTTPS needs the web server Caddy. Install it, and run this command again:\n\n"
          + "  sudo apt install caddy\n\nNothing was changed")
    }
    (self.caddy, self.folder) = (caddy, folder)
  }

  /// - Parameter text: of the site's file, which `caddyfile` imports.
  func validate(_ site: CaddySite, text: String, in caddyfile: String) async throws {
    try SetupFolders.prepare(folder)
    // Caddy takes one name twice if it is written in two ways, and then serves only one of the sites.
    let others = try await run("adapt", on: CaddySite.joining(caddyfile, ""))
    guard !site.isServed(by: others) else {
      throw StartFailure(
        message: "\(folder)/Caddyfile already has a site for \(site.name). "
          + "Remove it, or choose another name. Nothing was changed")
    }
    _ = try await run("validate", on: CaddySite.joining(caddyfile, text))
  }

  /// - Returns: the command's output.
  private func run(_ command: String, on caddyfile: String) async throws -> String {
    // Validating creates keys, which must not stay in this user's home.
    let home = FileManager.default.temporaryDirectory.appending(path: "stonepot-\(randomName())")
    try FileManager.default.createDirectory(
      at: home, withIntermediateDirectories: false, attributes: [.posixPermissions: 0o700])
    let outcome = try await SetupFolders.withDraft(caddyfile, in: folder) { draft in
      try caddy.run(
        [command, "--adapter", "caddyfile", "--config", draft],
        adding: ["XDG_DATA_HOME": home.path, "XDG_CONFIG_HOME": home.path])
    }
    try FileManager.default.removeItem(at: home)
    guard outcome.isSuccess else {
      throw StartFailure(
        message: "Caddy refuses \(folder)/Caddyfile with Stonepot's site at its end:\n"
          + "  \(outcome.output.last ?? "")\nNothing was changed")
    }
    return outcome.output.joined(separator: "\n")
  }
}
