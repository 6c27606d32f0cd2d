/// How much a drill's clients may notice of its faults. Nil: no limit.
package struct DrillLimits: Codable, Sendable, Equatable {
  package var maxStallSeconds: Double?
  package var maxRecoverySeconds: Double?
  /// Without it, no connection may be closed unless the script expects that.
  package var maxDisconnects: Int?

  package init() {}
}

extension DrillVerdict: RunReport {
  package var successSummary: String {
    let orders = orders.map { " and \($0.shown) orders" } ?? ""
    return
      "none of \(acknowledged) operations\(orders) was lost or doubled, and the longest stall was \(stallMillis.max) ms"
      + (self.orders?.shedClause ?? "")
  }

  package var checks: [RunCheck] {
    limitChecks + roomChecks + (orders?.checks ?? [RunCheck("whole orders", violations: nil)])
  }

  package var roomChecks: [RunCheck] {
    RoomAudit.Kind.allCases.map { RunCheck($0.title, violations: violations[$0.rawValue] ?? 0) }
  }

  var limitChecks: [RunCheck] {
    func check<Value: Comparable>(_ name: String, _ value: Value, _ limit: Value?, unit: String = "") -> RunCheck {
      guard let limit else { return RunCheck(name: name, outcome: .skipped, value: "\(value)\(unit), no limit") }
      return RunCheck(
        name: name, outcome: value <= limit ? .passed : .failed, value: "\(value)\(unit), limit \(limit)\(unit)")
    }
    return [
      check("longest stall", stallMillis.max.rounded() / 1000, limits.maxStallSeconds, unit: " s"),
      check("longest recovery", marks.map(\.recoverySeconds).max() ?? 0, limits.maxRecoverySeconds, unit: " s"),
      check("disconnects", closed, limits.maxDisconnects ?? (closingIsExpected ? nil : 0)),
    ]
  }
}
