import Foundation
import Testing

@testable import Load

@Suite("Reports")
struct LoadReportTests {
  private func report(operations: Int = 1000, p99: Double = 900) -> LoadReport {
    var tally = LoadTally()
    tally.waits.window = LoadWindow(start: 0, end: 10_000_000_000)
    (tally.operations, tally.deliveries, tally.deliveredBytes) = (operations, 5 * operations, 500 * operations)
    for number in 1...UInt64(operations) {
      let due = (number - 1) * 9_900_000_000 / UInt64(operations)
      tally.record(.ownEcho, nanoseconds: number * 1000, isMain: true)
      tally.waits.offer(due: due, at: due)
      tally.waits.begin(.operation, due: due)
      tally.waits.end(.operation, due: due, at: due + number * 1000)
      tally.waits.achieve(at: due + number * 1000)
    }
    var report = LoadReport(
      of: tally, .rooms(LoadScenario(roomPrefix: "<r>")), at: LoadTarget(host: "h", port: 1), seconds: 10,
      driver: .init(cpuSeconds: 1, cpuMicrosPerOperation: 1, busyFraction: 0.95))
    report.timeline = (0..<10).map {
      .init(operations: operations / 10, errors: 0, p50Micros: 500, p99Micros: p99, maxMicros: Double(1000 + $0))
    }
    return report
  }

  @Test("a figure is compared with its threshold, and a missing one does not meet it")
  func judgement() throws {
    var report = report()
    try report.judge(by: [
      LoadThreshold(figure: "operations", atLeast: 1000, atMost: 1000),
      LoadThreshold(figure: "latencies.ownEcho.p50Micros", atMost: 400),
      LoadThreshold(figure: "errors.count", atMost: 0),
      LoadThreshold(figure: "server.cpuSeconds", atMost: 1),
    ])
    #expect(report.judgements.map(\.isMet) == [true, false, true, false])
    #expect(report.judgements[0].value == 1000 && report.judgements[3].value == nil)
    #expect(!report.isPassed)
  }

  @Test("a threshold on percentiles without samples is not met")
  func noSamples() throws {
    var report = report()
    report.orders = OrderVerdict(on: OrderHistory(restaurants: 1, desksEach: 1), from: 0)
    try report.judge(by: [LoadThreshold(figure: "orders.finalToWebhookMillis.p99", atMost: 1)])
    #expect(report.judgements.map(\.isMet) == [false] && report.judgements[0].found == "no samples")
  }

  @Test("a partial report does not pass, also when it is merged")
  func partial() throws {
    var partial = report()
    (partial.isInterrupted, partial.startedAt) = (true, 1)
    let merged = try LoadReport(merging: [report(), partial])
    #expect(!merged.isPassed && merged.headline.hasPrefix("Interrupted: this report is partial. Offered"))
  }

