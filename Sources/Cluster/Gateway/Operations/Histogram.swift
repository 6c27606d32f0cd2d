import CoreMetrics
import Synchronization

/// Counts durations in fixed buckets. Any thread may add to it without waiting.
final class HistogramCell: TimerHandler {
  private let buckets = (0...DurationCounts.boundsMillis.count).map { _ in CounterCell() }
  private let totalNanoseconds = CounterCell()

  func recordNanoseconds(_ duration: Int64) {
    buckets[DurationCounts.bucket(of: duration)].increment(by: 1)
    totalNanoseconds.increment(by: duration)
  }

  var counts: DurationCounts {
    DurationCounts(
      buckets: buckets.map { $0.value.load(ordering: .relaxed) },
      totalNanoseconds: totalNanoseconds.value.load(ordering: .relaxed))
  }
}

/// How many durations were in each bucket.
package struct DurationCounts: Sendable, Equatable {
  /// The greatest duration of each bucket. The last bucket has none.
  static let boundsMillis: [Int64] = [
    1, 2, 3, 5, 7, 10, 15, 20, 30, 50, 70, 100, 150, 200, 300, 500, 700, 1000, 2000, 5000, 10_000,
  ]

  private(set) var buckets: [Int64]
  private(set) var totalNanoseconds: Int64

  static func bucket(of nanoseconds: Int64) -> Int {
    boundsMillis.firstIndex { nanoseconds <= $0 * 1_000_000 } ?? boundsMillis.count
  }

  package var count: Int64 { buckets.reduce(0, +) }

  /// What was counted since an earlier moment.
  package func since(_ earlier: DurationCounts) -> DurationCounts {
    DurationCounts(
      buckets: zip(buckets, earlier.buckets).map { $0 - $1 },
      totalNanoseconds: totalNanoseconds - earlier.totalNanoseconds)
  }

  /// The duration that this part of all did not exceed, in milliseconds. Durations are taken to be spread evenly over
  /// their bucket, and those above the last bound to be at it.
  ///
  /// - Returns: nil if nothing was counted.
  package func quantileMillis(_ part: Double) -> Double? {
    let rank = Double(count) * part
    guard rank > 0 else { return nil }
    var below = 0.0
    for (index, bound) in Self.boundsMillis.enumerated() {
      let inside = Double(buckets[index])
      if inside > 0, below + inside >= rank {
        let lowest = index == 0 ? 0 : Double(Self.boundsMillis[index - 1])
        return lowest + (Double(bound) - lowest) * (rank - below) / inside
      }
      below += inside
    }
    return Self.boundsMillis.last.map { Double($0) }
  }

  /// - Parameter dimensions: rendered, as `{name="value"}`, or empty.
  func prometheusText(label: String, dimensions: String) -> String {
    let others = dimensions.isEmpty ? "" : "\(dimensions.dropFirst().dropLast()),"
    var text = ""
    var sum: Int64 = 0
    for (index, count) in buckets.enumerated() {
      sum += count
      let bound = index < Self.boundsMillis.count ? "\(Double(Self.boundsMillis[index]) / 1000)" : "+Inf"
      text += "\(label)_bucket{\(others)le=\"\(bound)\"} \(sum)\n"
    }
    return text + "\(label)_sum\(dimensions) \(Double(totalNanoseconds) / 1e9)\n\(label)_count\(dimensions) \(sum)\n"
  }
}
