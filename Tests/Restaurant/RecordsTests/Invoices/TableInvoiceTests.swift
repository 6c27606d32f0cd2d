import JSONText
import Ordering
import RecordsTesting
import RoomCore
import Store
import StoreTesting
import Testing

@testable import BackOffice
@testable import Billing
@testable import Orders
@testable import RecordCore
@testable import RecordTypes

@Suite("Invoices of a table", .timeLimit(.minutes(10)))
struct TableInvoiceTests {
  @Test(
    "a table has one invoice when it leaves, and a second if it orders more after asking", arguments: [true, false])
  func table(asksEarly: Bool) async throws {
    try await TableScene.with { scene in
      let room = try await scene.round(("asha", 100))
      let first = try await scene.sitting(room).rounds[0].placed[0].id
      for status in [PlacedOrder.Status.confirmed, .preparing, .ready, .delivered] {
        _ = try await scene.directory.orders.updateStatus("t", first, to: status)
      }
      if asksEarly { _ = try await scene.directory.invoices.issue("t", for: first) }
      let later = try await scene.round(("asha", 250))
      #expect(try await scene.faults() == [])
      try await scene.take(from: nil, room)
      let invoices = try await scene.directory.invoices.list("t", in: later, nil, for: scene.id("asha", in: room))
      #expect(try await scene.directory.invoices.list("t", in: later, nil, for: scene.id("mina", in: room)) == [])
      #expect(invoices.map(\.supply.total.minorUnits) == (asksEarly ? [10000, 25000] : [35000]))
      #expect(invoices.last?.table == "4" && invoices.last?.orders.count == 2)
      #expect(try await scene.directory.invoices.list("t", in: try await scene.scan("mina"), nil, for: nil) == [])
      #expect(try await scene.faults() == [])
      guard asksEarly else { return }
      // Without the second one, a number is missing and the sums differ.
      _ = try await scene.node.store.writeRecords { try $0.run("DELETE FROM invoices WHERE serial = 2") }
      #expect(try await scene.faults().count == 2)
    }
  }

  @Test(
    "a bill that is written off frees its table, is invoiced in full, and is reported as unpaid",
    arguments: Engine.allCases, [true, false])
  func writtenOff(engine: Engine, onePays: Bool) async throws {
    try await TableScene.with(engine) { scene in
      let start = scene.directory.now()
      let room = try await scene.round(("asha", 100), ("bela", 250))
      scene.wait(minutes: 90)
      if onePays { try await scene.take(from: "asha", room, in: .card) }
      func writeOff(_ amount: Int64) async throws {
        _ = try await scene.directory.bills.change("t", room.sitting ?? "") {
          try $0.writeOff(DecimalNumber(significand: amount), at: $1)
        }
      }
      #expect(try await scene.refusal { try await writeOff(1) } == "amount_changed")
      try await writeOff(onePays ? 250 : 350)
      #expect(try await scene.refusal { try await writeOff(0) } == "nothing_owed")
      #expect(try await scene.refusal { try await scene.split(room, .equal) } != nil)
      let (shown, paid) = (try await scene.sitting(room), Money(minorUnits: onePays ? 10000 : 0))
      #expect(shown.sitting.ending == .cleared && shown.bill?.status == .settled && shown.bill?.refunds == [])
      #expect(
        try await scene.directory.invoices.list("t", in: room, nil, for: nil).map(\.supply.total.minorUnits) == [35000])
      #expect(try await scene.faults() == [])

      // A sale counts when it was ordered, and money when it came.
      func figures(ofHour hour: Int) async throws -> Sales {
        let (from, to) = (start.advanced(by: .seconds(hour * 3600)), start.advanced(by: .seconds((hour + 1) * 3600)))
        return try await scene.directory.reports.sales(of: "t", from: from, to: to, stepMillis: 3_600_000, in: .inr)
      }
      let (first, second) = (try await figures(ofHour: 0), try await figures(ofHour: 1))
      #expect(first.steps.map(\.total.minorUnits) == [35000] && first.steps.map(\.refunded) == [.zero])
      #expect(first.differences[.writtenOff] == paid - Money(minorUnits: 35000))
      #expect(first.otherPeriods == .zero - paid && second.otherPeriods == paid)
      #expect(first.received.values.allSatisfy { $0 == .zero } && second.received[.card, default: .zero] == paid)
    }
  }

  @Test("a dish that is removed after a write-off makes that smaller, and sends no money back")
  func changedAfterWriteOff() async throws {
    try await TableScene.with { scene in
      let room = try await scene.round(("asha", 100), ("bela", 50))
      try await scene.take(from: "asha", room)
      try await scene.round(("asha", 200))
      let shown = try await scene.directory.bills.change("t", room.sitting ?? "") { try $0.writeOff(at: $1) }
      try await scene.change(line: 0, of: shown.rounds[1].placed[0], to: nil)
      let bill = try #require(try await scene.sitting(room).bill)
      #expect(bill.status == .settled && bill.refunds == [] && bill.writtenOff.minorUnits == 5000)
      #expect(try await scene.faults() == [])
    }
  }

  @Test("the report has discounts, and each tax with its taxable value")
  func report() async throws {
    try await TableScene.with { scene in
      try await scene.offer([200])
      let (order, start) = (try await scene.takeRound(200), scene.directory.now())
      let request = try DiscountRequest(Array(#"{"percent": 10, "reason": "late"}"#.utf8))
      _ = try await scene.directory.orders.setDiscount("t", order.id, request)
      let sales = try await scene.directory.reports.sales(
        of: "t", from: start, to: start.advanced(by: .seconds(60)), stepMillis: 60_000, in: .inr)
      #expect(sales.steps.map(\.discounts.minorUnits) == [2000])
      #expect(
        sales.taxes.map { [$0.rate?.milliPercent, $0.taxableValue.minorUnits, $0.amount.minorUnits] } == [
          [5000, 18000, 900]
        ])
    }
  }
}
