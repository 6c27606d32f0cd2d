import Billing
package import Customers
import Ordering
import RecordCore
import RecordTypes
package import RoomCore
import Store

/// What guests without an account have ordered before, and ordering again with the same people.
///
/// The server keeps no list of a browser's orders, and no phone number leads here. The browser names its rooms, and its
/// secret gives its id in each.
package struct Visits: Sendable {
  private let guests: GuestAccess

  private var orders: CollaborativeOrders { guests.orders }
  private var directory: Directory { guests.directory }

  package init(_ guests: GuestAccess) { self.guests = guests }

  /// A browser's places in these rooms.
  package func entries(_ tenant: TenantID, to rooms: [RoomID], key: String) async throws -> [Entry] {
    try await directory.sittings.entries(tenant, to: rooms, key: key)
  }

  /// Newest first. Rooms that are no visits of the browser are left out, and so are the last ones after very large orders.
  package func visits(_ entries: [Entry]) async throws -> [Visit] {
    let now = directory.now()
    return try await directory.store.readRecords { records in
      // This list has no next page, so sixty orders of a large party must fit.
      let bounded = BoundedReads(records, maxBytes: 2 * BoundedReads.maxBytes)
      return try entries.compactMap { bounded.isSpent ? nil : try Visit($0, in: bounded, at: now) }
        .sorted { ($1.receipt.record.createdAt, $1.group.order) < ($0.receipt.record.createdAt, $0.group.order) }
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
  /// - Throws: `order_not_found`, `invalid_field`, `circle_closed`, `too_many_circles`, `not_member` for somebody who was removed.
  package func saveCircle(_ entry: Entry, name: String, by visitor: Visitor) async throws -> Visit {
    try TextRule.name.require(name, "name")
    _ = try await visit(entry)
    return try await directory.writeNow(entry.tenant) { records, now in
      var visit = try records.requireVisit(entry, at: now)
      let hasLeft = visit.group.leavers.contains(entry.participant)
      visit.group.leavers.removeAll { $0 == entry.participant }
      (visit.group.name, visit.group.usedAt) = (name, now)
      let present = visit.circle?.members.isEmpty == false ? visit.circle : nil
      guard var circle = try present ?? visit.group.circle(of: visit.receipt.record, visit.receipt.state) else {
        preconditionFailure("a group without the one who saves it")
      }
      try circle.requireActive()
      if present == nil { try directory.use(.circle, by: visitor, in: records, at: now) }
      if circle[origin: entry.participant] == nil {
        guard hasLeft else { throw RecordRejection.notMember }
        let seat = Circle.Seat(room: entry.room, participant: entry.participant)
        circle.addWithoutLimit(Circle.Member(name: visit.guest.name, origin: seat), at: now)
      }
      try circle.rename(to: name, at: now)
      try records.insert(visit.group, onConflict: .update)
      try records.save(circle, replacing: visit.storedCircle)
      visit.circle = circle
      return visit
    }
  }

  /// They stay in a running order. The circle ends with its last member. Doing it again changes nothing.
  ///
  /// - Throws: `order_not_found`.
  package func leaveCircle(_ entry: Entry) async throws {
    let circle = try await directory.writeNow(entry.tenant) { records, now in
      var visit = try records.requireVisit(entry, at: now)
      if let circle = visit.circle {
        try records.save(circle, replacing: visit.storedCircle)
      } else if visit.isMember {
        visit.group.leavers.append(entry.participant)
        try records.update(visit.group)
      }
      return visit.circle?.id
    }
    guard let circle else { return }
    try await orders.removeMembers(entry.tenant, of: circle) { circle, now in
      if let member = circle[origin: entry.participant] { circle.leave(member, at: now) }
      return .leftSavedGroup
    }
  }

  /// Joins the running order of an earlier order's people, or starts one and tells the others. An order that starts here is
  /// one of guests, unless the circle has a customer: whoever has its invitation joins it without the records.
  ///
  /// - Parameter willStart: may refuse a new order.
  /// - Throws: `order_not_found`, `not_member`, `no_guests`, `too_many_orders`, `invitation_ended`, `RefusalNotice`.
  package func nextOrder(
    after room: RoomID, by visitor: Visitor, retries: Int = 2, willStart: () throws -> Void
  ) async throws -> (entry: Entry, invitation: Invitation, isNew: Bool) {
    let entry = try await directory.sittings.entry(visitor.tenant, to: room, key: visitor.key)
    let visit = try await visit(entry)
    guard visit.isMember else { throw RecordRejection(.notMember, "this browser has left the circle") }
    if visit.circle != nil { try await OwnCircles(guests).claim([entry], for: visitor) }
    var found = try await runningOrder(of: visit).map { (invitation: $0, isNew: false) }
    let caller = CircleOrderRequest.Caller.visitor(visitor, try await guests.rule(of: entry.tenant))
    if found == nil, let circle = visit.circle, circle.activeMembers.contains(where: { $0.phone != nil }) {
      // Agents and servers would not find an order of guests, and would start a second one.
      try await directory.quotas.use(entry.tenant, .orders(ofSavedGroup: visit.group.order))
      let request = CircleOrderRequest(tenant: entry.tenant, caller: caller, target: .circle(circle.id))
      let seat = try await orders.enter(request, willStart: willStart).seat
      found = (try await directory.invitations.invite(entry.tenant, to: seat.order.room), seat.isNew)
    } else if found == nil {
      try willStart()
      let own = try await guests.begin(entry.tenant, key: visitor.key, isCustomer: false)
      let invitation = try await start(own.invitation, in: own.entry.room, by: entry, replacing: visit.group.invitation)
      found = invitation.map { ($0, $0.id == own.invitation.id) }
    }
    guard let (invitation, isNew) = found else {
      // A member has just started one on the circle's page.
      guard retries > 0 else { throw StoreError.unavailable("the circle's order changes too often") }
      return try await nextOrder(after: room, by: visitor, retries: retries - 1) {}
    }
    let next = try await guests.enter(invitation.code, key: visitor.key, name: nil).entry
    // Joined here, so that whoever has started the order is its host, however slow their page is.
    if let id = visit.circle?.id {
      _ = try await orders.enter(
        CircleOrderRequest(tenant: next.tenant, caller: caller, target: .room(next.room, circle: id)))
    } else {
      try await join(next, after: visit)
    }
    return (next, invitation, isNew)
  }

  /// For people who were not saved as a circle. They bring the dietary note of the earlier order, or of its circle.
  private func join(_ next: Entry, after visit: Visit) async throws {
    let isNew = try await guests.order(in: next.room)?.participant(next.participant) == nil
    let join = OrderCommand.Join(name: visit.guest.name, tenant: next.tenant, circle: next.room.name)
    _ = try await orders.ask(orders.operation(.join(join), by: next.participant), next.room)
    guard isNew else { return }
    let (earlier, room) = (visit.receipt.state, visit.receipt.record.room)
    let note = try await directory.write(next.tenant) { records in
      guard let circle = try records.circle(of: earlier, in: room),
        let member = try records.members(of: circle, in: room)[visit.participant]
      else { return earlier.dietaryNotes[visit.participant] ?? "" }
      try records.importProfiles(of: circle)
      return try records.dietaryNote(of: member, in: circle)
    }
    if !note.isEmpty {
      _ = try await orders.ask(orders.operation(.setDietaryNote(note), by: next.participant), next.room)
    }
  }

  private func runningOrder(of visit: Visit) async throws -> Invitation? {
    if let room = visit.circle?.activeRoom, try await !hasEnded(room) {
      let unlimited = try await directory.invitations.list(to: room).last {
        $0.withdrawnAt == nil && $0.expiresAt == nil && $0.mostGuests == nil
      }
      return if let unlimited { unlimited } else {
        try await directory.invitations.invite(visit.group.tenant, to: room)
      }
    }
    guard let running = visit.running, case .order(let room) = running.place else { return nil }
    return try await hasEnded(room) ? nil : running
  }

  /// The room knows it before the records do.
  private func hasEnded(_ room: RoomID) async throws -> Bool {
    guard try await guests.order(in: room)?.status.isTerminal == true else { return false }
    try await orders.update(room)
    return true
  }

  /// - Returns: the invitation, or that of another member who was faster; nil if that has none.
  private func start(
    _ invitation: Invitation, in room: RoomID, by entry: Entry, replacing last: String?
  ) async throws -> Invitation? {
    try await directory.writeNow(entry.tenant) { records, now in
      var visit = try records.requireVisit(entry, at: now)
      guard visit.circle?.activeOrders.isEmpty != false else { return nil }
      if let faster = visit.running, faster.id != last { return faster }
      try records.use(.orders(ofSavedGroup: visit.group.order), at: now)
      (visit.group.invitation, visit.group.usedAt) = (invitation.id, now)
      try records.insert(visit.group, onConflict: .update)
      if let circle = visit.circle {
        try records.noteUse(of: circle, at: now)
        let others = circle.members.filter { $0.status == .accepted && $0.id != visit.member?.id }
        try records.notify(.invited, of: circle, order: room.name, to: others, at: now)
        return invitation
      }
      for other in visit.others where !visit.group.leavers.contains(other.id) {
        try records.add(
          Notice(
            kind: .invited, tenant: entry.tenant, subject: room.name, participant: (entry.room, other.id), phone: nil,
            circle: nil, at: now))
      }
      return invitation
    }
  }
}
