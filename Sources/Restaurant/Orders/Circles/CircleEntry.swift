import Billing
import Customers
package import Ordering
import RecordCore
import RecordTypes
package import RoomCore
import Store

extension CollaborativeOrders {
  /// Starts a circle's order for a customer, or joins the running one.
  package func start(
    _ tenant: TenantID, circle: String, by phone: PhoneNumber, kind: OrderType = .dineIn,
    via channel: CustomerChannel = .tenant
  ) async throws -> OrderSeat {
    try await enter(
      CircleOrderRequest(tenant: tenant, caller: .customer(phone, channel), target: .circle(circle, kind))
    ).seat
  }

  package func join(
    _ tenant: TenantID, _ order: String, by phone: PhoneNumber, via channel: CustomerChannel = .tenant
  ) async throws -> OrderSeat {
    try await enter(CircleOrderRequest(tenant: tenant, caller: .customer(phone, channel), target: .order(order))).seat
  }

  /// The one way into a circle's order: the records admit the member, the room opens and takes them, and they get their
  /// dietary note. After a failure, the same request does what is left.
  ///
  /// - Parameter willStart: may refuse a visitor's new order.
  /// - Throws: `circle_not_found`, `circle_closed`, `not_member`, `no_guests`, `order_not_found`, `order_ended`,
  ///   `too_many_orders`, `type_not_offered`, `outside_area`, `RefusalNotice`, `StoreError`.
  func enter(_ request: CircleOrderRequest, willStart: () throws -> Void = {}) async throws -> (
    admission: CircleAdmission, seat: OrderSeat
  ) {
    var (mayStart, isRetry) = (request.visitor == nil, false)
    while true {
      guard let admission = try await directory.carts.admit(request, mayStart: mayStart) else {
        try willStart()
        mayStart = true
        continue
      }
      do {
        return (admission, try await takeSeat(admission, for: request))
      } catch let notice as RefusalNotice where notice.isEndOfOrder {
        guard case .circle = request.target, !isRetry else { throw notice }
        // The records do not know of the end yet. After the update a new order can start.
        try await update(admission.room)
        isRetry = true
      }
    }
  }

  private func takeSeat(_ admission: CircleAdmission, for request: CircleOrderRequest) async throws -> OrderSeat {
    let (room, participant, record) = (admission.room, admission.participant, admission.order?.order)
    if let order = admission.order, !order.order.isOpen { try await open(order) }
    let join = OrderCommand.Join(
      name: request.name ?? participant.name, tenant: request.tenant, circle: record?.circle ?? room.name,
      authority: request.replacesSeat ? .replacement : record == nil ? .none : .membership)
    let source: OperationSource = request.channel == .tenant ? .records : .person
    let joined = try await ask(operation(.join(join), by: participant.id, from: source), record, in: room)
    // A room accepts a join after its end, but nobody is added.
    if let ended = RefusalNotice(endOf: joined.state) { throw ended }
    let view = try await restoreDietaryNote(
      of: admission.member.id, in: admission.circle, as: participant.id, to: joined)
    return OrderSeat(order: view.order, participant: participant, isNew: admission.order?.isNew ?? false, view: view)
  }

  /// Gives a participant the note of their membership. If they have lost that or their seat meanwhile, they leave the room.
  ///
  /// - Throws: `not_member`.
  private func restoreDietaryNote(
    of memberID: String, in circle: Circle, as participant: ParticipantID, to view: CollaborativeOrderView
  )
    async throws -> CollaborativeOrderView
  {
    let room = view.order.room
    // They may have changed or removed the note in this room.
    try await update(room)
    let note: String? = try await directory.store.readRecords { records in
      guard let circle = try records.circle(circle.tenant, circle.id), let member = circle[id: memberID],
        try records.participant(member, of: circle, in: room) == participant
          || member.phone.flatMap({ try records.participant($0, of: view.order) })?.id == participant
      else { return nil }
      return try records.dietaryNote(of: member, in: circle)
    }
    guard let note else {
      try await dismiss(participant, from: room)
      throw RecordRejection.notMember
    }
    let present = view.state.dietaryNotes[participant] ?? ""
    guard note != present, note.hasAllLines(of: present) else { return view }
    return try await ask(operation(.setDietaryNote(note), by: participant), view.order)
  }

  private func ask(_ operation: Operation<OrderCommand>, _ record: CollaborativeOrderRecord?, in room: RoomID)
    async throws -> CollaborativeOrderView
  {
    if let record { try await ask(operation, record) } else { try await ask(operation, inOrderOf: room) }
  }
}
