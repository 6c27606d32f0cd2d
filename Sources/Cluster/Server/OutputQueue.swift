import CCrashHandler
import Foundation
import Logging
import Metrics
import RoomCore

/// The bounded queue behind a server's standard output and standard error; see `CCrashHandler/output.c`.
package enum OutputQueue {
  /// From now on no write waits for its reader. The queue is flushed at an exit and at a crash.
  static func start(logger: Logger) {
    stonepot_install_crash_handler()
    let code = stonepot_queue_output(logger.label)
    if code != 0 { logger.warning("the log cannot be queued: \(String(cString: strerror(code)))") }
  }

  /// Like `isatty`, which only sees the queue.
  package static func isTerminal(_ descriptor: Int32) -> Bool { isatty(stonepot_output_target(descriptor)) == 1 }

  /// Updates the metrics every second until the process ends.
  static func startMetrics() {
    let dropped = Counter(label: "stonepot_log_lines_dropped_total")
    let queued = Meter(label: "stonepot_log_queue_bytes")
    Task {
      var counted = 0
      await ContinuousClock().repeatEvery(.seconds(1)) {
        let total = stonepot_dropped_output_lines()
        dropped.increment(by: total - counted)
        counted = total
        queued.set(stonepot_queued_output_bytes())
      }
    }
  }
}
