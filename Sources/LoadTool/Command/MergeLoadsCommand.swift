import ArgumentParser
import Foundation
import Load

struct MergeLoadsCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "merge", abstract: "Merge the reports of drivers that ran at the same time.",
    discussion: """
      Example: stonepot load merge driver-*.json --html report.html

      Exit codes: 0 no errors, and all thresholds were met; 1 a driver had errors or was interrupted; 3 a threshold was \
      missed; 64 wrong usage, or reports that cannot be merged.
      """)

  @Argument(help: "The JSON report of each driver.", completion: .file(extensions: ["json"]))
  var files: [String]

  @OptionGroup var output: LoadReportOptions

  func run() throws {
    let reports = try files.map(read)
    let merged: LoadReport
    do { merged = try LoadReport(merging: reports) } catch { throw ValidationError("\(error)") }
    try output.publish(merged, name: "\(reports.count) drivers", about: "")
  }

  private func read(_ path: String) throws -> LoadReport {
    do {
      return try JSONDecoder().decode(LoadReport.self, from: Data(contentsOf: URL(fileURLWithPath: path)))
    } catch is DecodingError {
      throw ValidationError("\(path) is not a JSON report of `stonepot load` in this version")
    } catch {
      throw ValidationError("\(path) cannot be read: \(error.localizedDescription)")
    }
  }
}
