internal import Foundation

/// Waits for another process's lock in short, equal steps, until a deadline.
///
/// SQLite's own steps grow to 100 ms, which disadvantages a process that writes rarely. The deadline uses the clock,
/// because a step takes longer on a busy machine.
final class BusyWait {
  private static let stepMicros: UInt32 = 300

  private let patience: Duration
  private var start = ContinuousClock.now

  init(_ patience: Duration) { self.patience = patience }

  /// - Parameter tries: the number of failed attempts.
  /// - Returns: whether to try again.
  func nap(after tries: Int) -> Bool {
    guard hasTime(after: tries, at: .now) else { return false }
    usleep(Self.stepMicros)
    return true
  }

  func hasTime(after tries: Int, at now: ContinuousClock.Instant) -> Bool {
    if tries == 0 { start = now }
    return now - start < patience
  }

  /// Pauses after a slow transaction, for at most a tenth of its time. Otherwise a busy writer takes the lock back at once,
  /// and the waiters starve. A queue would be fairer, but a frozen process in it would block the others.
  static func yield(afterHolding duration: Duration) {
    if duration >= .milliseconds(10) { usleep(3 * stepMicros) }
  }
}
