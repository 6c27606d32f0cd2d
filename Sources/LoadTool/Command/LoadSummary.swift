import Load

extension LoadReport {
  /// A few lines for people to read.
  var summary: String {
    var lines = headerLines
    lines += (waits?.steps ?? []).map { "wait: \($0.title)".padding(to: 21) + $0.millis.inMillis }
    if let setup {
      lines.append(
        "set up:   \(setup.connections) connections in \(setup.seconds) s, \(setup.connectionsPerSecond) per second"
          + (setup.connectionsPerCPUSecond.map { ", \($0) per CPU-second" } ?? ""))
    }
    if operations > 0 || deliveries > 0 {
      lines.append(
        "\(operationsPerSecond) operations/s, \(deliveriesPerSecond) deliveries/s of \(bytesPerDelivery) bytes, for "
          + "\(seconds) s")
    }
    for latency in LoadLatency.allCases where latencies[latency.name] != nil {
      lines.append("\(latency.name):".padding(to: 17) + self[latency].summary)
    }
    if let server {
      lines.append(
        "server:   \(server.operationsPerCPUSecond) operations and \(server.deliveriesPerCPUSecond) deliveries per "
          + "CPU-second, \(rounded(server.cpuSeconds)) s of CPU, "
          + "\(server.residentBeforeKB / 1024) → \(server.residentAfterKB / 1024) MB"
          + (server.bytesPerConnection == 0 ? "" : ", \(server.bytesPerConnection) bytes for each connection"))
      if let counts = server.perOperation, operations > 0 {
        lines.append(
          "          for each operation \(Int(counts.diskBytes)) bytes to disk, \(counts.writeCalls) write calls, "
            + "\(counts.sleeps) sleeps")
      }
    }
    lines.append(
      "driver:   \(driver.cpuMillisPerOperation) ms of CPU per operation, busy \(driver.busyFraction) of its time"
        + (driver.isBottleneck ? ": IT MAY HAVE LIMITED THE RESULT" : ""))
    if let orders {
      lines += orders.rows.map { "  " + $0.title.padding(to: 24) + $0.value } + orders.samples.map { "    \($0)" }
    }
    if let search { lines += search.rows.map { "search:   " + $0.joined(separator: ", ") } + [search.conclusion] }
    for judgement in judgements {
      lines.append(
        "\(judgement.isMet ? "met:     " : "MISSED:  ") \(judgement.threshold.figure) \(judgement.found), "
          + judgement.threshold.words)
    }
    if !errors.isEmpty {
      lines.append("ERRORS:   \(errors.count)")
      lines += errors.samples.map { "  \($0)" }
    }
    return lines.joined(separator: "\n")
  }
}

extension LoadReport.Latency {
  var summary: String {
    "p50 \(millis(p50Micros)) ms, p99 \(millis(p99Micros)) ms, p99.9 \(millis(p999Micros)) ms, max \(millis(maxMicros)) ms"
  }
}

extension LoadComparison {
  var summary: String {
    let lines = mainRows.map(\.cells).map { "  \($0[0].padding(to: 23)) \($0[1]) → \($0[2])  \($0[3])" }
    return (["compared with the baseline:"] + lines).joined(separator: "\n")
  }

  /// All figures, by their names in the JSON.
  var details: String {
    let width = (rows.map(\.figure.count).max() ?? 0) + 2
    let lines = rows.map { $0.figure.padding(to: width) + "\($0.before) → \($0.after)  \($0.changeText)" }
    return (lines + unmatched.map { "\($0): only in one report" }).joined(separator: "\n")
  }
}
