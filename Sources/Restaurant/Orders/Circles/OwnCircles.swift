import Billing
package import Customers
import Ordering
import RecordCore
package import RecordTypes
package import RoomCore
package import Store
package import Tenants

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
    let entries = rooms.map { Entry(tenant: visitor.tenant, room: $0, key: visitor.key) }
    if !entries.isEmpty { try await claim(entries, for: visitor) }
    let (now, rule) = (directory.now(), try await guests.rule(of: visitor.tenant))
    let (found, sendsMessages) = try await directory.store.readRecords { records in
      let circles = try records.circles(of: visitor).map {
        try records.view(of: $0, for: visitor, under: rule, at: now)
      }
      return (circles, try records.sendsMessages(visitor.tenant))
    }
    return (await withPresentOrders(found), sendsMessages)
  }

  package func view(of circle: Circle, for visitor: Visitor) async throws -> OwnCircle {
    let (now, rule) = (directory.now(), try await guests.rule(of: visitor.tenant))
    let found = try await directory.store.readRecords { try $0.view(of: circle, for: visitor, under: rule, at: now) }
    return await withPresentOrders([found])[0]
  }

  /// Only a room knows its host and its people. One that cannot be reached is as it last reported.
  private func withPresentOrders(_ circles: [OwnCircle]) async -> [OwnCircle] {
    await withTaskGroup { group in
      for (index, circle) in circles.enumerated() {
        guard let room = circle.running?.room else { continue }
        group.addTask { (index, try? await guests.order(in: room)) }
      }
      return await group.reduce(into: circles) { circles, present in
        guard let state = present.1 else { return }
        if state.status.isTerminal {
          circles[present.0].running = nil
        } else {
          circles[present.0].running?.state = state
        }
      }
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
    let entry = request.room.map { Entry(tenant: visitor.tenant, room: $0, key: visitor.key) }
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
      try records.requirePlaceInCircles(for: visitor)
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

  /// Makes the visitor a member by a link. A customer whose place they take leaves the running order.
  ///
  /// - Throws: `no_guests`, and what `CircleService.join` does.
  package func join(by code: String, as visitor: Visitor, called name: String?) async throws -> Circle {
    if visitor.customer == nil { try await guests.requireGuests(at: visitor.tenant) }
    let (circle, replaced) = try await directory.circles.join(by: code, as: visitor, called: name)
    guard let replaced, let room = circle.activeOrders.first.flatMap({ RoomID($0) }) else { return circle }
    let seat = try await directory.store.readRecords { try $0.participant(replaced, of: circle, in: room) }
    if let seat { try await orders.dismiss(seat, from: room) }
    return circle
  }

  /// - Throws: `not_member`.
  package func requireCircle(of visitor: Visitor) async throws {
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
      if own.id == memberID {
        circle.leave(own, at: now)
      } else {
        try circle.remove(circle[id: memberID], by: own, at: now)
      }
      return own.id == memberID
    }
  }

  /// Gives a guest another name in all their circles.
  package func rename(_ visitor: Visitor, to name: String) async throws {
    try TextRule.name.require(name, "name")
    try await directory.writeNow(visitor.tenant) { records, now in
      for before in try records.circles(visitor.tenant, ofBrowser: visitor.browser) {
        guard let member = before[browser: visitor.browser], member.phone == nil else { continue }
        var circle = before
        circle.change(member, at: now) { $0.name = name }
        try records.update(circle, from: before)
      }
    }
  }

  /// Deletes what is stored of a browser. A guest leaves the circles in which they have no other.
  package func forget(_ visitor: Visitor) async throws {
    let (tenant, browser) = (visitor.tenant, visitor.browser)
    for circle in try await directory.store.readRecords({ try $0.circles(tenant, ofBrowser: browser) }) {
      try await orders.removeMembers(tenant, of: circle.id) { circle, now in
        guard let member = circle[browser: browser] else { return true }
        if member.phone == nil, member.browsers.count == 1 {
          circle.leave(member, at: now)
        } else {
          // The seat would let this browser, and its notifications, back in.
          circle.change(member, at: now) { ($0.browsers, $0.origin) = ($0.browsers.subtracting([browser]), nil) }
        }
        return true
      }
    }
    try await directory.write(tenant) { try $0.forgetVisitor(browser: browser) }
  }
}

extension CollaborativeOrders {
  /// Takes people out of a circle and out of its running order.
  ///
  /// They leave the room first: if it cannot be reached, nothing has changed and the request can be repeated. They leave it
  /// again afterwards, because they may have come back in between.
  ///
  /// - Parameter remove: changes the circle, and returns whether they leave of their own accord. Else all links end, because
  ///   they may know them.
  @discardableResult
  package func removeMembers(
    _ tenant: TenantID, of id: String, by staff: StaffMember? = nil, if condition: Precondition = .none,
    _ remove: @escaping @Sendable (inout Circle, _ now: Timestamp) throws -> Bool
  ) async throws -> Circle {
    let now = directory.now()
    @Sendable func plan(in records: any RecordTransaction) throws -> CircleRemoval {
      let before = try records.requireCircle(tenant, id)
      try condition.check(before.version)
      var circle = before
      let isOwnWish = try remove(&circle, now)
      let gone = before.members.filter { circle[id: $0.id] == nil }
      let room = gone.isEmpty ? nil : try records.runningRoom(of: before, at: now)
      let seats = try gone.compactMap { member in
        try room.flatMap { room in
          try records.participant(member, of: before, in: room).map { Circle.Seat(room: room, participant: $0) }
        }
      }
      return CircleRemoval(before: before, after: circle, gone: gone, seats: seats, isOwnWish: isOwnWish)
    }
    for seat in try await directory.store.readRecords(plan).seats {
      try await dismiss(seat.participant, from: seat.room)
    }
    let done = try await directory.write(tenant) { records in
      let removal = try plan(in: records)
      try records.update(removal.after, from: removal.before)
      if removal.isOwnWish {
        try records.noteLeavers(removal.gone, of: removal.after)
      } else if removal.gone.contains(where: { $0.status == .accepted }) {
        try records.withdrawInvitations(to: removal.after)
      }
      try records.log(StaffAction(.circleChanged, id), by: staff, at: now)
      return removal
    }
    for seat in done.seats { try await dismiss(seat.participant, from: seat.room) }
    return done.after
  }
}

private struct CircleRemoval: Sendable {
  let before, after: Circle
  let gone: [Circle.Member]
  /// Theirs in the running order.
  let seats: [Circle.Seat]
  let isOwnWish: Bool
}

extension RecordTransaction {
  /// Deletes what a browser has outside of circles.
  package func forgetVisitor(browser: String) throws {
    try run("DELETE FROM device_codes WHERE browser = $1", browser)
    try forgetBrowsers("room = '' AND participant = $1", browser)
  }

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
    let today = now.advanced(by: .seconds(-86400))
    view.receipts = try receipts(of: circle, for: member, size: OwnCircles.recentOrders, after: nil).entries
      .enumerated()
      .filter { $0.offset == 0 || $0.element.owed > .zero || $0.element.record.updatedAt > today }.map(\.element)
    return view
  }
}
