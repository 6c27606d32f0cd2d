package import Ordering
package import RoomCore

/// A sitting with its rounds and its bill, at one moment.
package struct SittingView: Sendable {
  package let sitting: Sitting
  package var rounds: [PlacedRound]
  /// Nil if the restaurant takes no payments, or nothing has cost anything yet.
  package let bill: OrderBill?

  package init(sitting: Sitting, rounds: [PlacedRound], bill: OrderBill?) {
    self.sitting = sitting
    self.rounds = rounds
    self.bill = bill
  }

  package var shares: [ParticipantID: Money] { sitting.division.shares(of: rounds) }

  /// Those of the rounds, and who has only paid for them.
  package var people: [ParticipantID] {
    let seated = rounds.people
    return seated + (bill?.people.filter { !seated.contains($0) } ?? [])
  }

  /// Who shares a new round for the whole table. Those who have paid, or were paid for, may have left.
  var stayingGuests: [ParticipantID] {
    let guests = rounds.presentGuests
    guard let bill else { return guests }
    let payers = bill.coverers.merging(sitting.division.payers) { $1 }
    let staying = guests.filter { guest in
      let payer = payers[guest] ?? guest
      return bill.owed(by: guest) > .zero || bill.owed(by: payer) > .zero || bill.paid(by: payer) == .zero
    }
    guard staying.isEmpty else { return staying }
    // Somebody whose own rounds are cancelled is still there if they owe something.
    let owing = rounds.guests.filter { bill.owed(by: $0) > .zero }
    return owing.isEmpty ? guests : owing
  }

  package var roundCount: Int { rounds.count }
  package var total: Money { rounds.total }
  package var currency: Currency { rounds.currency }

  /// What somebody pays of all rounds, and what is left of that; nil without a bill.
  package func part(of person: ParticipantID) -> (share: Money, owed: Money?) {
    (bill?.share(of: person) ?? shares[person] ?? .zero, bill?.owed(by: person))
  }

  /// Whether somebody has paid, or says so, or the bill was written off.
  package var isSplitFixed: Bool {
    guard let bill else { return false }
    return bill.writtenOff > .zero || bill.payments.contains { $0.status == .paid || $0.status == .claimed }
  }

  /// Whether somebody with access to one of its rooms may see it. After the end that is only the party itself.
  ///
  /// - Parameter person: nil in open mode, if the caller has not said who they are.
  package func isOpen(to person: ParticipantID?) -> Bool {
    sitting.isOpen || !rounds.isEmpty && person.map { people.contains($0) } != false
  }
}
