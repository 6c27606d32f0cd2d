import Foundation
import Processes

/// A command that has ended. Cancellation kills it only if it has no timeout.
package struct CommandResult: Sendable {
  /// Above the 90 s after which supervisors kill a process that does not stop.
  static let defaultTimeout = Duration.seconds(120)

  let exit: Subprocess.Exit
  /// With its standard error.
  let output: String

  init(
    of command: [String], environment: [String: String] = ProcessInfo.processInfo.environment,
    timeout: Duration? = defaultTimeout
  ) async throws {
    // Our own output may be gone after an interruption, and the command would fail to write there.
    let log = FileManager.default.temporaryDirectory.appending(path: "stonepot-command-\(UUID()).log")
    defer { unlink(log.path) }
    let process = try Subprocess(command, environment: environment, log: log.path)
    exit = try await withTaskCancellationHandler {
      try await process.wait(killingAfter: timeout)
    } onCancel: {
      if timeout == nil { process.send(SIGKILL) }
    }
    if timeout == nil { try Task.checkCancellation() }
    output = String(decoding: try Data(contentsOf: log), as: UTF8.self).trimmingCharacters(in: .newlines)
  }

  /// For an error's message.
  var summary: String { "\(exit): \(String(output.suffix(20_000)).redacted.suffix(500).replacing("\n", with: " "))" }
}
