import Testing

@testable import Load

@Suite("The waits of a run")
struct WaitTests {
  private static let millisecond: UInt64 = 1_000_000

  /// An open loop of 100 steps a second for 10 s, each of which takes 2 ms. One side stands still during `pause`.
  private func report(pausing side: WaitReport.Bottleneck, duringMillis pause: Range<UInt64>, isQueued: Bool = true)
    -> WaitReport
  {
    var tally = WaitTally()
    tally.window = LoadWindow(start: 0, end: 10_000 * Self.millisecond)
    let resumed = { (millis: UInt64) in (pause.contains(millis) ? pause.upperBound : millis) * Self.millisecond }
    for millis in stride(from: UInt64(0), to: 10_000, by: 10) {
      let (due, end) = (millis * Self.millisecond, resumed(millis) + 2 * Self.millisecond)
      let seen = side == .generator ? resumed(millis) : due
      if millis % 50 == 0 { _ = tally.tick(at: seen) }
      tally.arrive(due: due, at: seen, isSent: false)
      tally.begin(.operation, due: due)
      tally.offer(due: due, at: isQueued ? resumed(millis) : seen)
      guard end < 20_000 * Self.millisecond else { continue }
      tally.end(.operation, due: due, at: end)
      tally.achieve(at: end)
    }
    tally.close(at: 20_000 * Self.millisecond)
    return WaitReport(tally, of: "operations", seconds: 10)
  }

  @Test(
    "any pause shows in the longest wait, the rate and the plot, with its cause",
    arguments: 1...20 as ClosedRange<UInt64>)
  func pauses(seed: UInt64) {
    let (start, length) = (1000 + seed * 7919 % 4000, 1000 + seed * 104_729 % 4000)
    let side: WaitReport.Bottleneck = seed % 2 == 0 ? .server : .generator
    let report = report(pausing: side, duringMillis: start..<start + length)
    #expect(abs(report.worstMillis.max - Double(length)) <= 10 && report.worstMillis.p99 > Double(length) * 0.85)
    #expect(report.timeline.map(\.maxMillis).max() == report.worstMillis.max)
    #expect(report.bottleneck == side && report.shortfall?.contains("because the \(side)") == true)
    #expect(report.targetPerSecond == 100 && report.achievedPerSecond == 100)
    #expect(abs(report.offeredPerSecond - (100 - Double(length - 500) / 100)) < 0.2)
    #expect(side == .generator ? abs(report.generatorLagMillis - Double(length)) <= 50 : report.generatorLagMillis == 0)
  }

  @Test("a server that gets all of the load and responds late is no shortfall")
  func offered() {
    let report = report(pausing: .server, duringMillis: 2000..<5000, isQueued: false)
    #expect(report.bottleneck == nil)
    #expect(
      report.sentence.hasPrefix(
        "Offered 100.0 of 100.0 operations a second, achieved 100.0; the longest wait was 3.0 s (operation)"))
  }

  @Test("steps that never finish count with the time that they have waited")
  func unfinished() {
    let report = report(pausing: .server, duringMillis: 8000..<30_000, isQueued: false)
    #expect(report.unfinished == 200 && report.worstMillis.max == 12_000 && report.achievedPerSecond == 80)
  }

  @Test("a step of the warm-up counts only if it lasts into the measured time, however long")
  func warmUp() {
    var tally = WaitTally()
    tally.window = LoadWindow(start: 1000 * Self.millisecond, end: 2000 * Self.millisecond)
    for end in [999, 3_600_000] as [UInt64] {
      tally.begin(.request, due: 0)
      tally.end(.request, due: 0, at: end * Self.millisecond)
    }
    let report = WaitReport(tally, of: "requests", seconds: 1)
    #expect(report.steps.map(\.count) == [1] && report.worstMillis.max == 3_600_000)
  }

  @Test("a slow kind of step is not hidden by many quick ones")
  func worstStep() {
    var tally = WaitTally()
    tally.window.start = 0
    for step in [LoadStep.enter] + repeatElement(.add, count: 200) {
      tally.begin(step, due: 0)
      tally.end(step, due: 0, at: (step == .enter ? 5000 : 10) * Self.millisecond)
    }
    #expect(WaitReport(tally, of: "orders", seconds: 1).worstMillis.p99 > 4900)
  }

  @Test("a run without a step has no figure")
  func nothing() throws {
    let report = WaitReport(WaitTally(), of: "operations", seconds: 0)
    #expect(report.sentence == "No step was measured." && report.plots(seconds: 0, marks: []).isEmpty)
    #expect(try LoadFigures(of: report)["worstMillis.p99"] == nil)
  }

  @Test("a point without neighbours is drawn")
  func isolatedPoint() {
    let line = LinePlot.Line(name: "max", points: [(0, 5), (1, 5), (2, 0), (3, 9000), (4, 0)])
    let svg = LinePlot(title: "", xTitle: "", yTitle: "", yScale: .logarithmic, lines: [line]).svg()
    #expect(svg.ranges(of: "<polyline").count == 1 && svg.ranges(of: "<circle").count == 1)
  }
}
