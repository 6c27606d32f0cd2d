extension RunReport {
  /// JUnit XML, with a test case for the verdict and for each check.
  package func junit(suite name: String) -> String {
    let all = [RunCheck(name: "verdict", outcome: isPassed ? .passed : .failed, value: headline)] + checks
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
      <?xml version="1.0" encoding="UTF-8"?>
      <testsuites>
        <testsuite name="\(name.asHTML)" tests="\(all.count)" failures="\(failures)" errors="0" skipped="\(skipped)" time="\(seconds)">
      \(cases.joined(separator: "\n"))
          <system-out>\(headerLines.joined(separator: "\n").asHTML)</system-out>
        </testsuite>
      </testsuites>

      """
  }
}