  @Test("the report of an earlier release, which has no waits, can be merged")
  func earlierRelease() throws {
    var earlier = report()
    (earlier.waits, earlier.startedAt) = (nil, 1)
    earlier = try JSONDecoder().decode(LoadReport.self, from: JSONEncoder().encode(earlier))
    let merged = try LoadReport(merging: [report(), earlier])
    #expect(
      merged.waits == nil && merged.page(title: "", about: "", date: "").contains("<td>ownEcho</td><td>2000</td>"))
  }

  @Test("the verdict names what was missed, also as JUnit XML")
  func junit() throws {
    var report = report()
    let waits =
      "Offered 100.0 operations a second, achieved 100.0; the longest wait was 1.0 ms (operation), and the p99 1.0 ms."
    #expect(report.headline == "Passed: 1000 operations in 10.0 s without an error. \(waits)")
    try report.judge(by: [2000, 10].map { LoadThreshold(figure: "operations", atLeast: $0) })
    let xml = report.junit(suite: "<a>\u{1}")
    #expect(xml.contains(#"<testsuite name="&lt;a&gt; " tests="3" failures="2" errors="0" skipped="0""#))
    #expect(xml.contains(#"<failure message="Failed: operations must be at least 2000.0, found: 1000.0. \#(waits)"/>"#))
  }

  @Test("two reports are compared by the figures that show how good a server is")
  func comparison() throws {
    let (before, after) = (try LoadFigures(of: report()), try LoadFigures(of: report(operations: 1500)))
    let comparison = LoadComparison(before, after)
    let row = try #require(comparison.rows.first { $0.figure == "operationsPerSecond" })
    #expect(row == .init(figure: "operationsPerSecond", before: 100, after: 150) && row.change == 0.5)
    #expect(!comparison.rows.contains { $0.figure.contains("rooms") || $0.figure == "seconds" })
    #expect(comparison.unmatched.isEmpty)
    #expect(comparison.mainRows.map(\.cells).contains(["own echo p50", "0.5 ms", "0.75 ms", "+50.0 %"]))
  }

  @Test("merged reports have the percentiles of all operations, and the rate over their whole time")
  func merging() throws {
    var late = report(operations: 9000)
    late.startedAt = 2.5
    late.errors.note("lost")
    late = try JSONDecoder().decode(LoadReport.self, from: JSONEncoder().encode(late))
    let merged = try LoadReport(merging: [late, report()])
    #expect(merged.seconds == 12.5 && merged.operationsPerSecond == 800 && merged[.ownEcho].count == 10_000)
    #expect(abs(merged[.ownEcho].p50Micros / 4000 - 1) < 0.01 && abs(merged[.ownEcho].p99Micros / 8900 - 1) < 0.01)
    #expect(merged.timeline.map(\.operations) == [100, 100, 100] + repeatElement(1000, count: 7) + [900, 900, 900])
    #expect(merged.objections == ["1 errors"])
    #expect(merged.waits?.achievedPerSecond == 800 && merged.waits?.worstMillis.p99 == 8.9)
  }

  @Test("reports of other times or kinds are not merged, nor one with itself")
  func mergingRefused() {
    var (later, other) = (report(), report())
    later.startedAt = 11
    other.scenario = .orders(OrderScenario(roomPrefix: "r"))
    for second in [later, other, report()] {
      #expect(throws: LoadFailure.self) { try LoadReport(merging: [report(), second]) }
    }
  }

  @Test("each kind of request has its own figures and line on the page")
  func operations() throws {
    var tally = LoadTally()
    for (number, operation) in DirectoryOperation.allCases.enumerated() {
      tally.record(.response, nanoseconds: 1_000_000, isMain: true)
      tally.record(operation.latency, nanoseconds: UInt64(number + 1) * 1_000_000, isMain: false)
    }
    var report = report()
    report.scenario = .directory(DirectoryScenario(tenant: "t"))
    report.latencies = tally.summaries
    let page = report.page(title: "Load", about: "", date: "today")
    let figures = try LoadFigures(of: report)
    for (number, operation) in DirectoryOperation.allCases.enumerated() {
      let median = try #require(figures["latencies.\(operation.rawValue).p50Micros"])
      #expect(abs(median - Double(number + 1) * 1000) < 2 * Double(number + 1))
      #expect(page.contains("<td>\(operation.rawValue)</td><td>1</td>"))
    }
    #expect(report[.response].count == UInt64(DirectoryOperation.allCases.count))
  }

  @Test("the page needs no other files, shows the errors, and escapes texts")
  func page() throws {
    var report = report()
    report.errors.note("a <b> came & went")
    report.timeline[3].errors = 1
    try report.judge(by: [LoadThreshold(figure: "operations", atLeast: 2000)])
    let page = report.page(title: "Load: \"x\" <y>", about: "why & how", date: "today")
    #expect(!page.contains("<script") && !page.contains("http://") && !page.contains("src="))
    #expect(page.contains("Load: &quot;x&quot; &lt;y&gt;") && page.contains("a &lt;b&gt; came &amp; went"))
    #expect(page.contains("it may have been what was slow") && page.contains("at least 2000"))
    // Two rates, three waits and errors over time, and the waits over percentiles.
    #expect(page.components(separatedBy: "<svg").count - 1 == 4)
    #expect(page.components(separatedBy: "<polyline").count - 1 == 7)
    #expect(!page.contains("nan") && !page.contains("inf\""))
  }
}
