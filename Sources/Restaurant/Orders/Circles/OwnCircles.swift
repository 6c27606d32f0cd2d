import Billing
package import Customers
import Ordering
import RecordCore
import RecordTypes
package import RoomCore
import Store
import Tenants

/// A circle as one of its members sees it.
package struct OwnCircle: Sendable {
  package struct Running: Sendable {
    let room: RoomID
    let participant: ParticipantID?
    /// Nil if the room cannot be reached, and has not reported yet.
    var state: CollaborativeOrder?
  }

  package let circle: Circle
  package let member: Circle.Member
  let mayStartOrder: Bool
  package var running: Running?
  /// The last order, and recent ones that are not over for this member.
  var receipts: [Receipt] = []
}

/// What visitors of a restaurant's page do with their circles, where that concerns orders.
package struct OwnCircles: Sendable {
  /// How far back habits and unpaid shares are looked for.
  static let recentOrders = 5

  let guests: GuestAccess

  var orders: CollaborativeOrders { guests.orders }
  var directory: Directory { guests.directory }

  package init(_ guests: GuestAccess) { self.guests = guests }

  /// The visitor's circles, newest first, and whether the tenant sends messages.
  ///
  /// - Parameter rooms: the orders that the browser remembers. Circles that were made from them become its own here.
  package func list(of visitor: Visitor, rooms: Set<RoomID> = []) async throws -> (
    circles: [OwnCircle], sendsMessages: Bool
  ) {
    let entries = try await directory.sittings.entries(visitor.tenant, to: Array(rooms), key: visitor.key)
    if !entries.isEmpty { try await claim(entries, for: visitor) }
    let (now, rule) = (directory.now(), try await guests.rule(of: visitor.tenant))
    let (found, sendsMessages) = try await directory.store.readRecords { records in
      let circles = try records.circles(of: visitor).map {
        try records.view(of: $0, for: visitor, under: rule, at: now)
      }
      return (circles, try records.sendsMessages(visitor.tenant))
    }
    return (try await withCurrentOrders(found), sendsMessages)
  }

  package func view(of circle: Circle, for visitor: Visitor) async throws -> OwnCircle {
    let (now, rule) = (directory.now(), try await guests.rule(of: visitor.tenant))
    let found = try await directory.store.readRecords { try $0.view(of: circle, for: visitor, under: rule, at: now) }
    return try await withCurrentOrders([found])[0]
  }

  /// Only a room knows its people. One that cannot be reached is as it last reported.
  private func withCurrentOrders(_ circles: [OwnCircle]) async throws -> [OwnCircle] {
    try await withThrowingTaskGroup { group in
      for (index, circle) in circles.enumerated() {
        guard let room = circle.running?.room else { continue }
        group.addTask { (index, try await reachableOrder(in: room)) }
      }
      return try await group.reduce(into: circles) { circles, present in
        guard let state = present.1 else { return }
        if state.status.isTerminal {
          circles[present.0].running = nil
        } else {
          circles[present.0].running?.state = state
        }
      }
    }
  }

  private func reachableOrder(in room: RoomID) async throws -> CollaborativeOrder? {
    do {
      return try await guests.order(in: room)
    } catch StoreError.unavailable {
      return nil
    } catch is RefusalNotice {
      return nil
    }
  }

  /// Makes a circle, and invites the others of an order.
  ///
  /// - Parameter id: derived from the idempotency key so that a retry creates nothing; nil: a new one.
  /// - Throws: `no_guests`, `invalid_field`, `order_not_found`, `too_many_circles`, `idempotency_conflict`.
  package func create(_ request: NewCircleRequest, by visitor: Visitor, id: String? = nil) async throws -> Circle {
    guard visitor.customer != nil ? true : try await guests.rule(of: visitor.tenant) == .anybody else {
      throw RecordRejection.noVisitors
    }
    let entry = try await directory.sittings.entries(
      visitor.tenant, to: request.room.map { [$0] } ?? [], key: visitor.key
    ).first
    let visit = if let entry { try await Visits(guests).visit(entry) } else { Visit?.none }
    let owner = try visitor.member(called: request.memberName ?? visit?.guest.name)
    let id = id.map { shortDigest("\($0)\n\(visitor.browser)") } ?? directory.makeID()
    return try await directory.writeNow(visitor.tenant) { records, now in
      if let known = try records.circle(visitor.tenant, id) {
        guard (known.name, known.kind) == (request.name, request.kind) else {
          throw RecordRejection(otherRequest: "a circle")
        }
        return known
      }
      try records.requireBelowMaxCircles(for: visitor)
      try directory.use(.circle, by: visitor, in: records, at: now)
      var circle = try Circle.make(
        id: id, tenant: visitor.tenant, name: request.name, kind: request.kind, owner: owner, at: now)
      for other in visit?.others.prefix(Circle.maxMembers - 1) ?? [] where Entry.isGuest(other.id) {
        let seat = entry.map { Circle.Seat(room: $0.room, participant: other.id) }
        try circle.add(Circle.Member(name: other.name, status: .invited, origin: seat), at: now)
      }
      try records.add(circle)
      try records.notify(.invited, of: circle, order: nil, to: circle.members.dropFirst(), at: now)
      return circle
    }
  }

  /// Makes the visitor a member by a link.
  ///
  /// Whoever held that place before leaves the running order. The link may have been forwarded, so it does not give the orders in
  /// which they have entered their number and address.
  ///
  /// - Throws: `no_guests`, and what `CircleService.join` does.
  package func join(by code: String, as visitor: Visitor, called name: String?) async throws -> Circle {
    if visitor.customer == nil { try await guests.requireGuests(at: visitor.tenant) }
    let now = directory.now()
    return try await orders.write(visitor.tenant) { records in
      let link = try records.preview(code, of: visitor.tenant, at: now)
      // A request that will be refused for its name puts nobody out.
      if link.circle[visitor] == nil { _ = try visitor.member(called: name) }
      guard let replaced = link.memberReplaced(by: visitor) else { return [] }
      return try records.runningSeat(of: replaced, in: link.circle, at: now).map { [$0] } ?? []
    } _: { records in
      let (circle, replaced) = try directory.circles.join(by: code, as: visitor, called: name, in: records, at: now)
      guard let replaced else { return (circle, []) }
      let seat = try records.runningSeat(of: replaced, in: circle, at: now)
      try records.run(
        """
        DELETE FROM circle_seats WHERE circle = $1 AND member = $2 AND (room = $3 OR EXISTS (
          SELECT 1 FROM order_contacts WHERE collaborative_order = room AND entered_by = participant))
        """, circle.id, replaced.id, seat?.room.name ?? "")
      return (circle, seat.map { [$0] } ?? [])
    }
  }

  /// - Throws: `not_member`.
  package func requireAnyMembership(of visitor: Visitor) async throws {
    guard try await !directory.store.readRecords({ try $0.circles(of: visitor) }).isEmpty else {
      throw RecordRejection.notMember
    }
  }

  /// - Parameter owner: the id of a member who has accepted.
  /// - Throws: `circle_not_found`, `not_member`, `circle_closed`, `not_owner`, `member_not_found`, `invalid_field`.
  package func change(_ id: String, name: String?, owner: String?, by visitor: Visitor) async throws -> Circle {
    try await directory.circles.change(visitor.tenant, id) { circle, now, _ in
      let member = try circle.requireMember(visitor)
      try member.requireOwner(to: "change it")
      if let name { try circle.rename(to: name, at: now) }
      guard let heir = try owner.map(circle.requireMember(id:)) else { return }
      guard heir.status == .accepted else { throw RecordRejection(.invalidField, "ownerId must have accepted") }
      try circle.transfer(to: heir, by: member, at: now)
    }
  }

  /// The owner removes somebody, or a member leaves. Removing somebody who is gone changes nothing.
  ///
  /// - Throws: `circle_not_found`, `not_member`, `circle_closed`, `not_owner`.
  package func remove(_ memberID: String, from id: String, by visitor: Visitor) async throws {
    try await orders.removeMembers(visitor.tenant, of: id) { circle, now in
      let own = try circle.requireMember(visitor, mayBeInvited: true)
      guard own.id == memberID else {
        try circle.remove(circle[id: memberID], by: own, at: now)
        return .removed
      }
      circle.leave(own, at: now)
      return .left
    }
  }
}

extension RecordTransaction {
  /// Somebody who is only invited sees no orders.
  fileprivate func view(of circle: Circle, for visitor: Visitor, under rule: GuestRule, at now: Timestamp) throws
    -> OwnCircle
  {
    let member = try circle.requireMember(visitor, mayBeInvited: true)
    var view = OwnCircle(circle: circle, member: member, mayStartOrder: circle.mayStartOrder(member, under: rule))
    guard member.status == .accepted else { return view }
    view.running = try runningRoom(of: circle, at: now).map { room in
      try OwnCircle.Running(
        room: room, participant: participant(member, of: circle, in: room),
        state: collaborativeOrder(circle.tenant, room.name)?.state)
    }
    let dayAgo = now.advanced(by: .seconds(-86400))
    view.receipts = try receipts(of: circle, for: member, size: OwnCircles.recentOrders, after: nil).entries
      .enumerated()
      .filter { $0.offset == 0 || $0.element.owed > .zero || $0.element.record.updatedAt > dayAgo }.map(\.element)
    return view
  }
}
