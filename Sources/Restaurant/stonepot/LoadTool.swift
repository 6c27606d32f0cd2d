import ArgumentParser
import Foundation
import Server

/// Runs `stonepot load` and `stonepot drill`, which are a separate program, `stonepot-load`, in the same folder. So the
/// server does not depend on its libraries.
struct LoadCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "load", abstract: "Load a server with clients, and report latencies and throughput.")

  @Argument(parsing: .captureForPassthrough) var arguments: [String] = []

  func run() throws { try LoadTool.run("load", arguments) }
}

struct DrillCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "drill",
    abstract: "Cause a failure in a cluster under load, and check that no confirmed operation is lost.")

  @Argument(parsing: .captureForPassthrough) var arguments: [String] = []

  func run() throws { try LoadTool.run("drill", arguments) }
}

private enum LoadTool {
  /// Replaces this process by the other program.
  static func run(_ command: String, _ arguments: [String]) throws -> Never {
    let own = try FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")
    let path = URL(filePath: own).deletingLastPathComponent().appending(path: "stonepot-load").path()
    var list = ([path, command] + arguments).map { strdup($0) }
    list.append(nil)
    execv(path, list)
    throw StartFailure(
      message: "the load tool \(path) cannot be run: \(String(cString: strerror(errno))). "
        + "Install the package stonepot-load, or run `make build`")
  }
}
