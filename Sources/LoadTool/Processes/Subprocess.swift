package import Foundation
import Synchronization

/// A child process. It inherits no other descriptors than its standard ones: processes that it starts may outlive it,
/// and must not keep our clients' sockets open.
package final class Subprocess: Sendable {
  struct Failure: Error, CustomStringConvertible {
    let description: String
  }

  package enum Exit: Equatable, Sendable, CustomStringConvertible {
    case code(Int32)
    case signal(Int32)

    package var description: String {
      switch self {
      case .code(let code): "exited with code \(code)"
      case .signal(let signal): "was killed by signal \(signal)"
      }
    }
  }

  /// `POSIX_SPAWN_SETSID`, which Swift's Glibc module lacks.
  private static let newSession: Int32 = 0x80

  package let pid: pid_t
  private let isDetached: Bool
  private let reaped = Mutex<Exit?>(nil)

  /// - Parameters:
  ///   - command: the program, which is looked up in `PATH` if it has no slash, and its arguments.
  ///   - input: without it, the input is empty.
  ///   - isDetached: whether it runs without our terminal, so that Ctrl-C does not reach it.
  package init(
    _ command: [String], environment: [String: String] = ProcessInfo.processInfo.environment, input: Int32? = nil,
    output: Int32, errors: Int32 = STDERR_FILENO, isDetached: Bool
  ) throws {
    var actions = posix_spawn_file_actions_t()
    posix_spawn_file_actions_init(&actions)
    defer { posix_spawn_file_actions_destroy(&actions) }
    if let input {
      posix_spawn_file_actions_adddup2(&actions, input, STDIN_FILENO)
    } else {
      posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0)
    }
    posix_spawn_file_actions_adddup2(&actions, output, STDOUT_FILENO)
    posix_spawn_file_actions_adddup2(&actions, errors, STDERR_FILENO)
    addClosing(&actions, from: 3)

    // Signals may be blocked in our threads, or ignored. The child must receive them.
    var attributes = posix_spawnattr_t()
    posix_spawnattr_init(&attributes)
    defer { posix_spawnattr_destroy(&attributes) }
    var none = sigset_t()
    sigemptyset(&none)
    posix_spawnattr_setsigmask(&attributes, &none)
    var defaults = none
    for signal in [SIGPIPE, SIGINT] { sigaddset(&defaults, signal) }
    posix_spawnattr_setsigdefault(&attributes, &defaults)
    posix_spawnattr_setflags(
      &attributes, Int16(POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF | (isDetached ? Self.newSession : 0)))

    let (arguments, variables) = (command.map { strdup($0) }, environment.map { strdup("\($0)=\($1)") })
    defer { for text in arguments + variables { free(text) } }
    var pid: pid_t = 0
    let code = posix_spawnp(&pid, command[0], &actions, &attributes, arguments + [nil], variables + [nil])
    guard code == 0 else {
      throw Failure(description: "\(command[0]) cannot be run: \(String(cString: strerror(code)))")
    }
    self.pid = pid
    self.isDetached = isDetached
  }

  /// Starts a detached process that appends its output to a file.
  package convenience init(
    _ command: [String], environment: [String: String] = ProcessInfo.processInfo.environment, log path: String
  ) throws {
    let log = open(path, O_WRONLY | O_CREAT | O_APPEND, 0o600)
    guard log >= 0 else { throw Failure(description: "\(path) cannot be opened: \(String(cString: strerror(errno)))") }
    defer { close(log) }
    try self.init(command, environment: environment, output: log, errors: log, isDetached: true)
  }

  /// Nil while it runs.
  package var exit: Exit? {
    reaped.withLock { exit in
      var status: Int32 = 0
      if exit == nil, waitpid(pid, &status, WNOHANG) != 0 {
        exit = status & 0x7F == 0 ? .code((status >> 8) & 0xFF) : .signal(status & 0x7F)
      }
      return exit
    }
  }

  /// The children of a detached process get it, too.
  package func send(_ signal: Int32) {
    reaped.withLock { if $0 == nil { kill(isDetached ? -pid : pid, signal) } }
  }

  /// Waits for its end, also in a cancelled task.
  @discardableResult
  package func wait(killingAfter timeout: Duration? = nil) async throws -> Exit {
    try await Task {
      let start = ContinuousClock.now
      while true {
        if let exit { return exit }
        if let timeout, .now - start >= timeout { send(SIGKILL) }
        try await Task.sleep(for: .milliseconds(10))
      }
    }.value
  }

  /// Blocks the thread until its end.
  @discardableResult
  package func waitBlocking() -> Exit {
    var info = siginfo_t()
    while true {
      if let exit { return exit }
      waitid(P_PID, id_t(pid), &info, WEXITED | WNOWAIT)
    }
  }
}

/// Closes all descriptors from `first` on in the program to be started. It is a glibc extension that the headers
/// declare only with a feature macro, which Swift's Glibc module does not set.
@_silgen_name("posix_spawn_file_actions_addclosefrom_np") @discardableResult
private func addClosing(
  _ files: UnsafeMutablePointer<posix_spawn_file_actions_t>, from first: Int32
) -> Int32
