package import Billing
package import Ordering
import RecordCore
import RecordTypes
package import RoomCore
import Store
package import Tenants

/// What a guest has found in the room that a table leads to.
package enum TableRoom: Equatable, Sendable {
  /// Nobody has joined it yet.
  case empty
  case running(CollaborativeOrder)
  case over

  /// After this time without a change, an order at a table was left behind.
  private static let patience = Duration.seconds(3600)

  init(_ order: CollaborativeOrder?, at now: Timestamp) {
    guard let order else {
      self = .empty
      return
    }
    self = order.status.isTerminal || order.updatedAt.advanced(by: Self.patience) <= now ? .over : .running(order)
  }

  var order: CollaborativeOrder? { if case .running(let order) = self { order } else { nil } }
}

/// Who wants a place at a table.
package enum TableGuest: Sendable {
  /// Has scanned the code, with this secret of their browser.
  case scanning(key: String)
  /// Is in this sitting already.
  case seated(RoomID)
}

/// A table's code has the room to which it leads now. If that is a room of a sitting, the sitting is open.
extension SittingService {
  /// The room in which a guest at a table orders: the present one, the sitting's next, or the first of a new sitting.
  /// Guests who ask at the same time get the same.
  ///
  /// - Parameters:
  ///   - last: the table's room when the guest asked.
  ///   - found: what that room held.
  ///   - perHour: how many rooms a table may begin, without the first after it was paid or cleared.
  /// - Throws: `table_closed`, `sitting_ended`, `too_many_orders`, `limit_exceeded`, `invitation_ended`.
  package func seat(
    _ invitation: Invitation, after last: RoomID?, which found: TableRoom = .over,
    _ guest: TableGuest = .scanning(key: ""), perHour: Int? = nil
  ) async throws -> RoomID {
    guard case .table(let table) = invitation.place else { preconditionFailure("\(invitation.id) is no table's code") }
    let (tenant, new) = (invitation.tenant, RoomID(table: table, id: directory.makeID()))
    return try await directory.writeNow(tenant) { records, now in
      let code = try records.invitations("id = $1", invitation.id).first
      try code?.invitation.requireGood(at: now)
      let present = code?.room
      var sitting = try records.openSitting(tenant, atTable: table)
      if case .seated(let id) = guest, sitting?.id != id { throw RecordRejection.sittingEnded }
      if let present, present != last { return present }
      var found = present == nil ? .over : found
      let service = try records.settings(of: tenant).service
      sitting?.noteActivity(at: found.order?.updatedAt)
      if let open = sitting, case .scanning(let key) = guest,
        try open.isOverdue(at: now) || !service.staffOpenTables && records.isNextParty(key, after: open, found, at: now)
      {
        try records.end(open, as: .left, at: now)
        (sitting, found) = (nil, .over)
      }
      guard sitting != nil || !service.staffOpenTables else {
        throw RecordRejection(.tableClosed, "this table is not open: please ask the staff")
      }
      let beginsSitting = try sitting == nil && records.paysAtEnd()
      // An order that runs without a sitting ends as it began.
      if let present, found != .over, found != .empty || !beginsSitting { return present }
      if present != nil, let perHour { try records.use(.orders(ofTableCode: invitation.id, perHour: perHour), at: now) }
      var room = new
      if let open = sitting, open.hasRounds {
        var sale = try records.sale(of: open)
        try sale.changeSitting { room = try $0.nextRoom() }
        try records.save(&sale, at: now)
      } else if beginsSitting {
        try records.open(new, table, byStaff: false, at: now)
      }
      try records.assign(room, toTable: table)
      return room
    }
  }

  /// Opens a table for a party. Doing it again changes nothing.
  ///
  /// - Throws: `invitation_not_found` if the table has no code.
  package func openTable(_ tenant: TenantID, _ table: String, by staff: StaffMember? = nil) async throws -> SittingView
  {
    let id = directory.makeID()
    return try await directory.writeNow(tenant) { records, now in
      _ = try records.requireInvitation(tenant, atTable: table)
      if let open = try records.openSitting(tenant, atTable: table) { return try records.view(of: open) }
      try records.log(StaffAction(.tableOpened, table), by: staff, at: now)
      return try records.view(of: records.open(RoomID(table: table, id: id), table, byStaff: true, at: now))
    }
  }

  /// Ends a table's sitting, and makes the next guests start a new order. A running one continues without the table.
  ///
  /// - Throws: `invitation_not_found` if the table has no code.
  package func clearTable(_ tenant: TenantID, _ table: String, by staff: StaffMember? = nil) async throws {
    try await directory.writeNow(tenant) { records, now in
      _ = try records.requireInvitation(tenant, atTable: table)
      try records.clear(table: table, at: now)
      try records.log(StaffAction(.tableCleared, table), by: staff, at: now)
    }
  }

