package import JSONText
package import Ordering
package import RecordTypes
package import RoomCore

/// Money that staff take. Amounts are in major units.
package struct TillPayment: Equatable, Sendable {
  /// Who hands it over. Nil: it is for everybody, except those whose UPI payment waits to be checked.
  let participant: ParticipantID?
  package let method: PaymentMethod
  /// What staff have seen as owed; nil: whatever it is.
  let seen: DecimalNumber?
  /// How much is paid without the tip; nil: what is owed. Zero adds a tip to an earlier payment.
  let part: DecimalNumber?
  /// Paid on top.
  package let tip: DecimalNumber?
  /// Whether the tip has the limit of a guest's. Released clients may send any.
  let limitsTip: Bool

  package init(
    from participant: ParticipantID? = nil, in method: PaymentMethod, seen: DecimalNumber? = nil,
    part: DecimalNumber? = nil, tip: DecimalNumber? = nil, limitsTip: Bool = false
  ) {
    (self.participant, self.method, self.seen) = (participant, method, seen)
    (self.part, self.tip, self.limitsTip) = (part, tip, limitsTip)
  }
}

/// Money is booked to who has handed it over, because refunds go there. What it pays of others' shares is a cover.
extension OrderBill {
  /// With so many payments, a bill takes no more partial ones.
  private static let maxPayments = 200

  /// - Parameters:
  ///   - id: for the payment. A retry has the same one, and does not take the money twice.
  ///   - cashStep: to which cash is rounded when it pays the rest; zero: it is not.
  /// - Throws: `nothing_owed`, `amount_changed`, `invalid_field`, `limit_exceeded`, or `idempotency_conflict` if the id is
  ///   that of another payment.
  package mutating func take(_ taken: TillPayment, id: String, cashStep: Money = .zero, at now: Timestamp)
    throws(RecordRejection)
  {
    func paymentID(_ person: ParticipantID) -> String {
      taken.participant == nil ? shortDigest("\(id)\n\(person)") : id
    }
    if let known = payments.first(where: { $0.id == id || $0.id == paymentID($0.participant) }) {
      let amount = try taken.part.map { part throws(RecordRejection) in
        try currency.money(part, "part", atMost: currency.maxAmount)
          + currency.money(taken.tip ?? 0, "tip", atMost: currency.maxAmount)
      }
      guard taken.participant == (known.id == id ? known.participant : nil), known.method == taken.method,
        amount == nil || amount == known.amount
      else { throw RecordRejection(otherRequest: "a payment") }
      return
    }
    let payer = taken.participant ?? (people.count == 1 ? people[0] : .table)
    let isOnlyTip = taken.part?.scaled(byDigits: 0) == 0
    let tipLimit = taken.limitsTip || isOnlyTip ? max(.zero, maxTip - tip(of: payer)) : currency.maxAmount
    if isOnlyTip { return try take(tip: taken, from: payer, atMost: tipLimit, id: paymentID(payer), at: now) }
    let debt = try requireDebt(paidBy: taken)
    let tip = try currency.money(taken.tip ?? 0, "tip", atMost: tipLimit)
    let step = taken.method == .cash ? cashStep : .zero
    if taken.participant == nil, taken.part == nil, tip == .zero, !hasTablePaid {
      return try bookEachShare(in: taken.method, rounding: debt.rounding(to: step), id: paymentID, at: now)
    }
    let (own, others) = (owed(by: payer), debtors.filter { $0 != payer })
    let whole = others.reduce(own) { $0 + owed(by: $1) }
    let amount =
      try taken.part.map { number throws(RecordRejection) in try currency.money(number, "part", atMost: whole) }
      ?? debt
    let isRest = amount == debt || amount == whole
    if !isRest { try requireRoomForPart() }
    coverDebts(amount - own, by: payer, tag: .payment(paymentID(payer)), at: now)
    for other in others where owed(by: other) == .zero { try endOpenPayments(of: other, at: now) }
    addTip(tip, of: payer, as: .tillTip(payment: paymentID(payer)), at: now)
    try book(amount + tip, from: payer, in: taken.method, id: paymentID(payer), at: now)
    if isRest { postRounding((amount + tip).rounding(to: step), of: paymentID(payer), at: now) }
  }

