import ArgumentParser
import Foundation
import Link

package struct AdminOptions: ParsableArguments {
  @Option(help: ArgumentHelp("The address of a process.", valueName: "url"))
  package var url = "http://127.0.0.1:1999"

  @Option(
    help: ArgumentHelp(
      "For https: a PEM file with certificate authorities (default: the system's).", valueName: "path"))
  var authority: String?

  @Option(help: ArgumentHelp("A file with the admin token.", valueName: "path"))
  var adminTokenFile: String?

  package init() {}

  /// The admin token; nil if none is given.
  package func token() throws -> String? {
    let environment = ProcessInfo.processInfo.environment
    let file = adminTokenFile ?? environment["STONEPOT_ADMIN_TOKEN_FILE"]
    return try file.map(readAdminToken) ?? environment["STONEPOT_ADMIN_TOKEN"]?.bare
  }

  package func client() throws -> AdminClient { try AdminClient(url: url, authority: authority, token: try token()) }
}

/// Reads a file that holds an admin token and nothing else.
package func readAdminToken(_ path: String) throws -> String {
  do {
    return try String(contentsOfFile: path, encoding: .utf8).bare
  } catch {
    throw ValidationError("the admin token cannot be read from \(path): \(error.localizedDescription)")
  }
}
