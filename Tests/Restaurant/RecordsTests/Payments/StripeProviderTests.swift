import Ordering
import RoomCore
import Testing

@testable import BillingTests
@testable import Outgoing
@testable import PaymentProviders
@testable import RecordTypes

@Suite("Requests to Stripe")
struct StripeProviderTests {
  private func provider(_ mock: ProviderMock) -> StripeProvider {
    StripeProvider(
      keys: ["secretKey": "sk_test_1", "webhookSecret": "whsec_1"], url: "http://127.0.0.1:1", send: mock.send)
  }

  private func payment(_ units: Int64, _ currency: Currency) -> CheckoutRequest {
    CheckoutRequest(
      id: "payment-1", createdAt: Timestamp(millis: 1_764_489_300_999), amount: Money(minorUnits: units),
      currency: currency, title: "Spice & Garden, Ästhe", returnURL: "https://orders.example/?a=1&b=%20#x")
  }

  private func refusal(_ request: () async throws(ProviderFailure) -> some Sendable) async -> ProviderFailure? {
    do throws(ProviderFailure) {
      _ = try await request()
      return nil
    } catch {
      return error
    }
  }

  @Test("a checkout is for exactly the payment, and a retry sends the same")
  func checkout() async throws {
    let session = Result.answer(#"{"id":"cs_1","url":"https://checkout.stripe.com/c/pay/cs_1#fid"}"#)
    let mock = ProviderMock(session, session)
    for _ in 1...2 {
      let checkout = try await provider(mock).begin(payment(28950, .inr))
      #expect(checkout == Checkout(id: "cs_1", url: "https://checkout.stripe.com/c/pay/cs_1#fid"))
    }
    let request = mock.requests[0]
    #expect(mock.requests[1].body == request.body)
    #expect(request.line == "POST http://127.0.0.1:1/v1/checkout/sessions")
    #expect(request.header("Authorization") == "Bearer sk_test_1")
    #expect(request.header("Idempotency-Key")?.hasPrefix("payment-1-") == true)
    #expect(
      request.fields == [
        "mode": "payment", "client_reference_id": "payment-1", "metadata[stonepot_payment]": "payment-1",
        "payment_intent_data[metadata][stonepot_payment]": "payment-1",
        "payment_intent_data[capture_method]": "automatic", "line_items[0][quantity]": "1",
        "line_items[0][price_data][currency]": "inr", "line_items[0][price_data][unit_amount]": "28950",
        "line_items[0][price_data][product_data][name]": "Spice & Garden, Ästhe",
        "success_url": "https://orders.example/?a=1&b=%20#x", "cancel_url": "https://orders.example/?a=1&b=%20#x",
        "expires_at": "1764492900", "adaptive_pricing[enabled]": "false", "payment_method_types[0]": "card",
      ])
  }

