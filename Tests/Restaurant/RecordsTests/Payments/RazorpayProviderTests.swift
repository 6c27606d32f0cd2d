import JSONText
import Ordering
import RoomCore
import Testing

@testable import BillingTests
@testable import Outgoing
@testable import PaymentProviders
@testable import RecordTypes

@Suite("Razorpay")
struct RazorpayProviderTests {
  private let golden: GoldenMessages

  init() throws { golden = try GoldenMessages() }

  private func provider(_ mock: ProviderMock = ProviderMock()) -> RazorpayProvider {
    RazorpayProvider(
      keys: ["keyId": "rzp_test_1", "keySecret": "hidden", "webhookSecret": golden.secret], url: "http://127.0.0.1:1",
      send: mock.send)
  }

  private func payment(_ units: Int64 = 28950, _ currency: Currency = .inr) -> CheckoutRequest {
    CheckoutRequest(
      id: "payment-1", createdAt: Timestamp(millis: 1_764_489_300_999), amount: Money(minorUnits: units),
      currency: currency, title: "Spice \"Garden\"", returnURL: "https://orders.example/?a=1")
  }

  private func paid(fee: Int64? = 683, _ currency: Currency = .inr) -> PaymentFact {
    .paid(
      checkout: "plink_1", payment: "pay_1", amount: Money(minorUnits: 28950), currency: currency,
      fee: fee.map { Money(minorUnits: $0) })
  }

  private func refunded(_ request: String? = "refund-1", _ state: ProviderRefund.State = .done) -> PaymentFact {
    .refund("rfnd_1", of: "pay_1", for: request, 1200, state)
  }

  /// The golden message's object, as the API also sends it.
  private func object(_ name: String, of message: String) throws -> String {
    let body = try #require(golden.razorpay.first { $0.name == message }).body
    let tree = try #require(try JSONTree(parsing: Array(body.utf8))["payload"]?[name]?["entity"])
    var writer = JSONWriter()
    tree.write(to: &writer)
    return String(decoding: writer.bytes, as: UTF8.self)
  }

  // MARK: Messages

  @Test("each message becomes the facts that it confirms")
  func messages() {
    let failure = refunded("refund-1", .failed(reason: "Razorpay could not pay it back", isDisputed: false))
    let expected: [String: Result<[PaymentFact], ProviderFailure>] = [
      "paid": .success([paid()]),
      "paid in dollars": .success([paid(fee: nil, Currency(code: "USD", minorDigits: 2))]),
      "expired": .success([.ended(checkout: "plink_1")]), "cancelled": .success([.ended(checkout: "plink_1")]),
      "an attempt failed": .success([]), "refund pending": .success([refunded("refund-1", .pending)]),
      "refunded": .success([refunded()]),
      "refunded at Razorpay": .success([refunded(nil)]), "refund failed": .success([failure]),
      "never captured": .success([]),
      "malformed": .failure(.unavailable("Razorpay has sent malformed JSON: a key was expected (byte 1)")),
    ]
    #expect(Set(golden.razorpay.map(\.name)) == Set(expected.keys))
    for entry in golden.razorpay {
      #expect(read(entry.message) == expected[entry.name], "\(entry.name)")
    }
  }

