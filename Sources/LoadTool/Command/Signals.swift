import ArgumentParser
import Glibc
import Synchronization
import UnixSignals

/// The signal that has interrupted this process; 0 for none.
let receivedSignal = Atomic<Int32>(0)

/// Runs `body`, and cancels it at SIGINT, SIGTERM, SIGHUP or SIGQUIT. It may then clean up and write its reports, and the
/// exit code is that of a shell for the signal.
func cancellingOnSignal(_ status: StatusLine, _ body: @escaping @Sendable () async throws -> Void) async throws {
  // Ctrl-C also ends the reader of a pipe.
  signal(SIGPIPE, SIG_IGN)
  // `nohup` has asked to outlive the terminal.
  let ignoresHangUp = unsafeBitCast(signal(SIGHUP, SIG_IGN), to: Int.self) == unsafeBitCast(SIG_IGN, to: Int.self)
  let signals = await UnixSignalsSequence(trapping: [.sigint, .sigterm, .sigquit] + (ignoresHangUp ? [] : [.sighup]))
  try await withThrowingTaskGroup { group in
    group.addTask { try await body() }
    group.addTask {
      for await signal in signals {
        receivedSignal.store(signal.rawValue, ordering: .releasing)
        status.say("interrupted; cleaning up")
        throw ExitCode(128 + signal.rawValue)
      }
    }
    try await group.next()
    group.cancelAll()
  }
}
