import JSONText
import Logging
import Ordering
import RecordsTesting
import RoomCore
import Store
import StoreTesting
import TestSupport
import Testing

@testable import BackOffice
@testable import Billing
@testable import Customers
@testable import Orders
@testable import RecordCore
@testable import RecordTypes

@Suite("Bills, in each store", .timeLimit(.minutes(10)))
struct BillTests {
  private static let paid = """
    {"id":"cs_1","status":"complete","payment_status":"paid","currency":"inr","amount_total":12000,
    "payment_intent":{"id":"pi_1","latest_charge":{"balance_transaction":{"fee":360,"currency":"inr"}}}}
    """

  private static func refunded(_ refund: Refund) -> String {
    """
    {"id":"re_1","status":"succeeded","payment_intent":"pi_1","amount":12000,"currency":"inr",
    "metadata":{"stonepot_refund":"\(refund.id)"}}
    """
  }

  private func worker(_ directory: Directory, _ mock: ProviderMock) -> (payments: Payments, worker: PaymentWorker) {
    let box = KeyBox(secrets: [String(repeating: "x", count: 32)])
    let payments = Payments(directory, box: { box }, send: mock.send)
    return (payments, PaymentWorker(payments, logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }))
  }

  @Test(
    "a payment of which nothing was heard is asked for, and a cancelled order is paid back", arguments: Engine.allCases)
  func life(engine: Engine) async throws {
    let clock = VirtualClock()
    let node = try await TestNode(
      try await RecordPlace(engine, records: DirectorySchema.migrations), time: clock.source)
    let (directory, orders) = (node.directory, node.orders)
    let (payments, worker) = worker(
      directory,
      ProviderMock(
        .answer("{}"), .answer("{}"), .answer(#"{"id":"cs_1","url":"https://pay.example/cs_1"}"#), .answer(Self.paid)))
    let rules = #"{"ways":["till","stripe"],"stripe":{"secretKey":"sk_1","webhookSecret":"whsec_1"}}"#
    _ = try await payments.change("t", try PaymentSettingsRequest(Array(rules.utf8)))

    let phones = try ["9876543210", "9876543211"].map { try PhoneNumber($0) }
    for phone in phones { _ = try await directory.customers.upsert("t", phone, CustomerChange(name: "Guest")) }
    let circle = try await directory.circles.create("t", name: "Home", kind: .family, owner: phones[0])
    _ = try await directory.circles.invite("t", circle.id, phones[1], name: nil, by: phones[0])
    let host = try await orders.start("t", circle: circle.id, by: phones[0])
    let guest = try await orders.join("t", host.order.id, by: phones[1]).participant.id
    for phone in phones {
      let dish = OrderCommand.NewItem(
        dishName: "Dal", dishType: .veg, quantity: 1, price: DecimalNumber(significand: 120))
      _ = try await orders.perform("t", host.order.id, .addItem(dish), by: phone, operation: "dish")
    }
    _ = try await orders.perform("t", host.order.id, .finalize(), by: phones[0], operation: "end")

    let shown = try await directory.bills.get("t", host.order.id)
    let id = shown.bill.id
    #expect(shown.bill.owed.minorUnits == 24_000 && shown.bill.placedAt != nil)
    let begun = try await payments.begin(shown, .stripe, by: guest, title: "Dal", returnURL: "https://orders.example")
    #expect(begun.payment.url == "https://pay.example/cs_1")
    try await worker.askForPayments(of: "t")
    #expect(try await directory.bills.get("t", id).bill.owed.minorUnits == 24_000)
    clock.advance(by: .seconds(61))
    try await worker.askForPayments(of: "t")
    #expect(try await directory.bills.get("t", id).bill.paid(by: guest).minorUnits == 12_000)

    _ = try await directory.bills.change("t", id) { bill, now in
      try bill.take(TillPayment(from: host.participant.id, in: .cash), id: "till", at: now)
    }
    #expect(try await directory.bills.list("t", in: .settled).entries.map(\.bill.id) == [id])
    #expect(try await faults(directory) == [])
    let cancelled = try await directory.bills.cancel("t", id).bill
    let sent = try #require(cancelled.refunds.first { !$0.isByHand })
    let mock = ProviderMock(.answer(#"{"data":[]}"#), .answer(Self.refunded(sent)))
    for _ in 1...2 { try await self.worker(directory, mock).worker.sendRefunds(of: "t") }
    #expect(mock.requests.count == 2)
    let byHand = try #require(cancelled.refunds.first { $0.isByHand })
    #expect(try await directory.bills.list("t", in: nil).entries.map(\.bill.id) == [id])
    _ = try await directory.bills.change("t", id) { bill, now in try bill.refundedByHand(byHand.id, at: now) }
    #expect(try await directory.bills.list("t", in: nil).entries.isEmpty)
    #expect(try await faults(directory) == [])
    #expect(try await directory.audits.bills(of: "other", after: "").isEmpty)
    await node.stop()
  }

  private func faults(_ directory: Directory) async throws -> [String] {
    let all = try await directory.audits.bills(of: nil, after: "")
    #expect(all.count == 1)
    #expect(try await directory.audits.bills(of: "t", after: "").count == 1)
    return all.flatMap(\.faults)
  }
}
