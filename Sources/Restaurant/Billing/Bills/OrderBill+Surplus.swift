package import Ordering
import RecordTypes
package import RoomCore

/// What becomes of money that somebody has paid beyond their share.
///
/// Providers' reports are booked as they come, so any order of them must lead to the same end. Therefore nothing here
/// remembers why there is a surplus: after each change, it is set against what the payer has got in other ways, then against
/// their share that another has taken over, and the rest is refunded.
extension OrderBill {
  package func surplus(of person: ParticipantID) -> Money { max(.zero, paid(by: person) - share(of: person)) }

  /// What waits for a bank's decision.
  func disputed(by person: ParticipantID) -> Money {
    payments.reduce(.zero) { $1.participant == person && isDisputed($1.id) ? $0 + $1.amount : $0 }
  }

  /// The surplus that is neither on its way back nor disputed.
  private func freeSurplus(of person: ParticipantID) -> Money {
    max(
      .zero, surplus(of: person) - disputed(by: person) - refundTotal { $0.participant == person && $0.status == .sent }
    )
  }

  package func refundTotal(_ isCounted: (Refund) -> Bool) -> Money {
    refunds.reduce(.zero) { isCounted($1) ? $0 + $1.amount : $0 }
  }

  mutating func settleSurpluses(at now: Timestamp, refundDelay: Duration) {
    for person in people {
      // Earlier releases have waived more than a share.
      post(
        .correction, "\(id)/restored/\(entries.count)", .zero - share(of: person), from: .sales, to: .person(person),
        at: now)
      markTwice(.zero - paid(by: person), of: person, at: now)
      offsetSurplus(of: person, at: now)
    }
    for cover in covers {
      let back = min(freeSurplus(of: cover.guest), rest(of: cover), owed(by: cover.payer))
      uncover(back, of: cover, newCause(.uncover), at: now)
    }
    applyTableSurplus(at: now)
    for person in people { refundSurplus(of: person, at: now, delay: refundDelay) }
  }

  /// Money without a named payer is for the whole bill. So what a cheaper share frees of it goes to the other debts first,
  /// and comes back if that is undone.
  private mutating func applyTableSurplus(at now: Timestamp) {
    guard ledger.positions(in: .person(.table)).contains(where: { entries[$0].coverTag != nil }) else { return }
    if tableShortfall > .zero { reclaimTableSurplus(at: now) }
    coverDebts(freeSurplus(of: .table), by: .table, tag: .surplus, at: now)
  }

  /// What the table covers for guests beyond its money.
  var tableShortfall: Money {
    let covered = covers.reduce(Money.zero) { $1.payer == .table ? $0 + rest(of: $1) : $0 }
    return min(owed(by: .table), covered - paid(by: .table))
  }

  /// Who has paid their rest in the meantime keeps what the table has paid for them. It is then missing from the share
  /// that counts again.
  private mutating func reclaimTableSurplus(at now: Timestamp) {
    let (paidUp, applied) = (Set(self.paidUp), covers(tagged: .surplus, by: .table))
    returnCovers(applied.filter { !paidUp.contains($0.guest) }, as: .surplus, atMost: tableShortfall, at: now)
    let kept = applied.filter { paidUp.contains($0.guest) }
    let spent = kept.reduce(Money.zero) { $0 + min($1.amount, covered(for: $1.guest, by: .table)) }
    guard spent > .zero else { return }
    // Nobody keeps money that the table does not have any more.
    let unfunded = returnCovers(kept, as: .surplus, atMost: min(tableShortfall, spent - paid(by: .table)), at: now)
    let restored = restoredCovers(by: .table).filter { !paidUp.contains($0.guest) }
    returnCovers(restored, as: .spent, atMost: min(tableShortfall, spent - unfunded), at: now)
  }

  /// Money that went back twice, or through a lost dispute, is not refunded once more.
  private mutating func offsetSurplus(of person: ParticipantID, at now: Timestamp) {
    let own = incidentIndices(of: person)
    let disputes = own.map { incidents[$0] }.filter(\.isDispute)
    for dispute in disputes where credit(for: dispute, of: person) > lost(in: dispute) {
      setCredit(lost(in: dispute), for: dispute, of: person, at: now)
    }
    post(
      .refund, twiceCause(person), min(freeSurplus(of: person), paidTwice(to: person)), from: .sales,
      to: .person(person), at: now)
    for dispute in disputes {
      let amount = min(lost(in: dispute), credit(for: dispute, of: person) + freeSurplus(of: person))
      setCredit(amount, for: dispute, of: person, at: now)
    }
    // What staff have let somebody keep does not hide what goes back twice later.
    var rest = paidTwice(to: person)
    for index in own where incidents[index].kind == .kept {
      incidents[index].amount = min(incidents[index].amount, rest)
      rest -= incidents[index].amount
    }
  }

