package import RecordTypes
package import RoomCore

/// A code that lets people without an account into an order.
package struct Invitation: Equatable, Sendable {
  package enum Place: Equatable, Sendable {
    case order(RoomID)
    /// The order at a table, or a new one.
    case table(String)
  }

  /// The invitations to one order, with those that have ended. Their list has a QR code for each.
  package static let maxOfHost = 50
  /// A tenant's server may make one for each guest.
  package static let maxOfTenant = 500
  /// More guests than an order has. An invitation that counts its guests keeps a row for each.
  static let maxCounted = 2000

  /// Identifies the invitation for operators and hosts. It does not let anybody in.
  package let id: String
  /// The secret in the link.
  package let code: String
  package let tenant: TenantID
  package let place: Place
  package let createdAt: Timestamp
  /// Nil: never.
  package internal(set) var expiresAt: Timestamp?
  /// The maximum number of guests; nil: no limit.
  package internal(set) var mostGuests: Int?
  /// The number of guests so far.
  package internal(set) var guests: Int = 0
  package var withdrawnAt: Timestamp?

  package struct Terms: Equatable, Sendable {
    package internal(set) var expiresAt: Timestamp?
    package internal(set) var mostGuests: Int?

    package static let none = Terms()

    package func check(at now: Timestamp) throws(RecordRejection) {
      try expiresAt?.requireToCome(at: now)
      if let mostGuests, mostGuests < 1 { throw RecordRejection(.invalidField, "maxGuests must be at least 1") }
    }
  }

  /// - Throws: `invitation_ended` if it has expired or was withdrawn.
  package func requireGood(at now: Timestamp) throws(RecordRejection) {
    guard withdrawnAt == nil else { throw RecordRejection(.invitationEnded, "this invitation was withdrawn") }
    if let expiresAt, expiresAt <= now { throw RecordRejection(.invitationEnded, "this invitation has expired") }
  }
}
