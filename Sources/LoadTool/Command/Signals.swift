import ArgumentParser
import Glibc
import UnixSignals

/// Runs `body`, and cancels it at SIGINT, SIGTERM, SIGHUP or SIGQUIT. It may then clean up, and the exit code is that of a
/// shell for the signal.
func cancellingOnSignal(_ body: @escaping @Sendable () async throws -> Void) async throws {
  // Ctrl-C also ends the reader of a pipe.
  signal(SIGPIPE, SIG_IGN)
  let signals = await UnixSignalsSequence(trapping: .sigint, .sigterm, .sighup, .sigquit)
  try await withThrowingTaskGroup { group in
    group.addTask { try await body() }
    group.addTask {
      for await signal in signals {
        StatusLine.drill.say("interrupted; cleaning up")
        throw ExitCode(128 + signal.rawValue)
      }
    }
    try await group.next()
    group.cancelAll()
  }
}
