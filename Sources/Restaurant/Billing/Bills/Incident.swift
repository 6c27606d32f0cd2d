package import JSONText
package import Ordering
import RecordTypes
import RoomCore

/// Something unusual that has happened to a payment, and whether staff have dealt with it.
package struct Incident: Equatable, Sendable {
  package enum Kind: String, Sendable, CaseIterable {
    /// The guest has asked their bank to take the payment back, and the bank has not decided.
    case dispute
    case wonDispute = "won_dispute"
    case lostDispute = "lost_dispute"
    /// A provider has reported a refund as failed. That is final, whatever older messages come later.
    case failedRefund = "failed_refund"
    /// The money has come in another currency than the bill's, so the ledger cannot have it.
    case otherCurrency = "other_currency"
    /// Staff let the payer keep this amount of what went back twice.
    case kept
  }

  package let id: String
  package internal(set) var kind: Kind
  /// The payment's id.
  package let payment: String
  package internal(set) var amount: Money
  /// Nil if it is the bill's.
  var currency: Currency?
  /// The provider's id; nil for a dispute that is only known from a refused refund.
  package internal(set) var reference: String?
  package internal(set) var reason: String?
  /// The provider's time of its last message about a dispute, because they come in any order.
  var reportedAt: Timestamp?
  /// Until when a dispute can be answered.
  var answerBy: Timestamp?
  /// Whether staff need not be told any more.
  var isSeen = false

  package var isDispute: Bool { [.dispute, .wonDispute, .lostDispute].contains(kind) }
}

extension Incident.Kind: Storable {}

extension Incident: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("id", id)
    writer.field("kind", kind)
    writer.field("payment", payment)
    writer.field("amount", amount)
    writer.field("currency", currency?.code)
    writer.field("reference", reference)
    writer.field("reason", reason)
    writer.field("reportedAt", reportedAt)
    writer.field("answerBy", answerBy)
    writer.field("isSeen", isSeen)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> Incident {
    try Incident(
      id: object.required("id"), kind: object.required("kind"), payment: object.required("payment"),
      amount: object.required("amount"),
      currency: (object.optional("currency") as String?).map { Currency(atProviders: $0) },
      reference: object.optional("reference"), reason: object.optional("reason"),
      reportedAt: object.optional("reportedAt"), answerBy: object.optional("answerBy"),
      isSeen: object.required("isSeen"))
  }
}
