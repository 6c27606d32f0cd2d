import Billing
package import Customers
import Ordering
package import RecordCore
import RecordTypes
package import RoomCore
import Store
import Tenants

/// A member's place in an order of their circle.
package struct CirclePlace: Sendable {
  package let circle: Circle
  package let room: RoomID
  package let participant: ParticipantID
  /// Whether this request has started the order.
  package var isNew = false
}

/// What a circle's last orders say about its next one. Nothing of it is stored apart, so it ends with erasure and retention.
private struct Habits: Sendable {
  var split = OrderCommand.SplitRequest.itemized
  /// Nil after eating in.
  var fulfilment: FulfilmentChange?
  /// The member's own.
  var dietaryNote: String?
}

extension OwnCircles {
  private enum Admission: Sendable {
    case members(OrderAdmission)
    /// An order that `Visits.nextOrder` has started.
    case open(RoomID, OrderMember)
  }

  /// Joins a circle's running order, or starts one and tells the others. Members who start at once meet in one order, because
  /// that is decided in the tenant's turn.
  ///
  /// - Parameter willStart: may refuse a new order.
  /// - Throws: `circle_not_found`, `not_member`, `circle_closed`, `no_guests`, `too_many_orders`, `RefusalNotice`.
  package func order(with id: String, by visitor: Visitor, willStart: () throws -> Void = {}) async throws
    -> CirclePlace
  {
    let running = try await directory.store.readRecords { [now = directory.now()] records in
      let circle = try records.requireCircle(visitor.tenant, id)
      _ = try circle.requireMember(visitor)
      return try records.runningRoom(of: circle, at: now)
    }
    let rule = try await guests.rule(of: visitor.tenant)
    if let running {
      do {
        return try await enter(id, by: visitor, under: rule)
      } catch let notice as RefusalNotice where notice.isEndOfOrder {
        // The records do not know yet.
        try await orders.update(running)
      }
    }
    try willStart()
    return try await enter(id, by: visitor, under: rule)
  }

  private func enter(_ id: String, by visitor: Visitor, under rule: GuestRule) async throws -> CirclePlace {
    let (orderID, customerID) = (directory.makeID(), directory.makeID())
    let (circle, admission, habits) = try await directory.writeNow(visitor.tenant) { records, now in
      let circle = try records.requireCircle(visitor.tenant, id)
      let member = try circle.requireMember(visitor)
      let admission = try admit(
        member, of: circle, visitor, under: rule, ids: (orderID, ParticipantID(customerID)), in: records, at: now)
      return (circle, admission, try records.habits(of: member, in: circle))
    }
    switch admission {
    case .open(let room, let member):
      let join = OrderCommand.Join(name: member.name, tenant: circle.tenant, circle: room.name)
      let state = try await orders.ask(orders.operation(.join(join), by: member.id), room).state
      if let ended = state.flatMap(RefusalNotice.init(endOf:)) { throw ended }
      return CirclePlace(circle: circle, room: room, participant: member.id)
    case .members(let admission):
      let seat = try await orders.enter(admission, from: .person)
      let place = CirclePlace(
        circle: circle, room: seat.order.room, participant: seat.participant.id, isNew: seat.isNew)
      try await apply(habits, to: seat.view.state, at: place)
      return place
    }
  }

  private func admit(
    _ member: Circle.Member, of circle: Circle, _ visitor: Visitor, under rule: GuestRule,
    ids: (order: String, customer: ParticipantID), in records: TenantTurn, at now: Timestamp
  ) throws -> Admission {
    if member.phone == nil { try rule.requireGuests() }
    func seat(in room: RoomID) throws -> OrderMember {
      let entry = Entry(tenant: circle.tenant, room: room, key: visitor.key)
      return OrderMember(id: try records.seat(member, of: circle, at: entry), name: member.name, phone: nil)
    }
    func admit(to order: CollaborativeOrderRecord) throws -> OrderAdmission {
      if let phone = member.phone, try records.seats(in: order.room).values.allSatisfy({ $0 != member.id }) {
        return try records.admit(phone, to: order, as: ids.customer, at: now)
      }
      return try records.admission(try seat(in: order.room), order)
    }
    if let running = try records.runningOrder(circle.tenant, of: circle.id) { return .members(try admit(to: running)) }
    if let room = try records.runningRoom(of: circle, at: now) { return .open(room, try seat(in: room)) }
    guard circle.mayStartOrder(member, under: rule) else { throw RecordRejection.noVisitors }
    if directory.hasGuestQuotas { try records.use(.orders(ofCircle: circle.id), at: now) }
    guard let room = RoomID(ids.order) else { preconditionFailure("'\(ids.order)' is not a room's name") }
    let host = member.phone == nil ? Entry.participant(in: room, key: visitor.key) : ids.customer
    return .members(try records.startOrder(of: circle, in: room, host: host, kind: .dineIn, at: now, admitting: admit))
  }

