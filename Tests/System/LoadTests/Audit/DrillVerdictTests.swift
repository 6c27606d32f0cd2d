import Foundation
import Testing

@testable import Load

@Suite("DrillVerdict")
struct DrillVerdictTests {
  private let second: UInt64 = 1_000_000_000

  private func client(_ entries: [(millis: UInt64, what: Observation)]) -> ClientHistory {
    var history = ClientHistory()
    for entry in entries { history.note(entry.what, at: entry.millis * 1_000_000) }
    return history
  }

  private var report: FaultReport {
    var report = FaultReport()
    report.read("fault it broke", at: 20_000_000)
    report.read("proof it is broken", at: 21_000_000)
    return report
  }

  private func deskWait(_ seconds: Range<UInt64>) -> WaitTally {
    var waits = WaitTally()
    (waits.window.start, waits.keepsSlowWaits) = (0, true)
    waits.begin(.desk, due: seconds.lowerBound * second)
    waits.end(.desk, due: seconds.lowerBound * second, at: seconds.upperBound * second)
    return waits
  }

  @Test("an order that waits for the desk counts as a stall and delays the recovery, although all rooms work")
  func kitchen() {
    let verdict = DrillVerdict(
      on: [AuditScene().history], waits: deskWait(1..<15), faults: report, from: 0, to: 20 * second,
      limits: DrillLimits(maxStallSeconds: 8, maxRecoverySeconds: 8))
    #expect(verdict.objections == ["longest stall 14.0 s, limit 8.0 s", "longest recovery 15.0 s, limit 8.0 s"])
    #expect(verdict.headline.contains("the longest wait was 14.0 s (final to desk)"))
    #expect(verdict.stallMillis.max < 100 && verdict.marks.map(\.recoverySeconds) == [0])
  }

  @Test("an interrupted drill neither passes nor fails for what it has not observed")
  func interrupted() {
    var scene = AuditScene()
    scene.views[0].append(.due(4))
    scene.outcome.complaint = "the run has ended before it was read"
    let verdict = DrillVerdict(
      on: [scene.history], faults: FaultReport(), from: 0, to: second,
      limits: DrillLimits(maxRecoverySeconds: 8), isInterrupted: true)
    #expect(!verdict.isPassed && verdict.headline.hasPrefix("Interrupted: this report is partial. "))
    let tested = verdict.checks.filter { $0.outcome != .skipped }
    #expect(tested.map(\.name) == ["disconnects", "refused for good"] && tested.allSatisfy { $0.outcome == .passed })
  }

  @Test("a correct history with a proven fault passes")
  func passes() {
    let verdict = DrillVerdict(on: [AuditScene().history], faults: report, from: 0, to: second)
    #expect(verdict.objections == [])
    #expect(verdict.operations == 8)
    #expect(verdict.acknowledged == 8)
    #expect(verdict.deliveries == 18)
  }

  @Test("the page needs no other files, and shows the events over time and the owners")
  func page() throws {
    var verdict = DrillVerdict(on: [AuditScene().history], waits: deskWait(0..<1), faults: report, from: 0, to: second)
    #expect(verdict.timeline.map(\.acknowledgedPerSecond).reduce(0, +) == 16)
    #expect(verdict.timeline.count == 3 && verdict.timeline[0].maxMillis > 0)
    #expect(verdict.page(name: "<kill>", date: "today").components(separatedBy: "<svg").count == 3)

    let members = [("a", 20), ("a", 3), ("b", 1000), ("g", 0)].map {
      ClusterStatus.Member(name: $0, kind: $1 > 0 ? .node : .gateway, address: "", slots: $1)
    }
    let moment = OwnershipMoment(second: 1.5, ClusterStatus(members: members, unownedSlots: 1))
    #expect(moment.slots == ["a": 23, "b": 1000, "": 1])

    verdict.ownership = [moment]
    let page = verdict.page(name: "<kill>", date: "today")
    #expect(page.components(separatedBy: "<svg").count == 4)
    #expect(page.contains("&lt;kill&gt;") && page.contains(">nobody</text>") && !page.contains("<script"))
  }

  @Test("a drill without a fault, without a proof of it or without load fails")
  func proof() {
    var silent = FaultReport()
    func objections(_ report: FaultReport, _ histories: [RoomHistory] = [AuditScene().history]) -> Int {
      DrillVerdict(on: histories, faults: report, from: 0, to: second).objections.count
    }
    #expect(objections(silent) == 2)
    silent.read("fault x", at: 5)
    #expect(objections(silent) == 1)
    #expect(objections(report, []) == 1)
    var failed = report
    failed.ending = .failed("it ended with 1")
    #expect(objections(failed) == 1)
  }

