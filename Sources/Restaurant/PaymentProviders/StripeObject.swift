import JSONText
import Ordering
import RecordTypes
import RoomCore

/// An object of Stripe's API, in an answer or a message.
struct StripeObject {
  /// Names of metadata with our ids.
  static let (paymentMark, refundMark) = ("stonepot_payment", "stonepot_refund")

  private let fields: JSONTree

  init(_ fields: JSONTree) { self.fields = fields }

  /// What a Checkout Session says.
  func factsOfSession() throws(ProviderFailure) -> [PaymentFact] {
    let checkout = try fields.requiredText("id")
    let payment = fields["payment_intent"]
    switch (fields["status"]?.text, fields["payment_status"]?.text) {
    case ("expired", _): return [.ended(checkout: checkout)]
    case (_, "paid"):
      // Other checkouts of the same account may be subscriptions, which have no payment here.
      guard let id = id(of: payment) else { return [] }
      let currency = Currency(atProviders: try fields.requiredText("currency"))
      let amount = Money(minorUnits: try fields.requiredInteger("amount_total"))
      let charge = payment?["latest_charge"]
      let paid = PaymentFact.paid(
        checkout: checkout, payment: id, amount: amount, currency: currency, fee: fee(of: charge, in: currency))
      return try [paid] + StripeObject(charge?["refunds"] ?? .null).factsOfRefunds()
    case ("complete", _):
      // The guest has chosen a slow way to pay, and the bank has refused it.
      let hasFailed = ["requires_payment_method", "canceled"].contains(payment?["status"]?.text)
      return hasFailed ? [.ended(checkout: checkout)] : []
    default: return []
    }
  }

  func factsOfRefund() throws(ProviderFailure) -> [PaymentFact] {
    guard let payment = id(of: fields["payment_intent"]) else { return [] }
    let state: ProviderRefund.State
    switch try fields.requiredText("status") {
    case "succeeded": state = .done
    case let status where status == "failed" || status == "canceled":
      let reason = fields["failure_reason"]?.text ?? status
      state = .failed(
        reason: reason.replacing("_", with: " "), isDisputed: reason == "charge_for_pending_refund_disputed")
    default: state = .pending
    }
    let refund = ProviderRefund(
      id: try fields.requiredText("id"), payment: payment, request: fields["metadata"]?[Self.refundMark]?.text,
      amount: Money(minorUnits: try fields.requiredInteger("amount")),
      currency: Currency(atProviders: try fields.requiredText("currency")), state: state)
    return [.refund(refund)]
  }

  /// What a list of refunds says.
  func factsOfRefunds() throws(ProviderFailure) -> [PaymentFact] {
    var facts: [PaymentFact] = []
    for refund in fields["data"]?.elements ?? [] { facts += try StripeObject(refund).factsOfRefund() }
    return facts
  }

  /// Stripe takes the money when a dispute begins, unless the bank only asks (https://docs.stripe.com/disputes/how-disputes-work).
  func factsOfDispute(at time: Timestamp) throws(ProviderFailure) -> [PaymentFact] {
    guard let payment = id(of: fields["payment_intent"]) else { return [] }
    let status = fields["status"]?.text ?? ""
    let state: ProviderDispute.State =
      status == "lost" ? .lost : ["won", "warning_closed", "prevented"].contains(status) ? .won : .open
    let amount = Money(minorUnits: try fields.requiredInteger("amount"))
    let currency = Currency(atProviders: try fields.requiredText("currency"))
    let entries = fields["balance_transactions"]?.elements ?? []
    let isFeeKnown = !entries.isEmpty && entries.allSatisfy { $0["currency"]?.text?.uppercased() == currency.code }
    let fee = entries.reduce(Money.zero) { $0 + Money(minorUnits: $1["fee"]?.integer ?? 0) }
    let dispute = ProviderDispute(
      id: try fields.requiredText("id"), payment: payment, state: state, amount: amount,
      taken: state == .won || status.hasPrefix("warning_") ? .zero : amount, fee: isFeeKnown ? fee : nil,
      currency: currency, reason: fields["reason"]?.text?.replacing("_", with: " "),
      answerBy: fields["evidence_details"]?.time("due_by"), at: time)
    return [.dispute(dispute)]
  }

  /// Nil also if Stripe settles in another currency.
  private func fee(of charge: JSONTree?, in currency: Currency) -> Money? {
    guard let entry = charge?["balance_transaction"], let fee = entry["fee"]?.integer,
      entry["currency"]?.text?.uppercased() == currency.code
    else { return nil }
    return Money(minorUnits: fee)
  }

  /// Stripe sends another object as its id, or in full if it was asked to.
  private func id(of object: JSONTree?) -> String? { object?.text ?? object?["id"]?.text }
}
