import ArgumentParser
import Foundation
import Load

/// Where the report of a load goes.
struct LoadReportOptions: ParsableArguments {
  @Option(help: "Write the report to this file as JSON; - for standard output.", completion: .file())
  var json: String?

  @Option(help: "Write the report to this file as a page with plots.", completion: .file())
  var html: String?

  @OptionGroup var reports: ReportOptions

  func validate() throws { try ReportFiles.validate(json, html, reports.junit) }

  /// - Throws: the exit code of a run that has failed.
  func publish(_ report: LoadReport, name: String, about: String) throws {
    let comparison = try reports.comparison(with: report)
    if json != "-" {
      let whole = report.summary + (comparison.map { "\n\n" + $0.summary } ?? "")
      reports.printSummary(of: report, whole: whole, comparison: comparison, pagePath: html)
    }
    let date = Date(timeIntervalSince1970: report.startedAt).formatted(.iso8601)
    try ReportFiles.write(
      [
        (json, { try ReportFiles.json(report) }), (reports.junit, { Data(report.junit(suite: "load \(name)").utf8) }),
        (html, { Data(report.page(title: "Load: \(name)", about: about, date: date, comparison: comparison).utf8) }),
      ], status: .load)
    if !report.errors.isEmpty || report.isInterrupted == true { throw ExitCode(1) }
    if !report.isPassed { throw ExitCode(3) }
  }
}
