import Billing
import Ordering
import RecordCore
import RoomCore
import Store

/// An ended order, as one person sees it.
package struct Receipt: Sendable {
  let record: CollaborativeOrderRecord
  var state: CollaborativeOrder
  /// The reader; nil if they have not taken part.
  let guest: Participant?
  let placed: [PlacedOrder]
  /// Whether the kitchen waits for payments.
  let isWaiting: Bool
  /// What the reader still has to pay. At a table it is for all rounds.
  let owed: Money
  /// How much of that staff are checking.
  let claimed: Money

  /// - Returns: nil if the order has not ended.
  init?(_ record: CollaborativeOrderRecord, for reader: ParticipantID?, in records: any RecordTransaction) throws {
    guard record.status.isTerminal, let state = record.state else { return nil }
    (self.record, self.state) = (record, state)
    guest = state.participants.first { $0.id == reader }
    placed = try records.ordersPlaced(record.tenant, by: record.id)
    let billID = try records.sitting(of: record.room)?.id.name ?? record.id
    let bill = try records.select(OrderBill.self, "WHERE tenant = $1 AND id = $2", record.tenant, billID).first
      .flatMap { $0.status == .open && record.status == .finalized ? $0 : nil }
    isWaiting = placed.isEmpty && bill?.id == record.id
    if let guest, let bill = try bill.map(records.withParts) {
      (owed, claimed) = (bill.owed(by: guest.id), bill.claimedDebt(of: guest.id))
    } else {
      (owed, claimed) = (.zero, .zero)
    }
  }
}
