import Ordering
import RecordsTesting
import RoomCore
import StoreTesting
import Testing

@testable import Billing
@testable import Orders
@testable import RecordCore
@testable import RecordTypes

@Suite("Orders that staff take", .timeLimit(.minutes(10)))
struct CounterOrderTests {
  private let dal = #""items":[{"dishName":"dal","quantity":2}]"#

  @Test(
    "a walk-in's order is cooked at once, has a bill without a deadline, and an invoice", arguments: Engine.allCases)
  func walkIn(engine: Engine) async throws {
    try await ChangeScene.run(engine, payments: #"{"ways":["till"],"kitchenBegins":"paid"}"#) { scene in
      let (order, id) = try await scene.counter(#"{"orderType":"takeaway",\#(dal)}"#)
      #expect(order.number == 1 && order.orderer == .unknown && order.total.minorUnits == 210_00)
      #expect(order.items.map(\.dishName) == ["Dal"] && order.expectedAt != nil)
      let bill = try await scene.bill(try #require(id))
      #expect(bill.owed == order.total && bill.dueAt == nil && bill.placedAt != nil)
      try await scene.pay(bill.id, bill.people)
      #expect(try await scene.directory.invoices.list("t", ofOrder: order.id).map(\.supply.total) == [order.total])
      #expect(try await scene.faults() == [])
    }
  }

  @Test("a new caller becomes a customer, whose next delivery needs only her number")
  func caller() async throws {
    try await ChangeScene.run(payments: nil) { scene in
      let contact = #""name":"Meera","contact":{"deliveryAddress":{"street":"Lake Road"}}"#
      let first = try await scene.counter(#"{"orderType":"delivery","phone":"98765 43210",\#(contact),\#(dal)}"#)
      #expect(first.bill == nil && first.order.total.minorUnits == 240_00)
      let later = scene.base.clock.now.advanced(by: .seconds(7200))
      let next = try await scene.counter(
        #"{"orderType":"delivery","phone":"9876543210","wantedAt":\#(later.millis),\#(dal)}"#
      ).order
      #expect(next.customerName == "Meera" && next.contact?.address?.street == "Lake Road" && next.wantedAt == later)
      let phone = try PhoneNumber("9876543210")
      #expect(try await scene.directory.orders.list("t", of: phone).entries.count == 2)

      let browser = try await scene.base.subscribe(.customer(phone, of: "t"), "/meera")
      for status in [PlacedOrder.Status.confirmed, .preparing, .ready] {
        _ = try await scene.directory.orders.updateStatus("t", next.id, to: status)
      }
      try await scene.base.sendAll()
      #expect(try scene.base.messages(browser, "/meera").map { $0["path"] as? String } == ["/at/t/me"])
    }
  }

  @Test("a retry places nothing, and another order with its key is refused")
  func retry() async throws {
    try await ChangeScene.run { scene in
      let first = try await scene.counter(#"{"orderType":"takeaway",\#(dal)}"#, id: "key")
      #expect(try await scene.counter(#"{"orderType":"takeaway",\#(dal)}"#, id: "key") == first)
      let code = try await DirectoryHarness.refusal {
        _ = try await scene.counter(#"{"orderType":"takeaway","items":[{"dishName":"Soup","quantity":2}]}"#, id: "key")
      }
      #expect(code == .idempotencyConflict)
      #expect(try await scene.directory.orders.list("t", in: .pending).entries.count == 1)
    }
  }

  @Test("orders at a table are rounds on its one bill, which follows their changes", arguments: Engine.allCases)
  func table(engine: Engine) async throws {
    try await ChangeScene.run(engine) { scene in
      _ = try await scene.directory.invitations.inviteToTable("t", "Patio 4")
      let body = #"{"orderType":"dine-in","table":"Patio 4",\#(dal)}"#
      let (first, second) = (try await scene.counter(body), try await scene.counter(body, id: "second"))
      let id = try #require(first.order.sitting)
      #expect(second.order.sitting == id && second.bill == id && second.order.table == "Patio 4")
      #expect(try await scene.counter(body, id: "second") == second)
      try await scene.change(second.order.id, 0, #""quantity":1"#)
      #expect(try await scene.bill(id).owed.minorUnits == 315_00)
      #expect(try await scene.faults() == [])
      let unknown = try await scene.counter(body.replacing("Patio 4", with: "9")).order
      #expect(unknown.table == "9" && unknown.sitting == nil)
    }
  }

  @Test("an order that lacks something is refused, and leaves nothing behind")
  func refusals() async throws {
    try await ChangeScene.run { scene in
      let cases: [(String, RecordRejection.Code)] = [
        (#""takeaway","items":[]"#, .invalidField), (#""takeaway","items":[{"dishName":"Fish"}]"#, .dishUnavailable),
        (#""takeaway","items":[{"dishName":"Dal","quantity":100}]"#, .invalidField),
        (#""takeaway","phone":"9876543210",\#(dal)"#, .invalidField), (#""delivery",\#(dal)"#, .invalidField),
        (#""takeaway","phone":"12","name":"Meera",\#(dal)"#, .invalidField),
        (#""delivery","phone":"9000000001",\#(dal)"#, .invalidField),
        (#""takeaway","phone":"9000000001","contact":{"phone":"9000000002"},\#(dal)"#, .invalidField),
        (#""takeaway","wantedAt":1,\#(dal)"#, .invalidField), (#""takeaway","table":"4",\#(dal)"#, .invalidField),
        (#""dine-in","table":"\u0001",\#(dal)"#, .invalidField),
      ]
      for (fields, code) in cases {
        let found = try await DirectoryHarness.refusal { _ = try await scene.counter(#"{"orderType":\#(fields)}"#) }
        #expect(found == code, "\(fields)")
      }
      #expect(try await scene.directory.orders.list("t", in: .pending).entries.isEmpty)
    }
  }
}
