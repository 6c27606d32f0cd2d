extension LoadReport {
  /// One report of drivers that ran at the same time.
  ///
  /// Rates are taken over the time from the first start to the last end. Scenario, target and machine are the first
  /// driver's, and `driver` is the busiest one.
  package init(merging reports: [LoadReport]) throws(LoadFailure) {
    let reports = reports.sorted { $0.startedAt < $1.startedAt }
    guard let first = reports.first else { throw .merge("there are none") }
    guard reports.allSatisfy({ $0.search == nil }) else { throw .merge("one is a result of --find-rate") }
    self = first
    for (previous, report) in zip(reports, reports.dropFirst()) {
      guard report.scenario.hasKind(of: scenario) else {
        throw .merge("their kinds of load differ")
      }
      guard report.startedAt != previous.startedAt || report.scenario != previous.scenario else {
        throw .merge("one is given twice")
      }
      guard report.startedAt - startedAt < min(seconds, 86_400) else {
        throw .merge("a driver began after the others had ended, or its clock is wrong")
      }
      add(report)
    }
    func rate(_ value: (LoadReport) -> Double?) -> Double {
      rounded(ratio(reports.reduce(0) { $0 + (value($1) ?? 0) * $1.seconds }, seconds))
    }
    let (shown, events) = (rate(\.orders?.shownPerSecond), rate(\.orders?.eventsPerSecond))
    orders?.shownPerSecond = shown
    orders?.eventsPerSecond = events
    (operationsPerSecond, deliveriesPerSecond) = (rate(\.operationsPerSecond), rate(\.deliveriesPerSecond))
    let target = waits?.targetPerSecond == nil ? nil : rate(\.waits?.targetPerSecond)
    let (offered, achieved) = (rate(\.waits?.offeredPerSecond), rate(\.waits?.achievedPerSecond))
    waits?.targetPerSecond = target
    waits?.offeredPerSecond = offered
    waits?.achievedPerSecond = achieved
    bytesPerDelivery = rounded(
      ratio(reports.reduce(0) { $0 + $1.bytesPerDelivery * Double($1.deliveries) }, Double(deliveries)))
    latencies = histograms.mapValues { Latency(nanoseconds: $0.hdrHistogram) }
    percentiles = histograms[scenario.parameters.mainLatency.name].map { Percentile.curve(of: $0.hdrHistogram) } ?? []
    (setup, server) = (nil, nil)
  }

  private mutating func add(_ other: LoadReport) {
    let delay = other.startedAt - startedAt
    seconds = max(seconds, rounded(delay + other.seconds))
    operations += other.operations
    deliveries += other.deliveries
    histograms.merge(other.histograms, uniquingKeysWith: +)
    errors.add(other.errors)
    judgements += other.judgements
    if other.driver.busyFraction > driver.busyFraction { driver = other.driver }
    timeline.merge(
      other.timeline, from: Int(delay.rounded()), adding: [\.operations, \.errors],
      slowest: [\.p50Micros, \.p99Micros, \.maxMicros]
    ) { _ in Second(LoadSecond()) }
    if other.isInterrupted == true { isInterrupted = true }
    if let more = other.waits { waits?.add(more, delaySeconds: Int(delay.rounded())) } else { waits = nil }
    if let more = other.orders { orders?.add(more, delaySeconds: Int(delay.rounded())) }
  }
}

extension WaitReport {
  fileprivate mutating func add(_ other: WaitReport, delaySeconds: Int) {
    add(other.histograms)
    unfinished += other.unfinished
    generatorLagMillis = max(generatorLagMillis, other.generatorLagMillis)
    bottleneck = bottleneck ?? other.bottleneck
    timeline.merge(
      other.timeline, from: delaySeconds, adding: [\.target, \.offered, \.achieved],
      slowest: [\.p50Millis, \.p99Millis, \.maxMillis]
    ) { _ in Second() }
  }
}

extension Workload {
  fileprivate func hasKind(of other: Workload) -> Bool {
    if case (.rooms(let own), .rooms(let other)) = (self, other) { return own.kind == other.kind }
    return type(of: parameters) == type(of: other.parameters)
  }
}

extension OrderVerdict {
  fileprivate mutating func add(_ other: OrderVerdict, delaySeconds: Int) {
    let counts: [WritableKeyPath<Self, Int>] = [
      \.restaurants, \.started, \.final, \.placed, \.shown, \.served, \.shed, \.bills, \.events, \.webhooks,
      \.pushes,
      \.progressMessages, \.repeatedEvents, \.gaps,
    ]
    for count in counts { self[keyPath: count] += other[keyPath: count] }
    violations.merge(other.violations, uniquingKeysWith: +)
    retries.merge(other.retries, uniquingKeysWith: +)
    notTested.removeAll { !other.notTested.contains($0) }
    samples += other.samples
    objections += other.objections

    histograms.merge(other.histograms, uniquingKeysWith: +)
    finalToDeskMillis = histograms["finalToDesk"]?.ranked ?? Ranked()
    finalToWebhookMillis = histograms["finalToWebhook"]?.ranked ?? Ranked()
    for step in LoadStep.allCases { stepMillis[step.rawValue] = histograms[step.rawValue]?.ranked }

    timeline.merge(
      other.timeline, from: delaySeconds, adding: [\.final, \.shown, \.shed], slowest: [\.p50Millis, \.maxMillis]
    ) {
      Moment(second: Double($0))
    }
  }
}

extension Array {
  /// Merges a timeline that begins `first` seconds later.
  fileprivate mutating func merge(
    _ other: Self, from first: Int, adding counts: [WritableKeyPath<Element, Int>],
    slowest latencies: [WritableKeyPath<Element, Double>], blank: (_ second: Int) -> Element
  ) {
    for (index, second) in zip(first..., other) {
      while count <= index { append(blank(count)) }
      for path in counts { self[index][keyPath: path] += second[keyPath: path] }
      for path in latencies {
        self[index][keyPath: path] = Swift.max(self[index][keyPath: path], second[keyPath: path])
      }
    }
  }
}