  /// The ids are fixed, so that coming in again undoes no later choice.
  private func apply(_ habits: Habits, to state: CollaborativeOrder, at place: CirclePlace) async throws {
    func perform(_ command: OrderCommand, _ name: String) async throws {
      let id = OperationSource.records.id(name, by: place.participant)
      _ = try await orders.ask(Operation(id: id, after: nil, command: command), place.room)
    }
    if let note = habits.dietaryNote, state.dietaryNotes[place.participant] == nil {
      try await perform(.setDietaryNote(note), "last-dietary-note")
    }
    // A request that has started the order may have failed here.
    let isUntouched = state.owner == place.participant && state.initiatedBy == place.participant && state.items.isEmpty
    guard place.isNew || isUntouched && state.status == .active && state.fulfilment == nil else { return }
    if state.split == .equal { try await perform(.updateSplit(habits.split), "last-split") }
    guard let change = habits.fulfilment else { return }
    do {
      _ = try await orders.setFulfilment(change, in: place.room, state, by: place.participant)
    } catch let rejection as RecordRejection where [.typeNotOffered, .outsideArea].contains(rejection.code) {
      // The restaurant has changed its service, so the page asks the host.
    }
  }

  /// A member's place in an order in which they have taken part, also after the circle was closed: they may have to pay.
  ///
  /// - Throws: `circle_not_found`, `not_member`, `not_joined`, `removed`.
  package func place(in room: RoomID, of id: String, for visitor: Visitor) async throws -> CirclePlace {
    let place = try await directory.store.readRecords { records in
      let circle = try records.requireCircle(visitor.tenant, id)
      guard let member = circle[visitor] else { throw RecordRejection.notMember }
      let participant = try records.participant(member, of: circle, in: room)
      let order = try records.collaborativeOrder(circle.tenant, room.name)
      guard let participant, try order?.circle == id || records.seats(in: room)[participant] != nil else {
        throw RecordRejection(.notJoined, "only participants of the order may do this")
      }
      return CirclePlace(circle: circle, room: room, participant: participant)
    }
    if try await guests.order(in: room)?.removals[place.participant] != nil { throw RefusalNotice.removed }
    return place
  }

  /// The orders that a circle has placed, newest first.
  ///
  /// - Throws: `circle_not_found`, `not_member`, `circle_closed`.
  package func pastOrders(of id: String, for visitor: Visitor, size: Int, after: PageToken?) async throws -> Page<
    Receipt
  > {
    try await directory.store.readRecords { records in
      let circle = try records.requireCircle(visitor.tenant, id)
      return try records.receipts(of: circle, for: try circle.requireMember(visitor), size: size, after: after)
    }
  }
}

extension Circle {
  /// Where guests need an invitation, a customer's circle is one.
  func mayStartOrder(_ member: Member, under rule: GuestRule) -> Bool {
    let isCustomers = owner.map { $0.phone != nil && $0.status == .accepted } ?? false
    return member.phone != nil || rule == .anybody || rule == .invited && isCustomers
  }
}

extension RecordTransaction {
  /// The room of a circle's running order, as far as the records know.
  func runningRoom(of circle: Circle, at now: Timestamp) throws -> RoomID? {
    if let room = circle.activeRoom { return room }
    return try circle.savedFrom.flatMap { try savedGroup(ofOrder: $0) }.flatMap { try nextOrder(of: $0, at: now) }?.room
  }

  func receipts(of circle: Circle, for member: Circle.Member, size: Int, after: PageToken?) throws -> Page<Receipt> {
    let page = try placedOrders(of: circle, size: size, after: after)
    let receipts = try page.entries.compactMap {
      try Receipt($0, for: try participant(member, of: circle, in: $0.room), in: self)
    }
    return Page(entries: receipts, next: page.next)
  }

  /// Anybody can start an order of guests that names a circle, so those do not count.
  private func placedOrders(of circle: Circle, size: Int, after: PageToken?) throws -> Page<CollaborativeOrderRecord> {
    try page(
      CollaborativeOrderRecord.placedByMembers, circle.tenant, circle.id, circle.createdAt, size: size, after: after)
  }

  fileprivate func habits(of member: Circle.Member, in circle: Circle) throws -> Habits {
    let orders = try placedOrders(of: circle, size: OwnCircles.recentOrders, after: nil).entries
    let last = try orders.compactMap { order in
      try order.state.map { (state: $0, room: order.room, own: try participant(member, of: circle, in: order.room)) }
    }
    var habits = Habits()
    if last.first?.state.split == .equal { habits.split = .equal }
    if let (state, _, own) = last.first(where: { $0.own != nil }) {
      habits.dietaryNote = own.flatMap { state.dietaryNotes[$0] }
    }
    guard let type = last.first?.state.fulfilment?.type, type != .dineIn else { return habits }
    var contact = Contact(name: member.name)
    for (state, room, own) in last {
      // The address of somebody who has left goes with them.
      guard let entered = try self.contact(of: state), let host = entered.enteredBy,
        try seats(in: room)[host] != nil
          || participants(ofCart: room.name).contains(where: { $0.id == host && circle[$0.phone] != nil })
      else { continue }
      if contact.address == nil { (contact.address, contact.note) = (entered.contact.address, entered.contact.note) }
      // Members do not see each other's numbers.
      if contact.phone == nil, own != nil, entered.enteredBy == own {
        (contact.name, contact.phone) = (entered.contact.name ?? member.name, entered.contact.phone)
      }
    }
    habits.fulfilment = FulfilmentChange(type: type, contact: .replace(contact))
    return habits
  }
}

extension CollaborativeOrderRecord {
  fileprivate static let placedByMembers = pages(
    where: "tenant = $1 AND circle = $2 AND status = 'finalized' AND for_members = 1 AND created_at >= $3")
}
