package import Ordering
package import RecordTypes
package import RoomCore

/// One side of an amount that moves from one account to another. Both sides have the same cause and add up to zero.
package struct LedgerEntry: Equatable, Sendable {
  package enum Kind: String, Sendable, CaseIterable {
    /// What a participant has to pay.
    case due
    /// A guest takes over somebody's share, or gives it back when they pay after all.
    case cover
    case payment
    /// What a provider keeps, and the rounding of cash.
    case fee
    case refund
    /// A due that is cancelled or counts again, a tip, or what a bank takes in a dispute.
    case correction
  }

  /// What has moved the amount. Each cause is written once.
  package let cause: String
  package let kind: Kind
  package let account: Account
  /// Positive if the account gets it.
  package let amount: Money
  package let at: Timestamp

  package init(cause: String, kind: Kind, account: Account, amount: Money, at: Timestamp) {
    self.cause = cause
    self.kind = kind
    self.account = account
    self.amount = amount
    self.at = at
  }
}

package enum Account: Hashable, Sendable {
  /// What the restaurant has earned, as a negative amount.
  case sales
  case fees
  /// What a participant owes.
  case person(ParticipantID)
  /// What the restaurant has got in a way.
  case money(PaymentMethod)

  package init?(_ text: String) {
    switch text.split(separator: "/", maxSplits: 1).map(String.init) {
    case ["sales"]: self = .sales
    case ["fees"]: self = .fees
    case let parts where parts.count == 2 && parts[0] == "person": self = .person(ParticipantID(parts[1]))
    case let parts where parts.count == 2 && parts[0] == "money":
      guard let method = PaymentMethod(rawValue: parts[1]) else { return nil }
      self = .money(method)
    default: return nil
    }
  }

  package var text: String {
    switch self {
    case .sales: "sales"
    case .fees: "fees"
    case .person(let participant): "person/\(participant.value)"
    case .money(let method): "money/\(method.rawValue)"
    }
  }
}
