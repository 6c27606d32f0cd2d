import JSONText
package import RecordTypes
package import RoomCore

/// Messages are signed as in https://docs.stripe.com/webhooks/signature.
extension StripeProvider {
  private static let maxAge = Duration.seconds(300)

  package func read(_ message: ProviderMessage, at now: Timestamp) throws(ProviderFailure) -> [PaymentFact] {
    try requireSignature(of: message, at: now)
    let event = try server.read(message.body)
    guard let fields = event["data"]?["object"] else { return [] }
    let object = StripeObject(fields)
    switch event["type"]?.text {
    case "checkout.session.completed", "checkout.session.async_payment_succeeded":
      return try object.factsOfSession()
    case "checkout.session.expired", "checkout.session.async_payment_failed":
      return [.ended(checkout: try fields.requiredText("id"))]
    case "refund.created", "refund.updated", "refund.failed":
      return try object.factsOfRefund()
    case let type? where type.hasPrefix("charge.dispute."):
      return try object.factsOfDispute(at: event.time("created") ?? now)
    default: return []
    }
  }

  private func requireSignature(of message: ProviderMessage, at now: Timestamp) throws(ProviderFailure) {
    let parts = (message.headers["stripe-signature"] ?? "").split(separator: ",")
      .map { $0.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false) }.filter { $0.count == 2 }
    guard let time = parts.first(where: { $0[0] == "t" })?[1], let seconds = Int64(time) else {
      throw .forged("Stripe-Signature has no time")
    }
    // While a secret is replaced, there is a signature for each.
    let signed = Array("\(time).".utf8) + message.body
    guard parts.contains(where: { $0[0] == "v1" && HexSignature.isValid($0[1], of: signed, secret: webhookSecret) })
    else { throw .forged("Stripe-Signature is not from this webhook's secret") }
    let oldest = now.advanced(by: .zero - Self.maxAge)
    guard seconds >= oldest.millis / 1000 else { throw .forged("the message is too old") }
  }
}
