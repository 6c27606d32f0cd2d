/// What the reports of loads and drills have in common.
package protocol RunReport: Encodable {
  /// Why the run has failed; empty if it has passed.
  var objections: [String] { get }
  /// What a run that has passed shows, as a clause.
  var successSummary: String { get }
  /// The few figures that a report begins with.
  var mainFigures: [(title: String, value: String)] { get }
  /// What a short summary must not leave out, such as examples of errors; the most important first.
  var remarks: [String] { get }
  /// Sentences that qualify the verdict.
  var warnings: [String] { get }
  var deployment: Deployment? { get }
  var checks: [RunCheck] { get }
  var seconds: Double { get }
  var waits: WaitReport? { get }
  var isInterrupted: Bool? { get }
}

/// One thing that a run can test.
package struct RunCheck: Sendable, Equatable {
  enum Outcome: Equatable { case passed, failed, skipped }

  package let name: String
  let outcome: Outcome
  /// What was found.
  package let value: String
  /// Replaces the name for people. Programs read the name, which must stay.
  var label: String?
}

extension RunCheck {
  /// - Parameter violations: nil if it was not tested.
  init(_ name: String, label: String? = nil, violations: Int?) {
    let outcome: Outcome = violations.map { $0 == 0 ? .passed : .failed } ?? .skipped
    self.init(name: name, outcome: outcome, value: violations.map { "\($0)" } ?? "not tested", label: label)
  }
}

extension RunReport {
  package var isPassed: Bool { objections.isEmpty }

  package var warnings: [String] { [] }

  /// The objection of a partial report.
  static var interruption: String { "the run was interrupted" }

  /// The objections that are faults of the server.
  var findings: [String] { objections.filter { $0 != Self.interruption } }

  /// The verdict, the rates and the longest wait, and more if they would mislead.
  package var headline: String { headline(naming: findings) }

  private func headline(naming findings: [String]) -> String {
    let word = isInterrupted == true ? "Interrupted" : isPassed ? "Passed" : "Failed"
    let clauses =
      [isInterrupted == true ? "this report is partial" : nil, waits?.shortfall].compactMap(\.self)
      + (isPassed ? [successSummary] : findings)
    let debug = deployment?.hasDebugBuild == true ? Deployment.debugWarning : nil
    let sentences = ["\(word): \(clauses.joined(separator: "; ")).", waits?.sentence] + warnings + [debug]
    return sentences.compactMap(\.self).joined(separator: " ")
  }

  /// The first lines of a summary.
  package var headerLines: [String] { [headline] + (deployment.map { ["Target: \($0)"] } ?? []) }

  /// For a terminal: the verdict, the checks that have failed, and the main figures.
  ///
  /// - Parameter pagePath: where the report is written.
  package func shortSummary(pagePath: String?) -> String {
    func row(_ title: String, _ value: String) -> String { "  \(title.padding(to: 23)) \(value)" }
    let count = { outcome in checks.count { $0.outcome == outcome } }
    let failures = checks.filter { $0.outcome == .failed }.map { row($0.label ?? $0.name, "\($0.value)  FAILED") }
    let totals = row("checks", "\(count(.passed)) passed, \(count(.failed)) failed, \(count(.skipped)) skipped")
    let more = pagePath.map { "Report: \($0)" } ?? "All figures: use --html FILE, or redirect the output."
    var lines = [headline(naming: findings.abridged)] + failures
    lines += remarks.prefix(4).map { "  \($0)" }
    lines += mainFigures.map { row($0.title, $0.value) }
    return (lines + [totals, more]).joined(separator: "\n")
  }

  func addSummary(to page: inout HTMLPage) {
    page.verdict(headline(naming: findings.abridged), isPassed: isPassed, hasWarning: waits?.shortfall != nil)
    page.mainFigures(mainFigures)
    if findings.abridged != findings { page.list(findings) }
    if let deployment { page.paragraph("Target: \(deployment)") }
  }

  /// - Parameter comparison: with an earlier run.
  func makePage(title: String, comparison: LoadComparison?, body: (inout HTMLPage) -> Void) -> String {
    var page = HTMLPage(title)
    addSummary(to: &page)
    body(&page)
    if let comparison {
      page.heading("Compared with the baseline")
      page.table(
        ["figure", "baseline", "this run", "change"],
        comparison.mainRows.map(\.cells))
    }
    return page.text
  }
}

extension [String] {
  /// The first few objections, for people. A cluster that is down causes a dozen.
  var abridged: [String] { count > 4 ? Array(prefix(3)) + ["and \(count - 3) more"] : self }
}

extension String {
  package func padding(to width: Int) -> String { self + String(repeating: " ", count: max(0, width - count)) }
}