  @Test("a violation, a refusal, a closed connection or an unanswered operation makes a drill fail")
  func objections() {
    func verdict(_ change: (inout AuditScene) -> Void, _ report: FaultReport) -> DrillVerdict {
      var scene = AuditScene()
      change(&scene)
      return DrillVerdict(on: [scene.history], faults: report, from: 0, to: second)
    }
    #expect(verdict({ $0.outcome.quantities[0] = 9 }, report).objections == ["1 wrongState"])
    let refused = verdict({ $0.views[0] += [.due(4), .sent(4), .refused(4, code: "no", isFinal: true)] }, report)
    #expect(refused.objections == ["1 operations were refused for good"])
    #expect(refused.refusals.final == ["no": 1])
    let waiting = verdict({ $0.views[0] += [.due(4), .sent(4), .refused(4, code: "no", isFinal: false)] }, report)
    #expect(waiting.objections == ["1 operations were never answered"])
    #expect(waiting.unanswered == 1)
    #expect(verdict({ $0.views[0].append(.closed(code: 1013)) }, report).objections == ["disconnects 1, limit 0"])
    var expecting = report
    expecting.read("expect closed", at: 0)
    let closed = verdict({ $0.views[0].append(.closed(code: 1013)) }, expecting)
    #expect(closed.objections == [])
    #expect(closed.closeCodes == [1013: 1])
  }

  @Test("a room is stalled from the time an operation is due until the next ack of any operation")
  func stall() {
    let one = client([
      (0, .due(0)), (10, .acknowledged(0, at: 1)), (100, .due(1)), (900, .due(2)), (1500, .acknowledged(2, at: 3)),
    ])
    let other = client([(50, .due(0)), (700, .acknowledged(0, at: 2)), (1600, .due(1))])
    // The operation due at 100 waits until the other client's ack at 700, that of 900 until 1500, that of 1600 until
    // the end.
    var times = DrillTimes(of: [one, other], from: 0, to: 1700 * 1_000_000)
    #expect(times.longestStall == 650 * 1_000_000)
    #expect(times.operations.count == 5)
    #expect(times.operations.filter { $0.acknowledged == nil }.count == 2)
    times = DrillTimes(of: [one, other], from: 0, to: 3000 * 1_000_000)
    #expect(times.longestStall == 1400 * 1_000_000)
    // Operations that were due earlier do not count.
    times = DrillTimes(of: [one, other], from: 60 * 1_000_000, to: 1700 * 1_000_000)
    #expect(times.longestStall == 600 * 1_000_000)
  }

  @Test("a cluster has recovered from a fault when no operation is slow any more")
  func recovery() {
    var report = FaultReport()
    report.read("fault one", at: 1 * second)
    report.read("fault two", at: 10 * second)
    let one = client([
      (1000, .due(0)), (1200, .acknowledged(0, at: 1)), (1500, .due(1)), (3500, .acknowledged(1, at: 2)),
      (3000, .due(2)), (3600, .acknowledged(2, at: 3)), (9000, .due(3)), (9600, .acknowledged(3, at: 4)),
      (10_100, .due(4)), (10_200, .acknowledged(4, at: 5)),
    ])
    let history = RoomHistory(name: "room", clients: [one], outcome: RoomOutcome())
    let verdict = DrillVerdict(on: [history], faults: report, from: 0, to: 11 * second)
    #expect(verdict.marks.map(\.recoverySeconds) == [8.6, 0] && verdict.marks.map(\.slowSeconds) == [2.7, 0])
    #expect(verdict.marks.map(\.second) == [1, 10])
    #expect(verdict.latencyMillis == Ranked(p50: 600, p99: 2000, max: 2000))

    var limits = DrillLimits()
    for (seconds, expected) in [
      (8.6, []), (1.9, ["longest stall 2.0 s, limit 1.9 s", "longest recovery 8.6 s, limit 1.9 s"]),
    ] as [(Double, [String])] {
      (limits.maxStallSeconds, limits.maxRecoverySeconds) = (seconds, seconds)
      let limited = DrillVerdict(on: [history], faults: report, from: 0, to: 11 * second, limits: limits)
      #expect(limited.objections.filter { !verdict.objections.contains($0) } == expected)
    }
  }