  @Test("a fee that the guest has borne is no part of the payment")
  func borneFee() throws {
    let text = """
      {"event":"payment_link.paid","payload":{"payment_link":{"entity":{"id":"plink_1","amount":28950,"currency":"INR"}},
      "payment":{"entity":{"id":"pay_1","status":"captured","amount":29633,"fee":683,"currency":"INR"}}}}
      """
    #expect(
      try RazorpayObject.facts(ofEvent: JSONTree(parsing: Array(text.utf8)), at: golden.signedAt) == [paid(fee: 0)])
  }

  @Test(
    "a dispute takes the money when it is lost",
    arguments: [
      ("open", 0, .open), ("under_review", 0, .open), ("won", 0, .won), ("closed", 0, .won), ("lost", 900, .lost),
    ] as [(String, Int64, ProviderDispute.State)])
  func dispute(status: String, deducted: Int64, state: ProviderDispute.State) throws {
    let text = """
      {"event":"payment.dispute.created","created_at":7,"payload":{"dispute":{"entity":{"id":"disp_1","payment_id":"pay_1",
      "amount":1000,"currency":"INR","amount_deducted":\(deducted),"reason_code":"chargeback","respond_by":9,"status":"\(status)"}}}}
      """
    let expected = ProviderDispute(
      id: "disp_1", payment: "pay_1", state: state, amount: Money(minorUnits: 1000), taken: Money(minorUnits: deducted),
      fee: nil, currency: .inr, reason: "chargeback", answerBy: Timestamp(millis: 9000), at: Timestamp(millis: 7000))
    let facts = try RazorpayObject.facts(ofEvent: JSONTree(parsing: Array(text.utf8)), at: golden.signedAt)
    #expect(facts == [.dispute(expected)])
  }

  @Test("a message that is changed or unsigned is refused")
  func forged() throws {
    let good = try #require(golden.razorpay.first).message
    let signature = try #require(good.headers["x-razorpay-signature"])
    let refusal = Result<[PaymentFact], ProviderFailure>.failure(
      .forged("X-Razorpay-Signature is not from this webhook's secret"))
    #expect(read(ProviderMessage(headers: good.headers, body: good.body + [0x20])) == refusal)
    for wrong in [nil, "", "00", String(signature.dropLast()), signature + "0", "é" + signature.dropFirst(2)] {
      let headers = wrong.map { ["x-razorpay-signature": $0] } ?? [:]
      #expect(read(ProviderMessage(headers: headers, body: good.body)) == refusal)
    }
  }

  private func read(_ message: ProviderMessage) -> Result<[PaymentFact], ProviderFailure> {
    do throws(ProviderFailure) {
      return .success(try provider().read(message, at: golden.signedAt))
    } catch {
      return .failure(error)
    }
  }

  // MARK: Requests

  private let link = #"{"id":"plink_1","reference_id":"payment-1","short_url":"https://rzp.io/i/1"}"#

  @Test("a link is for exactly the payment")
  func checkout() async throws {
    let mock = ProviderMock(.answer(link))
    #expect(try await provider(mock).begin(payment()) == Checkout(id: "plink_1", url: "https://rzp.io/i/1"))
    #expect(mock.requests[0].line == "POST http://127.0.0.1:1/v1/payment_links")
    #expect(mock.requests[0].header("Authorization") == "Basic cnpwX3Rlc3RfMTpoaWRkZW4=")
    #expect(
      String(decoding: mock.requests[0].body, as: UTF8.self) == #"{"amount":28950,"currency":"INR","#
        + #""reference_id":"payment-1","description":"Spice \"Garden\"","expire_by":1764492900,"#
        + #""callback_url":"https://orders.example/?a=1","callback_method":"get","reminder_enable":false,"#
        + #""notes":{"stonepot_payment":"payment-1"}}"#)
  }

  @Test("a retry finds the link that the first attempt has created")
  func retry() async throws {
    let duplicate = Result.answer(#"{"error":{"description":"reference ID already attempted"}}"#, status: 400)
    let mock = ProviderMock(duplicate, .answer(#"{"payment_links":[\#(link)]}"#))
    #expect(try await provider(mock).begin(payment()).id == "plink_1")
    #expect(mock.requests[1].line == "GET http://127.0.0.1:1/v1/payment_links?reference_id=payment-1")

    let refused = ProviderMock(duplicate, .answer(#"{"payment_links":[]}"#))
    await #expect(throws: ProviderFailure.refused("Razorpay: reference ID already attempted")) {
      try await provider(refused).begin(payment())
    }
  }

  @Test("only amounts in a currency of Razorpay's countries are taken")
  func amounts() async throws {
    let mock = ProviderMock(.answer(link))
    _ = try await provider(mock).begin(payment(290, Currency(code: "INR", minorDigits: 0)))
    #expect(String(decoding: mock.requests[0].body, as: UTF8.self).contains(#""amount":29000,"#))
    await #expect(throws: ProviderFailure.refused("Razorpay cannot take exactly 290 JPY")) {
      try await provider(mock).begin(payment(290, Currency(code: "JPY", minorDigits: 0)))
    }
    await #expect(throws: ProviderFailure.tooSmall) { try await provider(mock).begin(payment(40)) }
  }

  @Test("what has happened at a link, with its refunds")
  func facts() async throws {
    let mock = ProviderMock(
      .answer(#"{"status":"paid","payments":[{"payment_id":"pay_0","status":"failed"},{"payment_id":"pay_1"}]}"#),
      .answer(try object("payment", of: "refunded")),
      .answer(#"{"items":[\#(try object("refund", of: "refunded"))]}"#))
    #expect(try await provider(mock).facts(of: "plink_1") == [paid(), refunded()])
    #expect(
      mock.requests.map(\.url.target) == [
        "/v1/payment_links/plink_1", "/v1/payments/pay_1", "/v1/payments/pay_1/refunds?count=100",
      ])
    for (status, facts) in [("created", []), ("expired", [PaymentFact.ended(checkout: "plink_1")])] {
      let mock = ProviderMock(.answer(#"{"status":"\#(status)","payments":null}"#))
      #expect(try await provider(mock).facts(of: "plink_1") == facts)
    }
  }

  @Test("a refund has its id, by which a retry is known and the list of refunds names it")
  func refund() async throws {
    let made = try object("refund", of: "refunded")
    let mock = ProviderMock(.answer(#"{"items":[\#(made)]}"#), .answer(made))
    let refund = RefundRequest(id: "refund-1", payment: "pay_1", amount: Money(minorUnits: 1200), currency: .inr)
    #expect(try await provider(mock).refunds(of: "pay_1") == [refunded()])
    #expect(try await provider(mock).refund(refund) == [refunded()])
    #expect(mock.requests[1].url.target == "/v1/payments/pay_1/refund")
    #expect(mock.requests[1].header("X-Refund-Idempotency") == "refund-1")
    #expect(mock.requests[1].body == Array(#"{"amount":1200,"receipt":"refund-1"}"#.utf8))
  }

  @Test("wrong keys are noticed", arguments: [400, 401])
  func wrongKeys(status: Int) async {
    let mock = ProviderMock(.answer(#"{"error":{"description":"The api key provided is invalid"}}"#, status: status))
    do throws(ProviderFailure) {
      try await provider(mock).check()
      Issue.record("the keys were accepted")
    } catch {
      guard case .unauthorized = error else {
        Issue.record("\(error)")
        return
      }
    }
  }
}
