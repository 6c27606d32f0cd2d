import ArgumentParser
import Foundation
import Load

/// The options for CI that loads and drills share.
struct ReportOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp("Write the verdict and its checks to this file as JUnit XML.", valueName: "path"),
    completion: .file())
  var junit: String?

  @Option(
    help: ArgumentHelp("Compare the figures with those in an earlier run's JSON report.", valueName: "path"),
    completion: .file(), transform: LoadFigures.init(path:))
  var baseline: LoadFigures?

  func comparison(with report: some RunReport) throws -> LoadComparison? {
    try baseline.map { try LoadComparison($0, LoadFigures(of: report)) }
  }

  /// Runs `body`. If it could not begin, says why and exits with 2.
  func orExit<Report>(_ status: StatusLine, html: String?, _ body: () async throws -> Report) async throws -> Report {
    do { return try await body() } catch {
      let reason = error is CancellationError ? "the run was interrupted before it began" : "\(error)"
      throw exit(because: reason, status, html: html)
    }
  }

  /// Ends a run that has no result. CI must not find the last run's reports then.
  func exit(because reason: String, isSkipped: Bool = false, _ status: StatusLine, html: String?) -> ExitCode {
    status.say(isSkipped ? "skipped: \(reason)" : reason)
    let reports = reportsWithoutResult(status.command, reason: reason, isSkipped: isSkipped)
    // A failure is printed, and must not change the exit code.
    try? ReportFiles.write(
      [(junit, { Data(reports.junit.utf8) }), (html, { Data(reports.page.utf8) })], status: status)
    return ExitCode(isSkipped ? FaultScript.skipped : 2)
  }

  /// A terminal gets a short summary. Programs read the whole one.
  func printSummary(of report: some RunReport, whole: String, comparison: LoadComparison?, pagePath: String?) {
    guard isatty(STDOUT_FILENO) == 1 else { return print(whole) }
    print(report.shortSummary(pagePath: pagePath) + (comparison.map { "\n\n" + $0.summary } ?? ""))
  }
}

extension LoadFigures {
  init(path: String) throws {
    do {
      try self.init(json: Data(contentsOf: URL(fileURLWithPath: path)))
    } catch {
      throw ValidationError("\(path) cannot be read: \(error.localizedDescription)")
    }
  }
}
