import Foundation
import StoreTesting
import TestSupport
import Testing

@testable import RestaurantAPITests

private let namespaces = (geteuid() == 0 ? [] : ["--map-root-user"]) + ["--pid", "--fork", "--kill-child"]

@Suite(
  "Process 1 of a container", .timeLimit(.minutes(10)),
  .enabled(if: ChildProcess.succeeds("/usr/bin/unshare", namespaces + ["true"])))
struct ProcessOneTests {
  private func start(_ arguments: [String]) throws -> ChildProcess {
    try ChildProcess("/usr/bin/unshare", namespaces + arguments, environment: ["SWIFT_BACKTRACE": "enable=no"])
  }

  private static func processOne(of child: ChildProcess) throws -> Int32? {
    let children = try String(contentsOfFile: "/proc/\(child.pid)/task/\(child.pid)/children", encoding: .utf8)
    return Int32(children.trimmingCharacters(in: .whitespaces))
  }

  @Test(
    "a signal ends a program that does not handle it yet",
    arguments: [
      ("stonepot", ["serve", "--config"], SIGTERM), ("stonepot", ["store", "check"], SIGINT),
      ("vote", ["node", "--config"], SIGTERM), ("stonepot-load", ["load", "merge"], SIGTERM),
    ])
  func earlySignal(program: String, arguments: [String], number: Int32) async throws {
    try await withPrograms { directory in
      // The program waits for a writer of this file.
      let pipe = directory.file("pipe")
      #expect(mkfifo(pipe, 0o600) == 0)
      let child = try start([ChildProcess.built(program)] + arguments + [pipe])
      // With a second thread, its own code has begun.
      try await eventually("the program to begin") {
        guard let pid = try Self.processOne(of: child) else { return false }
        return try FileManager.default.contentsOfDirectory(atPath: "/proc/\(pid)/task").count > 1
      }
      kill(try #require(try Self.processOne(of: child)), number)
      #expect(await child.exit == .code(128 + number))
    }
  }

  @Test(
    "a server that serves stops with 0, and one that crashes ends",
    arguments: [(SIGTERM, Int32(0)), (SIGSEGV, 128 + SIGSEGV)])
  func serving(number: Int32, code: Int32) async throws {
    try await withPrograms { directory in
      let store = "sqlite:\(directory.file("store"))"
      let server = try await ServingProcess(
        start([ChildProcess.stonepot, "serve", "--listen", "127.0.0.1:0", "--store", store]))
      kill(try #require(try Self.processOne(of: server.child)), number)
      #expect(await server.child.exit == .code(code))
    }
  }
}
