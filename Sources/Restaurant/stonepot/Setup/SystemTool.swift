import Foundation
import Server

/// Another program of this machine: `systemctl` or `caddy`.
struct SystemTool {
  struct Outcome {
    let isSuccess: Bool
    /// The last lines of its output and errors.
    let output: [String]
  }

  let path: String

  private static let keptBytes: UInt64 = 4 << 20

  /// Nil if it is not on the PATH.
  init?(_ name: String) {
    let folders = (ProcessInfo.processInfo.environment["PATH"] ?? "/usr/local/bin:/usr/bin:/bin").split(separator: ":")
    let paths: [String] = folders.map { "\($0)/\(name)" }
    guard let path = paths.first(where: { access($0, X_OK) == 0 }) else { return nil }
    self.path = path
  }

  /// Blocks until the program has ended.
  ///
  /// Foundation's `Process` and a pipe would both also wait for the services that the program leaves running.
  func run(_ arguments: [String], adding variables: [String: String] = [:]) throws -> Outcome {
    guard let file = tmpfile() else { throw failure(errno) }
    defer { fclose(file) }
    var files = posix_spawn_file_actions_t()
    posix_spawn_file_actions_init(&files)
    defer { posix_spawn_file_actions_destroy(&files) }
    posix_spawn_file_actions_addopen(&files, STDIN_FILENO, "/dev/null", O_RDONLY, 0)
    for stream in [STDOUT_FILENO, STDERR_FILENO] { posix_spawn_file_actions_adddup2(&files, fileno(file), stream) }
    // The threads of tasks block signals, which the program would inherit.
    var attributes = posix_spawnattr_t()
    posix_spawnattr_init(&attributes)
    defer { posix_spawnattr_destroy(&attributes) }
    var none = sigset_t()
    sigemptyset(&none)
    posix_spawnattr_setsigmask(&attributes, &none)
    posix_spawnattr_setflags(&attributes, Int16(POSIX_SPAWN_SETSIGMASK))

    let words = ([path] + arguments).map { strdup($0) }
    let environment = ProcessInfo.processInfo.environment.merging(variables) { $1 }.map { strdup("\($0)=\($1)") }
    defer { for copy in words + environment { free(copy) } }
    var (pid, status): (pid_t, Int32) = (0, 0)
    let code = posix_spawn(&pid, path, &files, &attributes, words + [nil], environment + [nil])
    guard code == 0 else { throw failure(code) }
    while waitpid(pid, &status, 0) < 0 {
      guard errno == EINTR else { throw failure(errno) }
    }

    let output = FileHandle(fileDescriptor: fileno(file))
    try output.seek(toOffset: max(try output.seekToEnd(), Self.keptBytes) - Self.keptBytes)
    let text = String(decoding: try output.read(upToCount: Int(Self.keptBytes)) ?? Data(), as: UTF8.self)
    return Outcome(isSuccess: status == 0, output: text.split(separator: "\n").map(String.init))
  }

  private func failure(_ code: Int32) -> StartFailure {
    StartFailure(message: "\(path) cannot be run: \(String(cString: strerror(code)))")
  }
}