  /// An operation every 100 ms for 10 s, with a fault at 3 s. One with a latency of nil gets no response.
  private func verdict(maxRecovery: Double? = nil, latencyMillis: (_ dueMillis: UInt64) -> UInt64?) -> DrillVerdict {
    let entries = (0..<100).flatMap { number -> [(millis: UInt64, what: Observation)] in
      let due = UInt64(number) * 100
      return [(due, .due(number))]
        + (latencyMillis(due).map { [(due + $0, .acknowledged(number, at: number + 1))] } ?? [])
    }
    var (report, limits) = (FaultReport(), DrillLimits())
    report.read("fault one", at: 3 * second)
    limits.maxRecoverySeconds = maxRecovery
    let history = RoomHistory(name: "room", clients: [client(entries)], outcome: RoomOutcome())
    return DrillVerdict(on: [history], faults: report, from: 0, to: 15 * second, loadEnd: 10 * second, limits: limits)
  }

  @Test(
    "a recovery needs 2 s of normal service before the load ends; otherwise any limit fails",
    arguments: [(7400, 600, true), (7500, 600, false), (10_000, 600, false), (4000, nil, false)]
      as [(UInt64, UInt64?, Bool)])
  func observedRecovery(lastSlowDue: UInt64, slowMillis: UInt64?, isRecovered: Bool) {
    func latency(due: UInt64) -> UInt64? { (3000...lastSlowDue).contains(due) ? slowMillis : 10 }
    let (limited, unlimited) = (verdict(maxRecovery: 30, latencyMillis: latency), verdict(latencyMillis: latency))
    #expect(limited.marks.map(\.isRecovered) == [isRecovered])
    #expect(
      limited.objections.filter { !unlimited.objections.contains($0) }
        == (isRecovered ? [] : ["longest recovery not recovered, limit 30.0 s"]))
    #expect(unlimited.headline.contains("has not recovered") == !isRecovered)
    #expect(unlimited.marks[0].summary.contains("not recovered") == !isRecovered)
  }

  @Test("a cluster that is slow before the fault is called saturated, and one that the fault has slowed is not")
  func steadyState() {
    let interrupted = verdict { (2500...4000).contains($0) ? 2000 : 10 }
    #expect(interrupted.steadyState?.latencyMillis.max == 10 && interrupted.warnings.isEmpty)
    let saturated = verdict { $0 < 500 ? 700 : 10 }
    #expect(saturated.steadyState?.slowPercent == 20)
    #expect(saturated.headline.contains("saturated before the first fault: 20.0 %"))
  }

  @Test("operations without a response are drawn with their wait, and a short summary begins with what has failed")
  func outage() {
    let verdict = verdict(maxRecovery: 30) { $0 < 3000 ? 10 : nil }
    #expect([5, 6, 19].map { verdict.timeline[$0].maxMillis } == [10, 12_000, 5500])
    let lines = verdict.shortSummary(pagePath: "report.html").split(separator: "\n")
    #expect(
      lines[1].contains("longest recovery") && lines[1].hasSuffix("FAILED") && lines.last == "Report: report.html")
  }

  @Test("errors have a plot if there are any, and a time without a latency is a gap")
  func plots() {
    var scene = AuditScene()
    scene.views[0] += [.refused(3, code: "overloaded", isFinal: false), .closed(code: 1013)]
    let verdict = DrillVerdict(on: [scene.history], faults: report, from: 0, to: second)
    #expect(verdict.timeline.map(\.errorsPerSecond) == [4, 0, 0])
    #expect(verdict.page(name: "kill", date: "today").contains("<title>Errors"))
    let line = LinePlot.Line(name: "p50", points: [(0, 5), (1, 5), (2, 0), (3, 5), (4, 5)])
    let plot = LinePlot(title: "", xTitle: "", yTitle: "", yScale: .logarithmic, lines: [line])
    #expect(plot.svg().components(separatedBy: "<polyline").count == 3)
  }

  @Test("a problem is named in words")
  func problem() {
    let body = #"{"title":"Too many requests","status":429,"code":"rate_limited","detail":"try again later"}"#
    #expect(WebResponse(status: 429, body: Array(body.utf8)).inShort == "429 rate_limited: try again later")
    #expect(WebResponse(status: 502, body: Array("Bad Gateway".utf8)).inShort == "502 Bad Gateway")
  }

  @Test("an audit's finding fails a drill, and audits that were not run are named")
  func audits() {
    var verdict = DrillVerdict(on: [AuditScene().history], faults: report, from: 0, to: second)
    #expect(verdict.auditCheck.outcome == .skipped)
    verdict.add(failedAudits: [:])
    #expect(verdict.auditCheck.outcome == .passed && verdict.isPassed)
    verdict.add(failedAudits: ["stonepot rooms audit": "1 finding"])
    #expect(verdict.auditCheck.outcome == .failed && verdict.objections == ["stonepot rooms audit: 1 finding"])
  }

  @Test(
    "an operation that a fault interrupts counts for the fault before only if it was already slow",
    arguments: [("fault", 9900, [0, 2]), ("fault", 9400, [11, 2]), ("healed", 9900, [11, 2])]
      as [(String, UInt64, [Double])])
  func recoveryOfOperationInFlight(nextMark: String, dueMillis: UInt64, expected: [Double]) {
    var report = FaultReport()
    report.read("fault one", at: 1 * second)
    report.read("\(nextMark) two", at: 10 * second)
    let waiting = client([(dueMillis, .due(0)), (12_000, .acknowledged(0, at: 1))])
    let history = RoomHistory(name: "room", clients: [waiting], outcome: RoomOutcome())
    let verdict = DrillVerdict(on: [history], faults: report, from: 0, to: 13 * second)
    #expect(verdict.marks.map(\.recoverySeconds) == expected)
  }

  @Test("a limit for disconnects counts, whatever the script expects", arguments: [0, 1], [false, true])
  func disconnects(limit: Int, areExpected: Bool) {
    var (scene, faults, limits) = (AuditScene(), report, DrillLimits())
    scene.views[0].append(.closed(code: 1013))
    if areExpected { faults.read("expect closed", at: 0) }
    limits.maxDisconnects = limit
    #expect(
      DrillVerdict(on: [scene.history], faults: faults, from: 0, to: second, limits: limits).isPassed == (limit == 1))
  }

  @Test("a percentile is always one of the values")
  func ranks() {
    #expect(Ranked(millisOf: []) == Ranked())
    #expect(Ranked(millisOf: [3_000_000]) == Ranked(p50: 3, p99: 3, max: 3))
    #expect(Ranked(millisOf: (1...200).map { $0 * 1_000_000 }) == Ranked(p50: 100, p99: 198, max: 200))
  }

  @Test("lines of a script are distinguished by their first word")
  func lines() {
    var report = FaultReport()
    let words = ["fault kill -9 of node-2", "healed node-2 is back", "note 3 claims"]
    let others = ["", "fault", "faults x", "expect", "expect nothing", "cluster: node-2 has ended"]
    for (index, line) in (words + others).enumerated() { report.read(line, at: UInt64(index)) }
    #expect(report.unread == others)
    #expect(report.marks.map(\.text) == ["kill -9 of node-2", "node-2 is back"])
    #expect(report.marks.map(\.isHealing) == [false, true])
    #expect(report.marks.map(\.time) == [0, 1])
    #expect(report.notes == ["3 claims"])
    #expect(!report.expectsClosing)
  }

  @Test("a history is written as one line per observation")
  func historyLines() {
    let one = client([
      (1001, .dialed(gateway: 1)), (1002, .opened), (1003, .state(at: 0)), (1004, .due(0)), (1004, .sent(0)),
      (1005, .refused(nil, code: "rate_limited", isFinal: true)), (1006, .acknowledged(0, at: 2)),
      (1007, .saw(RoomEvent(position: 2, cause: .operation(OperationName(client: 0, number: 0)), digest: 255))),
      (1008, .closed(code: nil)), (1009, .failed(#"no "route" \ ö"#)),
    ])
    let history = RoomHistory(
      name: "r-1", clients: [one],
      outcome: RoomOutcome(journal: [RoomEvent(position: 1, cause: .unknown, digest: 1)]))
    #expect(
      history.lines(since: second) == """
        {"ms":1.0,"room":"r-1","client":0,"what":"dialed","gateway":1}
        {"ms":2.0,"room":"r-1","client":0,"what":"opened"}
        {"ms":3.0,"room":"r-1","client":0,"what":"state","seq":0}
        {"ms":4.0,"room":"r-1","client":0,"what":"due","operation":0}
        {"ms":4.0,"room":"r-1","client":0,"what":"sent","operation":0}
        {"ms":5.0,"room":"r-1","client":0,"what":"refused","operation":null,"code":"rate_limited","final":true}
        {"ms":6.0,"room":"r-1","client":0,"what":"acknowledged","operation":0,"seq":2}
        {"ms":7.0,"room":"r-1","client":0,"what":"saw","seq":2,"by":0,"operation":0,"digest":"ff"}
        {"ms":8.0,"room":"r-1","client":0,"what":"closed","code":null}
        {"ms":9.0,"room":"r-1","client":0,"what":"failed","reason":"no route  "}
        {"room":"r-1","what":"journal","seq":1,"digest":"1"}

        """)
  }
}
