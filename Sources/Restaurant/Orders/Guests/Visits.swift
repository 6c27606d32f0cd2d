import Billing
import Customers
import Ordering
import RecordCore
import RecordTypes
import RoomCore
import Store

/// What guests without an account have ordered before, and ordering again with the same people.
///
/// The server keeps no list of a browser's orders, and no phone number leads here. The browser names its rooms, and its
/// secret gives its id in each.
package struct Visits: Sendable {
  private let orders: CollaborativeOrders
  private let guests: GuestAccess

  private var directory: Directory { orders.directory }

  package init(_ orders: CollaborativeOrders, guests: GuestAccess) {
    self.orders = orders
    self.guests = guests
  }

  /// Newest first. Rooms that are no visits of the browser are left out.
  package func visits(_ entries: [Entry]) async throws -> [Visit] {
    let now = directory.now()
    return try await directory.store.readRecords { records in
      try entries.compactMap { try Visit($0, in: records, at: now) }
        .sorted { ($1.record.createdAt, $1.record.id) < ($0.record.createdAt, $0.record.id) }
    }
  }

  /// - Throws: `order_not_found`.
  package func visit(_ entry: Entry) async throws -> Visit {
    if let visit = try await visits([entry]).first { return visit }
    // The order may have ended a moment ago.
    try await orders.update(entry.room)
    let now = directory.now()
    return try await directory.store.readRecords { try $0.requireVisit(entry, at: now) }
  }

  /// Saves the people of an order as a circle, or renames it. Who has left it is a member again.
  ///
  /// - Throws: `order_not_found`, `invalid_field`.
  package func saveCircle(_ entry: Entry, name: String) async throws -> Visit {
    try TextRule.name.require(name, "name")
    _ = try await visit(entry)
    return try await directory.writeNow(entry.tenant) { records, now in
      var visit = try records.requireVisit(entry, at: now)
      visit.circle.name = name
      visit.circle.leavers.removeAll { $0 == entry.participant }
      visit.circle.usedAt = now
      try records.insert(visit.circle, onConflict: .update)
      return visit
    }
  }

  /// The circle is deleted with its last member. Doing it again changes nothing.
  ///
  /// - Throws: `order_not_found`.
  package func leaveCircle(_ entry: Entry) async throws {
    try await directory.writeNow(entry.tenant) { records, now in
      var visit = try records.requireVisit(entry, at: now)
      guard visit.isMember else { return }
      visit.circle.leavers.append(entry.participant)
      if visit.members.isEmpty {
        try records.run("DELETE FROM guest_circles WHERE collaborative_order = $1", visit.circle.order)
      } else {
        try records.update(visit.circle)
      }
    }
  }

  /// Joins the running order of an earlier order's people, or starts one and tells the others.
  ///
  /// - Parameters:
  ///   - key: the secret of the browser.
  ///   - willStart: may refuse a new order.
  /// - Throws: `order_not_found`, `not_member`, `no_guests`, `too_many_orders`, `invitation_ended`, `RefusalNotice`.
  package func nextOrder(
    after entry: Entry, key: String, willStart: () throws -> Void
  ) async throws -> (entry: Entry, invitation: Invitation, isNew: Bool) {
    let visit = try await visit(entry)
    guard visit.isMember else { throw RecordRejection(.notMember, "this browser has left the circle") }
    let invitation: Invitation
    var isNew = false
    if let running = visit.running, try await !hasEnded(running) {
      invitation = running
    } else {
      try willStart()
      let own = try await guests.begin(entry.tenant, key: key, isCustomer: false)
      invitation = try await start(own.invitation, in: own.entry.room, by: entry, replacing: visit.circle.invitation)
      isNew = invitation.id == own.invitation.id
    }
    let next = try await guests.enter(invitation.code, key: key, name: nil).entry
    // Joined here, so that whoever has started the order is its host, however slow their page is.
    let join = OrderCommand.Join(name: visit.guest.name, tenant: next.tenant, circle: next.room.name)
    _ = try await orders.ask(orders.operation(.join(join), by: next.participant), next.room)
    return (next, invitation, isNew)
  }

  /// The room knows it before the records do.
  private func hasEnded(_ invitation: Invitation) async throws -> Bool {
    guard case .order(let room) = invitation.place else { return true }
    return try await guests.order(in: room)?.status.isTerminal ?? false
  }

  /// - Returns: the invitation, or that of another member who was faster.
  private func start(
    _ invitation: Invitation, in room: RoomID, by entry: Entry, replacing last: String?
  ) async throws -> Invitation {
    try await directory.writeNow(entry.tenant) { records, now in
      var visit = try records.requireVisit(entry, at: now)
      if let faster = visit.running, faster.id != last { return faster }
      try records.use(.orders(ofGuestCircle: visit.circle.order), at: now)
      visit.circle.invitation = invitation.id
      visit.circle.usedAt = now
      try records.insert(visit.circle, onConflict: .update)
      for member in visit.members where member.id != entry.participant {
        let notice = Notice(
          kind: .invited, tenant: entry.tenant, subject: room.name, participant: (entry.room, member.id), phone: nil,
          circle: visit.circle.name == nil ? nil : entry.room.name, at: now)
        try records.insert(notice, onConflict: .ignore)
      }
      return invitation
    }
  }
}
