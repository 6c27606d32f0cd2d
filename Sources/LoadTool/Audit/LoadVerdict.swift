extension LoadReport: RunReport {
  package var objections: [String] {
    var objections = orders?.objections ?? []
    if objections.isEmpty, !errors.isEmpty { objections = ["\(errors.count) errors"] }
    if let search, search.highestRate == nil {
      objections.append("no rate met the p99 limit of \(search.p99Millis) ms")
    }
    return objections
      + judgements.filter { !$0.isMet }.map {
        "\($0.threshold.figure) must be \($0.threshold.words), found: \($0.found)"
      }
  }

  package var mainFigures: [(title: String, value: String)] {
    let latency = scenario.parameters.mainLatency
    let rate =
      orders.map { ("orders per second", "\($0.shownPerSecond)") } ?? (
        "operations per second", "\(operationsPerSecond)"
      )
    return [
      rate, ("\(latency.name) p50", "\(millis(self[latency].p50Micros)) ms"),
      ("\(latency.name) p99", "\(millis(self[latency].p99Micros)) ms"), ("errors", "\(errors.count)"),
    ]
  }

  package var remarks: [String] {
    [search?.conclusion, driver.isBottleneck ? "the load generator was busy, and may have limited the result" : nil]
      .compactMap(\.self) + errors.samples + (orders?.samples ?? [])
  }

  package var successSummary: String {
    if let orders {
      return
        "\(orders.shown) orders reached their desks once each, \(orders.shownPerSecond) a second, with a p99 of \(orders.finalToDeskMillis.p99) ms"
        + orders.shedClause
    }
    guard operations > 0 else { return "\(seconds) s without an error" }
    let p99 = millis(self[scenario.parameters.mainLatency].p99Micros)
    return "\(operationsPerSecond) operations a second without an error, with a p99 of \(p99) ms"
  }

  package var checks: [RunCheck] { thresholdChecks + (orders?.checks ?? []) }

  var thresholdChecks: [RunCheck] {
    judgements.map {
      RunCheck(
        name: "\($0.threshold.figure), \($0.threshold.words)", outcome: $0.isMet ? .passed : .failed, value: $0.found)
    }
  }
}
