import JSONText
package import Ordering
package import RoomCore

/// Something that a provider confirms.
///
/// Amounts are as the provider counts them: its `currency` may have other decimals than the tenant's, which
/// `Money.converted(from:to:)` balances.
package enum PaymentFact: Sendable, Equatable {
  /// - Parameters:
  ///   - checkout: the provider's id of the checkout.
  ///   - payment: the provider's id of the payment, which a refund names.
  ///   - amount: without a fee that the payer has borne.
  ///   - fee: what the provider keeps of the amount, in the same currency; nil if it is not known. A later fact may have it.
  case paid(checkout: String, payment: String, amount: Money, currency: Currency, fee: Money?)
  /// Nobody can begin to pay at this checkout any more. If a bank is slow, `paid` may still follow, and counts.
  case ended(checkout: String)
  case refund(ProviderRefund)
  case dispute(ProviderDispute)
}

package struct ProviderRefund: Sendable, Equatable {
  package enum State: Sendable, Equatable {
    case pending, done
    /// The money stays with the restaurant. This is final: a bank can return the money of a refund that was reported as
    /// done, and the two facts can come in any order.
    case failed(reason: String, isDisputed: Bool)
  }

  /// The provider's ids of the refund and its payment.
  package let id: String
  package let payment: String
  /// The refund's id in the records; nil if somebody has made it at the provider.
  package let request: String?
  package var amount: Money
  package var currency: Currency
  package let state: State

  package init(id: String, payment: String, request: String?, amount: Money, currency: Currency, state: State) {
    self.id = id
    self.payment = payment
    self.request = request
    self.amount = amount
    self.currency = currency
    self.state = state
  }
}

/// A guest has asked their bank to take a payment back.
package struct ProviderDispute: Sendable, Equatable {
  package enum State: Sendable { case open, won, lost }

  /// The provider's ids of the dispute and its payment.
  package let id: String
  package let payment: String
  package let state: State
  package var amount: Money
  /// What is missing from the restaurant's balance now.
  package var taken: Money
  /// What the provider keeps for the dispute; nil if it is not known.
  package var fee: Money?
  package var currency: Currency
  package let reason: String?
  package let answerBy: Timestamp?
  /// When it was in this state, by the provider's clock.
  package let at: Timestamp

  package init(
    id: String, payment: String, state: State, amount: Money, taken: Money, fee: Money? = nil, currency: Currency,
    reason: String?, answerBy: Timestamp?, at: Timestamp
  ) {
    self.id = id
    self.payment = payment
    self.state = state
    self.amount = amount
    self.taken = taken
    self.fee = fee
    self.currency = currency
    self.reason = reason
    self.answerBy = answerBy
    self.at = at
  }
}

extension PaymentFact {
  /// With amounts rounded to the decimals of the bill.
  ///
  /// - Returns: nil if it is about another currency.
  package func converted(to currency: Currency) -> PaymentFact? {
    switch self {
    case .paid(let checkout, let payment, let amount, let theirs, let fee):
      guard theirs.code == currency.code else { return nil }
      return .paid(
        checkout: checkout, payment: payment, amount: amount.rounded(from: theirs, to: currency), currency: currency,
        fee: fee?.rounded(from: theirs, to: currency))
    case .refund(var refund):
      guard refund.currency.code == currency.code else { return nil }
      refund.amount = refund.amount.rounded(from: refund.currency, to: currency)
      refund.currency = currency
      return .refund(refund)
    case .dispute(var dispute):
      let theirs = dispute.currency
      guard theirs.code == currency.code else { return nil }
      dispute.amount = dispute.amount.rounded(from: theirs, to: currency)
      dispute.taken = dispute.taken.rounded(from: theirs, to: currency)
      dispute.fee = dispute.fee?.rounded(from: theirs, to: currency)
      dispute.currency = currency
      return .dispute(dispute)
    case .ended: return self
    }
  }
}

extension Money {
  /// The same amount in a currency of the same name with other decimals; nil if the currency is another one, or if a
  /// fraction would be lost.
  package func converted(from source: Currency, to target: Currency) -> Money? {
    guard source.code == target.code else { return nil }
    return DecimalNumber(significand: minorUnits, exponent: -source.minorDigits)
      .scaled(byDigits: target.minorDigits).map { Money(minorUnits: $0) }
  }

  /// An amount that need not be exact, in a currency with other decimals.
  package func rounded(from source: Currency, to target: Currency) -> Money {
    if let exact = converted(from: source, to: target) { return exact }
    let step = stride(from: target.minorDigits, to: source.minorDigits, by: 1).reduce(Int64(1)) { step, _ in step * 10 }
    return Money(minorUnits: minorUnits / step + minorUnits % step * 2 / step)
  }
}
