import Testing

/// One server for all cases of a suite, which run at the same time, with a canary room that must not be affected.
struct HostileServer: SuiteTrait, TestScoping {
  @TaskLocal private static var current: TestServer?

  /// Runs a test case with the suite's server.
  static func visit(_ body: (TestServer) async throws -> Void) async throws { try await body(#require(current)) }

  func provideScope(
    for test: Test, testCase: Test.Case?, performing function: @Sendable () async throws -> Void
  ) async throws {
    try await withServer { server async throws in
      let canary = try await Canary(port: server.port)
      let singing = Task { try await canary.sing() }
      try await Self.$current.withValue(server) { try await function() }
      canary.stop()
      let song = try await singing.value
      try await canary.expectUnharmed(by: song)
      print("the canary of '\(test.displayName ?? test.name)': \(song)")
    }
  }
}

extension Trait where Self == HostileServer {
  static var hostileServer: HostileServer { HostileServer() }
}
