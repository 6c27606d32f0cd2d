/// How money has come.
package enum PaymentMethod: String, Sendable, CaseIterable {
  case cash, card, upi, stripe, razorpay

  /// Whether a provider confirms payments and sends refunds. Otherwise staff do.
  package var hasProvider: Bool {
    switch self {
    case .cash, .card, .upi: false
    case .stripe, .razorpay: true
    }
  }
}

/// A way to pay that a tenant offers to guests.
package enum PaymentWay: String, Sendable, CaseIterable {
  /// In cash or by card, at the restaurant.
  case till
  case upi, stripe, razorpay

  /// Nil for the till, where the guest chooses.
  package var method: PaymentMethod? { PaymentMethod(rawValue: rawValue) }
}
