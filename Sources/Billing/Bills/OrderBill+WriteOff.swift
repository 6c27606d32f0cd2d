package import JSONText
package import Ordering
package import RecordTypes
package import RoomCore

/// What the restaurant gives up, because guests have left without paying.
extension OrderBill {
  /// The restaurant gives up what is still owed. Orders and payments stay as they are.
  ///
  /// - Parameter amount: what staff have seen.
  /// - Throws: `nothing_owed`, `amount_changed`, `invalid_transition`.
  package mutating func writeOff(_ amount: DecimalNumber? = nil, at now: Timestamp) throws(RecordRejection) {
    guard owed > .zero else { throw RecordRejection(.nothingOwed, "there is nothing to pay") }
    guard placedAt != nil else {
      throw RecordRejection(.invalidTransition, "the kitchen has not got this order: cancel it instead")
    }
    guard !payments.contains(where: { $0.status == .claimed }) else {
      throw RecordRejection(.invalidTransition, "a guest says they have paid: check that payment first")
    }
    try require(amount, is: owed, in: currency, of: "bill")
    for person in people { writeOff(owed(by: person), of: person, at: now) }
  }

  package var writtenOff: Money { sum { $0.account == .sales && isWriteOff($0) } }

  func isWriteOff(_ entry: LedgerEntry) -> Bool { entry.cause.hasPrefix(writeOffCause) }

  /// Makes a change as if nothing were written off, and writes off again what is then still owed of it. So a lower share or a
  /// late payment makes the write-off smaller before anything is refunded.
  mutating func beforeWriteOff(at now: Timestamp, _ change: (inout OrderBill) -> Void) {
    guard writtenOff > .zero else { return change(&self) }
    let before = people.map { person in
      (person: person, amount: .zero - sum { $0.account == .person(person) && isWriteOff($0) })
    }
    var owing = self
    for (person, amount) in before { owing.writeOff(.zero - amount, of: person, at: now) }
    var changed = owing
    change(&changed)
    guard changed != owing || before.contains(where: { changed.owed(by: $0.person) < $0.amount }) else { return }
    for (person, amount) in before { changed.writeOff(min(amount, changed.owed(by: person)), of: person, at: now) }
    self = changed
  }

  private var writeOffCause: String { "\(id)/written-off/" }

  private mutating func writeOff(_ amount: Money, of person: ParticipantID, at now: Timestamp) {
    postSigned(.correction, "\(writeOffCause)\(entries.count)", amount, from: .person(person), to: .sales, at: now)
  }
}
