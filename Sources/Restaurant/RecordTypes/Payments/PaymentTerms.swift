package import JSONText
import Ordering
import RoomCore

/// What a tenant has decided about unpaid shares. A bill keeps the terms that it began with.
package struct PaymentTerms: Equatable, Sendable {
  /// When the kitchen gets the order.
  package enum Start: String, Sendable, CaseIterable {
    /// At once.
    case finalized
    /// When everybody has paid.
    case paid
    /// Also when the host has vouched for the rest.
    case vouched
  }

  /// What happens to shares that are not paid in time.
  package enum Unpaid: String, Sendable, CaseIterable {
    /// The host owes them.
    case host
    /// The order is cancelled.
    case cancel
  }

  package var start = Start.finalized
  package var unpaid = Unpaid.host
  /// How long guests have to pay.
  package var minutes = 15

  /// A sitting is paid at its end, whenever that is.
  package var isOfSitting = false
  /// Whether guests can only pay when they get their food, so that no deadline may come before that.
  package var isOnHandover = false

  package init(start: Start = .finalized, unpaid: Unpaid = .host, minutes: Int = 15, isOfSitting: Bool = false) {
    self.start = start
    self.unpaid = unpaid
    self.minutes = minutes
    self.isOfSitting = isOfSitting
  }

  package var time: Duration { .seconds(60 * minutes) }

  package func check() throws(RecordRejection) {
    guard (1...1440).contains(minutes) else { throw RecordRejection(.invalidField, "minutes must be from 1 to 1440") }
    guard start != .finalized || unpaid != .cancel else {
      throw RecordRejection(
        .invalidField, "unpaid may only be cancel if the kitchen waits: kitchenBegins must be paid or vouched")
    }
  }
}

extension PaymentTerms.Start: Storable {}
extension PaymentTerms.Unpaid: Storable {}

extension PaymentTerms: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("start", start)
    writer.field("unpaid", unpaid)
    writer.field("minutes", minutes)
    if isOfSitting { writer.field("ofSitting", true) }
    if isOnHandover { writer.field("onHandover", true) }
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> PaymentTerms {
    var terms = try PaymentTerms(
      start: object.required("start"), unpaid: object.required("unpaid"), minutes: object.required("minutes"),
      isOfSitting: object.optional("ofSitting") ?? false)
    terms.isOnHandover = try object.optional("onHandover") ?? false
    return terms
  }
}
