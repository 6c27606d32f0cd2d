package import Ordering
package import RecordTypes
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

  package init(id: String, payment: String, amount: Money, currency: Currency) {
    self.id = id
    self.payment = payment
    self.amount = amount
    self.currency = currency
  }
}

/// A request that a provider has sent.
package struct ProviderMessage: Sendable {
  /// By name in lower case.
  package let headers: [String: String]
  package let body: [UInt8]

  package init(headers: [String: String], body: [UInt8]) {
    self.headers = headers
    self.body = body
  }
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

extension RecordRejection {
  package init(_ failure: ProviderFailure) {
    switch failure {
    case .unavailable(let reason):
      self.init(.providerUnavailable, "the payment provider does not answer now: \(reason)")
    case .refused(let reason), .disputed(let reason): self.init(.providerRefused, reason)
    case .tooSmall: self.init(.providerRefused, "this amount is too small to be paid online: pay it at the till")
    case .unauthorized(let reason):
      self.init(.providerRefused, "the payment provider does not accept the keys: \(reason)")
    case .forged(let reason): self.init(.providerRefused, reason)
    }
  }
}
