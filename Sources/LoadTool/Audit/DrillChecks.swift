/// How much a drill's clients may notice of its faults. Nil: no limit.
package struct DrillLimits: Codable, Sendable, Equatable {
  package var maxStallSeconds: Double?
  package var maxRecoverySeconds: Double?
  /// Without it, no connection may be closed unless the script expects that.
  package var maxDisconnects: Int?

  package init(maxStallSeconds: Double? = nil, maxRecoverySeconds: Double? = nil, maxDisconnects: Int? = nil) {
    (self.maxStallSeconds, self.maxRecoverySeconds, self.maxDisconnects) = (
      maxStallSeconds, maxRecoverySeconds, maxDisconnects
    )
  }
}

extension DrillVerdict: RunReport {
  package var successSummary: String {
    let orders = orders.map { " and \($0.shown) orders" } ?? ""
    return
      "none of \(acknowledged) operations\(orders) was lost or doubled, and the longest stall was \(longestStallMillis) ms"
      + (self.orders?.shedClause ?? "")
  }

  package var mainFigures: [(title: String, value: String)] {
    [
      ("detection time", detectionText ?? "not measured"), ("longest stall", "\(stallSeconds) s"),
      ("recovery", recoveryText ?? "not measured"), ("lost", total(.lost, .lost)),
      ("duplicates", total(.doubled, .doubled)), ("disconnects", "\(closed)"),
    ]
  }

  var stallSeconds: Double { longestStallMillis.rounded() / 1000 }
  var detectionText: String? { detectionMillis.max().map { "\($0) ms" } }
  var recoveryText: String? { recoverySeconds.map { hasNotRecovered ? "not recovered" : "\($0) s" } }
  /// An interruption ends the load before a recovery can be observed.
  private var recoverySeconds: Double? { isInterrupted == true ? nil : recoveries.map(\.recoverySeconds).max() }

  /// A journal that cannot be read may hide any number.
  private var hasUnreadableJournals: Bool { violations[RoomAudit.Kind.unreadable.rawValue] != nil }

  func total(_ room: RoomAudit.Kind, _ order: OrderAudit.Kind) -> String {
    let count = violations[room.rawValue, default: 0] + (orders?.violations[order.rawValue] ?? 0)
    return count == 0 && (hasUnreadableJournals || isInterrupted == true)
      ? "unknown" : "\(count)"
  }

  package var remarks: [String] { samples + (orders?.samples ?? []) }

  package var warnings: [String] {
    var warnings: [String] = []
    if let steadyState, steadyState.isSaturated {
      warnings.append(
        "The cluster was saturated before the first fault: \(steadyState.slowPercent) % of operations were slow. "
          + "So the times do not measure the failover: lower --rate.")
    }
    if hasNotRecovered { warnings.append("The cluster has not recovered: it was still slow when the load ended.") }
    if rejected > 0 {
      warnings.append("The rules have rejected \(rejected) of \(operations) commands, which stored nothing.")
    }
    if !rateLimits.isEmpty { warnings.append("The load has met a rate limit: \(RateLimit.remedy(for: rateLimits)).") }
    return warnings
  }

  private var hasNotRecovered: Bool { recoveries.last?.isRecovered == false && isInterrupted != true }

  package var checks: [RunCheck] {
    limitChecks + roomChecks + runChecks + (orders?.checks ?? [RunCheck("whole orders", violations: nil)]) + [
      auditCheck
    ]
  }

  var runChecks: [RunCheck] {
    [
      RunCheck("refused for good", violations: refusals.finalCount),
      RunCheck("never answered", violations: isInterrupted == true ? nil : unanswered),
      RunCheck("failed proofs", violations: faultObjections?.count),
    ]
  }

  package var auditCheck: RunCheck {
    guard let failedAudits else {
      return RunCheck(
        name: "audits of the store", outcome: .skipped,
        value: "not run, because the drill has no access to it: run `stonepot rooms audit` and `records audit`")
    }
    return RunCheck("audits of the store", violations: failedAudits.count)
  }

  package var roomChecks: [RunCheck] {
    let isComplete = unauditedRooms == 0 && !hasUnreadableJournals
    return RoomAudit.Kind.allCases.map {
      RunCheck($0.title, label: $0.label, violations: violations[$0.rawValue] ?? (isComplete ? 0 : nil))
    }
  }

  var limitChecks: [RunCheck] {
    func check<Value: Comparable>(_ name: String, _ value: Value?, _ limit: Value?, unit: String = "") -> RunCheck {
      guard let value else { return RunCheck(name: name, outcome: .skipped, value: "not measured") }
      guard let limit else { return RunCheck(name: name, outcome: .skipped, value: "\(value)\(unit), no limit") }
      return RunCheck(
        name: name, outcome: value <= limit ? .passed : .failed, value: "\(value)\(unit), limit \(limit)\(unit)")
    }
    var recovery = check("longest recovery", recoverySeconds, limits.maxRecoverySeconds, unit: " s")
    if hasNotRecovered {
      let limit = limits.maxRecoverySeconds.map { "limit \($0) s" }
      recovery = RunCheck(
        name: recovery.name, outcome: limit == nil ? .skipped : .failed, value: "not recovered, \(limit ?? "no limit")")
    }
    return [
      check("longest stall", operations > 0 ? stallSeconds : nil, limits.maxStallSeconds, unit: " s"),
      recovery,
      check("disconnects", closed, limits.maxDisconnects ?? (closingIsExpected ? nil : 0)),
    ]
  }
}
