package import JSONText
package import Ordering
package import RoomCore

/// Why a request about records was refused. Nothing has changed.
package struct RecordRejection: Error, Equatable, Sendable {
  package enum Code: String, Sendable, CaseIterable {
    /// A field is missing or invalid.
    case invalidField = "invalid_field"
    case customerNotFound = "customer_not_found"
    case circleNotFound = "circle_not_found"
    case memberNotFound = "member_not_found"
    /// The number is that of a member who has accepted.
    case alreadyMember = "already_member"
    case mergeRequired = "merge_required"
    /// A code for a second device works once, and not for long.
    case codeNotFound = "code_not_found"
    /// The tenant has no webhook for messages.
    case noMessages = "no_messages"
    case orderNotFound = "order_not_found"
    case menuNotFound = "menu_not_found"
    case tenantNotFound = "tenant_not_found"
    case keyNotFound = "key_not_found"
    case webhookNotFound = "webhook_not_found"
    case deliveryNotFound = "delivery_not_found"
    /// Nothing is sent to a disabled webhook.
    case webhookDisabled = "webhook_disabled"
    case sessionNotFound = "session_not_found"
    case invitationNotFound = "invitation_not_found"
    /// The member of staff, or their session.
    case staffNotFound = "staff_not_found"
    /// Nobody can sign in with this code.
    case wrongCode = "wrong_code"
    /// A set-up link works once, and not for long.
    case linkUsed = "link_used"
    case linkExpired = "link_expired"
    /// It has expired or was withdrawn.
    case invitationEnded = "invitation_ended"
    /// The tenant does not allow guests, or not this way.
    case noGuests = "no_guests"
    /// The role of the member of staff does not allow this.
    case forbidden
    /// Only members of the circle may do this.
    case notMember = "not_member"
    /// Only participants of the order may do this.
    case notJoined = "not_joined"
    /// Only the circle's owner may do this.
    case notOwner = "not_owner"
    /// The owner must hand over the circle before leaving.
    case ownerStays = "owner_stays"
    /// Nobody can join any more.
    case orderEnded = "order_ended"
    case circleClosed = "circle_closed"
    /// An ordered dish is not on the menu, or not available now.
    case dishUnavailable = "dish_unavailable"
    case limitExceeded = "limit_exceeded"
    /// An address, a table or a customer has started too many in a short time.
    case tooManyOrders = "too_many_orders"
    case tooManyCircles = "too_many_circles"
    case tooManyInvitations = "too_many_invitations"
    case tooManyRecordings = "too_many_recordings"
    /// A recording cannot be read, or is too long.
    case invalidAudio = "invalid_audio"
    case notAPicture = "not_a_picture"
    /// It is a picture, but in a format that is not taken, such as HEIC.
    case unsupportedPicture = "unsupported_picture"
    case damagedPicture = "damaged_picture"
    case tooManyPixels = "too_many_pixels"
    case pictureTooLarge = "picture_too_large"
    case tooManyPictures = "too_many_pictures"
    /// This status cannot follow the present one.
    case invalidTransition = "invalid_transition"
    /// The record has changed since the caller saw it.
    case versionMismatch = "version_mismatch"
    case invalidPageToken = "invalid_page_token"
    /// The idempotency key was used for another request.
    case idempotencyConflict = "idempotency_conflict"
    /// The order is not final, or its tenant takes no payments.
    case billNotFound = "bill_not_found"
    case paymentNotFound = "payment_not_found"
    case refundNotFound = "refund_not_found"
    case nothingOwed = "nothing_owed"
    /// Somebody owes another amount than the request says.
    case amountChanged = "amount_changed"
    /// The provider does not accept the keys, or has refused the request.
    case providerRefused = "provider_refused"
    /// The provider cannot be reached now.
    case providerUnavailable = "provider_unavailable"
    case typeNotOffered = "type_not_offered"
    /// The restaurant does not deliver to this postal code.
    case outsideArea = "outside_area"
    /// The time is past, outside of the opening hours, or too far ahead.
    case timeUnavailable = "time_unavailable"
    /// The quarter of an hour has all its orders.
    case timeFull = "time_full"
    case restaurantClosed = "restaurant_closed"
    case ordersPaused = "orders_paused"
    case sittingNotFound = "sitting_not_found"
    /// Staff must open the table first.
    case tableClosed = "table_closed"
    /// Another party has the table.
    case tableOccupied = "table_occupied"
    /// Somebody has paid, so the split cannot change any more.
    case splitFixed = "split_fixed"
    case sittingEnded = "sitting_ended"
    case invoiceNotFound = "invoice_not_found"
    /// Processes of an earlier release may still use the store.
    case upgradePending = "upgrade_pending"
  }

  package let code: Code
  /// An explanation for people, with the field and the rule.
  package let message: String

  package init(_ code: Code, _ message: String) {
    self.code = code
    self.message = message
  }
}

extension TextRule {
  package static let email = TextRule(maxLength: 254)

  /// Applies the rule to a field of a record.
  package func require(_ text: String, _ field: String) throws(RecordRejection) {
    do throws(OrderRejection) {
      try require(text, field, else: .invalidItem)
    } catch {
      throw RecordRejection(.invalidField, error.message)
    }
  }
}

extension Timestamp {
  /// Checks an `expiresAt`.
  package func requireToCome(at now: Timestamp) throws(RecordRejection) {
    guard self <= now else { return }
    throw RecordRejection(.invalidField, "expiresAt must be in the future" + adviceIfSeconds(at: now))
  }
}

extension RecordRejection {
  package init(otherRequest what: String) {
    self.init(.idempotencyConflict, "the same Idempotency-Key was used for another request, which created \(what)")
  }
}

extension Currency {
  /// Reads an amount in major units.
  package func money(_ number: DecimalNumber, _ field: String, atMost limit: Money) throws(RecordRejection) -> Money {
    do throws(OrderRejection) {
      return try amount(number, field, atMost: limit, else: .invalidCharge)
    } catch {
      throw RecordRejection(.invalidField, error.message)
    }
  }

  /// Checks the limits of a price.
  package func require(_ price: Money, _ field: String) throws(RecordRejection) {
    guard (0...maxAmount.minorUnits).contains(price.minorUnits) else {
      throw RecordRejection(.invalidField, "\(field) must be from 0 to \(text(of: maxAmount))")
    }
  }
}
