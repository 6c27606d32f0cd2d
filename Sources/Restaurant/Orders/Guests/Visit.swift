import Billing
import Ordering
import RecordCore
import RecordTypes
package import RoomCore
import Store

/// An ended order in which a browser has taken part. Only the browser's secret opens it.
package struct Visit: Sendable {
  /// The most rooms that one request names.
  static let maxAtOnce = 60
  /// A circle's order that was left running is not joined after this time.
  private static let mealTime = Duration.seconds(6 * 3600)

  let record: CollaborativeOrderRecord
  let state: CollaborativeOrder
  /// The browser's user.
  let guest: Participant
  let placed: [PlacedOrder]
  /// Whether the kitchen waits for payments.
  let isWaiting: Bool
  /// It is not stored until it has a name or an order.
  var circle: GuestCircle
  /// The invitation to the circle's running order, as far as the records know.
  var running: Invitation?

  package var participant: ParticipantID { guest.id }

  var members: [Participant] { state.participants.filter { !circle.leavers.contains($0.id) } }
  var isMember: Bool { !circle.leavers.contains(guest.id) }

  /// - Returns: nil if the order has not ended, or the browser had no part in it.
  init?(_ entry: Entry, in records: any RecordTransaction, at now: Timestamp) throws {
    guard let record = try records.order(in: entry.room, of: entry.tenant), record.status.isTerminal,
      let state = record.state, let guest = state.participants.first(where: { $0.id == entry.participant })
    else { return nil }
    self.record = record
    self.state = state
    self.guest = guest
    placed = try records.ordersPlaced(entry.tenant, by: record.id)
    isWaiting = try placed.isEmpty && records.bill(entry.tenant, record.id)?.status == .open
    circle =
      try records.select(GuestCircle.self, "WHERE collaborative_order = $1", record.id).first
      ?? GuestCircle(order: record.id, tenant: entry.tenant, usedAt: now)
    guard let id = circle.invitation, let latest = try records.invitations("id = $1", id).first, let room = latest.room,
      now < latest.invitation.createdAt.advanced(by: Self.mealTime),
      try records.order(in: room, of: entry.tenant)?.status.isTerminal != true
    else { return }
    running = latest.invitation
  }
}

extension RecordTransaction {
  fileprivate func order(in room: RoomID, of tenant: TenantID) throws -> CollaborativeOrderRecord? {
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
