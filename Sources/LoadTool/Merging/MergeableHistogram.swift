import Histogram

/// Latencies in a report. Unlike percentiles, those of several drivers can be added.
///
/// Its JSON is a string of `MICROSECONDS:COUNT` pairs, with buckets that are at most 1.6 % wide.
struct MergeableHistogram: Sendable {
  /// By microseconds.
  private var counts: [UInt64: UInt64] = [:]
  /// Exact, unless the histogram was decoded.
  private var maxMicros: UInt64 = 0

  init(nanoseconds: [UInt64] = []) {
    for value in nanoseconds { record(nanoseconds: value) }
  }

  init(_ histogram: Histogram<UInt64>) {
    for bucket in histogram.recordedValues() { record(nanoseconds: bucket.value, count: bucket.count) }
  }

  var count: UInt64 { counts.values.reduce(0, +) }

  /// Keeps the seven highest bits.
  mutating func record(nanoseconds: UInt64, count: UInt64 = 1) {
    let micros = nanoseconds / 1000
    let width: UInt64 = 1 << max(0, micros.bitWidth - micros.leadingZeroBitCount - 7)
    counts[micros / width * width + width / 2, default: 0] += count
    maxMicros = max(maxMicros, micros)
  }

  static func + (left: Self, right: Self) -> Self {
    var sum = left
    sum.counts.merge(right.counts, uniquingKeysWith: +)
    sum.maxMicros = max(left.maxMicros, right.maxMicros)
    return sum
  }

  /// In nanoseconds.
  var hdrHistogram: Histogram<UInt64> {
    counts.reduce(into: LoadTally.histogram()) { $0.record($1.key * 1000, count: $1.value) }
  }

  var ranked: Ranked {
    let (buckets, count) = (counts.sorted(by: <), count)
    func millis(atPercent percent: UInt64) -> Double {
      var sum: UInt64 = 0
      let bucket = buckets.first {
        sum += $0.value
        return sum * 100 >= count * percent
      }
      return rounded(Double(min(bucket?.key ?? 0, maxMicros)) / 1000)
    }
    // A max of 0 means that there are no samples.
    let longest = count == 0 ? 0 : max(0.1, rounded(Double(maxMicros) / 1000))
    return Ranked(p50: millis(atPercent: 50), p99: millis(atPercent: 99), max: longest)
  }
}

extension MergeableHistogram: Codable {
  init(from decoder: any Decoder) throws {
    let container = try decoder.singleValueContainer()
    for pair in try container.decode(String.self).split(separator: " ") {
      guard let match = pair.wholeMatch(of: /(\d{1,12}):(\d{1,12})/), let micros = UInt64(match.1),
        let count = UInt64(match.2)
      else {
        throw DecodingError.dataCorruptedError(in: container, debugDescription: "not MICROSECONDS:COUNT")
      }
      (counts[micros], maxMicros) = (count, max(maxMicros, micros))
    }
  }

  func encode(to encoder: any Encoder) throws {
    try counts.sorted(by: <).map { "\($0):\($1)" }.joined(separator: " ").encode(to: encoder)
  }
}