  // MARK: Money that went back twice

  private var twicePrefix: String { "\(id)/twice/" }

  private func twiceCause(_ person: ParticipantID) -> String { "\(twicePrefix)\(entries.count)/\(person)" }

  /// What somebody has got back twice, and still has. It is missing from the sales, and no debt of theirs.
  func paidTwice(to person: ParticipantID) -> Money {
    let prefix = twicePrefix
    return sum(in: .sales) { entry in
      entry.cause.hasPrefix(prefix)
        && entry.cause.dropFirst(prefix.count).drop(while: \.isNumber) == "/\(person)"
    }
  }

  /// The same, with what they have returned since.
  func everPaidTwice(to person: ParticipantID) -> Money {
    .zero - sum(in: .person(person)) { $0.amount < .zero && $0.cause.hasPrefix(twicePrefix) }
  }

  func kept(by person: ParticipantID) -> Money {
    incidentIndices(of: person).reduce(.zero) { incidents[$1].kind == .kept ? $0 + incidents[$1].amount : $0 }
  }

  mutating func markTwice(_ amount: Money, of person: ParticipantID, at now: Timestamp) {
    post(.refund, twiceCause(person), amount, from: .person(person), to: .sales, at: now)
  }

  /// It is in the till again, or has never left it.
  mutating func recover(_ amount: Money, from person: ParticipantID, at now: Timestamp) {
    post(.refund, twiceCause(person), amount, from: .sales, to: .money(.cash), at: now)
  }

  // MARK: Refunds

  /// Sends a surplus back to where it came from. Refunds that are not needed any more and have not been sent are withdrawn.
  private mutating func refundSurplus(of person: ParticipantID, at now: Timestamp, delay: Duration) {
    refunds = refunds.filter { !($0.participant == person && $0.canBeWithdrawn && isDisputed($0.payment)) }
    let needed = freeSurplus(of: person)
    let waiting = refundTotal { $0.participant == person && $0.canBeWithdrawn }
    if waiting > needed { withdraw(waiting - needed, of: person, at: now) }
    var rest = needed - waiting
    let paid = payments.reversed().filter { $0.participant == person && $0.status == .paid && !isDisputed($0.id) }
    // Providers come first, because they send money back without staff.
    for payment in paid.filter(\.method.hasProvider) + paid.filter({ !$0.method.hasProvider }) {
      let amount = min(rest, refundable(payment))
      guard amount > .zero else { continue }
      addRefund(amount, of: payment, by: payment.method, at: now, delay: delay)
      rest -= amount
    }
    // The guest has returned cash for a refund that came twice, and one of the two has failed afterwards.
    if rest > .zero, let payment = paid.first { addRefund(rest, of: payment, by: .cash, at: now, delay: delay) }
  }

  /// What can still go back the way that a payment came.
  private func refundable(_ payment: Payment) -> Money {
    let taken = incidents.reduce(Money.zero) { $1.payment == payment.id ? $0 + lost(in: $1) : $0 }
    let sentBack = refundTotal { refund in
      refund.payment == payment.id && refund.method == payment.method
        && !(payment.method.hasProvider && isPaidByHand(refund.id))
    }
    return payment.amount - taken - sentBack
  }

  private mutating func addRefund(
    _ amount: Money, of payment: Payment, by method: PaymentMethod, at now: Timestamp, delay: Duration
  ) {
    refunds.append(
      Refund(
        id: shortDigest("\(payment.id)\n\(refunds.count)\n\(version)"), payment: payment.id,
        participant: payment.participant, method: method, amount: amount, status: .open,
        sendAt: method.hasProvider ? now.advanced(by: delay) : nil, createdAt: now, updatedAt: now))
  }

  private mutating func withdraw(_ amount: Money, of person: ParticipantID, at now: Timestamp) {
    var rest = amount
    for index in refunds.indices.reversed()
    where refunds[index].participant == person && refunds[index].canBeWithdrawn && rest > .zero {
      let part = min(rest, refunds[index].amount)
      refunds[index].amount -= part
      refunds[index].updatedAt = now
      rest -= part
    }
    refunds.removeAll { $0.amount == .zero }
  }
}
