package import Histogram

/// The raw figures of one event loop.
package struct LoadTally: Sendable {
  private var histograms = [Histogram<UInt64>?](repeating: nil, count: LoadLatency.allCases.count)
  package var operations = 0
  package var deliveries = 0
  package var deliveredBytes = 0
  package var errors = LoadErrors()
  var waits = WaitTally()
  private var second = LoadSecond()

  package init() {}

  /// Nil if nothing was recorded.
  package subscript(latency: LoadLatency) -> Histogram<UInt64>? { histograms[latency.rawValue] }

  /// - Parameter isMain: whether this is the main latency of the workload.
  package mutating func record(_ latency: LoadLatency, nanoseconds: UInt64, isMain: Bool) {
    if histograms[latency.rawValue] == nil { histograms[latency.rawValue] = Self.histogram() }
    histograms[latency.rawValue]?.record(nanoseconds)
    if isMain { second.latency.record(nanoseconds) }
  }

  /// The figures since the last call.
  mutating func takeSecond() -> LoadSecond {
    var taken = second
    taken.operations = operations - second.operations
    taken.errors = errors.count - second.errors
    taken.longestPending = waits.longestPending(at: DrillRunner.now)
    second.latency.reset()
    // The baseline for the next second.
    second.operations = operations
    second.errors = errors.count
    return taken
  }

  package mutating func add(_ other: LoadTally) {
    for (place, histogram) in other.histograms.enumerated() {
      guard let histogram else { continue }
      if histograms[place] == nil { histograms[place] = histogram } else { histograms[place]?.add(histogram) }
    }
    operations += other.operations
    deliveries += other.deliveries
    deliveredBytes += other.deliveredBytes
    errors.add(other.errors)
    waits.add(other.waits)
  }

  /// Nanoseconds, with three significant digits by default, up to two days.
  static func histogram(_ digits: SignificantDigits = .three) -> Histogram<UInt64> {
    Histogram(
      lowestDiscernibleValue: 1000, highestTrackableValue: 172_800_000_000_000, numberOfSignificantValueDigits: digits)
  }
}

/// The figures of one second.
struct LoadSecond: Sendable {
  var operations = 0
  var errors = 0
  var longestPending: UInt64 = 0
  var latency = LoadTally.histogram(.two)

  mutating func add(_ other: LoadSecond) {
    operations += other.operations
    errors += other.errors
    longestPending = max(longestPending, other.longestPending)
    latency.add(other.latency)
  }
}

extension LoadReport.Second {
  init(_ second: LoadSecond) {
    let latency = LoadReport.Latency(nanoseconds: second.latency)
    self.init(
      operations: second.operations, errors: second.errors, p50Micros: latency.p50Micros,
      p99Micros: latency.p99Micros, maxMicros: latency.maxMicros)
  }
}

extension LoadTally {
  /// The histograms in which something was recorded.
  var histogramsByName: [String: Histogram<UInt64>] {
    LoadLatency.allCases.reduce(into: [:]) { $0[$1.name] = self[$1] }
  }

  var summaries: [String: LoadReport.Latency] { histogramsByName.mapValues(LoadReport.Latency.init) }
}

extension LoadReport.Percentile {
  /// The points are denser at high percentiles, where details matter.
  static func curve(of histogram: Histogram<UInt64>) -> [Self] {
    let percentiles = [
      0, 10, 20, 30, 40, 50, 60, 70, 80, 90, 95, 97.5, 99, 99.5, 99.75, 99.9, 99.95, 99.99, 99.999, 100,
    ]
    return percentiles.map {
      Self(percentile: $0, micros: rounded(Double(histogram.valueAtPercentile($0)) / 1000))
    }
  }
}
