import JSONText
package import Ordering
package import RoomCore

/// A service that takes money for a tenant, such as Stripe.
///
/// What it says about a payment becomes `PaymentFact`s. They may come late, repeatedly and in any order, from a message, from
/// a guest who returns, or as an answer; each takes effect once.
package protocol PaymentProvider: Sendable {
  /// The field in settings, such as `stripe`.
  static var field: StaticString { get }
  /// What a tenant enters, in this order.
  static var keys: [ProviderKey] { get }
  /// The kinds of messages that the tenant has to choose at the provider.
  static var messages: [String] { get }
  /// Those about disputes.
  static var disputeMessages: [String] { get }
  /// Where its API is, without a path.
  static var url: String { get }

  /// An amount as the provider counts it.
  ///
  /// - Throws: `.refused` if it cannot take exactly this amount.
  static func units(of amount: Money, in currency: Currency) throws(ProviderFailure) -> Int64

  /// - Parameters:
  ///   - keys: valid values for all of `Self.keys`.
  ///   - url: another server with the same API.
  init(keys: [String: String], url: String, send: @escaping ProviderServer.Send)

  /// Whether the keys are for tests, and move no money.
  var isTest: Bool { get }

  /// Checks the tenant's keys with requests that change nothing.
  func check() async throws(ProviderFailure)

  /// Creates a page on which the guest pays. A retry with the same payment never charges twice.
  func begin(_ payment: CheckoutRequest) async throws(ProviderFailure) -> Checkout

  /// Asks what has happened at a checkout, because a message can be lost.
  func facts(of checkout: String) async throws(ProviderFailure) -> [PaymentFact]

  /// Lets nobody begin to pay at a checkout any more.
  ///
  /// - Throws: `.refused` if it is paid or closed already.
  func close(_ checkout: String) async throws(ProviderFailure)

  /// All refunds of a payment, whoever has made them.
  func refunds(of payment: String) async throws(ProviderFailure) -> [PaymentFact]

  /// Sends money back to where it came from. A provider knows a retry only for a while, so look at `refunds(of:)` first.
  func refund(_ refund: RefundRequest) async throws(ProviderFailure) -> [PaymentFact]

  /// Reads a message that the provider has sent to this server.
  ///
  /// - Throws: `.forged` if the tenant's secret has not signed it, or if it is too old.
  func read(_ message: ProviderMessage, at now: Timestamp) throws(ProviderFailure) -> [PaymentFact]
}

extension PaymentProvider {
  package static var name: String { "\(field)" }
}

/// What a guest is to pay. A retry repeats all values but the title and the address.
package struct CheckoutRequest: Sendable, Equatable {
  /// The payment's id in the records: 10 to 40 ASCII letters, digits and dashes.
  package let id: String
  package let createdAt: Timestamp
  package let amount: Money
  package let currency: Currency
  /// What the provider's page shows: the restaurant and the order.
  package let title: String
  /// Where the guest continues afterwards, whether they have paid or not. Providers add fields to its query, which prove
  /// nothing: `facts(of:)` tells what has happened.
  package let returnURL: String

  static let openTime = Duration.seconds(3600)
  /// Stripe creates no page that closes within 30 minutes. Clocks may differ.
  static let latestStart = Duration.seconds(25 * 60)

  /// When the provider closes its page, because the bill may have changed.
  var closesAt: Timestamp { createdAt.advanced(by: Self.openTime) }
}

package struct Checkout: Sendable, Equatable {
  /// The provider's id.
  package let id: String
  /// The page on which the guest pays.
  package let url: String
}

package struct RefundRequest: Sendable, Equatable {
  /// The refund's id in the records, of the same form as a payment's.
  package let id: String
  /// The provider's id of the payment that is refunded, as in `PaymentFact.paid`.
  package let payment: String
  package let amount: Money
  package let currency: Currency
}

/// A request that a provider has sent.
package struct ProviderMessage: Sendable {
  /// By name in lower case.
  package let headers: [String: String]
  package let body: [UInt8]
}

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
  let id: String
  let payment: String
  /// The refund's id in the records; nil if somebody has made it at the provider.
  let request: String?
  var amount: Money
  var currency: Currency
  let state: State
}

/// A guest has asked their bank to take a payment back.
package struct ProviderDispute: Sendable, Equatable {
  package enum State: Sendable { case open, won, lost }

  /// The provider's ids of the dispute and its payment.
  let id: String
  let payment: String
  let state: State
  var amount: Money
  /// What is missing from the restaurant's balance now.
  var taken: Money
  /// What the provider keeps for the dispute; nil if it is not known.
  var fee: Money?
  var currency: Currency
  let reason: String?
  let answerBy: Timestamp?
  /// When it was in this state, by the provider's clock.
  let at: Timestamp
}

package enum ProviderFailure: Error, Equatable, Sendable {
  /// It cannot be reached, or answers with a temporary error. A retry may help.
  case unavailable(String)
  /// It has refused the request. A retry does not help.
  case refused(String)
  /// It has refused a refund, because a bank has taken the payment back or may do so.
  case disputed(String)
  /// It takes no payment as small as this.
  case tooSmall
  /// The keys are wrong.
  case unauthorized(String)
  /// A message without a valid signature.
  case forged(String)
}

extension Money {
  /// The same amount in a currency of the same name with other decimals; nil if the currency is another one, or if a
  /// fraction would be lost.
  package func converted(from source: Currency, to target: Currency) -> Money? {
    guard source.code == target.code else { return nil }
    return DecimalNumber(significand: minorUnits, exponent: -source.minorDigits)
      .scaled(byDigits: target.minorDigits).map { Money(minorUnits: $0) }
  }
}
