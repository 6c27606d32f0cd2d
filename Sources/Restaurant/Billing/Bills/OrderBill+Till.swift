package import JSONText
package import Ordering
package import RecordTypes
package import RoomCore

/// Money that staff take. Amounts are in major units.
package struct TillPayment: Equatable, Sendable {
  /// Nil: everybody, except those whose UPI payment waits to be checked.
  let participant: ParticipantID?
  package let method: PaymentMethod
  /// What staff have seen as owed; nil: whatever it is.
  let seen: DecimalNumber?
  /// How much of that is paid; nil: all.
  let part: DecimalNumber?
  /// Paid on top.
  package let tip: DecimalNumber?

  package init(
    from participant: ParticipantID? = nil, in method: PaymentMethod, seen: DecimalNumber? = nil,
    part: DecimalNumber? = nil, tip: DecimalNumber? = nil
  ) {
    (self.participant, self.method, self.seen, self.part, self.tip) = (participant, method, seen, part, tip)
  }
}

extension OrderBill {
  /// With so many payments, a bill takes no more partial ones.
  private static let maxPayments = 200

  /// Books a payment for each share that the money pays. The first has the tip and the rounding.
  ///
  /// - Parameters:
  ///   - id: for the payment. A retry has the same one, and does not take the money twice.
  ///   - cashStep: to which cash is rounded when it pays the rest; zero: it is not.
  /// - Throws: `nothing_owed`, `amount_changed`, `invalid_field`, `limit_exceeded`, or `idempotency_conflict` if the id is
  ///   that of another payment.
  package mutating func take(_ taken: TillPayment, id: String, cashStep: Money = .zero, at now: Timestamp)
    throws(RecordRejection)
  {
    func partID(_ person: ParticipantID) -> String { shortDigest("\(id)\n\(person)") }
    if let known = payments.first(where: { $0.id == id || taken.participant == nil && $0.id == partID($0.participant) })
    {
      guard taken.participant == (known.id == id ? known.participant : nil), known.method == taken.method else {
        throw RecordRejection(otherRequest: "a payment")
      }
      return
    }
    let (debtors, owed) = try debt(paidBy: taken)
    var rest = try part(taken.part, of: owed)
    var tip = try currency.money(taken.tip ?? 0, "tip", atMost: currency.maxAmount)
    var rounding = taken.method == .cash && rest == owed ? (rest + tip).rounding(to: cashStep) : .zero
    for person in debtors where rest > .zero {
      let (amount, own) = (min(rest, self.owed(by: person)), taken.participant == nil ? partID(person) : id)
      addTip(tip, of: person, as: .tillTip(payment: own), at: now)
      try book(amount + tip, from: person, in: taken.method, id: own, at: now)
      postSigned(.fee, "rounding/\(own)", rounding, from: .fees, to: .money(.cash), at: now)
      (rest, tip, rounding) = (rest - amount, .zero, .zero)
    }
  }

  /// What the till has got beyond a payment's amount; negative if cash was rounded down.
  package func rounding(of payment: Payment) -> Money {
    sum { $0.kind == .fee && $0.account == .money(.cash) && $0.cause == "rounding/\(payment.id)" }
  }

  private func debt(paidBy taken: TillPayment) throws(RecordRejection) -> (debtors: [ParticipantID], owed: Money) {
    if let person = taken.participant {
      let owed = owed(by: person)
      if let seen = taken.seen, seen.scaled(byDigits: currency.minorDigits) != owed.minorUnits {
        throw RecordRejection(.amountChanged, "this participant now owes \(currency.text(of: owed))")
      }
      guard owed > .zero else { throw .nothingOwedByParticipant }
      return ([person], owed)
    }
    let debtors = people.filter { person in
      owed(by: person) > .zero && !payments.contains { $0.participant == person && $0.status == .claimed }
    }
    guard !debtors.isEmpty else { throw RecordRejection(.nothingOwed, "there is nothing to pay") }
    let total = debtors.reduce(Money.zero) { $0 + owed(by: $1) }
    try require(taken.seen, is: total, in: currency, of: "bill")
    return (debtors, total)
  }

  private func part(_ number: DecimalNumber?, of owed: Money) throws(RecordRejection) -> Money {
    guard let number else { return owed }
    let part = try currency.money(number, "part", atMost: owed)
    guard part > .zero else { throw RecordRejection(.invalidField, "part must be more than 0") }
    guard part == owed || payments.count < Self.maxPayments else {
      throw RecordRejection(.limitExceeded, "this bill has \(Self.maxPayments) payments: take the rest at once")
    }
    return part
  }

  private mutating func book(
    _ amount: Money, from person: ParticipantID, in method: PaymentMethod, id: String, at now: Timestamp
  ) throws(RecordRejection) {
    // What the guest has begun has another id, by which a retry would not be known. After a part they are still at the till.
    let isAll = amount == owed(by: person)
    for other in payments
    where isAll && other.participant == person && other.status == .open && !other.method.hasProvider {
      try changePayment(other.id, at: now) { $0.status = .ended }
    }
    if isAll, let claimed = openPayment(by: person, method, at: now) { return try confirm(claimed.id, at: now) }
    payments.append(
      Payment(
        id: id, participant: person, method: method, amount: amount, status: .open, createdAt: now, updatedAt: now))
    try confirm(id, at: now)
  }
}

extension Money {
  /// The difference to the nearest multiple of a step. A half is rounded up.
  fileprivate func rounding(to step: Money) -> Money {
    guard step > .zero else { return .zero }
    let rest = Money(minorUnits: minorUnits % step.minorUnits)
    return (rest + rest < step ? .zero : step) - rest
  }
}
