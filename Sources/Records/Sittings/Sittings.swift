package import Ordering
package import RoomCore
import Store

/// A sitting with its rounds and its bill, at one moment.
package struct ShownSitting: Sendable {
  package let sitting: Sitting
  let rounds: [PlacedRound]
  /// Nil if the restaurant takes no payments, or nothing has cost anything yet.
  let bill: OrderBill?

  var shares: [ParticipantID: Money] { sitting.division.shares(of: rounds) }

  package var roundCount: Int { rounds.count }
  package var total: Money { rounds.total }
  package var currency: Currency { rounds.currency }

  /// What somebody pays of all rounds, and what is left of that; nil without a bill.
  package func part(of person: ParticipantID) -> (share: Money, owed: Money?) {
    (bill?.share(of: person) ?? shares[person] ?? .zero, bill?.owed(by: person))
  }

  /// Whether somebody has paid, or says so, or the bill was written off.
  var isSplitFixed: Bool {
    guard let bill else { return false }
    return bill.writtenOff > .zero || bill.payments.contains { $0.status == .paid || $0.status == .claimed }
  }

  /// Whether somebody with access to one of its rooms may see it. After the end that is only the party itself.
  ///
  /// - Parameter person: nil in open mode, if the caller has not said who they are.
  func isOpen(to person: ParticipantID?) -> Bool {
    sitting.isOpen || !rounds.isEmpty && person.map { rounds.people.contains($0) } != false
  }
}

/// Who changes a sitting.
package enum SittingActor: Sendable {
  case guest(ParticipantID)
  /// Nil for the tenant's own programs.
  case staff(StaffMember?)
}

extension Directory {
  /// A tenant's open sittings, newest first.
  package func openSittings(
    of tenant: TenantID, size: Int = 20, after: PageToken? = nil
  ) async throws -> Page<ShownSitting> {
    try await store.readRecords { records in
      try records.page(Sitting.open, tenant, size: size, after: after).map { try records.shown($0) }
    }
  }

  /// - Throws: `sitting_not_found`.
  package func sitting(_ tenant: TenantID, _ id: String) async throws -> ShownSitting {
    try await store.readRecords { try $0.shown(try $0.requireSitting(tenant, id)) }
  }

  /// The sitting of a room, with the room in which its guests order now.
  ///
  /// - Returns: nil if there is none that this person may see.
  func sitting(of room: RoomID, for person: ParticipantID?) async throws -> (shown: ShownSitting, present: RoomID?)? {
    guard room.sitting != nil else { return nil }
    return try await store.readRecords { records in
      guard let shown = try records.sitting(of: room, for: person) else { return nil }
      return (shown, try records.presentRoom(of: shown.sitting))
    }
  }

  /// Asks staff for the bill. Asking again changes nothing.
  ///
  /// - Throws: `sitting_not_found`, `sitting_ended`, `nothing_owed`.
  package func requestBill(_ tenant: TenantID, ofSitting id: String, by guest: ParticipantID) async throws {
    try await writeNow(tenant) { records, now in
      let old = try records.requireSitting(tenant, id)
      var sitting = old
      try sitting.requestBill(at: now)
      guard sitting != old else { return }
      let shown = try records.store(sitting, at: now)
      guard let bill = shown.bill, let last = shown.rounds.last(where: { !$0.isTakenByStaff }) else { return }
      let owing = shown.rounds.guests.filter { $0 != guest && bill.owed(by: $0) > .zero }
      try records.notify(.due, of: last.order, to: owing, at: now)
    }
  }

  /// Divides all rounds of a sitting in another way.
  ///
  /// - Throws: `sitting_not_found`, `not_joined`, `nothing_owed`, `split_fixed`, `invalid_split`.
  @discardableResult
  package func split(
    _ tenant: TenantID, sitting id: String, _ request: OrderCommand.SplitRequest, by actor: SittingActor
  ) async throws -> ShownSitting {
    try await changeDivision(tenant, id, by: actor) { try $0.choose(request, for: $1) }
  }

  /// Lets somebody pay for another guest, or that guest pay for themselves again.
  ///
  /// - Throws: as `split`, and `participant_not_found`.
  @discardableResult
  package func pay(
    _ tenant: TenantID, sitting id: String, for guest: ParticipantID, as payer: ParticipantID, _ isPaying: Bool,
    by actor: SittingActor
  ) async throws -> ShownSitting {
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
  ) async throws -> ShownSitting {
    try await writeNow(tenant) { records, now in
      let old = try records.shown(try records.requireSitting(tenant, id))
      guard !old.rounds.isEmpty else { throw RecordRejection.nothingOrdered }
      var sitting = old.sitting
      try change(&sitting.division, old.rounds)
      guard sitting != old.sitting else { return old }
      guard !old.isSplitFixed else {
        throw RecordRejection(.splitFixed, "somebody has paid already, so the split stays as it is")
      }
      switch actor {
      case .guest(let guest):
        guard old.rounds.people.contains(guest) else {
          throw RecordRejection(.notJoined, "only those who took part in a round may change the split")
        }
        try records.use(.changes(ofBill: id, by: guest), at: now)
      case .staff(let member): try records.log(StaffAction(.splitChanged, id), by: member, at: now)
      }
      return try records.divide(sitting, at: now, isResplit: true)
    }
  }
}

extension RecordTransaction {
  /// - Returns: nil if the room has no sitting that this person may see.
  func sitting(of room: RoomID, for person: ParticipantID?) throws -> ShownSitting? {
    guard let shown = try sitting(of: room).map({ try self.shown($0) }), shown.isOpen(to: person) else { return nil }
    return shown
  }

  /// The room in which a sitting's guests order now.
  func presentRoom(of sitting: Sitting) throws -> RoomID? {
    sitting.isOpen ? try code(sitting.tenant, atTable: sitting.table)?.room : nil
  }
}

extension ShownSitting {
  /// What is wrong with it, for the audit of its bill.
  var faults: [String] {
    var faults: [String] = []
    let currency = rounds.currency
    let placed = rounds.flatMap(\.placed).reduce(Money.zero) { $1.status == .cancelled ? $0 : $0 + $1.total }
    let shares = self.shares.values.reduce(Money.zero, +)
    if shares != placed {
      faults.append("its shares add up to \(currency.text(of: shares)), and its rounds to \(currency.text(of: placed))")
    }
    for round in rounds where round.placed.isEmpty { faults.append("the kitchen has not got \(round.order.id)") }
    if sitting.isOpen, bill?.status == .settled { faults.append("it is paid, and its table is not free") }
    return faults
  }
}
