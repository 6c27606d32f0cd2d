package import JSONText
package import Ordering
package import RecordTypes
package import RoomCore

/// Tips that are given with the bill. Unlike a cart's tip they are not divided: each is its giver's.
extension OrderBill {
  package func tip(of person: ParticipantID) -> Money { sum(in: .person(person)) { $0.isTip(of: id) } }

  package var tips: Money { .zero - sum(in: .sales) { $0.isTip(of: id) } }

  /// A tip above the whole bill is most likely a typing error.
  var maxTip: Money { .zero - sum(in: .sales) { $0.kind == .due } }

  /// Replaces a guest's tip. What is paid of it stays.
  ///
  /// - Throws: `nothing_owed`, or `invalid_field` if it is more than all dues.
  package mutating func setTip(_ number: DecimalNumber, of person: ParticipantID, at now: Timestamp)
    throws(RecordRejection)
  {
    try requireRoomForGuestChange()
    guard owed(by: person) > .zero else { throw .nothingOwedByParticipant }
    let amount = try currency.money(number, "amount", atMost: maxTip)
    addTip(max(amount - tip(of: person), .zero - unpaidTip(of: person)), of: person, at: now)
  }

  /// Nobody else is asked for it, and it is not written off.
  mutating func dropUnpaidTip(of person: ParticipantID, at now: Timestamp) {
    addTip(.zero - unpaidTip(of: person), of: person, at: now)
  }

  /// What a guest has added since they last owed nothing. A tip at the till is paid at once.
  package func unpaidTip(of person: ParticipantID) -> Money {
    let added = debtPositions(of: person).map { entries[$0] }.filter { $0.has(.guestTip, in: id) }
    return max(.zero, min(added.reduce(.zero) { $0 + $1.amount }, owed(by: person)))
  }

  /// Guests can repeat tips and covers at will, and each makes all later changes slower.
  ///
  /// - Throws: `limit_exceeded`.
  package func requireRoomForGuestChange() throws(RecordRejection) {
    guard entries.count(where: { $0.isChosenCover || $0.isTip(of: id) }) >= Self.maxGuestEntries else { return }
    throw RecordRejection(.limitExceeded, "this bill was changed too often: please pay at the till")
  }

  private static let maxGuestEntries = 600

  /// - Parameters:
  ///   - amount: may be negative.
  ///   - prefix: by which `undoTips` finds it.
  mutating func addTip(_ amount: Money, of person: ParticipantID, as prefix: CausePrefix = .guestTip, at now: Timestamp)
  {
    guard amount != .zero else { return }
    // A refund from a provider's dashboard may have waived it already.
    let whole = covers.reduce(share(of: person)) { $1.guest == person ? $0 + rest(of: $1) : $0 }
    let change = max(amount, .zero - min(tip(of: person), whole))
    postSigned(.correction, newCause(prefix), change, from: .sales, to: .person(person), at: now)
    trimCovers(of: person, cause: id, at: now)
  }

  mutating func undoTips(_ prefix: CausePrefix, of person: ParticipantID, at now: Timestamp) {
    addTip(.zero - sum(in: .person(person)) { $0.has(prefix, in: id) }, of: person, as: prefix, at: now)
  }

  /// Tips go with the last order, and come back if that is undone before they are refunded.
  mutating func setTipsCancelled(_ isCancelled: Bool, at now: Timestamp) {
    guard entries.contains(where: { $0.isTip(of: id) }) else { return }
    for person in people {
      if isCancelled {
        addTip(.zero - tip(of: person), of: person, as: .cancelledTip, at: now)
      } else if surplus(of: person) > .zero {
        undoTips(.cancelledTip, of: person, at: now)
      }
    }
  }
}
