extension LoadReport {
  /// The report as a self-contained HTML page.
  ///
  /// - Parameters:
  ///   - title: the name of the scenario.
  ///   - about: its description, one sentence.
  ///   - date: when the run began, as text for people to read.
  package func page(title: String, about: String, date: String, comparison: LoadComparison? = nil) -> String {
    makePage(title: title, comparison: comparison) { add(to: &$0, about: about, date: date) }
  }

  private func add(to page: inout HTMLPage, about: String, date: String) {
    if !about.isEmpty { page.paragraph(about) }
    page.paragraph("\(date); \(machine.cores) × \(machine.cpu), \(machine.memoryMB) MB, Linux \(machine.kernel)")
    if driver.isBottleneck {
      page.paragraph(
        "The driver was busy \(driver.busyFraction) of its time: it may have been what was slow.", isWarning: true)
    }
    if !errors.isEmpty {
      page.paragraph("\(errors.count) errors: these figures are not valid.", isWarning: true)
      page.list(errors.samples)
    }
    if !judgements.isEmpty {
      page.heading("Thresholds")
      page.table(thresholdChecks)
    }
    search?.add(to: &page)
    addWaits(to: &page)
    orders?.add(to: &page)
    page.heading("Cost")
    page.table([], rows)
  }

  private func addWaits(to page: inout HTMLPage) {
    page.heading("Waits")
    // The waits have the main latency, and all of a whole order's.
    let others = latencies.filter { waits == nil || orders == nil && $0.key != scenario.parameters.mainLatency.name }
    let rows = others.sorted { $0.key < $1.key }.map { name, latency in
      let millis = [latency.p50Micros, latency.p99Micros, latency.maxMicros].map { ($0 / 10).rounded() / 100 }
      return (name, UInt64?(latency.count), Ranked(p50: millis[0], p99: millis[1], max: millis[2]))
    }
    page.table(percentiles: (waits?.steps ?? []) + rows + (orders?.webhookRow ?? []))
    for plot in waits?.plots(seconds: seconds, marks: spikeMarks) ?? [] { page.plot(plot) }
    if let orders, orders.shed > 0 { page.plot(orders.plot(marks: spikeMarks)) }
    if timeline.contains(where: { $0.errors > 0 }) {
      let errors = LinePlot.Line(
        name: "errors", points: timeline.enumerated().map { (Double($0) + 0.5, Double($1.errors)) })
      page.plot(LinePlot(title: "Errors each second", xTitle: "second", yTitle: "errors", lines: [errors]))
    }
    if let plot = waits?.percentilePlot { page.plot(plot) }
  }

  private var spikeMarks: [LinePlot.Mark] {
    guard case .orders(let orders) = scenario, orders.shape == .spike else { return [] }
    let third = orders.measuredSeconds / 3
    return [
      LinePlot.Mark(x: third, text: "the rate rises \(orders.peakFactor) times"),
      LinePlot.Mark(x: 2 * third, text: "it falls again", isEnd: true),
    ]
  }

  private var rows: [[String]] {
    var rows: [[String]] = []
    if let setup {
      rows.append([
        "connections", "\(setup.connections) in \(setup.seconds) s, \(setup.connectionsPerSecond) per second",
      ])
    }
    if deliveries > 0 { rows.append(["deliveries", "\(deliveries), of \(bytesPerDelivery) bytes"]) }
    if let server {
      rows += [
        ["\(scenario.unit) per CPU-second of the server", "\(server.operationsPerCPUSecond)"],
        ["deliveries per CPU-second of the server", "\(server.deliveriesPerCPUSecond)"],
        ["memory of the server", "\(server.residentBeforeKB / 1024) → \(server.residentAfterKB / 1024) MB"],
      ]
    }
    rows.append([
      "the driver", "busy \(driver.busyFraction) of its time, \(driver.cpuMillisPerOperation) ms per operation",
    ])
    return rows
  }
}

/// Microseconds as milliseconds, rounded to a hundredth.
package func millis(_ micros: Double) -> String { "\((micros / 10).rounded() / 100)" }

extension LinePlot {
  /// For example 99 for 1 in 100.
  static func percentile(oneIn count: Double) -> String {
    let percentile = 100 - 100 / count
    return percentile == percentile.rounded() ? "\(Int(percentile))" : "\((percentile * 10_000).rounded() / 10_000)"
  }
}

extension LoadThreshold {
  package var words: String {
    [atLeast.map { "at least \($0)" }, atMost.map { "at most \($0)" }].compactMap(\.self).joined(separator: ", ")
  }
}

extension LoadReport.Judgement {
  package var found: String { value.map { "\($0)" } ?? "no samples" }
}
