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
    orders?.add(to: &page, marks: spikeMarks)
    page.heading("Figures")
    page.table([], rows)
    page.heading("Latency")
    page.table(
      ["in ms", "count", "p50", "p99", "p99.9", "max", "mean"],
      latencies.sorted { $0.key < $1.key }.map { name, latency in
        [name, "\(latency.count)"]
          + [latency.p50Micros, latency.p99Micros, latency.p999Micros, latency.maxMicros, latency.meanMicros].map(
            millis)
      })
    plot(&page)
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
    rows += [
      ["operations", "\(operations) in \(seconds) s, \(operationsPerSecond) per second"],
      ["deliveries", "\(deliveries), \(deliveriesPerSecond) per second, of \(bytesPerDelivery) bytes"],
    ]
    if let server {
      rows += [
        ["operations per CPU-second of the server", "\(server.operationsPerCPUSecond)"],
        ["deliveries per CPU-second of the server", "\(server.deliveriesPerCPUSecond)"],
        ["memory of the server", "\(server.residentBeforeKB / 1024) → \(server.residentAfterKB / 1024) MB"],
      ]
    }
    rows.append([
      "the driver", "busy \(driver.busyFraction) of its time, \(driver.cpuMillisPerOperation) ms per operation",
    ])
    return rows
  }

  private func plot(_ page: inout HTMLPage) {
    func line(_ name: String, _ value: (Second) -> Double) -> LinePlot.Line {
      LinePlot.Line(name: name, points: timeline.enumerated().map { (Double($0.offset + 1), value($0.element)) })
    }
    let about = scenario.parameters.mainLatency.name
    // Whole orders have their own plots over time.
    if timeline.count > 1, orders == nil {
      page.heading("Over time")
      page.plot(
        LinePlot(
          title: "Operations each second", xTitle: "second", yTitle: "operations",
          lines: [line("operations") { Double($0.operations) }]))
      if timeline.contains(where: { $0.errors > 0 }) {
        let errors = line("errors") { Double($0.errors) }
        page.plot(LinePlot(title: "Errors each second", xTitle: "second", yTitle: "errors", lines: [errors]))
      }
      page.plot(
        LinePlot(
          title: "Latency over time", xTitle: "second", yTitle: "\(about), ms", yScale: .logarithmic,
          lines: [
            line("p50") { $0.p50Micros / 1000 }, line("p99") { $0.p99Micros / 1000 },
            line("max") { $0.maxMicros / 1000 },
          ]))
    }
    if !percentiles.isEmpty {
      page.heading("Over percentiles")
      // The x axis shows the slowest 1 in 10, 1 in 100, …
      let points = percentiles.filter { $0.percentile < 100 }.map { (100 / (100 - $0.percentile), $0.micros / 1000) }
      page.plot(
        LinePlot(
          title: "Latency over percentiles", xTitle: "percentile", yTitle: "\(about), ms", xScale: .logarithmic,
          yScale: .logarithmic, xLabel: { LinePlot.percentile(oneIn: $0) },
          lines: [LinePlot.Line(name: about, points: points)]))
    }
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
  package var found: String { value.map { "\($0)" } ?? "the report has no such figure" }
}
