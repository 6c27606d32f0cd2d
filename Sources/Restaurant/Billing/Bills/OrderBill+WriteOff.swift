package import JSONText
package import Ordering
package import RecordTypes
package import RoomCore

/// What the restaurant gives up, because guests have left without paying.
extension OrderBill {
  /// The restaurant gives up what is still owed. Orders and payments stay as they are.
  ///
  /// - Parameters:
  ///   - amount: what staff have seen.
  ///   - lowersSales: as in 0.3.0, whose processes would issue a credit note anyway.
  /// - Throws: `nothing_owed`, `amount_changed`, `invalid_transition`.
  package mutating func writeOff(_ amount: DecimalNumber? = nil, lowersSales: Bool = false, at now: Timestamp)
    throws(RecordRejection)
  {
    guard owed > .zero else { throw RecordRejection(.nothingOwed, "there is nothing to pay") }
    guard placedAt != nil else {
      throw RecordRejection(.invalidTransition, "the kitchen has not got this order: cancel it instead")
    }
    guard !payments.contains(where: { $0.status == .claimed }) else {
      throw RecordRejection(.invalidTransition, "a guest says they have paid: check that payment first")
    }
    try require(amount, is: owed, in: currency, of: "bill")
    for person in people {
      dropUnpaidTip(of: person, at: now)
      writeOff(owed(by: person), of: person, lowersSales: lowersSales, at: now)
    }
  }

  package var writtenOff: Money { sum(in: .sales) { isWriteOff($0) } }

  func isWriteOff(_ entry: LedgerEntry) -> Bool { entry.cause.hasPrefix(writeOffCause) }

  /// Makes a change as if nothing were written off, and writes off again what is then still owed of it. So a lower share or a
  /// late payment makes the write-off smaller before anything is refunded.
  mutating func beforeWriteOff(at now: Timestamp, _ change: (inout OrderBill) -> Void) {
    guard writtenOff > .zero else { return change(&self) }
    let before = people.map { person in
      (person: person, amount: .zero - sum(in: .person(person)) { isWriteOff($0) })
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

  private mutating func writeOff(
    _ amount: Money, of person: ParticipantID, lowersSales: Bool = false, at now: Timestamp
  ) {
    // A bill that 0.3.0 has written off has credit notes for that, and goes on as it began.
    let isCredited = lowersSales || entries.contains { isWriteOff($0) && !$0.isBadDebt(of: id) }
    let cause = writeOffCause + (isCredited ? "" : "unpaid/")
    postSigned(.correction, "\(cause)\(entries.count)", amount, from: .person(person), to: .sales, at: now)
  }
}

extension LedgerEntry {
  /// Whether it is a write-off that leaves the sale and its tax as they are.
  func isBadDebt(of bill: String) -> Bool { cause.hasPrefix("\(bill)/written-off/unpaid/") }
}

extension [LedgerEntry] {
  package func badDebt(of bill: String) -> Money {
    reduce(.zero) { $1.account == .sales && $1.isBadDebt(of: bill) ? $0 + $1.amount : $0 }
  }
}
