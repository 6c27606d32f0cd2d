import JSONText
import Ordering
import RecordTypes
import RoomCore

/// An object of Razorpay's API, in an answer or a message.
struct RazorpayObject {
  /// Those of the countries in which Razorpay has accounts. All have hundredths.
  private static let currencies = Set(["INR", "MYR", "SGD", "USD"].map { Currency(code: $0, minorDigits: 2) })

  private let fields: JSONTree

  init(_ fields: JSONTree) { self.fields = fields }

  /// - Throws: `.refused` if Razorpay cannot take exactly this amount.
  static func units(of amount: Money, in currency: Currency) throws(ProviderFailure) -> Int64 {
    for known in currencies { if let amount = amount.converted(from: currency, to: known) { return amount.minorUnits } }
    throw .refused("Razorpay cannot take exactly \(currency.text(of: amount))")
  }

  /// What a message says. The objects' names are those of the event's `payload`.
  static func facts(ofEvent event: JSONTree, at now: Timestamp) throws(ProviderFailure) -> [PaymentFact] {
    func object(_ name: String) -> JSONTree? { event["payload"]?[name]?["entity"] }
    switch event["event"]?.text {
    case "payment_link.paid":
      guard let link = object("payment_link"), let payment = object("payment") else { return [] }
      return try RazorpayObject(payment).factsOfPayment(checkout: try link.requiredText("id"), link: link)
    case "payment_link.expired", "payment_link.cancelled":
      guard let link = object("payment_link") else { return [] }
      return [.ended(checkout: try link.requiredText("id"))]
    case "refund.created", "refund.processed", "refund.failed":
      // Money that was reserved but never taken also comes back as a refund.
      guard let refund = object("refund"), object("payment")?["captured"] != .bool(false) else { return [] }
      return try RazorpayObject(refund).factsOfRefund()
    case let name? where name.hasPrefix("payment.dispute."):
      guard let dispute = object("dispute") else { return [] }
      return try RazorpayObject(dispute).factsOfDispute(at: event.time("created_at") ?? now)
    // `payment.captured` and `order.paid` do not name the link.
    default: return []
    }
  }

  /// Whether some of this payment was refunded, or may be soon.
  var hasRefunds: Bool { fields["refund_status"] != nil || fields["amount_refunded"]?.integer ?? 0 > 0 }

  func factsOfPayment(checkout: String, link: JSONTree) throws(ProviderFailure) -> [PaymentFact] {
    guard ["captured", "refunded"].contains(fields["status"]?.text) else { return [] }
    let (total, currency) = (try self.amount(), try self.currency())
    // An account can let payers bear the fee. Then the payment has it on top of the link's amount.
    let asked = (link["currency"]?.text ?? currency.code) == currency.code ? link["amount"]?.integer : nil
    let amount = min(total, asked.map { Money(minorUnits: $0) } ?? total)
    // The fee is in the currency of the account.
    let isForeign = fields["base_currency"].map { $0.text != currency.code } ?? false
    return [
      .paid(
        checkout: checkout, payment: try fields.requiredText("id"), amount: amount, currency: currency,
        fee: isForeign ? nil : fields["fee"]?.integer.map { Money(minorUnits: $0) - (total - amount) })
    ]
  }

  func factsOfRefund() throws(ProviderFailure) -> [PaymentFact] {
    let state: ProviderRefund.State =
      switch fields["status"]?.text {
      case "processed": .done
      case "failed": .failed(reason: "Razorpay could not pay it back", isDisputed: false)
      default: .pending
      }
    let refund = ProviderRefund(
      id: try fields.requiredText("id"), payment: try fields.requiredText("payment_id"),
      request: fields["receipt"]?.text, amount: try amount(), currency: try currency(), state: state)
    return [.refund(refund)]
  }

  /// Razorpay takes the money when a dispute is lost (https://razorpay.com/docs/api/disputes/entity/).
  private func factsOfDispute(at time: Timestamp) throws(ProviderFailure) -> [PaymentFact] {
    let (amount, status) = (try self.amount(), fields["status"]?.text)
    let deducted = Money(minorUnits: fields["amount_deducted"]?.integer ?? 0)
    let state: ProviderDispute.State =
      switch status {
      case "lost": .lost
      case "won": .won
      case "closed": deducted > .zero ? .lost : .won
      default: .open
      }
    let dispute = ProviderDispute(
      id: try fields.requiredText("id"), payment: try fields.requiredText("payment_id"), state: state, amount: amount,
      taken: state == .won ? .zero : state == .lost && deducted == .zero ? amount : deducted, fee: nil,
      currency: try currency(), reason: fields["reason_code"]?.text?.replacing("_", with: " "),
      answerBy: fields.time("respond_by"), at: time)
    return [.dispute(dispute)]
  }

  private func amount() throws(ProviderFailure) -> Money { Money(minorUnits: try fields.requiredInteger("amount")) }

  private func currency() throws(ProviderFailure) -> Currency {
    Currency(atProviders: try fields.requiredText("currency"))
  }
}
