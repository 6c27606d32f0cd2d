import Billing
import Customers
import Ordering
import RecordCore
import RecordTypes
package import RoomCore
import Store

/// An ended order in which a browser has taken part. Only the browser's secret opens it.
package struct Visit: Sendable {
  /// The most rooms that one request names.
  static let maxAtOnce = 60

  let receipt: Receipt
  /// The browser's user.
  let guest: Participant
  /// It is not stored until it has a name or an order.
  var group: SavedGroup
  /// The circle that its people were saved as, and what is stored of it.
  var circle: Circle?
  let storedCircle: Circle?
  /// The invitation to the running order of its people, as far as the records know.
  let running: Invitation?

  package var participant: ParticipantID { guest.id }

  var others: [Participant] { receipt.state.participants.filter { $0.id != guest.id } }
  var member: Circle.Member? { circle.flatMap { $0.status == .active ? $0[origin: guest.id] : nil } }
  var isMember: Bool { circle == nil ? !group.leavers.contains(guest.id) : member != nil }

  /// - Returns: nil if the order has not ended, or the browser had no part in it.
  init?(_ entry: Entry, in records: any RecordTransaction, at now: Timestamp) throws {
    guard let record = try records.order(in: entry.room, of: entry.tenant),
      record.state?.participants.contains(where: { $0.id == entry.participant }) == true,
      let receipt = try Receipt(record, for: entry.participant, in: records), let guest = receipt.guest
    else { return nil }
    (self.receipt, self.guest) = (receipt, guest)
    group =
      try records.savedGroup(ofOrder: record.id) ?? SavedGroup(order: record.id, tenant: entry.tenant, usedAt: now)
    running = try records.nextOrder(of: group, at: now)?.invitation
    let stored = try records.circle(entry.tenant, SavedGroup.circleID(ofOrder: record.id))
    storedCircle = stored?.members.isEmpty == false ? stored : nil
    circle = try storedCircle ?? group.circle(of: record, receipt.state)
    // They have left through a process of 0.4.0.
    for leaver in group.leavers { if let member = circle?[origin: leaver] { circle?.leave(member, at: now) } }
  }
}

extension RecordTransaction {
  func order(in room: RoomID, of tenant: TenantID) throws -> CollaborativeOrderRecord? {
    try collaborativeOrder(tenant, try orderID(notedAs: room.name))
  }

  /// - Throws: `order_not_found`, also for an order of others, so that nobody learns which rooms there are.
  func requireVisit(_ entry: Entry, at now: Timestamp) throws -> Visit {
    guard let visit = try Visit(entry, in: self, at: now) else {
      throw RecordRejection(.orderNotFound, "this browser has taken part in no such order, or it has not ended")
    }
    return visit
  }
}
