import Ordering
import RoomCore

/// Who has paid in full may have left, and must not owe again because of a change that is about others.
extension OrderBill {
  /// Who has paid all of their share, or for whom others have.
  var paidUp: [ParticipantID] {
    let paidFor = Set(covers.filter { owesNothing($0.payer) }.map(\.guest))
    return people.filter { owesNothing($0) && (paid(by: $0) + claimed(by: $0) > .zero || paidFor.contains($0)) }
  }

  /// A payment that staff have yet to check counts as made.
  func owesNothing(_ person: ParticipantID) -> Bool { owed(by: person) <= claimed(by: person) }

  /// Dividing a cart anew can raise a share although the cart gets cheaper. Those who have gained by it bear that.
  mutating func keepPaidUp(_ paidUp: [ParticipantID], since old: OrderBill, at now: Timestamp) {
    for person in paidUp {
      for other in people where other != person && !owesNothing(person) {
        let amount = min(owed(by: person) - claimed(by: person), old.share(of: other) - share(of: other))
        if amount > .zero { takeOver(amount, of: person, by: other, tag: .discount, at: now) }
      }
    }
  }
}
