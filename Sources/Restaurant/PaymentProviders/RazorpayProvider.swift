import FoundationEssentials
import JSONText
package import Ordering
import Outgoing
package import RecordTypes
package import RoomCore

/// Guests pay on Razorpay's page, a Payment Link (https://razorpay.com/docs/api/payments/payment-links/).
///
/// The alternatives either need Razorpay's script in our page, or cannot open the guest's UPI app.
package struct RazorpayProvider: PaymentProvider {
  package static let field: StaticString = "razorpay"
  package static let keys = [
    ProviderKey("webhookSecret"), ProviderKey("keyId", beginnings: ["rzp_"]), ProviderKey("keySecret"),
  ]
  package static let messages = [
    "payment_link.paid", "payment_link.expired", "payment_link.cancelled", "refund.processed", "refund.failed",
  ]
  package static let disputeMessages = [
    "payment.dispute.created", "payment.dispute.won", "payment.dispute.lost", "payment.dispute.closed",
  ]
  package static let url = "https://api.razorpay.com"

  /// In hundredths.
  private static let smallestAmount: Int64 = 100

  private let server: ProviderServer
  private let webhookSecret: String
  package let isTest: Bool

  package init(keys: [String: String], url: String, send: @escaping ProviderServer.Send) {
    let (id, secret) = (keys["keyId"] ?? "", keys["keySecret"] ?? "")
    webhookSecret = keys["webhookSecret"] ?? ""
    isTest = id.hasPrefix("rzp_test_")
    let login = Data("\(id):\(secret)".utf8).base64EncodedString()
    server = ProviderServer(
      name: "Razorpay", url: url, headers: [("Authorization", "Basic \(login)")],
      secrets: [secret, webhookSecret, login], send: send)
  }

  package static func units(of amount: Money, in currency: Currency) throws(ProviderFailure) -> Int64 {
    try RazorpayObject.units(of: amount, in: currency)
  }

  package func check() async throws(ProviderFailure) {
    do throws(ProviderFailure) {
      _ = try await server.ask(.get, "/v1/payments?count=1")
    } catch .refused(let reason) {
      // Razorpay also answers 400 to a wrong key.
      throw .unauthorized(reason)
    }
  }

  package func begin(_ payment: CheckoutRequest) async throws(ProviderFailure) -> Checkout {
    let units = try Self.units(of: payment.amount, in: payment.currency)
    guard units >= Self.smallestAmount else { throw .tooSmall }
    let link: JSONTree
    do throws(ProviderFailure) {
      link = try await post("/v1/payment_links") { body in
        body.field("amount", units)
        body.field("currency", payment.currency.code)
        body.field("reference_id", payment.id)
        body.field("description", payment.title)
        body.field("expire_by", payment.closesAt.millis / 1000)
        body.field("callback_url", payment.returnURL)
        body.field("callback_method", "get")
        body.field("reminder_enable", false)
        // Razorpay's reports have them.
        body.object("notes") { $0.field("stonepot_payment", payment.id) }
      }
    } catch .refused(let reason) {
      // A link's reference is unique, so an earlier attempt may have created it.
      let query = FormFields.text([("reference_id", payment.id)])
      let known = try await server.ask(.get, "/v1/payment_links?\(query)")["payment_links"]?.elements
      guard let earlier = known?.first(where: { $0["reference_id"]?.text == payment.id }) else {
        throw .refused(reason)
      }
      link = earlier
    }
    return Checkout(id: try link.requiredText("id"), url: try link.requiredText("short_url"))
  }

  package func facts(of checkout: String) async throws(ProviderFailure) -> [PaymentFact] {
    let link = try await server.ask(.get, "/v1/payment_links/\(FormFields.escaped(checkout))")
    var facts: [PaymentFact] = []
    for attempt in link["payments"]?.elements ?? [] where attempt["status"]?.text != "failed" {
      let id = try attempt.requiredText("payment_id")
      let payment = RazorpayObject(try await server.ask(.get, Self.path(ofPayment: id)))
      facts += try payment.factsOfPayment(checkout: checkout, link: link)
      if payment.hasRefunds { facts += try await refunds(of: id) }
    }
    if facts.isEmpty, ["expired", "cancelled"].contains(link["status"]?.text) { return [.ended(checkout: checkout)] }
    return facts
  }

  package func close(_ checkout: String) async throws(ProviderFailure) {
    _ = try await post("/v1/payment_links/\(FormFields.escaped(checkout))/cancel") { _ in }
  }

  package func refunds(of payment: String) async throws(ProviderFailure) -> [PaymentFact] {
    // 100 is Razorpay's limit for a list.
    let list = try await server.ask(.get, "\(Self.path(ofPayment: payment))/refunds?count=100")
    var facts: [PaymentFact] = []
    for refund in list["items"]?.elements ?? [] { facts += try RazorpayObject(refund).factsOfRefund() }
    return facts
  }

  package func refund(_ refund: RefundRequest) async throws(ProviderFailure) -> [PaymentFact] {
    let units = try Self.units(of: refund.amount, in: refund.currency)
    let path = "\(Self.path(ofPayment: refund.payment))/refund"
    let made = try await post(path, headers: [("X-Refund-Idempotency", refund.id)]) { body in
      body.field("amount", units)
      body.field("receipt", refund.id)
    }
    return try RazorpayObject(made).factsOfRefund()
  }

  private static func path(ofPayment id: String) -> String { "/v1/payments/\(FormFields.escaped(id))" }

  private func post(
    _ path: String, headers: [(name: String, value: String)] = [], _ fields: (inout JSONWriter) -> Void
  ) async throws(ProviderFailure) -> JSONTree {
    let bytes = JSONWriter.object(fields)
    return try await server.ask(.post, path, headers: [("Content-Type", "application/json")] + headers, body: bytes)
  }

  /// Signed as in https://razorpay.com/docs/webhooks/validate-test/. There is no time in it, but an old message only
  /// repeats its facts.
  package func read(_ message: ProviderMessage, at now: Timestamp) throws(ProviderFailure) -> [PaymentFact] {
    let signature = message.headers["x-razorpay-signature"] ?? ""
    guard HexSignature.isValid(signature, of: message.body, secret: webhookSecret) else {
      throw .forged("X-Razorpay-Signature is not from this webhook's secret")
    }
    return try RazorpayObject.facts(ofEvent: try server.read(message.body), at: now)
  }
}
