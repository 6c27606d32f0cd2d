import Testing

@testable import Load

@Suite("Parts of the load of whole orders")
struct WholeOrderPartTests {
  @Test("guests order no dish or option that is sold out, and choose what a dish requires")
  func menu() throws {
    let options = #""options":[{"group":"Raita","name":"plain"}],"quantity":1"#
    let plain = ["Dal", "Naan", "Rice"].map { #"{"dishName":"\#($0)","quantity":1}"# }
    let sized = ["Half", "Full"].map { #"{"dishName":"Biryani",\#(options),"size":"\#($0)"}"# }
    #expect(try OrderMenu(json: OrderMenu.usual).items == plain + sized)
    let none =
      #"{"dishes":[{"name":"A","optionGroups":[{"name":"G","min":1,"options":[{"name":"o","available":false}]}]}]}"#
    #expect(try OrderMenu(json: Array(none.utf8)).items == [])
  }

  @Test("a stream may be split at any byte, and the id of an incomplete event does not count")
  func stream() throws {
    let bytes = Array("retry: 1\n\n:\n\nid: a\nevent: one\ndata: {}\r\n\r\nid: b\nevent: two\ndata: {".utf8)
    for split in 0...bytes.count {
      var stream = ServerSentEvents()
      let events = try stream.read(bytes[..<split]) + stream.read(bytes[split...])
      #expect(events.map(\.name) == ["one"] && events.first?.data == Array("{}".utf8))
      #expect(stream.lastID == "a")
    }
  }

  @Test(
    "arrivals follow their shape",
    arguments: [(LoadShape.constant, [100, 100, 100]), (.ramp, [150, 250, 350]), (.spike, [100, 400, 100])])
  func shapes(shape: LoadShape, expected: [Int]) {
    var scenario = OrderScenario(roomPrefix: "r")
    (scenario.shape, scenario.measuredSeconds, scenario.peakFactor) = (shape, 3, 4)
    var (schedule, counts) = (OpenLoopSchedule(start: 0, rate: 100, warp: scenario.warp), [0, 0, 0])
    while let next = schedule.next(until: 2_999_999_999) { counts[Int(next.time / 1_000_000_000)] += 1 }
    #expect(zip(counts, expected).allSatisfy { abs($0 - $1) <= 2 }, "\(counts)")
  }

  @Test("a search that cannot go on returns the highest rate that it knows")
  func searchFails() async throws {
    let report = try await RateSearch.run(OrderScenario(roomPrefix: "r"), p99Millis: 100) { step in
      guard step.ordersPerSecond < 20 else { throw LoadFailure.setup("the server is gone") }
      let driver = LoadReport.Driver(cpuSeconds: 0, cpuMicrosPerOperation: 0, busyFraction: 0)
      var report = LoadReport(
        of: LoadTally(), .orders(step), at: LoadTarget(host: "h", port: 1), seconds: 1, driver: driver)
      report.orders = OrderVerdict(on: try OrderVerdictTests.history(), from: 0)
      report.orders?.shownPerSecond = step.ordersPerSecond
      return report
    }
    #expect(report.search?.highestRate == 10 && !report.isPassed)
    #expect(report.errors.samples.first?.hasSuffix("the server is gone") == true)
  }

  @Test("the search ends within a tenth of the highest rate", arguments: [0.5, 3, 10, 137], [true, false])
  func search(ceiling: Double, showsInLatency: Bool) {
    var search = RateSearch(p99Millis: 100)
    var next: Double? = 10
    while let rate = next {
      // Each rate fails once by chance.
      let isSlow = rate > ceiling || search.steps.last?.ordersPerSecond != rate
      search.note(
        rate: rate, p99Millis: isSlow && showsInLatency ? 101 : 100,
        shownPerSecond: isSlow && !showsInLatency ? 0 : rate,
        hasErrors: false)
      next = search.next
    }
    #expect(search.highestRate.map { (ceiling / 1.1...ceiling).contains($0) } ?? (ceiling < 1))
    #expect(
      search.rows[0].last
        == (showsInLatency ? "not kept" : "not kept: orders were refused, or too few reached the desks"))
  }
}
