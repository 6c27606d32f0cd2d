extension RunReport {
  /// JUnit XML, with a test case for the verdict and for each check.
  package func junit(suite name: String) -> String { JUnit.document([junitSuite(named: name)]) }

  func junitSuite(named name: String) -> String {
    let verdict = RunCheck(name: "verdict", outcome: isPassed ? .passed : .failed, value: headline)
    return JUnit.suite(name, checks: [verdict] + checks, seconds: seconds, output: headerLines.joined(separator: "\n"))
  }
}

/// The page and the JUnit XML of a run that could not begin, or was skipped.
package func reportsWithoutResult(_ name: String, reason: String, isSkipped: Bool) -> (page: String, junit: String) {
  let value = "\(isSkipped ? "Skipped" : "Failed"): \(reason.redacted)."
  let check = RunCheck(name: "verdict", outcome: isSkipped ? .skipped : .failed, value: value)
  var page = HTMLPage(name)
  page.verdict(check.value, isPassed: false)
  return (page.text, JUnit.document([JUnit.suite(name, checks: [check], seconds: 0, output: "")]))
}

enum JUnit {
  static func document(_ suites: [String]) -> String {
    #"<?xml version="1.0" encoding="UTF-8"?>"# + "\n<testsuites>\n\(suites.joined())</testsuites>\n"
  }

  static func suite(_ name: String, checks all: [RunCheck], seconds: Double, output: String) -> String {
    let cases = all.map { check in
      let detail =
        switch check.outcome {
        case .passed: ""
        case .failed: #"<failure message="\#(check.value.asHTML)"/>"#
        case .skipped: #"<skipped message="\#(check.value.asHTML)"/>"#
        }
      return #"    <testcase classname="\#(name.asHTML)" name="\#(check.name.asHTML)">\#(detail)</testcase>"#
    }
    let (failures, skipped) = (all.count { $0.outcome == .failed }, all.count { $0.outcome == .skipped })
    return """
        <testsuite name="\(name.asHTML)" tests="\(all.count)" failures="\(failures)" errors="0" skipped="\(skipped)" time="\(seconds)">
      \(cases.joined(separator: "\n"))
          <system-out>\(output.asHTML)</system-out>
        </testsuite>

      """
  }
}
