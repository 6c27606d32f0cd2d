/// The result of `stonepot drill all`.
package struct DrillSuiteReport: Encodable, Sendable {
  /// It has a verdict, or else one of the reasons.
  package struct Entry: Encodable, Sendable {
    let name, fault: String
    package var verdict: DrillVerdict?
    package var skipReason: String?
    /// Why it could not be run to its end.
    package var error: String?

    package init(_ drill: BuiltInDrill) { (name, fault) = (drill.rawValue, drill.summary) }

    package var objections: [String] { (verdict?.findings ?? []) + [error].compactMap(\.self) }
    package var outcome: String {
      skipReason != nil
        ? "skipped" : !objections.isEmpty ? "FAILED" : verdict?.isPassed == false ? "interrupted" : "passed"
    }

    fileprivate var figures: [String] {
      guard let verdict else { return ["–", "–", "–", "–", outcome] }
      let limit = { (seconds: Double?) in seconds.map { " (limit \($0))" } ?? "" }
      return [
        verdict.detectionText ?? "–",
        "\((verdict.stallSeconds * 100).rounded(.up) / 100) s" + limit(verdict.limits.maxStallSeconds),
        (verdict.recoveryText ?? "–") + limit(verdict.limits.maxRecoverySeconds), verdict.total(.lost, .lost),
        outcome,
      ]
    }
  }

  private static let columns = ["fault", "detection", "longest stall", "recovery", "lost", "verdict"]

  /// The cluster and its store, in words.
  private let target: String
  /// When it began, in ISO 8601.
  private let date: String
  package var drills: [Entry] = []
  package var seconds = 0.0
  package var isInterrupted = false

  package init(target: String, date: String) { (self.target, self.date) = (target, date) }

  private var attempted: [Entry] { drills.filter { $0.skipReason == nil } }
  private var failed: [Entry] { drills.filter { !$0.objections.isEmpty } }
  private var verdicts: [DrillVerdict] { drills.compactMap(\.verdict) }
  package var isPassed: Bool { failed.isEmpty && !attempted.isEmpty && !isInterrupted }

  private var headline: String {
    let skipped = attempted.count < drills.count ? " \(drills.count - attempted.count) more were skipped." : ""
    if isInterrupted { return "Interrupted after \(attempted.count) drills, of which \(failed.count) failed." }
    guard !attempted.isEmpty else { return "Failed: no drill applies." }
    guard isPassed else { return "Failed: \(failed.count) of \(attempted.count) drills." + skipped }
    let operations = verdicts.reduce(0) { $0 + $1.acknowledged }
    let orders = verdicts.reduce(0) { $0 + ($1.orders?.shown ?? 0) }
    return "Passed: \(attempted.count) drills, in which none of \(operations) operations"
      + "\(orders > 0 ? " and \(orders) orders" : "") was lost or doubled." + skipped
  }

  /// Why drills have failed, and what qualifies a verdict.
  private var findings: [String] {
    failed.map { "\($0.name): \($0.objections.abridged.joined(separator: "; "))." }
      + drills.flatMap { drill in (drill.verdict?.warnings ?? []).map { "\(drill.name): \($0)" } }
      + drills.compactMap { drill in drill.verdict?.waits?.shortfall.map { "\(drill.name): \($0)." } }
      + (verdicts.contains { $0.deployment?.hasDebugBuild == true } ? [Deployment.debugWarning] : [])
  }

  private var skips: [String] {
    Dictionary(grouping: drills, by: \.skipReason).compactMap { reason, drills in
      reason.map { "Skipped \(drills.map(\.name).joined(separator: ", ")): \($0)." }
    }.sorted()
  }

  package func summary(pagePath: String?) -> String {
    let rows = [Self.columns] + attempted.map { [$0.name] + $0.figures }
    let widths = Self.columns.indices.map { column in rows.map { $0[column].count }.max() ?? 0 }
    let table = rows.map { row in
      zip(row, widths).dropLast().map { "  " + $0.padding(to: $1) }.joined() + "  " + (row.last ?? "")
    }
    return ([headline] + findings + table + skips + (pagePath.map { ["Report: \($0)"] } ?? [])).joined(separator: "\n")
  }

  package var page: String {
    var page = HTMLPage("Failover drills")
    page.verdict(headline, isPassed: isPassed)
    page.table(
      Self.columns, attempted.map { [$0.fault] + $0.figures },
      bad: Set(attempted.indices.filter { !attempted[$0].objections.isEmpty }),
      links: attempted.map { $0.verdict == nil ? nil : $0.name })
    for finding in findings { page.paragraph(finding, isWarning: true) }
    for skip in skips { page.paragraph(skip) }
    page.paragraph(
      "Detection: from the fault until the cluster had noticed it. Longest stall: the longest wait for an operation "
        + "or a step of a whole order. Recovery: until none took over half a second. Lost: confirmed operations and orders "
        + "that are missing."
    )
    if let first = verdicts.first {
      page.paragraph("Load of the first drill: \(first.clients) clients, \(first.loadSummary).")
    }
    let versions = Set(verdicts.flatMap { $0.deployment?.versions ?? [] }).sorted().map { "; Stonepot \($0)" }
    page.paragraph("\(date), \(Int(seconds)) s; \(target)\(versions.joined()).")
    for drill in drills {
      guard let verdict = drill.verdict else { continue }
      page.details("\(drill.name): \(drill.outcome)", id: drill.name, isOpen: !verdict.isPassed) { page in
        verdict.addSummary(to: &page)
        verdict.addDetails(to: &page)
      }
    }
    return page.text
  }

  package var junit: String {
    JUnit.document(
      drills.map { drill in
        if drill.error == nil, let verdict = drill.verdict { return verdict.junitSuite(named: "drill \(drill.name)") }
        let check = RunCheck(
          name: "verdict", outcome: drill.error == nil ? .skipped : .failed,
          value: drill.error ?? drill.skipReason ?? "")
        return JUnit.suite("drill \(drill.name)", checks: [check], seconds: 0, output: "")
      })
  }
}
