/// The waits and rates of a load or a drill. See `WaitTally`.
package struct WaitReport: Codable, Sendable {
  package struct Second: Codable, Sendable, Equatable {
    var target = 0
    var offered = 0
    var achieved = 0
    /// Of the steps that were due in this second.
    var p50Millis = 0.0
    var p99Millis = 0.0
    var maxMillis = 0.0
  }

  package enum Bottleneck: String, Codable, Sendable { case server, generator }

  /// What the rates count.
  package let unit: String
  /// Nil for a closed loop.
  package var targetPerSecond: Double?
  package var offeredPerSecond: Double
  package var achievedPerSecond: Double
  /// Why more than 1 % of the load was not offered; nil if it was.
  package var bottleneck: Bottleneck?
  package var generatorLagMillis: Double
  package var unfinished: Int
  /// The highest figures of any kind of step. Percentiles over all steps would hide a slow kind among the frequent ones.
  package private(set) var worstMillis = Ranked()
  /// By the names of `LoadStep`, as are the histograms.
  package private(set) var stepMillis: [String: Ranked] = [:]
  package var timeline: [Second]
  private(set) var histograms: [String: MergeableHistogram] = [:]

  init(_ tally: WaitTally, of unit: String, seconds: Double, isGeneratorBusy: Bool = false) {
    timeline = tally.seconds.map {
      let ranked = $0.waits.ranked
      return Second(
        target: $0.target, offered: $0.offered, achieved: $0.achieved, p50Millis: ranked.p50, p99Millis: ranked.p99,
        maxMillis: ranked.max)
    }
    let (target, offered) = tally.seconds.reduce((0, 0)) { ($0.0 + $1.target, $0.1 + $1.offered) }
    let rate = { (count: Int) in Self.rounded(rate: ratio(count, seconds)) }
    (self.unit, unfinished, generatorLagMillis) = (unit, tally.unfinished, Load.rounded(Double(tally.maxLag) / 1e6))
    targetPerSecond = target > 0 ? rate(target) : nil
    (offeredPerSecond, achievedPerSecond) = (rate(offered), rate(tally.achieved))
    add(Dictionary(uniqueKeysWithValues: tally.steps.map { ($0.rawValue, $1) }))

    let hasStalled = hasLag && generatorLagMillis / 1000 > seconds / 100 && !histograms.isEmpty
    guard hasStalled || (target - offered) * 100 > target else { return }
    // The burst after a stall of the generator also queues at the server.
    let isLagsFault =
      2 * tally.lateByGenerator >= target - offered || hasLag && 2 * generatorLagMillis >= worstMillis.max
    bottleneck = isGeneratorBusy || isLagsFault ? .generator : .server
  }

  mutating func add(_ more: [String: MergeableHistogram]) {
    histograms.merge(more, uniquingKeysWith: +)
    stepMillis = histograms.mapValues(\.ranked)
    worstMillis = stepMillis.values.reduce(Ranked()) {
      Ranked(p50: max($0.p50, $1.p50), p99: max($0.p99, $1.p99), max: max($0.max, $1.max))
    }
  }

  static func rounded(rate: Double) -> Double { rate < 10 ? (rate * 100).rounded() / 100 : Load.rounded(rate) }

  private var hasLag: Bool { generatorLagMillis * 1e6 > Double(DrillVerdict.slow) }

  // MARK: For people

  /// A clause for a run that has not offered its load.
  var shortfall: String? {
    bottleneck.map {
      let generator = hasLag ? "stalled for \(duration(generatorLagMillis))" : "was saturated"
      return "with less than the target load, because the \($0) \($0 == .server ? "was too slow" : generator)"
    }
  }

  var sentence: String {
    let lag = hasLag && bottleneck != .generator ? " The generator stalled for \(duration(generatorLagMillis))." : ""
    guard let longest = steps.max(by: { $0.millis.max < $1.millis.max }) else { return "No step was measured." + lag }
    let never = unfinished > 0 ? "; \(unfinished) steps were unfinished" : ""
    let onTime = bottleneck == nil ? "" : " on time"
    return "Offered \(offered) \(unit) a second\(onTime), achieved \(achievedPerSecond); the longest wait was "
      + "\(duration(worstMillis.max)) (\(longest.title)), and the \(p99Title) \(duration(worstMillis.p99))\(never)."
      + lag
  }

  var mainFigures: [(title: String, value: String)] {
    guard !histograms.isEmpty else { return [] }
    return [
      ("offered \(unit)/s", offered), ("achieved \(unit)/s", "\(achievedPerSecond)"),
      (p99Title, duration(worstMillis.p99)), ("longest wait", duration(worstMillis.max)),
    ]
  }

  package var steps: [(title: String, count: UInt64?, millis: Ranked)] {
    LoadStep.allCases.compactMap { step in
      let title = step == .desk ? "final to desk" : step.rawValue
      return stepMillis[step.rawValue].map { (title, histograms[step.rawValue]?.count, $0) }
    }
  }

  private var p99Title: String { stepMillis.count > 1 ? "worst step's p99" : "p99" }
  private var offered: String { "\(offeredPerSecond)" + (targetPerSecond.map { " of \($0)" } ?? "") }

  private func duration(_ millis: Double) -> String {
    millis < 1000 ? "\(millis) ms" : "\((millis / 10).rounded() / 100) s"
  }

  /// - Parameter seconds: the measured time.
  func plots(seconds: Double, marks: [LinePlot.Mark]) -> [LinePlot] {
    guard !histograms.isEmpty else { return [] }
    func line(_ name: String, first: Int = .max, _ value: (Second) -> Double) -> LinePlot.Line {
      LinePlot.Line(name: name, points: timeline.prefix(first).enumerated().map { (Double($0) + 0.5, value($1)) })
    }
    let rate = { (name: String, count: KeyPath<Second, Int>) in
      line(name, first: max(1, Int(seconds))) { Double($0[keyPath: count]) }
    }
    return [
      LinePlot(
        title: "Offered and achieved rate", xTitle: "second", yTitle: "\(unit) per second",
        lines: [rate("offered", \.offered), rate("achieved", \.achieved)]
          + (bottleneck != nil && targetPerSecond != nil ? [rate("target", \.target)] : []), marks: marks),
      LinePlot(
        title: "Waits", xTitle: "second in which steps were due", yTitle: "ms", yScale: .logarithmic,
        lines: [line("p50") { $0.p50Millis }, line("p99") { $0.p99Millis }, line("max") { $0.maxMillis }], marks: marks),
    ]
  }

  var percentilePlot: LinePlot? {
    guard let step = stepMillis.max(by: { $0.value.p99 < $1.value.p99 })?.key, let worst = histograms[step] else {
      return nil
    }
    // The x axis shows the slowest 1 in 10, 1 in 100, …
    let points = LoadReport.Percentile.curve(of: worst.hdrHistogram).filter { $0.percentile < 100 }
      .map { (100 / (100 - $0.percentile), $0.micros / 1000) }
    return LinePlot(
      title: "Waits by percentile", xTitle: "percentile", yTitle: "ms", xScale: .logarithmic, yScale: .logarithmic,
      xLabel: { LinePlot.percentile(oneIn: $0) }, lines: [LinePlot.Line(name: step, points: points)])
  }
}
