import Histogram

/// Latencies in a report. Unlike percentiles, those of several drivers can be added.
///
/// Its JSON is a string of `MICROSECONDS:COUNT` pairs, with buckets that are at most 1.6 % wide.
struct MergeableHistogram: Sendable {
  /// By microseconds.
  private var counts: [UInt64: UInt64] = [:]

  init(nanoseconds: [UInt64]) {
    for value in nanoseconds { record(nanoseconds: value, count: 1) }
  }

  init(_ histogram: Histogram<UInt64>) {
    for bucket in histogram.recordedValues() { record(nanoseconds: bucket.value, count: bucket.count) }
  }

  /// Keeps the seven highest bits.
  private mutating func record(nanoseconds: UInt64, count: UInt64) {
    let micros = nanoseconds / 1000
    let width: UInt64 = 1 << max(0, micros.bitWidth - micros.leadingZeroBitCount - 7)
    counts[micros / width * width + width / 2, default: 0] += count
  }

  static func + (left: Self, right: Self) -> Self {
    var sum = left
    sum.counts.merge(right.counts, uniquingKeysWith: +)
    return sum
  }

  /// In nanoseconds.
  var hdrHistogram: Histogram<UInt64> {
    counts.reduce(into: LoadTally.histogram()) { $0.record($1.key * 1000, count: $1.value) }
  }

  var ranked: Ranked {
    let latency = LoadReport.Latency(nanoseconds: hdrHistogram)
    return Ranked(
      p50: rounded(latency.p50Micros / 1000), p99: rounded(latency.p99Micros / 1000),
      max: rounded(latency.maxMicros / 1000))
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
      counts[micros] = count
    }
  }

  func encode(to encoder: any Encoder) throws {
    try counts.sorted(by: <).map { "\($0):\($1)" }.joined(separator: " ").encode(to: encoder)
  }
}
