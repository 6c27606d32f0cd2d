package import Ordering
package import RoomCore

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

  package init(id: String, createdAt: Timestamp, amount: Money, currency: Currency, title: String, returnURL: String) {
    self.id = id
    self.createdAt = createdAt
    self.amount = amount
    self.currency = currency
    self.title = title
    self.returnURL = returnURL
  }

  package static let openTime = Duration.seconds(3600)
  /// Stripe creates no page that closes within 30 minutes. Clocks may differ.
  package static let latestStart = Duration.seconds(25 * 60)

  /// When the provider closes its page, because the bill may have changed.
  package var closesAt: Timestamp { createdAt.advanced(by: Self.openTime) }
}
