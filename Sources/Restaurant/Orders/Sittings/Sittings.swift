package import Billing
package import Ordering
package import RecordCore
import RecordTypes
package import RoomCore
import Store
package import Tenants

/// Who changes a sitting.
package enum SittingActor: Sendable {
  case guest(ParticipantID)
  /// Nil for the tenant's own programs.
  case staff(StaffMember?)
}

extension SittingService {
  /// A tenant's open sittings, newest first.
  package func listOpen(
    of tenant: TenantID, size: Int = 20, after: PageToken? = nil
  ) async throws -> Page<SittingView> {
    try await directory.store.readRecords { records in
      try records.page(Sitting.open, tenant, size: size, after: after).map { try records.view(of: $0) }
    }
  }

  /// - Throws: `sitting_not_found`.
  package func get(_ tenant: TenantID, _ id: String) async throws -> SittingView {
    try await directory.store.readRecords { try $0.view(of: try $0.requireSitting(tenant, id)) }
  }

  /// The sitting of a room, with the room in which its guests order now.
  ///
  /// - Returns: nil if there is none that this person may see.
  func find(of room: RoomID, for person: ParticipantID?) async throws -> (shown: SittingView, present: RoomID?)? {
    guard room.sitting != nil else { return nil }
    return try await directory.store.readRecords { records in
      guard let shown = try records.sitting(of: room, for: person) else { return nil }
      return (shown, try records.presentRoom(of: shown.sitting))
    }
  }

  /// Asks staff for the bill. Asking again changes nothing.
  ///
  /// - Throws: `sitting_not_found`, `sitting_ended`, `nothing_owed`.
  package func requestBill(_ tenant: TenantID, ofSitting id: String, by guest: ParticipantID) async throws {
    try await directory.writeNow(tenant) { records, now in
      let sitting = try records.requireSitting(tenant, id)
      if sitting.isOpen, sitting.billRequestedAt != nil { return }
      var sale = try records.sale(of: sitting)
      try sale.requestBill(by: guest, at: now)
      try records.save(&sale, at: now)
    }
  }

  /// Divides all rounds of a sitting in another way.
  ///
  /// - Throws: `sitting_not_found`, `not_joined`, `nothing_owed`, `split_fixed`, `invalid_split`.
  @discardableResult
  package func split(
    _ tenant: TenantID, sitting id: String, _ request: OrderCommand.SplitRequest, by actor: SittingActor
  ) async throws -> SittingView {
    try await changeDivision(tenant, id, by: actor) { try $0.choose(request, for: $1) }
  }

  /// Lets somebody pay for another guest, or that guest pay for themselves again.
  ///
  /// - Throws: as `split`, and `participant_not_found`.
  @discardableResult
  package func pay(
    _ tenant: TenantID, sitting id: String, for guest: ParticipantID, as payer: ParticipantID, _ isPaying: Bool,
    by actor: SittingActor
  ) async throws -> SittingView {
    try await changeDivision(tenant, id, by: actor) { division, rounds in
      guard rounds.people.contains(guest), rounds.people.contains(payer) else {
        throw OrderRejection(.participantNotFound, "there is no such guest at this table")
      }
      division.payers = OrderLogic.payers(division.payers, after: payer, paysFor: guest, isPaying)
    }
  }

  private func changeDivision(
    _ tenant: TenantID, _ id: String, by actor: SittingActor,
    _ change: @escaping @Sendable (inout Division, [PlacedRound]) throws -> Void
  ) async throws -> SittingView {
    try await directory.writeNow(tenant) { records, now in
      let old = try records.view(of: try records.requireSitting(tenant, id))
      guard !old.rounds.isEmpty else { throw RecordRejection.nothingOrdered }
      var (sale, division) = (Sale(old), old.sitting.division)
      try change(&division, old.rounds)
      guard division != old.sitting.division else { return old }
      try sale.changeDivision(to: division, at: now)
      switch actor {
      case .guest(let guest):
        guard old.rounds.people.contains(guest) else {
          throw RecordRejection(.notJoined, "only those who took part in a round may change the split")
        }
        try records.use(.changes(ofBill: id, by: guest), at: now)
      case .staff(let member): try records.log(StaffAction(.splitChanged, id), by: member, at: now)
      }
      try records.save(&sale, at: now)
      return sale.sittingView ?? old
    }
  }
}

extension RecordTransaction {
  /// - Returns: nil if the room has no sitting that this person may see.
  func sitting(of room: RoomID, for person: ParticipantID?) throws -> SittingView? {
    guard let shown = try sitting(of: room).map({ try self.view(of: $0) }), shown.isOpen(to: person) else { return nil }
    return shown
  }

  /// The room in which a sitting's guests order now.
  func presentRoom(of sitting: Sitting) throws -> RoomID? {
    sitting.isOpen ? try code(sitting.tenant, atTable: sitting.table)?.room : nil
  }
}