  /// A table that has begun to pay as one also pays its rest as one.
  private var hasTablePaid: Bool { payments.contains { $0.participant == .table && $0.status == .paid } }

  /// Released clients take a payment of everything to mean that everybody has paid their own share.
  ///
  /// - Parameter rounding: of the sum. The first payment has it.
  private mutating func bookEachShare(
    in method: PaymentMethod, rounding: Money, id: (ParticipantID) -> String, at now: Timestamp
  ) throws(RecordRejection) {
    for (index, person) in debtors.enumerated() {
      try book(owed(by: person), from: person, in: method, id: id(person), at: now)
      if index == 0 { postRounding(rounding, of: id(person), at: now) }
    }
  }

  /// Whose shares the till takes.
  var debtors: [ParticipantID] {
    people.filter { owed(by: $0) > .zero && claimed(by: $0) == .zero }
  }

  /// What somebody says they have paid, and staff have yet to check.
  func claimed(by person: ParticipantID) -> Money {
    payments.reduce(.zero) { $1.participant == person && $1.status == .claimed ? $0 + $1.amount : $0 }
  }

  /// The part of what somebody owes that they need not be asked for, because staff are checking their payment.
  package func claimedDebt(of person: ParticipantID) -> Money { max(.zero, min(owed(by: person), claimed(by: person))) }

  private func requireDebt(paidBy taken: TillPayment) throws(RecordRejection) -> Money {
    if let person = taken.participant {
      let own = owed(by: person)
      if let seen = taken.seen, seen.scaled(byDigits: currency.minorDigits) != own.minorUnits {
        throw RecordRejection(.amountChanged, "this participant now owes \(currency.text(of: own))")
      }
      guard own > .zero else { throw .nothingOwedByParticipant }
      return own
    }
    let total = debtors.reduce(Money.zero) { $0 + owed(by: $1) }
    guard total > .zero else { throw RecordRejection(.nothingOwed, "there is nothing to pay") }
    try require(taken.seen, is: total, in: currency, of: "bill")
    return total
  }

  /// A tip that is written on a card slip comes after its payment.
  private mutating func take(
    tip taken: TillPayment, from payer: ParticipantID, atMost limit: Money, id: String, at now: Timestamp
  ) throws(RecordRejection) {
    let tip = try currency.money(taken.tip ?? 0, "tip", atMost: limit)
    guard tip > .zero else { throw RecordRejection(.invalidField, "part must be more than 0, unless there is a tip") }
    let hasPaid = payments.contains { $0.status == .paid && (taken.participant == nil || $0.participant == payer) }
    guard hasPaid, status != .cancelled else {
      throw RecordRejection(.invalidField, "part must be more than 0: there is no payment to add a tip to")
    }
    try requireRoomForPart()
    addTip(tip, of: payer, as: .tillTip(payment: id), at: now)
    try book(tip, from: payer, in: taken.method, id: id, at: now)
  }

  private func requireRoomForPart() throws(RecordRejection) {
    guard payments.count >= Self.maxPayments else { return }
    throw RecordRejection(.limitExceeded, "this bill has \(Self.maxPayments) payments: take the rest at once")
  }

  private mutating func book(
    _ amount: Money, from person: ParticipantID, in method: PaymentMethod, id: String, at now: Timestamp
  ) throws(RecordRejection) {
    // What the guest has begun has another id, by which a retry would not be known. After a part they are still at the till.
    let isAll = amount == owed(by: person)
    if isAll { try endOpenPayments(of: person, at: now) }
    if isAll, let claimed = openPayment(by: person, method, at: now) { return try confirm(claimed.id, at: now) }
    payments.append(
      Payment(
        id: id, participant: person, method: method, amount: amount, status: .open, createdAt: now, updatedAt: now))
    try confirm(id, at: now)
  }

  private mutating func endOpenPayments(of person: ParticipantID, at now: Timestamp) throws(RecordRejection) {
    for payment in payments
    where payment.participant == person && payment.status == .open && !payment.method.hasProvider {
      try changePayment(payment.id, at: now) { $0.status = .ended }
    }
  }
}
