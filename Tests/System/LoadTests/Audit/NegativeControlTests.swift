import Foundation
import Testing

@testable import Load

/// Each line of a drill's verdict has a planted harm that fails this line and no other. A new line fails here until it has one.
@Suite("Negative controls")
struct NegativeControlTests {
  private struct Run {
    var room = AuditScene()
    var orders: OrderHistory
    var faults = FaultReport()
    var failedAudits: [String: String] = [:]

    init() throws {
      orders = try OrderVerdictTests.history()
      let total = try #require(orders.records?.orders.first?.total)
      orders.records?.sales = [0: .init(orders: 1, total: total)]
      faults.add(.fault("it broke"), at: 5000 * 1_000_000)
      faults.add(.proof("it is broken"), at: 0)
    }

    /// One more operation of the first client.
    mutating func addOperation(atMillis due: UInt64, takingMillis latency: UInt64) {
      let event = room.event(10, .operation(OperationName(client: 0, number: 4)))
      room.pauses[0] = [room.views[0].count: due, room.views[0].count + 2: latency]
      room.views[0] += [.due(4), .sent(4), .saw(event), .acknowledged(4, at: 10)]
      room.outcome = RoomOutcome(journal: room.outcome.journal + [event], head: 10, quantities: [5, 4])
    }

    mutating func addToJournal(_ cause: RoomEvent.Cause) {
      room.outcome.journal.append(room.event(10, cause))
      room.outcome.head = 10
    }

    var verdict: DrillVerdict {
      var limits = DrillLimits()
      (limits.maxStallSeconds, limits.maxRecoverySeconds) = (2, 3)
      var verdict = DrillVerdict(on: [room.history], faults: faults, from: 0, to: 20_000 * 1_000_000, limits: limits)
      verdict.add(orders: OrderVerdict(on: orders, from: 0))
      verdict.add(failedAudits: failedAudits)
      return verdict
    }
  }

  private static func plant(_ line: String, in run: inout Run) throws {
    let (journal, order) = (run.room.outcome.journal, OrderHistory.Event(.order, "order"))
    switch line {
    case "longest stall": run.addOperation(atMillis: 1000, takingMillis: 2500)
    case "longest recovery": run.addOperation(atMillis: 9000, takingMillis: 600)
    case "disconnects": run.room.views[0].append(.closed(code: 1013))
    case "lost": run.room.views[0].append(.acknowledged(4, at: 9))
    case "applied twice": run.addToJournal(journal[8].cause)
    case "in another order": run.room.outcome.journal[3].digest += 1
    case "missed by a client": run.room.views[1].removeAll { $0 == .saw(journal[3]) }
    case "told twice": run.room.views[1].append(.saw(journal[3]))
    case "sent by nobody": run.addToJournal(.unknown)
    case "stale states":
      run.room.views.append([.dialed(gateway: 0), .state(at: 6)])
      run.room.pauses[2] = [0: 3000]
    case "refused, yet done": run.room.views[0].append(.rejected(3))
    case "wrong final state": run.room.outcome.quantities[1] = 3
    case "unreadable journals": run.room.outcome.complaint = "no response"
    case "refused for good":
      run.room.views[0].insert(contentsOf: [.due(4), .refused(4, code: "no", isFinal: true)], at: 3)
    case "never answered":
      run.room.pauses[0] = [run.room.views[0].count: 19_900]
      run.room.views[0].append(.due(4))
    case "failed proofs": run.faults.ending = .unproven("nothing was cut")
    case "orders lost": run.orders.records = OrderHistory.Records()
    case "orders placed twice":
      let second = OrderHistory.Event(.order, "second")
      run.orders.webhooks?[second] = .init(room: "room", time: 0)
    case "orders never shown": run.orders.desks[0][1][order] = nil
    case "wrong orders": run.orders.carts["room"]?.dishes = 3
    case "unbalanced bills": run.orders.records?.bills[0].entries.removeLast()
    case "wrong invoices": run.orders.records?.invoices["room"] = []
    case "tables still occupied": run.orders.records?.sittings["room"]?.status = "open"
    case "wrong sales reports": run.orders.records?.sales[0]?.total += 1
    case "missing events": run.orders.desks[0][1][.init(.bill, "room")] = nil
    case "missing webhooks": run.orders.webhooks?[order] = nil
    case "guests without a push": run.orders.pushes = [:]
    case "unfinished parties": run.orders.unfinished.note("refused")
    case "audits of the store": run.failedAudits = ["stonepot rooms audit": "findings: 1"]
    default: Issue.record("the line '\(line)' has no negative control")
    }
  }

  @Test("each line fails alone, and fails the drill and a suite with it")
  func eachLine() throws {
    let clean = try Run().verdict
    #expect(clean.objections == [] && clean.checks.allSatisfy { $0.outcome == .passed })
    for line in clean.checks.map(\.name) {
      var run = try Run()
      try Self.plant(line, in: &run)
      #expect(run.verdict.checks.filter { $0.outcome == .failed }.map(\.name) == [line])
      #expect(!Self.suite([clean, run.verdict]).isPassed, "\(line)")
    }
  }

  @Test("a cluster that is down has a short headline, and its losses are unknown")
  func outage() throws {
    var run = try Run()
    for line in ["unreadable journals", "disconnects", "failed proofs", "unfinished parties", "audits of the store"] {
      try Self.plant(line, in: &run)
    }
    let page = run.verdict.page(name: "", date: "")
    #expect(page.contains("; and 2 more. ") && page.contains("<dt>lost</dt><dd>unknown</dd>"))
    #expect(page.contains("findings: 1") && run.verdict.headline.contains("findings: 1"))
  }

  @Test("a suite names what it has skipped, and fails if a drill could not run or none did")
  func suites() throws {
    var suite = Self.suite([try Run().verdict, nil])
    #expect(suite.isPassed)
    #expect(suite.summary(pagePath: nil).contains("Skipped kill-two: needs <more>."))
    #expect(suite.page.contains("needs &lt;more&gt;") && suite.page.contains(##"<a href="#kill">"##))
    (suite.drills[1].skipReason, suite.drills[1].error) = (nil, "node-1 has exited")
    #expect(!suite.isPassed && suite.junit.contains(#"<failure message="node-1 has exited"/>"#))
    #expect(!Self.suite([nil]).isPassed)
  }

  private static func suite(_ verdicts: [DrillVerdict?]) -> DrillSuiteReport {
    var suite = DrillSuiteReport(target: "", date: "")
    suite.drills = zip(BuiltInDrill.allCases, verdicts).map { drill, verdict in
      var entry = DrillSuiteReport.Entry(drill)
      (entry.verdict, entry.skipReason) = (verdict, verdict == nil ? "needs <more>" : nil)
      return entry
    }
    return suite
  }
}
