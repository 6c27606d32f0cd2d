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

  /// - Throws: the exit code of a run that has failed.
  func publish(_ report: LoadReport, name: String, about: String) throws {
    let comparison = try reports.comparison(with: report)
    if json != "-" {
      let whole = report.summary + (comparison.map { "\n\n" + $0.summary } ?? "")
      reports.printSummary(of: report, whole: whole, comparison: comparison, pagePath: html)
    }
    try reports.writeJUnit(report, suite: "load \(name)")
    if let json { try RunLoadCommand.write(RunLoadCommand.encode(report), to: json) }
    if let html {
      let page = report.page(
        title: "Load: \(name)", about: about, date: Date(timeIntervalSince1970: report.startedAt).formatted(.iso8601),
        comparison: comparison)
      try RunLoadCommand.write(Data(page.utf8), to: html)
    }
    if !report.errors.isEmpty { throw ExitCode(1) }
    if !report.isPassed { throw ExitCode(3) }
  }

}
