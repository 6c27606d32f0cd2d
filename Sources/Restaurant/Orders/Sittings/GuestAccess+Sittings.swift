package import Billing
package import Logging
package import Ordering
import RecordCore
import RecordTypes
package import RoomCore
import Store

/// A sitting as its guests see it.
package struct GuestSitting: Sendable {
  package let shown: SittingView
  /// The round that somebody has begun, and that is not placed yet.
  let next: (room: RoomID, order: CollaborativeOrder)?
}

extension GuestAccess {
  /// The sitting of a room.
  ///
  /// - Parameters:
  ///   - own: the room's order.
  ///   - person: nil in open mode, if the caller has not said who they are.
  /// - Throws: `sitting_not_found`.
  package func sitting(of room: RoomID, _ own: CollaborativeOrder?, for person: ParticipantID?) async throws
    -> GuestSitting
  {
    guard var found = try await directory.sittings.find(of: room, for: person) else { throw RecordRejection.noSitting }
    var next: (room: RoomID, order: CollaborativeOrder)?
    var placed = own?.status == .finalized ? [room] : []
    if let present = found.present, !found.shown.hasRound(in: present) {
      let order = try await order(in: present)
      next = TableRoom(order, at: directory.now()).order.map { (present, $0) }
      if order?.status == .finalized { placed.append(present) }
    }
    // The records may not know yet that a round is placed.
    let unknown = Set(placed).filter { !found.shown.hasRound(in: $0) }
    for room in unknown { try await orders.update(room) }
    if !unknown.isEmpty { found = try await directory.sittings.find(of: room, for: person) ?? found }
    return GuestSitting(shown: found.shown, next: next)
  }

  /// The room of a sitting's running round, or of its next one.
  ///
  /// - Throws: `sitting_ended`, `too_many_orders`, `limit_exceeded`, `no_guests`, `removed`.
  package func nextRound(of sitting: Sitting, for person: ParticipantID) async throws -> RoomID {
    try sitting.requireOpen()
    try await requireGuests(at: sitting.tenant)
    let code = try await directory.store.readRecords { try $0.code(sitting.tenant, atTable: sitting.table) }
    guard let code else { throw RecordRejection.sittingEnded }
    let room = try await seat(code.invitation, code.room, .seated(sitting.id))
    try await requireWelcome(person, in: room, by: code.invitation)
    return room
  }

  /// The room in which a guest at a table orders.
  func seat(_ invitation: Invitation, _ last: RoomID?, _ guest: TableGuest, refusesNewParty: Bool = false)
    async throws -> RoomID
  {
    var found = TableRoom.over
    if let last {
      found = TableRoom(try await order(in: last), at: directory.now())
      // What becomes of the table depends on how its last order has ended.
      if found == .over { try await orders.update(last) }
    }
    if refusesNewParty, found == .over, case .table(let table) = invitation.place {
      let sitting = try await directory.store.readWithOneStatement {
        try $0.openSitting(invitation.tenant, atTable: table)
      }
      if sitting == nil { throw RefusalNotice.loadShed }
    }
    return try await directory.sittings.seat(invitation, after: last, which: found, guest, perHour: ordersPerTable)
  }

  /// Lets somebody who took part in a round of a sitting into another one, to which a notice may lead.
  ///
  /// - Returns: nil if they did not, or if they could order there after the end.
  func comeBack(toSittingOf room: RoomID, _ order: CollaborativeOrder?, key: String) async throws -> Entry? {
    guard let (shown, present) = try await directory.sittings.find(of: room, for: nil),
      let person = shown.guest(withKey: key, in: room),
      room == present || order?.status.isTerminal == true, order?.removals[person] == nil
    else { return nil }
    var entry = Entry(tenant: shown.sitting.tenant, room: room, key: key)
    entry.participant = person
    return entry
  }
}

extension CollaborativeOrders {
  /// Ends the sittings in which nothing has happened for too long, until the task is cancelled.
  package func watchSittings(clock: some Clock<Duration>, logger: Logger) async {
    await TenantWork("sittings that were left", mostAtOnce: 4, logger: logger).run(clock: clock, every: .seconds(30)) {
      try await directory.ownTenants(
        "SELECT DISTINCT \(SQL.unindexedTenant) AS tenant FROM sittings WHERE ends_at <= $1", directory.now())
    } work: { tenant in
      try await endOverdueSittings(of: tenant)
      return false
    }
  }

  func endOverdueSittings(of tenant: TenantID) async throws {
    for (sitting, present) in try await directory.sittings.listOverdue(of: tenant) {
      var activeAt: Timestamp?
      // Carts are not reported, so only the room knows whether somebody is still choosing.
      if sitting.hasRounds, let present {
        activeAt = TableRoom(try await ask(nil, present).state, at: directory.now()).order?.updatedAt
      }
      try await directory.sittings.endIfOverdue(sitting, activeAt: activeAt)
    }
  }
}

extension SittingView {
  func hasRound(in room: RoomID) -> Bool { rounds.contains { $0.order.room == room } }
}
