internal import Foundation

/// Waits for another process's lock in short, equal steps, until a deadline.
///
/// SQLite's own steps grow to 100 ms, which disadvantages a process that writes rarely. The deadline uses the clock,
/// because a step takes longer on a busy machine.
final class BusyWait {
  private let patience: Duration
  private var start = ContinuousClock.now

  init(_ patience: Duration) { self.patience = patience }

  /// - Parameter tries: the number of failed attempts.
  /// - Returns: whether to try again.
  func nap(after tries: Int) -> Bool {
    guard hasTime(after: tries, at: .now) else { return false }
    usleep(300)
    return true
  }

  func hasTime(after tries: Int, at now: ContinuousClock.Instant) -> Bool {
    if tries == 0 { start = now }
    return now - start < patience
  }
}
