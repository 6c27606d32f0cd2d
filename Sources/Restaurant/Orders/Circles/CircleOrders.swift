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

/// How an order begins that a member starts on the page.
private struct OrderDefaults: Sendable {
  var split = OrderCommand.SplitRequest.itemized
  var fulfilment: FulfilmentChange?
}

extension OwnCircles {
  /// Joins a circle's running order, or starts one that is like the last.
  ///
  /// - Parameter willStart: may refuse a new order.
  /// - Throws: what `CollaborativeOrders.enter` does.
  package func order(with id: String, by visitor: Visitor, willStart: () throws -> Void = {}) async throws
    -> CirclePlace
  {
    let request = CircleOrderRequest(
      tenant: visitor.tenant, caller: .visitor(visitor, try await guests.rule(of: visitor.tenant)), target: .circle(id))
    let (admission, seat) = try await orders.enter(request, willStart: willStart)
    let (state, own) = (seat.view.state, seat.participant.id)
    // A request that has started the order may have failed here.
    let isUntouched = state.owner == own && state.initiatedBy == own && state.items.isEmpty && state.fulfilment == nil
    if seat.isNew || isUntouched && state.status == .active && state.isForMembers {
      try await applyDefaults(to: state, for: admission)
    }
    return CirclePlace(circle: admission.circle, room: admission.room, participant: own, isNew: seat.isNew)
  }

  private func applyDefaults(to state: CollaborativeOrder, for host: CircleAdmission) async throws {
    let defaults = try await directory.store.readRecords { try $0.defaults(for: host.member, in: host.circle) }
    if state.split == .equal {
      // The id is fixed, so that coming in again undoes no later choice.
      let id = OperationSource.records.id("last-split", by: host.participant.id)
      _ = try await orders.ask(Operation(id: id, after: nil, command: .updateSplit(defaults.split)), host.room)
    }
    guard let change = defaults.fulfilment else { return }
    do {
      _ = try await orders.setFulfilment(change, in: host.room, state, by: host.participant.id)
    } catch let rejection as RecordRejection where [.typeNotOffered, .outsideArea].contains(rejection.code) {
      // The restaurant has changed its service, so the page asks the host.
    }
  }

  /// A member's place in an order in which they have taken part. They may have to pay, so they keep it after the circle was
  /// closed, and an unpaid one after they have left.
  ///
  /// - Throws: `circle_not_found`, `not_member`, `not_joined`, `removed`.
  package func place(in room: RoomID, of id: String, for visitor: Visitor) async throws -> CirclePlace {
    let place = try await directory.store.readRecords { records in
      let circle = try records.requireCircle(visitor.tenant, id)
      let member = circle[visitor].flatMap { $0.isPending ? nil : $0 }
      let participant = try member.flatMap { try records.participant($0, of: circle, in: room) }
      let order = try records.collaborativeOrder(circle.tenant, room.name).flatMap { $0.circle == id ? $0 : nil }
      if let order, order.status == .finalized {
        let customer = try visitor.customer.flatMap { try records.participant($0.phone, of: order) }
        let seat = try records.seats(in: room).first { $0.value == member?.id }?.key
        let own = [participant, seat, Entry.participant(in: room, key: visitor.key), customer?.id].compactMap(\.self)
        if let debtor = try own.first(where: { try Receipt(order, for: $0, in: records)?.owed ?? .zero > .zero }) {
          return CirclePlace(circle: circle, room: room, participant: debtor)
        }
      }
      guard member != nil else { throw RecordRejection.notMember }
      guard let participant, try order != nil || records.seats(in: room)[participant] != nil else {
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
    try await directory.readBounded { records in
      let circle = try records.requireCircle(visitor.tenant, id)
      return try records.receipts(of: circle, for: try circle.requireMember(visitor), size: size, after: after)
    }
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

  fileprivate func defaults(for host: Circle.Member, in circle: Circle) throws -> OrderDefaults {
    var defaults = OrderDefaults()
    guard let last = try placedOrders(of: circle, size: 1, after: nil).entries.first?.state else { return defaults }
    let isEqual = last.split == .equal
    defaults.split = try supports(.memberProfiles) ? .remembered(isEqual: isEqual) : isEqual ? .equal : .itemized
    let address = try addresses(in: circle).visible(to: host).first?.contact
    var type = last.fulfilment?.type ?? .dineIn
    guard type != .dineIn || address != nil else { return defaults }
    // Only an order with a type can offer the address.
    if address != nil, try !settings(of: circle.tenant).service.orderTypes.contains(type) { type = .delivery }
    // Members do not see each other's numbers.
    let own = try profile(of: host, in: circle).contact.flatMap(contact(withID:)).flatMap {
      try isShown($0, to: host, of: circle) ? $0.contact : nil
    }
    let contact = Contact(
      name: own?.name ?? host.name, phone: own?.phone, address: address?.address, note: address?.note)
    defaults.fulfilment = FulfilmentChange(type: type, contact: .replace(contact))
    return defaults
  }
}

extension CollaborativeOrderRecord {
  /// `$1` is the tenant, `$2` the circle, `$3` the earliest time.
  static let isPlacedByMembers =
    "tenant = $1 AND circle = $2 AND status = 'finalized' AND for_members = 1 AND created_at >= $3"
  fileprivate static let placedByMembers = pages(where: isPlacedByMembers)
}
