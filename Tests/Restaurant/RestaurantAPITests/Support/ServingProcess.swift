import TestSupport
import Testing

extension ChildProcess {
  static var stonepot: String { built("stonepot") }

  static func run(
    _ arguments: [String], environment: [String: String] = [:], directory: String? = nil
  ) async throws -> Result {
    try await ChildProcess(stonepot, arguments, environment: environment, directory: directory).result()
  }
}

/// `stonepot serve`, `node` or `gateway`, once it listens.
struct ServingProcess {
  let child: ChildProcess
  let port: Int

  init(_ child: ChildProcess) async throws {
    self.child = child
    let line = try await child.errorLine { $0.contains("listening") && $0.contains("://") }
    let address = try #require(line.firstMatch(of: #/(?:ws|http)s?://[^ ]+:(\d+)//#))
    port = try #require(Int(address.output.1))
  }

  static func start(
    _ store: String, _ arguments: [String] = [], environment: [String: String] = [:]
  ) async throws -> ServingProcess {
    try await ServingProcess(
      try ChildProcess(
        ChildProcess.stonepot, ["serve", "--listen", "127.0.0.1:0", "--store", "sqlite:\(store)"] + arguments,
        environment: environment))
  }
}
