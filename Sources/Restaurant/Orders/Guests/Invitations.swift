import Customers
package import Ordering
import RecordCore
import RecordTypes
package import RoomCore
package import Store
package import Tenants

/// A guest who was let into a room.
package struct Entry: Equatable, Sendable {
  package let tenant: TenantID
  package let room: RoomID
  /// The id in the room, the same for each visit of the same browser.
  package internal(set) var participant: ParticipantID
  /// Their id in the order's circle, if they are known to be a member.
  package internal(set) var member: String?

  /// - Parameter key: a secret of the guest's browser.
  package init(tenant: TenantID, room: RoomID, key: String) {
    self.tenant = tenant
    self.room = room
    participant = Self.participant(in: room, key: key)
  }

  /// The same in all rounds of a sitting.
  static func participant(in room: RoomID, key: String) -> ParticipantID {
    ParticipantID("\(prefix)\(shortDigest("guest\n\(room.sitting ?? room.name)\n\(key)"))")
  }

  private static let prefix = "guest_"

  /// Whether a participant is a guest, of whom the records only know the name.
  static func isGuest(_ participant: ParticipantID) -> Bool { participant.value.hasPrefix(prefix) }
}

extension InvitationService {
  /// Creates an invitation to an order.
  ///
  /// - Parameter most: how many the order may have.
  /// - Throws: `too_many_invitations`.
  package func invite(
    _ tenant: TenantID, to room: RoomID, _ terms: Invitation.Terms = .none, atMost most: Int = Invitation.maxOfHost
  ) async throws -> Invitation {
    let invitation = try make(tenant, .order(room), terms)
    try await directory.write(tenant) { records in
      let made = try records.run(
        "SELECT id FROM invitations WHERE session_id = $1 AND table_name IS NULL LIMIT $2", room, most)
      guard made.count < most || !directory.hasGuestQuotas else {
        throw RecordRejection(
          .tooManyInvitations, "an order has at most \(most) invitations: several guests can share one")
      }
      try records.insert(InvitationRow(invitation: invitation, room: room))
    }
    return invitation
  }

  /// The first invitation to a room that nobody knows yet. It need not wait for the tenant's turn.
  func invite(toNew entry: Entry) async throws -> Invitation {
    let invitation = try make(entry.tenant, .order(entry.room), .none)
    try await directory.store.writeWithOneStatement {
      try $0.insert(InvitationRow(invitation: invitation, room: entry.room))
    }
    return invitation
  }

  /// The invitation at a table, which stays the same.
  package func inviteToTable(_ tenant: TenantID, _ table: String) async throws -> (invitation: Invitation, isNew: Bool)
  {
    guard table.isName(maxBytes: 64) else {
      throw RecordRejection(.invalidField, "a table's name has 1 to 64 bytes without control characters")
    }
    let new = try make(tenant, .table(table), .none)
    return try await directory.write(tenant) { records in
      if let known = try records.code(tenant, atTable: table)?.invitation { return (known, false) }
      try records.insert(InvitationRow(invitation: new))
      return (new, true)
    }
  }

  /// Withdraws a table's code and gives it another one. That clears the table, because strangers may be in
  /// the present order.
  ///
  /// - Throws: `invitation_not_found` if the table has no code.
  package func replaceCode(
    _ tenant: TenantID, ofTable table: String, by staff: StaffMember? = nil
  ) async throws -> Invitation {
    let new = try make(tenant, .table(table), .none)
    try await directory.write(tenant) { records in
      try records.withdraw(try records.requireInvitation(tenant, atTable: table), at: new.createdAt)
      try records.insert(InvitationRow(invitation: new))
      try records.log(StaffAction(.tableCodeReplaced, table, table), by: staff, at: new.createdAt)
    }
    return new
  }

  private func make(_ tenant: TenantID, _ place: Invitation.Place, _ terms: Invitation.Terms) throws -> Invitation {
    let now = directory.now()
    try terms.check(at: now)
    return Invitation(
      id: directory.makeID(), code: directory.makeID(), tenant: tenant, place: place, createdAt: now,
      expiresAt: terms.expiresAt,
      mostGuests: terms.mostGuests)
  }

  /// The invitations to an order, oldest first, expired ones included.
  package func list(to room: RoomID) async throws -> [Invitation] {
    try await directory.store.readRecords {
      try $0.invitations("session_id = $1 AND table_name IS NULL", room).map(\.invitation)
    }
  }

  /// The tenant of a room in which nobody has started an order yet, if an invitation or a table leads there.
  package func tenant(inviting room: RoomID) async throws -> TenantID? {
    try await directory.store.readWithOneStatement {
      try $0.first(TenantID.self, "SELECT tenant FROM invitations WHERE session_id = $1 LIMIT 1", room)
    }
  }

  /// The invitations at a tenant's tables.
  package func tableInvitations(of tenant: TenantID) async throws -> [Invitation] {
    try await directory.store.readRecords { records in
      try records.invitations("tenant = $1 AND table_name IS NOT NULL AND withdrawn_at IS NULL", tenant)
        .map(\.invitation)
    }
  }