  /// Open sittings whose time has passed, each with the room in which its guests order.
  func listOverdue(
    of tenant: TenantID, atMost count: Int = 50
  ) async throws -> [(sitting: Sitting, present: RoomID?)] {
    let now = directory.now()
    return try await directory.store.readRecords { records in
      try records.select(
        Sitting.self, "WHERE ends_at <= $1 AND \(SQL.unindexedTenant) = $3 ORDER BY ends_at LIMIT $2", now, count,
        tenant
      ).map { sitting in
        (sitting, try records.code(sitting.tenant, atTable: sitting.table)?.room)
      }
    }
  }

  /// Ends a sitting if its time has passed.
  ///
  /// - Parameter activeAt: when its running round was last changed.
  func endIfOverdue(_ found: Sitting, activeAt: Timestamp?) async throws {
    try await directory.writeNow(found.tenant) { records, now in
      let old = try records.requireSitting(found.tenant, found.id.name)
      var sitting = old
      sitting.noteActivity(at: activeAt)
      if sitting.isOverdue(at: now) {
        try records.end(sitting, as: .left, at: now)
      } else if sitting != old {
        // No event: it would not contain the time of the last activity.
        try records.update(sitting)
      }
    }
  }
}

extension TenantTurn {
  /// A room's name for a round that staff take at a table, which is opened if it is free. Guests go on in their own room.
  ///
  /// - Parameter id: a new one.
  /// - Returns: nil if the table has no code, or each round is paid by itself.
  /// - Throws: `limit_exceeded`.
  func roomForStaffRound(atTable table: String, id: String, at now: Timestamp) throws -> RoomID? {
    guard try code(tenant, atTable: table) != nil else { return nil }
    guard var sitting = try openSitting(tenant, atTable: table) else {
      guard try paysAtEnd() else { return nil }
      let first = try open(RoomID(table: table, id: id), table, byStaff: true, at: now).id
      try assign(nil, toTable: table)
      return first
    }
    guard sitting.hasRounds else { return nil }
    let room = try sitting.nextRoom()
    // No event: the round that follows saves the sale.
    try update(sitting)
    return room
  }

  /// Ends what is going on at a table.
  func clear(table: String, at now: Timestamp) throws {
    guard let sitting = try openSitting(tenant, atTable: table) else {
      return try assign(nil, toTable: table)
    }
    try end(sitting, as: .cleared, at: now)
  }

  fileprivate func end(_ sitting: Sitting, as ending: Sitting.Ending, at now: Timestamp) throws {
    var sale = try sale(of: sitting)
    sale.endSitting(as: ending, at: now)
    try save(&sale, at: now)
  }

  /// Sets the room to which a table's code leads; nil: a new one.
  func assign(_ room: RoomID?, toTable table: String) throws {
    try run(
      "UPDATE invitations SET session_id = $3 WHERE tenant = $1 AND table_name = $2 AND withdrawn_at IS NULL", tenant,
      table, room)
  }

  @discardableResult
  fileprivate func open(
    _ room: RoomID, _ table: String, byStaff: Bool, at now: Timestamp
  ) throws -> Sitting {
    let sitting = Sitting(
      id: room, tenant: tenant, table: table, hasRounds: try paysAtEnd(), isOpenedByStaff: byStaff, activeAt: now,
      createdAt: now, updatedAt: now)
    try insert(sitting)
    try assign(sitting.hasRounds ? room : nil, toTable: table)
    try publish(RecordEvent(of: SittingView(sitting: sitting, rounds: [], bill: nil)))
    return sitting
  }

  /// A kitchen that waits for payments cannot cook on credit, unless the restaurant says so.
  fileprivate func paysAtEnd() throws -> Bool {
    if let chosen = try settings(of: tenant).service.tablesPay { return chosen == .atEnd }
    if try hasLegacyDefaults() { return false }
    let payments = try paymentSettings(of: tenant)
    return payments.ways.isEmpty || payments.terms.start == .finalized
  }

  fileprivate func isNextParty(_ key: String, after sitting: Sitting, _ found: TableRoom, at now: Timestamp) throws
    -> Bool
  {
    let rounds = try rounds(of: sitting)
    let hasNothing = !rounds.isEmpty && rounds.allSatisfy(\.isCancelled) && found.order == nil
    guard sitting.seemsLeft(at: now) || hasNothing && sitting.activeAt.advanced(by: .seconds(600)) <= now else {
      return false
    }
    let isChoosing = found.order?.participants.contains { $0.id == Entry.participant(in: sitting.id, key: key) }
    return try isChoosing != true && view(of: sitting).guest(withKey: key, in: sitting.id) == nil
  }
}
