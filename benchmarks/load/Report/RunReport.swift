/// What the reports of loads and drills have in common.
package protocol RunReport: Encodable {
  /// Why the run has failed; empty if it has passed.
  var objections: [String] { get }
  /// What a run that has passed shows, as a clause.
  var successSummary: String { get }
  /// Sentences that qualify the verdict.
  var warnings: [String] { get }
  var deployment: Deployment? { get }
  var checks: [RunCheck] { get }
  var seconds: Double { get }
}

/// One thing that a run can test.
package struct RunCheck: Sendable, Equatable {
  enum Outcome: Equatable { case passed, failed, skipped }

  package let name: String
  let outcome: Outcome
  /// What was found.
  package let value: String
}

extension RunCheck {
  /// - Parameter violations: nil if it was not tested.
  init(_ name: String, violations: Int?) {
    let outcome: Outcome = violations.map { $0 == 0 ? .passed : .failed } ?? .skipped
    self.init(name: name, outcome: outcome, value: violations.map { "\($0)" } ?? "not tested")
  }
}

extension RunReport {
  package var isPassed: Bool { objections.isEmpty }

  package var warnings: [String] { [] }

  /// The verdict in one sentence, and more if it would mislead.
  package var headline: String {
    let outcome = isPassed ? "Passed: \(successSummary)." : "Failed: \(objections.joined(separator: "; "))."
    let verdict = ([outcome] + warnings).joined(separator: " ")
    guard deployment?.hasDebugBuild == true else { return verdict }
    return verdict + " The server is a debug build, several times slower than the optimized one of `make server`."
  }

  /// The first lines of a summary.
  package var headerLines: [String] { [headline] + (deployment.map { ["Target: \($0)"] } ?? []) }

  /// - Parameter comparison: with an earlier run.
  func makePage(title: String, comparison: LoadComparison?, body: (inout HTMLPage) -> Void) -> String {
    var page = HTMLPage(title)
    page.verdict(headline, isPassed: isPassed)
    if let deployment { page.paragraph("Target: \(deployment)") }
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
