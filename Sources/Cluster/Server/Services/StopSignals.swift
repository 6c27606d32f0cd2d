import Link
import ServiceLifecycle
import UnixSignals

/// Handles SIGTERM and SIGINT from the start of the process on. It may be stopped before it serves, and process 1 of a
/// container ignores signals that it does not handle.
///
/// - Returns: a latch that opens at the first signal.
func stopSignal() async -> Latch<Void> {
  let signals = await UnixSignalsSequence(trapping: .sigterm, .sigint)
  let latch = Latch<Void>()
  // Never cancelled; it ends with the process.
  Task {
    for await _ in signals { latch.open() }
  }
  return latch
}

/// Returns at the first signal, which stops the service group.
struct StopService: Service {
  let signal: Latch<Void>

  func run() async throws {
    await cancelWhenGracefulShutdown { _ = await signal.wait() }
  }
}
