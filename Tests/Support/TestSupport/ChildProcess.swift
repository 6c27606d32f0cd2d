package import Foundation
@_exported import Processes
import Synchronization

/// A program that runs beside the test, with its output. It is killed when this value is released, when `withPrograms`
/// returns, or when the test process ends.
package final class ChildProcess: Sendable {
  struct Ended: Error, CustomStringConvertible {
    let output: String
    var description: String { "the program ended, having written:\n\(output)" }
  }

  /// Before a command, it has the program killed when the thread that starts it ends, and resets ignored signals.
  package static let wrapper = ["/usr/bin/setpriv", "--pdeathsig", "KILL", "/usr/bin/env", "--default-signal"]
  package static let inheritedEnvironment = ProcessInfo.processInfo.environment.filter {
    ["PATH", "LD_LIBRARY_PATH", "ASAN_OPTIONS", "TSAN_OPTIONS"].contains($0.key)
  }

  private let process: Subprocess
  private let output: LineReader
  private let errors: LineReader

  /// - Parameter environment: all that the program gets besides `inheritedEnvironment`.
  package convenience init(
    _ program: String, _ arguments: [String], environment: [String: String] = [:], directory: String? = nil
  ) throws {
    let command = Self.wrapper + ["--chdir", directory ?? ".", program] + arguments
    let (output, errors) = (Pipe(), Pipe())
    try self.init(output: output, errors: errors) {
      try Subprocess(
        command, environment: environment.merging(Self.inheritedEnvironment) { $1 },
        output: output.fileHandleForWriting.fileDescriptor, errors: errors.fileHandleForWriting.fileDescriptor,
        isDetached: false)
    }
  }

  /// - Parameter spawn: starts a command that begins with `wrapper` and writes to the pipes.
  package init(output: Pipe = Pipe(), errors: Pipe, spawn: @escaping @Sendable () throws -> Subprocess) throws {
    let spawned = Mutex<Swift.Result<Subprocess, any Error>>(.failure(CancellationError()))
    let hasSpawned = DispatchSemaphore(value: 0)
    // This thread must live as long as the program.
    Thread.detachNewThread {
      let result = Swift.Result { try spawn() }
      spawned.withLock { $0 = result }
      hasSpawned.signal()
      if case .success(let process) = result { process.waitBlocking() }
    }
    hasSpawned.wait()
    process = try spawned.withLock { $0 }.get()
    (self.output, self.errors) = (try LineReader(output), try LineReader(errors))
    StartedPrograms.ofTest?.all.withLock { $0.append((self.process, self.errors)) }
  }

  deinit { kill(SIGKILL) }

  package var pid: Int32 { process.pid }
  package var hasExited: Bool { process.exit != nil }

  package func kill(_ signal: Int32) { process.send(signal) }

  /// How the program ended. It is killed if it has not ended when `patience` is over.
  package var exit: Subprocess.Exit {
    get async { (try? await process.wait(killingAfter: patience)) ?? process.waitBlocking() }
  }

  /// The next line of standard output that matches. Earlier lines are dropped.
  package func line(_ isSo: (String) -> Bool) async throws -> String { try await output.line(isSo) }

  /// The next line of standard error that matches. Earlier lines are dropped.
  package func errorLine(_ isSo: (String) -> Bool) async throws -> String { try await errors.line(isSo) }

  package struct Result: Sendable {
    package let exit: Subprocess.Exit
    package let output: String
    package let errors: String

    package var lines: [String] { output.split(separator: "\n").map(String.init) }
  }

  /// Waits for the end of the program and returns the output that has not been read yet.
  package func result(killingAfter timeout: Duration? = patience) async throws -> Result {
    try await Result(exit: process.wait(killingAfter: timeout), output: output.rest(), errors: errors.rest())
  }

  /// Runs a program, which must exit with 0.
  @discardableResult
  package static func check(_ program: String, _ arguments: [String]) async throws -> Result {
    let result = try await ChildProcess(program, arguments).result()
    guard result.exit == .code(0) else { throw Ended(output: result.errors) }
    return result
  }

  /// Whether the program exits with 0. Blocks.
  package static func succeeds(_ program: String, _ arguments: [String]) -> Bool {
    guard let child = try? ChildProcess(program, arguments) else { return false }
    return withExtendedLifetime(child) { child.process.waitBlocking() == .code(0) }
  }

  /// The path of a product that was built together with the tests.
  package static func built(_ name: String) -> String {
    URL(filePath: "/proc/self/exe").resolvingSymlinksInPath().deletingLastPathComponent().appending(path: name).path
  }
}

/// Reads the lines of a pipe on its own thread.
private final class LineReader: Sendable {
  private let state = Mutex((lines: [String](), readCount: 0, isEnded: false))

  init(_ pipe: Pipe) throws {
    // The pipe must end when the program closes it.
    try pipe.fileHandleForWriting.close()
    Thread.detachNewThread { [self] in
      var partial: [UInt8] = []
      while case let data = pipe.fileHandleForReading.availableData, !data.isEmpty {
        var parts = (partial + Array(data)).split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        partial = Array(parts.removeLast())
        state.withLock { $0.lines += parts.map { String(decoding: $0, as: UTF8.self) } }
      }
      state.withLock { $0.isEnded = true }
    }
  }

  /// The last 20 lines, read or not.
  var tail: String { state.withLock { $0.lines.suffix(20).joined(separator: "\n") } }

  func line(_ isSo: (String) -> Bool) async throws -> String {
    var found: String?
    try await eventually("a line, after:\n\(tail)") {
      state.withLock { state in
        while found == nil, state.readCount < state.lines.count {
          if isSo(state.lines[state.readCount]) { found = state.lines[state.readCount] }
          state.readCount += 1
        }
        return found != nil || state.isEnded
      }
    }
    guard let found else { throw ChildProcess.Ended(output: tail) }
    return found
  }

  func rest() async throws -> String {
    try await eventually("the end of the output, after:\n\(tail)") { state.withLock { $0.isEnded } }
    return state.withLock { state in
      defer { state.readCount = state.lines.count }
      return state.lines[state.readCount...].map { $0 + "\n" }.joined()
    }
  }
}

/// Runs a test with a temporary directory. All programs that the test has started are ended afterwards. If it throws,
/// their last lines are printed.
package func withPrograms(_ body: (TemporaryDirectory) async throws -> Void) async throws {
  let (directory, started) = (try TemporaryDirectory(), StartedPrograms())
  var failure: (any Error)?
  do {
    try await StartedPrograms.$ofTest.withValue(started) { try await body(directory) }
  } catch {
    failure = error
    for (process, errors) in started.all.withLock({ $0 }) {
      print("program \(process.pid), which \(process.exit?.description ?? "runs"), wrote last:\n\(errors.tail)")
    }
  }
  for (process, _) in started.all.withLock({ $0 }) { try await process.wait(killingAfter: .zero) }
  if let failure { throw failure }
}

private final class StartedPrograms: Sendable {
  @TaskLocal static var ofTest: StartedPrograms?

  let all = Mutex<[(process: Subprocess, errors: LineReader)]>([])
}
