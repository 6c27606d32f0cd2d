import Billing
package import Ordering
import RecordTypes
package import RoomCore

/// A participant's access to one room, with the rights that the room's token gives.
package struct GuestSeat: Equatable, Sendable {
  package let tenant: TenantID
  package var room: RoomID
  package let participant: ParticipantID
  /// When they were let in. A later removal shuts them out.
  let admittedAt: Timestamp
  let authority: OrderCommand.JoinAuthority

  /// - Parameters:
  ///   - admittedAt: the token's `iat`. Nil if the server uses no tokens, so that nobody is shut out.
  ///   - isTenantConfirmed: false for a token without a tenant. The records are not told of an order that it starts.
  package init(
    tenant: TenantID, room: RoomID, participant: ParticipantID, admittedAt: Timestamp? = nil,
    isTenantConfirmed: Bool = true
  ) {
    (self.tenant, self.room, self.participant) = (tenant, room, participant)
    self.admittedAt = admittedAt ?? Timestamp(millis: .max)
    authority = isTenantConfirmed ? .none : .room
  }

  /// The seat of somebody who was just let in.
  package init(_ entry: Entry) { self.init(tenant: entry.tenant, room: entry.room, participant: entry.participant) }

  /// The seat of a guest who has joined the order with this id. Any removal shuts them out.
  ///
  /// - Returns: nil if the participant has not come as a guest.
  package init?(tenant: TenantID, order id: String, participant: ParticipantID) {
    guard Entry.isGuest(participant), let room = CollaborativeOrderRecord.room(ofOrder: id) else { return nil }
    self.init(tenant: tenant, room: room, participant: participant, admittedAt: Timestamp(millis: 0))
  }

  /// What a guest is called who has not given a name.
  package static let noName = Redaction.guest
}

/// What a guest's page does over its WebSocket, for a program that acts as that guest.
extension CollaborativeOrders {
  /// - Returns: nil if nobody has joined the room yet.
  /// - Throws: `removed`, `wrong_tenant`.
  package func view(from seat: GuestSeat) async throws -> CollaborativeOrderView? {
    let (sequence, state) = try await ask(nil, seat.room, reader: seat.participant)
    guard let state else { return nil }
    guard state.tenant == seat.tenant else { throw OrderRejection(.wrongTenant, "the order is another restaurant's") }
    if state.refuses(seat.participant, admittedAt: seat.admittedAt) { throw RefusalNotice.removed }
    return CollaborativeOrderView(in: seat.room, state, at: sequence)
  }

  /// Joins the room's order, or starts it. Everybody pays for their own dishes in an order that starts here.
  ///
  /// - Parameter known: the room's order, as `view` has just returned it.
  package func join(
    _ known: CollaborativeOrderView?, from seat: GuestSeat, called name: String
  ) async throws -> CollaborativeOrderView {
    let join = OrderCommand.Join(
      name: name, tenant: seat.tenant, circle: known?.state.circle ?? seat.room.name, authority: seat.authority)
    let joined = try await ask(operation(.join(join), by: seat.participant), inOrderOf: seat.room)
    guard known == nil, joined.state.initiatedBy == seat.participant else { return joined }
    return try await itemize(from: seat)
  }

  /// Sets the split if `join` has started the order and has failed after that.
  package func finishStart(_ known: CollaborativeOrderView, from seat: GuestSeat) async throws -> CollaborativeOrderView
  {
    let order = known.state
    guard order.initiatedBy == seat.participant, order.participants.count == 1, order.items.isEmpty,
      order.status == .active, order.split == .equal
    else { return known }
    return try await itemize(from: seat)
  }

  /// The id is fixed, so that this does not overwrite a later choice.
  private func itemize(from seat: GuestSeat) async throws -> CollaborativeOrderView {
    try await perform(.updateSplit(.itemized), from: seat, operation: "first-split")
  }

  /// - Parameter operation: an id chosen by the caller; a retry with the same id is applied once.
  package func perform(
    _ command: OrderCommand, from seat: GuestSeat, operation: String
  ) async throws -> CollaborativeOrderView {
    let id = OperationSource.request.id(operation, by: seat.participant)
    let view = try await ask(Operation(id: id, after: nil, command: command), inOrderOf: seat.room)
    if view.state.status.isTerminal { try await update(seat.room) }
    return view
  }

  func ask(_ operation: Operation<OrderCommand>, inOrderOf room: RoomID) async throws -> CollaborativeOrderView {
    let (sequence, state) = try await ask(operation, room)
    guard let state else { throw RecordRejection(.orderNotFound, "the order has not begun") }
    return CollaborativeOrderView(in: room, state, at: sequence)
  }
}

extension CollaborativeOrderView {
  fileprivate init(in room: RoomID, _ state: CollaborativeOrder, at sequence: SequenceNumber) {
    self.init(order: CollaborativeOrderRecord(room: room, state), sequence: sequence, state: state)
  }
}
