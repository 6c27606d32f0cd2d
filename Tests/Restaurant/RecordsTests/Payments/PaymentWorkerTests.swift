import Crypto
import JSONText
import Link
import Logging
import Ordering
import RecordsTesting
import RoomCore
import Store
import StoreTesting
import Synchronization
import TestSupport
import Testing

@testable import BackOffice
@testable import Billing
@testable import BillingTests
@testable import Customers
@testable import Orders
@testable import Outgoing
@testable import PaymentProviders
@testable import RecordCore
@testable import RecordTypes

@Suite("Bills, their worker and a provider that fails", .timeLimit(.minutes(10)))
struct PaymentWorkerTests {
  /// Ends each wait at once.
  private struct Impatient: Clock {
    var now: ContinuousClock.Instant { .now }
    var minimumResolution: Duration { .zero }
    func sleep(until deadline: ContinuousClock.Instant, tolerance: Duration?) async throws {}
  }

  private struct Scene {
    let clock = VirtualClock()
    let node: TestNode
    var directory: Directory { node.directory }

    init(_ engine: Engine = .sqlite) async throws {
      node = try await TestNode(
        try await RecordPlace(engine, records: DirectorySchema.migrations), time: clock.source)
      let rules = #"{"ways":["till","stripe"],"stripe":{"secretKey":"sk_test_1","webhookSecret":"whsec_1"}}"#
      let shown = try await payments(ProviderMock(.answer("{}"), .answer("{}")).send)
        .change("t", try PaymentSettingsRequest(Array(rules.utf8)))
      #expect(shown.inTestMode == ["stripe"])
    }

    func payments(_ send: @escaping ProviderServer.Send, clock: any Clock<Duration> = ContinuousClock()) -> Payments {
      let box = KeyBox(secrets: [String(repeating: "x", count: 32)])
      return Payments(directory, box: { box }, clock: clock, send: send)
    }

