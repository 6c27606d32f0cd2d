extension LoadReport: RunReport {
  package var objections: [String] {
    var objections = orders?.objections ?? []
    if objections.isEmpty, !errors.isEmpty { objections = ["\(errors.count) errors"] }
    if isInterrupted == true {
      objections.append(Self.interruption)
    } else if let search, search.highestRate == nil {
      objections.append("no rate met the p99 limit of \(search.p99Millis) ms")
    }
    return objections
      + judgements.filter { !$0.isMet }.map {
        "\($0.threshold.figure) must be \($0.threshold.words), found: \($0.found)"
      }
  }

  package var mainFigures: [(title: String, value: String)] {
    (waits?.mainFigures ?? []) + [("errors", "\(errors.count)")]
  }

  package var remarks: [String] {
    [search?.conclusion, driver.isBottleneck ? "the load generator was busy, and may have limited the result" : nil]
      .compactMap(\.self) + errors.samples + (orders?.samples ?? [])
  }

  package var successSummary: String {
    if let orders { return "\(orders.shown) orders reached their desks once each" + orders.shedClause }
    return (operations > 0 ? "\(operations) \(scenario.unit) in " : "") + "\(seconds) s without an error"
  }

  package var checks: [RunCheck] { thresholdChecks + (orders?.checks ?? []) }

  var thresholdChecks: [RunCheck] {
    judgements.map {
      RunCheck(
        name: "\($0.threshold.figure), \($0.threshold.words)", outcome: $0.isMet ? .passed : .failed, value: $0.found)
    }
  }
}
