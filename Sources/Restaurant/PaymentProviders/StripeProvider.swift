import JSONText
import Ordering
import Outgoing
package import RecordTypes
import RoomCore

/// Guests pay on Stripe's page, a Checkout Session (https://docs.stripe.com/api/checkout/sessions).
package struct StripeProvider: PaymentProvider {
  package static let field: StaticString = "stripe"
  package static let keys = [
    ProviderKey("webhookSecret", beginnings: ["whsec_"]),
    // A restricted key works as well.
    ProviderKey("secretKey", beginnings: ["sk_", "rk_"]),
  ]
  package static let messages = [
    "checkout.session.completed", "checkout.session.async_payment_succeeded", "checkout.session.async_payment_failed",
    "checkout.session.expired", "refund.created", "refund.updated", "refund.failed",
  ]
  package static let disputeMessages = ["charge.dispute.created", "charge.dispute.updated", "charge.dispute.closed"]
  package static let url = "https://api.stripe.com"

  /// Answers keep the form of this version.
  private static let version = "2024-12-18.acacia"
  /// Stripe's limit for a list.
  private static let maxRefunds = 100

  let server: ProviderServer
  let webhookSecret: String
  package let isTest: Bool

  package init(keys: [String: String], url: String, send: @escaping ProviderServer.Send) {
    let key = keys["secretKey"] ?? ""
    webhookSecret = keys["webhookSecret"] ?? ""
    isTest = ["sk_test_", "rk_test_"].contains { key.hasPrefix($0) }
    server = ProviderServer(
      name: "Stripe", url: url, headers: [("Authorization", "Bearer \(key)"), ("Stripe-Version", Self.version)],
      secrets: [key, webhookSecret], send: send)
  }

  package func check() async throws(ProviderFailure) {
    _ = try await server.ask(.get, "/v1/checkout/sessions?limit=1")
    // A restricted key may have no rights for them.
    _ = try await server.ask(.get, "/v1/refunds?limit=1")
  }

  package func begin(_ payment: CheckoutRequest) async throws(ProviderFailure) -> Checkout {
    let item = "line_items[0][price_data]"
    let units = try Self.units(of: payment.amount, in: payment.currency)
    let fields = [
      ("mode", "payment"), ("client_reference_id", payment.id), ("metadata[\(StripeObject.paymentMark)]", payment.id),
      ("payment_intent_data[metadata][\(StripeObject.paymentMark)]", payment.id), ("line_items[0][quantity]", "1"),
      ("\(item)[currency]", payment.currency.code.lowercased()), ("\(item)[unit_amount]", "\(units)"),
      ("\(item)[product_data][name]", payment.title), ("success_url", payment.returnURL),
      ("cancel_url", payment.returnURL),
      ("expires_at", "\(payment.closesAt.millis / 1000)"),
      // The guest pays the share that the bill shows, not its equivalent in another currency.
      ("adaptive_pricing[enabled]", "false"),
      // With Apple Pay and Google Pay. Other ways can take days, and a bill waits for minutes.
      ("payment_method_types[0]", "card"),
      // The alternative is faster, but leaves the fee open.
      ("payment_intent_data[capture_method]", "automatic"),
    ]
    // Stripe refuses a known key with other fields. A retry may come from another address of the page, or after the
    // restaurant has changed its name. Nobody can pay at the first page then, because its answer was lost.
    let key = "\(payment.id)-\(shortDigest(FormFields.text(fields)))"
    let session = try await post("/v1/checkout/sessions", key: key, fields)
    return Checkout(id: try session.requiredText("id"), url: try session.requiredText("url"))
  }

  package func facts(of checkout: String) async throws(ProviderFailure) -> [PaymentFact] {
    let charge = "payment_intent.latest_charge"
    let parts = FormFields.text([("expand[]", "\(charge).balance_transaction"), ("expand[]", "\(charge).refunds")])
    let session = try await server.ask(.get, "/v1/checkout/sessions/\(FormFields.escaped(checkout))?\(parts)")
    return try StripeObject(session).factsOfSession()
  }

  package func close(_ checkout: String) async throws(ProviderFailure) {
    _ = try await server.ask(.post, "/v1/checkout/sessions/\(FormFields.escaped(checkout))/expire")
  }

  package func refunds(of payment: String) async throws(ProviderFailure) -> [PaymentFact] {
    let query = FormFields.text([("payment_intent", payment), ("limit", "\(Self.maxRefunds)")])
    return try StripeObject(try await server.ask(.get, "/v1/refunds?\(query)")).factsOfRefunds()
  }

  package func refund(_ refund: RefundRequest) async throws(ProviderFailure) -> [PaymentFact] {
    let units = try Self.units(of: refund.amount, in: refund.currency)
    let made = try await post(
      "/v1/refunds", key: refund.id,
      [
        ("payment_intent", refund.payment), ("amount", "\(units)"), ("metadata[\(StripeObject.refundMark)]", refund.id),
      ])
    return try StripeObject(made).factsOfRefund()
  }

  private func post(
    _ path: String, key: String, _ fields: [(name: String, value: String)]
  ) async throws(ProviderFailure) -> JSONTree {
    try await server.ask(
      .post, path, headers: [("Content-Type", "application/x-www-form-urlencoded"), ("Idempotency-Key", key)],
      body: Array(FormFields.text(fields).utf8))
  }
}
