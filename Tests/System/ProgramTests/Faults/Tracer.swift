import Foundation
import TestSupport
import Testing

/// Uses strace to make system calls of a running program fail or wait, for as long as it is attached.
final class Tracer: Sendable {
  private let child: ChildProcess
  private let log: String

  private static let program = "/usr/bin/strace"

  /// Whether running programs can be traced here. Containers often forbid it.
  static let isPossible: Bool = {
    guard let sleeper = try? ChildProcess("/usr/bin/sleep", ["0.3"]) else { return false }
    defer { sleeper.kill(SIGKILL) }
    // strace ends when the program ends, with status 0 if it could attach.
    return ChildProcess.succeeds(program, ["-o", "/dev/null", "-p", "\(sleeper.pid)"])
  }()

  private init(_ child: ChildProcess, log: String) {
    self.child = child
    self.log = log
  }

  /// - Parameters:
  ///   - calls: names of system calls. Only calls on the file at `path` are affected.
  ///   - fault: the fault to inject, in the syntax of strace(1), such as `error=EIO`.
  static func attach(to pid: Int32, _ calls: String, on path: String, _ fault: String, log: String) async throws
    -> Tracer
  {
    let child = try ChildProcess(
      program,
      ["-f", "-P", path, "-e", "trace=\(calls)", "-e", "inject=\(calls):\(fault)", "-o", log, "-p", "\(pid)"])
    _ = try await child.errorLine { $0.contains("attached") }
    return Tracer(child, log: log)
  }

  /// Detaches from the program. Fails if the fault never happened, because then the test has proved nothing.
  func detach() async throws {
    child.kill(SIGTERM)
    try await eventually("strace to let go") { child.hasExited }
    // The log contains only the affected calls.
    let lines = try String(contentsOfFile: log, encoding: .utf8)
    #expect(!lines.isEmpty, "no call was touched")
  }
}