  /// Withdraws an invitation. Guests who have used it stay. Doing it again changes nothing.
  ///
  /// - Throws: `invitation_not_found`.
  package func withdraw(
    _ tenant: TenantID, _ id: String, at place: Invitation.Place? = nil, by staff: StaffMember? = nil
  ) async throws -> Invitation {
    try await directory.writeNow(tenant) { records, now in
      let found = try records.invitations("id = $1", id).first?.invitation
      guard var invitation = found, invitation.tenant == tenant, place == nil || invitation.place == place else {
        throw RecordRejection(.invitationNotFound, "there is no such invitation")
      }
      guard invitation.withdrawnAt == nil else { return invitation }
      invitation.withdrawnAt = now
      try records.withdraw(invitation, at: now)
      try records.log(StaffAction(.invitationWithdrawn, id), by: staff, at: now)
      return invitation
    }
  }

  /// The invitation with this code and its room; nil for a table without an order yet.
  ///
  /// - Throws: `invitation_not_found`, `invitation_ended`.
  package func get(withCode code: String) async throws -> (invitation: Invitation, room: RoomID?, guestRule: GuestRule?)
  {
    let now = directory.now()
    return try await directory.store.readWithOneStatement { records in
      let ruleQuery = "SELECT guests FROM tenants WHERE id = (SELECT tenant FROM invitations WHERE code = $1)"
      try records.expect { try $0.run(ruleQuery, code) }
      guard let found = try records.invitations("code = $1", code).first else {
        throw RecordRejection(.invitationNotFound, "there is no such invitation: ask for a new link")
      }
      try found.invitation.requireGood(at: now)
      return (found.invitation, found.room, try records.first(GuestRule.self, ruleQuery, code))
    }
  }

  /// Counts a guest, once per browser.
  ///
  /// - Throws: `limit_exceeded` if the invitation has too many guests.
  package func count(_ entry: Entry, for invitation: Invitation) async throws {
    let now = directory.now()
    guard let most = invitation.mostGuests.map({ min($0, Invitation.maxCounted) }) else { return }
    try await directory.write(invitation.tenant) { records in
      let guests = try records.values(
        ParticipantID.self, "SELECT participant FROM invitation_guests WHERE invitation = $1", invitation.id)
      if guests.contains(entry.participant) { return }
      guard guests.count < most else {
        throw RecordRejection(.limitExceeded, "this invitation was for \(most) people, who have all used it")
      }
      try records.run(
        "INSERT INTO invitation_guests (invitation, participant, came_at) VALUES ($1, $2, $3)", invitation.id,
        entry.participant, now)
    }
  }

  /// Deletes invitations to orders that ended long ago.
  ///
  /// - Returns: the number of deleted invitations, at most `count`.
  package func deleteExpired(
    olderThan age: Duration = .seconds(60 * 24 * 3600), atMost count: Int = Directory.batchSize
  ) async throws -> Int {
    let limit = directory.now().advanced(by: .zero - age)
    return try await directory.store.writeRecords { records in
      let old = try records.values(
        String.self,
        "SELECT id FROM invitations WHERE table_name IS NULL AND created_at < $1 ORDER BY created_at LIMIT $2", limit,
        count)
      for id in old {
        try records.run("DELETE FROM invitation_guests WHERE invitation = $1", id)
        try records.run("DELETE FROM invitations WHERE id = $1", id)
      }
      return old.count
    }
  }

  /// Remembers that a guest is a customer, so that the order is among the customer's own.
  package func note(_ entry: Entry, is phone: PhoneNumber) async throws {
    try await directory.writeNow(entry.tenant) { records, now in
      // A guest in a circle stays one, whoever's link their browser has opened.
      guard try records.seats(in: entry.room)[entry.participant] == nil else { return }
      let name = try records.requireCustomer(entry.tenant, phone).name
      let known = KnownParticipant(
        order: entry.room.name, tenant: entry.tenant, phone: phone, id: entry.participant, name: name, joinedAt: now)
      try records.insert(known, onConflict: .ignore)
    }
  }

  /// A place in a new room for somebody who starts an order.
  package func beginOrder(_ tenant: TenantID, key: String) -> Entry {
    Entry(tenant: tenant, room: directory.makeRoomID(), key: key)
  }
}

extension Directory {
  func makeRoomID() -> RoomID {
    guard let room = RoomID(makeID()) else { preconditionFailure("an id that is not a room's name") }
    return room
  }
}

extension RecordTransaction {
  /// Whether a table has a code.
  package func hasTables(_ tenant: TenantID) throws -> Bool {
    try !run(
      "SELECT tenant FROM invitations WHERE tenant = $1 AND table_name IS NOT NULL AND withdrawn_at IS NULL LIMIT 1",
      tenant
    ).isEmpty
  }

  /// A table's invitation, with the room to which it leads.
  func code(_ tenant: TenantID, atTable table: String) throws -> InvitationRow? {
    try invitations("tenant = $1 AND table_name = $2 AND withdrawn_at IS NULL", tenant, table).first
  }

  func requireInvitation(_ tenant: TenantID, atTable table: String) throws -> Invitation {
    guard let invitation = try code(tenant, atTable: table)?.invitation else {
      throw RecordRejection(.invitationNotFound, "this table has no code")
    }
    return invitation
  }
}

extension TenantTurn {
  fileprivate func withdraw(_ invitation: Invitation, at now: Timestamp) throws {
    if case .table(let table) = invitation.place { try clear(table: table, at: now) }
    try run("UPDATE invitations SET withdrawn_at = $1 WHERE id = $2", now, invitation.id)
  }
}
