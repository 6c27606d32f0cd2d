package import Ordering
package import RecordTypes
package import RoomCore

/// An attempt to pay, by a guest who has chosen a way.
package struct Payment: Equatable, Sendable {
  package enum Status: String, Sendable, CaseIterable {
    case open
    /// The guest has entered the bank's reference, and staff check it.
    case claimed
    case paid
    /// Nothing was paid.
    case ended
  }

  package let id: String
  package let participant: ParticipantID
  package let method: PaymentMethod
  package internal(set) var amount: Money
  package var status: Status
  /// The provider's id of the page on which the guest pays.
  package var checkout: String?
  /// Where the guest pays.
  package var url: String?
  /// The provider's id of the payment, or the bank's reference.
  package internal(set) var reference: String?
  /// When the provider is asked, because a message can be lost. Nil if nothing is open.
  package internal(set) var askAt: Timestamp?
  /// Whether it was begun with a provider's test keys, which move no money.
  package internal(set) var isTest = false
  package let createdAt: Timestamp
  package internal(set) var updatedAt: Timestamp

  package init(
    id: String, participant: ParticipantID, method: PaymentMethod, amount: Money, status: Status,
    checkout: String? = nil, url: String? = nil, reference: String? = nil, askAt: Timestamp? = nil,
    isTest: Bool = false, createdAt: Timestamp, updatedAt: Timestamp
  ) {
    self.id = id
    self.participant = participant
    self.method = method
    self.amount = amount
    self.status = status
    self.checkout = checkout
    self.url = url
    self.reference = reference
    self.askAt = askAt
    self.isTest = isTest
    self.createdAt = createdAt
    self.updatedAt = updatedAt
  }

  /// Whether staff have to look for the money. After two hours nobody waits for them any more.
  func isUnderReview(at now: Timestamp) -> Bool {
    status == .claimed && now < updatedAt.advanced(by: .seconds(2 * 3600))
  }
}

/// Money that goes back to where it came from.
package struct Refund: Equatable, Sendable {
  package enum Status: String, Sendable, CaseIterable {
    case open
    /// The provider was asked; the answer may be missing.
    case sent
    case done
    /// The provider has refused, so staff pay it back.
    case failed
  }

  package let id: String
  /// The payment's id.
  package let payment: String
  package let participant: ParticipantID
  package let method: PaymentMethod
  package internal(set) var amount: Money
  package internal(set) var status: Status
  /// The provider's id, once it has accepted the refund.
  package internal(set) var reference: String?
  /// Why the provider has refused, or could not be asked.
  package internal(set) var reason: String?
  /// How often the provider was asked.
  package internal(set) var tries = 0
  /// The last attempts that had no answer about the refund.
  package internal(set) var failures = 0
  /// When a worker sends it or asks about it; nil if staff pay it back, or it has ended.
  package internal(set) var sendAt: Timestamp?
  package let createdAt: Timestamp
  package internal(set) var updatedAt: Timestamp

  package init(
    id: String, payment: String, participant: ParticipantID, method: PaymentMethod, amount: Money, status: Status,
    reference: String? = nil, reason: String? = nil, tries: Int = 0, failures: Int = 0, sendAt: Timestamp? = nil,
    createdAt: Timestamp, updatedAt: Timestamp
  ) {
    self.id = id
    self.payment = payment
    self.participant = participant
    self.method = method
    self.amount = amount
    self.status = status
    self.reference = reference
    self.reason = reason
    self.tries = tries
    self.failures = failures
    self.sendAt = sendAt
    self.createdAt = createdAt
    self.updatedAt = updatedAt
  }

  package var isPending: Bool { status != .done }
  /// Whether staff must pay it back.
  package var isByHand: Bool { isPending && (!method.hasProvider || status == .failed) }
  /// Whether staff must find out why the provider cannot be asked.
  package var isStuck: Bool { failures >= 3 }
  /// Whether no money is on its way.
  var canBeWithdrawn: Bool { status == .open || status == .failed }
}