    func worker(_ send: @escaping ProviderServer.Send, clock: any Clock<Duration> = ContinuousClock()) -> PaymentWorker
    {
      PaymentWorker(payments(send, clock: clock), logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
    }

    /// The bill of two people who owe 120 each. The guest is on Stripe's page `cs_{number}`.
    func order(_ number: Int = 1, _ kitchenOrders: KitchenOrders = .group) async throws -> String {
      let phones = try [0, 1].map { try PhoneNumber("98765432\(number)\($0)") }
      for phone in phones { _ = try await directory.customers.upsert("t", phone, CustomerChange(name: "Guest")) }
      let circle = try await directory.circles.create("t", name: "Home", kind: .family, owner: phones[0])
      _ = try await directory.circles.invite("t", circle.id, phones[1], name: nil, by: phones[0])
      let id = try await node.orders.start("t", circle: circle.id, by: phones[0]).order.id
      let guest = try await node.orders.join("t", id, by: phones[1]).participant.id
      for phone in phones {
        let dish = OrderCommand.NewItem(
          dishName: "Dal", dishType: .veg, quantity: 1, price: DecimalNumber(significand: 120))
        _ = try await node.orders.perform("t", id, .addItem(dish), by: phone, operation: "dish")
      }
      _ = try await node.orders.perform("t", id, .finalize(kitchenOrders), by: phones[0], operation: "end")
      let page = ProviderMock(.answer(#"{"id":"cs_\#(number)","url":"https://pay.example"}"#))
      let begun = try await payments(page.send)
        .begin(
          try await directory.bills.get("t", id), .stripe, by: guest, title: "Dal", returnURL: "https://orders.example")
      #expect(begun.payment.isTest)
      return id
    }

    func hear(_ fact: PaymentFact) async throws {
      try await payments(ProviderMock().send).apply("t", [fact], from: "stripe")
    }

    /// A message that Stripe has signed.
    func deliver(_ body: String, to payments: Payments) async throws -> Payments.Outcome {
      let time = clock.now.millis / 1000
      let code = HMAC<SHA256>.authenticationCode(
        for: Array("\(time).\(body)".utf8), using: SymmetricKey(data: Array("whsec_1".utf8)))
      let signature = code.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
      return try await payments.take(
        "t", Array(body.utf8), ["stripe-signature": "t=\(time),v1=\(signature)"], from: "stripe")
    }

    func pay() async throws {
      try await hear(
        .paid(checkout: "cs_1", payment: "pi_1", amount: Money(minorUnits: 12000), currency: .inr, fee: .zero))
    }

    /// A cancelled bill whose refund is due.
    func cancelled() async throws -> (id: String, refund: String) {
      let id = try await order()
      try await pay()
      return (id, try #require(try await directory.bills.cancel("t", id).bill.refunds.first?.id))
    }

    /// - Returns: the methods of the requests.
    @discardableResult
    func sendRefunds(_ mock: ProviderMock) async throws -> [String] {
      clock.advance(by: .seconds(3600))
      try await worker(mock.send).sendRefunds(of: "t")
      return mock.requests.map(\.method.rawValue)
    }

    func bill(_ id: String) async throws -> OrderBill { try await directory.bills.get("t", id).bill }

    /// Of the bills that the desk lists.
    func tasks() async throws -> [BillTask.Kind] {
      try await directory.bills.list("t", in: nil).entries.flatMap(\.bill.tasks).map(\.kind)
    }
  }

  private func refund(_ status: String, for request: String? = nil) -> String {
    """
    {"id":"re_1","status":"\(status)","payment_intent":"pi_1","amount":12000,"currency":"inr",
    "metadata":{\(request.map { #""stonepot_refund":"\#($0)""# } ?? "")}}
    """
  }

  private func list(_ refund: String = "") -> Result<HTTPAnswer, AttemptFailure> { .answer(#"{"data":[\#(refund)]}"#) }

  private static let hanging: ProviderServer.Send = { _ in
    let (never, end) = AsyncStream<Void>.makeStream()
    for await _ in never {}
    end.finish()
    return .failure(.cancelled)
  }

  @Test("a refused question does not turn a refund into cash; three make it a task", arguments: Engine.allCases)
  func stuck(engine: Engine) async throws {
    let scene = try await Scene(engine)
    let (id, name) = try await scene.cancelled()
    #expect(
      try await scene.sendRefunds(ProviderMock(list(), .answer(refund("pending", for: name)))) == ["GET", "POST"])
    for attempt in 1...3 {
      try await scene.sendRefunds(ProviderMock(.answer(#"{"error":{"message":"No such key"}}"#, status: 400)))
      #expect(try await scene.tasks() == (attempt < 3 ? [] : [.refundStuck]))
    }
    #expect(try await scene.bill(id).refunds.map(\.reason) == ["Stripe: No such key"])
    #expect(try await scene.sendRefunds(ProviderMock(list(refund("pending", for: name)))) == ["GET"])
    #expect(try await scene.tasks() == [])
    #expect(try await scene.sendRefunds(ProviderMock(list(refund("succeeded", for: name)))) == ["GET"])
    #expect(try await scene.bill(id).balance(.money(.stripe)) == 0)
    await scene.node.stop()
  }

  @Test("nothing is sent for a payment that was refunded in the dashboard", arguments: ["pending", "succeeded"])
  func unheard(status: String) async throws {
    let scene = try await Scene()
    let (id, name) = try await scene.cancelled()
    #expect(try await scene.sendRefunds(ProviderMock(list(refund(status)))) == ["GET"])
    #expect(try await scene.bill(id).refunds.map { $0.id == name } == [false])
    try await scene.sendRefunds(ProviderMock(list(refund("succeeded"))))
    #expect(try await scene.bill(id).balance(.money(.stripe)) == 0)
    #expect(try await scene.tasks() == [])
    await scene.node.stop()
  }

  @Test(
    "a refusal is a task, and one for a dispute is not paid by hand",
    arguments: paired(
      [("charge_disputed", .dispute), ("refund_disputed_payment", .dispute), ("balance_insufficient", .payBack)]
        as [(String, BillTask.Kind)], Engine.allCases))
  func refused(refusal: (code: String, kind: BillTask.Kind), engine: Engine) async throws {
    let scene = try await Scene(engine)
    _ = try await scene.cancelled()
    try await scene.sendRefunds(ProviderMock(list(), .answer(#"{"error":{"code":"\#(refusal.code)"}}"#, status: 400)))
    #expect(try await scene.tasks() == [refusal.kind])
    await scene.node.stop()
  }

  @Test("a key that may not read refunds is refused")
  func restricted() async throws {
    let scene = try await Scene()
    let mock = ProviderMock(.answer("{}"), .answer(#"{"error":{"message":"No rights"}}"#, status: 403))
    let keys = try PaymentSettingsRequest(
      Array(#"{"stripe":{"secretKey":"rk_live_1","webhookSecret":"whsec_1"}}"#.utf8))
    await #expect(throws: RecordRejection(.unauthorized("Stripe: No rights"))) {
      try await scene.payments(mock.send).change("t", keys)
    }
    let shown = try await scene.payments(ProviderMock(.answer("{}"), .answer("{}")).send).change("t", keys)
    #expect(shown.inTestMode.isEmpty)
    await scene.node.stop()
  }

  @Test("an open payment is its tenant's node's, and two that think so ask once", arguments: Engine.allCases)
  func askedOnce(engine: Engine) async throws {
    let scene = try await Scene(engine)
    for number in 1...3 { _ = try await scene.order(number) }
    scene.clock.advance(by: .seconds(61))
    let mock = ProviderMock()
    #expect(
      try await scene.worker(mock.send).upcomingWork().map { "\($0.tenant): \($0.work.rawValue)" } == [
        "t: open payments"
      ])
    let clock = scene.clock
    let elsewhere = Directory(
      store: scene.directory.store, now: { clock.now }, makeID: { "other" }, news: NewsExchange { _ in false })
    let box = KeyBox(secrets: [String(repeating: "x", count: 32)])
    let other = PaymentWorker(
      Payments(elsewhere, box: { box }, send: mock.send),
      logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
    #expect(try await other.upcomingWork().isEmpty)
    async let first: Void = other.askForPayments(of: "t")
    try await scene.worker(mock.send).askForPayments(of: "t")
    try await first
    #expect(mock.requests.count == 3)
    await scene.node.stop()
  }

  @Test("the provider's page is closed when its order is cancelled")
  func closed() async throws {
    let scene = try await Scene()
    let id = try await scene.order()
    _ = try await scene.directory.bills.cancel("t", id)
    let mock = ProviderMock(.answer("{}"), .answer(#"{"id":"cs_1","status":"expired"}"#))
    try await scene.worker(mock.send).askForPayments(of: "t")
    #expect(mock.requests.first?.line == "POST https://api.stripe.com/v1/checkout/sessions/cs_1/expire")
    #expect(try await scene.bill(id).payments.map(\.status) == [.ended])
    await scene.node.stop()
  }

  @Test("a provider that hangs keeps no other bill waiting")
  func deadlines() async throws {
    let scene = try await Scene()
    let waiting = try await scene.order(1)
    scene.clock.advance(by: .seconds(1))
    let other = try await scene.order(2)
    try await scene.hear(.ended(checkout: "cs_2"))
    scene.clock.advance(by: .seconds(15 * 60))
    try await scene.worker(Self.hanging, clock: Impatient()).expireBills(of: "t")
    #expect(try await scene.bill(waiting).dueAt == scene.clock.now.advanced(by: .seconds(300)))
    let bill = try await scene.bill(other)
    #expect(bill.owed(by: bill.host).minorUnits == 24000)
    await scene.node.stop()
  }

  @Test("a message is booked and answered while the provider hangs, and its fee is asked for later")
  func message() async throws {
    let scene = try await Scene()
    let id = try await scene.order()
    let session = """
      "id":"cs_1","status":"complete","payment_status":"paid","currency":"inr","amount_total":12000
      """
    let body = #"{"type":"checkout.session.completed","data":{"object":{\#(session),"payment_intent":"pi_1"}}}"#
    let outcome = try await scene.deliver(body, to: scene.payments(Self.hanging, clock: Impatient()))
    #expect(try await scene.bill(id).balance(.money(.stripe)) == 12000 && outcome == .applied)
    scene.clock.advance(by: .seconds(60))
    let payment = #"{"id":"pi_1","latest_charge":{"balance_transaction":{"fee":360,"currency":"inr"}}}"#
    try await scene.worker(ProviderMock(.answer(#"{\#(session),"payment_intent":\#(payment)}"#)).send).askForPayments(
      of: "t")
    #expect(try await scene.bill(id).balance(.fees) == 360)
    await scene.node.stop()
  }

  @Test("a dispute that is heard of before its payment is booked, or must be sent again", arguments: Engine.allCases)
  func earlyDispute(engine: Engine) async throws {
    let scene = try await Scene(engine)
    let id = try await scene.order()
    func deliver(about payment: String, _ mock: ProviderMock) async throws -> Payments.Outcome {
      let body = """
        {"type":"charge.dispute.created","data":{"object":
        {"id":"dp_1","status":"needs_response","payment_intent":"\(payment)","amount":12000,"currency":"inr"}}}
        """
      return try await scene.deliver(body, to: scene.payments(mock.send))
    }
    let open = ProviderMock(.answer(#"{"id":"cs_1","status":"open"}"#))
    #expect(try await deliver(about: "pi_other", open) == .unknown)
    await #expect(throws: RecordRejection.self) { try await deliver(about: "pi_1", ProviderMock()) }
    let paid = #"{"id":"cs_1","payment_status":"paid","currency":"inr","amount_total":12000,"payment_intent":"pi_1"}"#
    #expect(try await deliver(about: "pi_1", ProviderMock(.answer(paid))) == .applied)
    #expect(try await scene.tasks() == [.dispute])
    #expect(try await scene.bill(id).balance(.money(.stripe)) == 0)
    await scene.node.stop()
  }

  @Test("the figures do not count what went back", arguments: Engine.allCases, [KitchenOrders.group, .individual])
  func figures(engine: Engine, kitchenOrders: KitchenOrders) async throws {
    let scene = try await Scene(engine)
    let start = scene.clock.now
    _ = try await scene.order(1, kitchenOrders)
    try await scene.pay()
    try await scene.hear(.refund("re_1", of: "pi_1", for: nil, 5000))
    let steps = try await scene.directory.reports.sales(
      of: "t", from: start, to: start.advanced(by: .seconds(60)), stepMillis: 60_000, in: .inr
    ).steps
    #expect(steps.map(\.total.minorUnits) == [19000] && steps.map(\.refunded.minorUnits) == [5000])
    await scene.node.stop()
  }

  @Test("a guest's cancelled order does not lower the host's own share", arguments: [true, false])
  func cancelledPart(isCovered: Bool) async throws {
    let scene = try await Scene()
    let id = try await scene.order(1, .individual)
    if isCovered {
      _ = try await scene.directory.bills.change("t", id) { $0.cover(at: $1) }
    } else {
      try await scene.pay()
      try await scene.hear(.refund("re_1", of: "pi_1", for: nil, 12000))
    }
    _ = try await scene.directory.orders.updateStatus("t", "\(id)-1", to: .cancelled)
    try await scene.pay()
    let bill = try await scene.bill(id)
    #expect(bill.owed(by: bill.host).minorUnits == 12000 && bill.refunds.map(\.amount.minorUnits) == [12000])
    await scene.node.stop()
  }
}
