import JSONText
import Ordering
import RoomCore
import Testing

@testable import BillingTests
@testable import PaymentProviders
@testable import RecordTypes

@Suite("Messages from Stripe")
struct StripeMessageTests {
  private let golden: GoldenMessages

  init() throws { golden = try GoldenMessages() }

  private func provider() -> StripeProvider {
    StripeProvider(
      keys: ["secretKey": "sk_test_1", "webhookSecret": golden.secret], url: StripeProvider.url,
      send: ProviderMock().send)
  }

  private func paid(_ units: Int64 = 28950, _ currency: Currency = .inr, fee: Int64? = nil) -> PaymentFact {
    .paid(
      checkout: "cs_1", payment: "pi_1", amount: Money(minorUnits: units), currency: currency,
      fee: fee.map { Money(minorUnits: $0) })
  }

  private func refunded(_ request: String? = "refund-1", _ state: ProviderRefund.State = .done) -> PaymentFact {
    .refund("re_1", of: "pi_1", for: request, 1200, state)
  }

  private var expected: [String: Result<[PaymentFact], ProviderFailure>] {
    let stranger = ProviderFailure.forged("Stripe-Signature is not from this webhook's secret")
    return [
      "paid": .success([paid()]), "paid later": .success([paid()]),
      "paid in yen": .success([paid(500, Currency(code: "JPY", minorDigits: 0))]), "not paid yet": .success([]),
      "a subscription": .success([]), "refused by the bank": .success([.ended(checkout: "cs_1")]),
      "expired": .success([.ended(checkout: "cs_1")]), "refunded": .success([refunded()]),
      "refunded at Stripe": .success([refunded(nil)]), "refund pending": .success([refunded("refund-1", .pending)]),
      "refund updated": .success([refunded()]),
      "refund failed": .success([
        refunded("refund-1", .failed(reason: "expired or canceled card", isDisputed: false))
      ]),
      "refund cancelled": .success([refunded("refund-1", .failed(reason: "canceled", isDisputed: false))]),
      "of no interest": .success([]),
      "malformed": .failure(.unavailable("Stripe has sent malformed JSON: a key was expected (byte 1)")),
      "signed with two secrets": .success([paid()]), "signed with another secret": .failure(stranger),
    ]
  }

  @Test("each becomes the facts that it confirms")
  func facts() {
    let expected = expected
    #expect(Set(golden.stripe.map(\.name)) == Set(expected.keys))
    for entry in golden.stripe {
      let result: Result<[PaymentFact], ProviderFailure>
      do throws(ProviderFailure) {
        result = .success(try provider().read(entry.message, at: golden.signedAt))
      } catch {
        result = .failure(error)
      }
      #expect(result == expected[entry.name], "\(entry.name)")
    }
  }

  @Test(
    "a dispute takes the money until it is won, unless the bank only asks",
    arguments: [
      ("needs_response", .open, 28950), ("under_review", .open, 28950), ("warning_needs_response", .open, 0),
      ("warning_closed", .won, 0), ("won", .won, 0), ("lost", .lost, 28950),
    ] as [(String, ProviderDispute.State, Int64)])
  func dispute(status: String, state: ProviderDispute.State, taken: Int64) throws {
    let text = """
      {"id":"dp_1","payment_intent":"pi_1","amount":28950,"currency":"inr","status":"\(status)","reason":"product_not_received",
      "evidence_details":{"due_by":9},"balance_transactions":[{"fee":100000,"currency":"inr"}]}
      """
    let expected = ProviderDispute(
      id: "dp_1", payment: "pi_1", state: state, amount: Money(minorUnits: 28950), taken: Money(minorUnits: taken),
      fee: Money(minorUnits: 100_000), currency: .inr, reason: "product not received",
      answerBy: Timestamp(millis: 9000), at: golden.signedAt)
    let object = StripeObject(try JSONTree(parsing: Array(text.utf8)))
    #expect(try object.factsOfDispute(at: golden.signedAt) == [.dispute(expected)])
  }

  @Test("a refund that fails for a dispute says so")
  func disputedRefund() throws {
    let text = """
      {"id":"re_1","payment_intent":"pi_1","amount":1200,"currency":"inr","status":"failed",
      "failure_reason":"charge_for_pending_refund_disputed"}
      """
    let expected = refunded(nil, .failed(reason: "charge for pending refund disputed", isDisputed: true))
    #expect(try StripeObject(try JSONTree(parsing: Array(text.utf8))).factsOfRefund() == [expected])
  }

  @Test("a message that is old, changed or unsigned is refused")
  func forged() throws {
    let good = try #require(golden.stripe.first { $0.name == "paid" }).message
    let signature = try #require(good.headers["stripe-signature"])
    func refusal(_ signature: String?, _ body: [UInt8], after seconds: Int64 = 0) -> ProviderFailure? {
      let headers = signature.map { ["stripe-signature": $0] } ?? [:]
      do throws(ProviderFailure) {
        _ = try provider().read(
          ProviderMessage(headers: headers, body: body), at: golden.signedAt.advanced(by: .seconds(seconds)))
        return nil
      } catch {
        return error
      }
    }
    let stranger = ProviderFailure.forged("Stripe-Signature is not from this webhook's secret")
    let timeless = ProviderFailure.forged("Stripe-Signature has no time")
    #expect(refusal(signature, good.body, after: 301) == .forged("the message is too old"))
    #expect(refusal(signature, good.body + [0x20]) == stranger)
    #expect(refusal(signature.replacing("t=1764489300", with: "t=1764489301"), good.body) == stranger)
    #expect(refusal(signature.replacing("v1=", with: "v0="), good.body) == stranger)
    #expect(refusal("t=1764489300,v1=,v1=zz,v1", good.body) == stranger)
    for missing in [nil, "", "t", "t=", "t=now", ",,=", "v1=00"] {
      #expect(refusal(missing, good.body) == timeless)
    }
    #expect(refusal(signature, good.body, after: 300) == nil)
    // This server's clock may be slow.
    #expect(refusal(signature, good.body, after: -3600) == nil)
  }
}
