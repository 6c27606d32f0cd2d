import Gateway
import Membership

/// The p99 of operations in each minute of the last quarter of an hour.
struct LatencyHistory {
  private static let minutes = 15

  /// The counts since the process's start, at the beginning of each minute and now. Oldest first.
  private var samples: [DurationCounts] = []
  private var minuteStartedAt: MonotonicTime?

  mutating func record(_ counts: DurationCounts, at now: MonotonicTime) {
    var start = minuteStartedAt ?? now
    samples = (samples.isEmpty ? [counts] : samples.dropLast()) + [counts]
    while now - start >= .seconds(60) {
      start = start + .seconds(60)
      samples = samples.suffix(Self.minutes) + [counts]
    }
    minuteStartedAt = start
  }

  /// In whole milliseconds, with the running minute last; 0 for one without operations.
  var p99Millis: [Int] {
    zip(samples, samples.dropFirst()).map { Int($1.since($0).quantileMillis(0.99)?.rounded(.up) ?? 0) }
  }
}