  @Test(
    "amounts are sent as Stripe counts them, or refused",
    arguments: [
      (Int64(28950), "INR", 2, "28950"), (290, "INR", 0, "29000"), (500, "JPY", 0, "500"), (50000, "JPY", 2, "500"),
      (50050, "JPY", 2, nil), (5, "ISK", 0, "500"), (500, "UGX", 2, "500"), (550, "ISK", 2, nil),
      (5120, "KWD", 3, "5120"), (5124, "KWD", 3, nil), (512, "KWD", 2, "5120"), (Int64.max, "INR", 0, nil),
    ])
  func amounts(units: Int64, code: String, digits: Int, sent: String?) async {
    let mock = ProviderMock(.answer(#"{"id":"cs_1","url":"https://checkout.stripe.com"}"#))
    let failure = await refusal { () async throws(ProviderFailure) in
      try await provider(mock).begin(payment(units, Currency(code: code, minorDigits: digits)))
    }
    #expect(mock.requests.first?.fields["line_items[0][price_data][unit_amount]"] == sent)
    if sent == nil, case .refused(let reason)? = failure {
      #expect(reason.hasPrefix("Stripe cannot charge exactly "))
    } else {
      #expect(failure == nil)
    }
  }

  @Test("an amount is the same with other decimals, or nothing")
  func converted() {
    let isk = (Currency(code: "ISK", minorDigits: 2), Currency(code: "ISK", minorDigits: 0))
    #expect(Money(minorUnits: 500).converted(from: isk.0, to: isk.1) == Money(minorUnits: 5))
    #expect(Money(minorUnits: 550).converted(from: isk.0, to: isk.1) == nil)
    #expect(Money(minorUnits: 5).converted(from: isk.1, to: .inr) == nil)
  }

  @Test(
    "what has happened at a checkout",
    arguments: [
      (#""status":"open","payment_status":"unpaid","payment_intent":null"#, "[]"),
      (#""status":"expired","payment_status":"unpaid""#, "ended"),
      (#""status":"complete","payment_status":"unpaid","payment_intent":{"id":"pi_1","status":"processing"}"#, "[]"),
      (
        #""status":"complete","payment_status":"unpaid","payment_intent":{"id":"pi_1","status":"requires_payment_method"}"#,
        "ended"
      ), (#""status":"complete","payment_status":"paid","payment_intent":{"id":"pi_1"}"#, "paid"),
      (
        #""status":"complete","payment_status":"paid","payment_intent":{"id":"pi_1","latest_charge":{"balance_transaction":{"fee":9,"currency":"usd"},"refunds":{"data":[{"id":"re_1","status":"succeeded","payment_intent":"pi_1","amount":5,"currency":"inr"}]}}}"#,
        "paid refunded"
      ),
    ])
  func asked(fields: String, words: String) async throws {
    let mock = ProviderMock(.answer(#"{"id":"cs_1","amount_total":100,"currency":"inr",\#(fields)}"#))
    let facts = try await provider(mock).facts(of: "cs_1/..?")
    let expected: [String: PaymentFact] = [
      "ended": .ended(checkout: "cs_1"),
      "paid": .paid(checkout: "cs_1", payment: "pi_1", amount: Money(minorUnits: 100), currency: .inr, fee: nil),
      "refunded": .refund("re_1", of: "pi_1", for: nil, 5),
    ]
    #expect(facts == words.split(separator: " ").compactMap { expected[String($0)] })
    #expect(mock.requests[0].url.target.hasPrefix("/v1/checkout/sessions/cs_1%2F..%3F?expand%5B%5D=payment_intent."))
  }

  @Test("a refund has its id, by which a retry is known and the list of refunds names it")
  func refund() async throws {
    let made =
      #"{"id":"re_1","status":"succeeded","payment_intent":"pi_1","amount":1200,"currency":"inr","#
      + #""metadata":{"stonepot_refund":"refund-1"}}"#
    let mock = ProviderMock(.answer(#"{"data":[\#(made)]}"#), .answer(made))
    let refund = RefundRequest(id: "refund-1", payment: "pi_1", amount: Money(minorUnits: 1200), currency: .inr)
    let fact = PaymentFact.refund("re_1", of: "pi_1", for: "refund-1", 1200)
    #expect(try await provider(mock).refunds(of: "pi_1") == [fact])
    #expect(try await provider(mock).refund(refund) == [fact])
    #expect(
      mock.requests.map(\.line) == [
        "GET http://127.0.0.1:1/v1/refunds?payment_intent=pi_1&limit=100", "POST http://127.0.0.1:1/v1/refunds",
      ])
    #expect(mock.requests[1].header("Idempotency-Key") == "refund-1")
    #expect(
      mock.requests[1].fields == [
        "payment_intent": "pi_1", "amount": "1200", "metadata[stonepot_refund]": "refund-1",
      ])
  }

  @Test(
    "each failure says whether a retry helps, and never shows a key",
    arguments: [
      (.answer("{}", status: 401), .unauthorized("Stripe does not know this key")),
      (
        .answer(#"{"error":{"message":"The key sk_test_1 may not read this."}}"#, status: 403),
        .unauthorized("Stripe: The key … may not read this.")
      ), (.answer(#"{"error":{"message":"Too small"}}"#, status: 400), .refused("Stripe: Too small")),
      (.answer(#"{"error":{"code":"amount_too_small"}}"#, status: 400), .tooSmall),
      (.answer("<html>", status: 404), .refused("Stripe: status 404")),
      (.answer(#"{"error":"x"}"#, status: 409), .unavailable("Stripe: status 409")),
      (.answer("", status: 429), .unavailable("Stripe: status 429")),
      (.answer("", status: 503), .unavailable("Stripe: status 503")),
      (.answer("", status: 302), .refused("Stripe: status 302")),
      (.failure(.timedOut), .unavailable("Stripe: there was no complete answer in time")),
      (.answer("{"), .unavailable("Stripe has sent malformed JSON: a key was expected (byte 1)")),
    ] as [(Result<HTTPAnswer, AttemptFailure>, ProviderFailure)])
  func failures(answer: Result<HTTPAnswer, AttemptFailure>, failure: ProviderFailure) async {
    let provider = provider(ProviderMock(answer))
    #expect(await refusal { () async throws(ProviderFailure) in try await provider.check() } == failure)
  }

  @Test("an answer without its fields is no checkout")
  func incomplete() async {
    let provider = provider(ProviderMock(.answer(#"{"id":"cs_1"}"#)))
    let failure = await refusal { () async throws(ProviderFailure) in try await provider.begin(payment(100, .inr)) }
    #expect(failure == .unavailable("'url' is missing"))
  }
}
