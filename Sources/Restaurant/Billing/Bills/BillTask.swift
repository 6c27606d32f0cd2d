package import JSONText
package import Ordering
package import RecordTypes
package import RoomCore

/// Something in a bill that needs a person. Tasks follow from the bill's state, and end when their cause does.
package struct BillTask: Equatable, Sendable {
  package enum Kind: String, Sendable, CaseIterable {
    /// Staff look for a UPI payment in the bank's list.
    case checkPayment = "check_payment"
    /// Staff pay back what no provider does.
    case payBack = "pay_back"
    /// A provider cannot be asked for a refund.
    case refundStuck = "refund_stuck"
    /// A refund from the provider's dashboard has failed before it counted.
    case refundFailed = "refund_failed"
    /// Somebody has got the same money back twice.
    case paidTwice = "paid_twice"
    case dispute
    case disputeLost = "dispute_lost"
    case otherCurrency = "other_currency"
  }

  /// How staff end a task.
  package enum Outcome: String, Sendable, CaseIterable {
    case seen
    /// The bank has decided a dispute, and the provider's message has not come.
    case won, lost
    /// What went back twice is in the till again.
    case recovered
    /// The guest keeps it.
    case kept
  }

  /// That of the payment or refund, if the task is done by a request about it.
  package let id: String
  package let kind: Kind
  package let payment: Payment
  package let amount: Money
  /// Nil if it is the bill's.
  package internal(set) var currency: Currency?
  package internal(set) var reason: String?
  package internal(set) var dueAt: Timestamp?
  package internal(set) var outcomes: [Outcome] = []
}

extension OrderBill {
  /// What staff must do.
  package var tasks: [BillTask] {
    let checks = payments.filter { $0.status == .claimed || isLeftOpen($0) }
      .map { BillTask(id: $0.id, kind: .checkPayment, payment: $0, amount: $0.amount) }
    return checks + refunds.compactMap { task(for: $0) } + people.compactMap { twiceTask(of: $0) }
      + incidents.compactMap { task(for: $0) }
  }

  package var needsStaff: Bool { !tasks.isEmpty }

  /// Whether a guest went to their UPI app, and what they owe has changed before they said what came of it. The app
  /// reports nothing, so only the bank's list tells whether the restaurant has their money.
  private func isLeftOpen(_ payment: Payment) -> Bool {
    guard payment.method == .upi, payment.status == .open, payment.amount != owed(by: payment.participant) else {
      return false
    }
    let later = payments.filter { $0.participant == payment.participant && $0.createdAt >= payment.createdAt }
    return later.last { $0.method == .upi }?.id == payment.id
      && !payments.contains {
        $0.participant == payment.participant && $0.status == .paid && $0.updatedAt >= payment.createdAt
      }
  }

  private func task(for refund: Refund) -> BillTask? {
    guard refund.isByHand || refund.isStuck, let payment = payments.first(where: { $0.id == refund.payment }) else {
      return nil
    }
    return BillTask(
      id: refund.id, kind: refund.isByHand ? .payBack : .refundStuck, payment: payment, amount: payout(of: refund),
      reason: refund.reason)
  }

  private func twiceTask(of person: ParticipantID) -> BillTask? {
    // Bills of earlier releases have it as a negative payment until their next change.
    let amount = paidTwice(to: person) + max(.zero, .zero - paid(by: person)) - kept(by: person)
    let own = payments.filter { $0.participant == person }
    let sentBack = own.last { payment in refunds.contains { $0.payment == payment.id && !$0.isPending } }
    guard amount > .zero, let payment = sentBack ?? own.last else { return nil }
    return BillTask(
      id: shortDigest("twice/\(payment.id)"), kind: .paidTwice, payment: payment, amount: amount,
      outcomes: [.recovered, .kept])
  }

  private func task(for incident: Incident) -> BillTask? {
    guard let payment = payments.first(where: { $0.id == incident.payment }) else { return nil }
    // A refund waits for the bank's decision, and would wait for ever if the provider's message were lost.
    let isAwaited = incident.kind == .dispute && surplus(of: payment.participant) > .zero
    guard !incident.isSeen || isAwaited else { return nil }
    let kind: BillTask.Kind
    switch incident.kind {
    case .dispute: kind = .dispute
    case .lostDispute: kind = .disputeLost
    case .failedRefund: kind = .refundFailed
    case .otherCurrency: kind = .otherCurrency
    case .wonDispute, .kept: return nil
    }
    return BillTask(
      id: incident.id, kind: kind, payment: payment, amount: incident.amount, currency: incident.currency,
      reason: incident.reason, dueAt: kind == .dispute ? incident.answerBy : nil,
      outcomes: isAwaited ? [.won, .lost] : kind == .dispute ? [.seen, .won, .lost] : [.seen])
  }

  /// Staff have done a task. If it is not there any more, nothing changes.
  ///
  /// - Parameter amount: what staff have seen, in major units; nil: whatever it is.
  /// - Throws: `invalid_transition`, `amount_changed`.
  package mutating func endTask(
    _ id: String, _ outcome: BillTask.Outcome, _ amount: DecimalNumber? = nil, at now: Timestamp
  ) throws(RecordRejection) {
    guard let task = tasks.first(where: { $0.id == id }) else { return }
    guard task.outcomes.contains(outcome) else {
      let allowed = task.outcomes.map(\.rawValue).joined(separator: ", ")
      throw RecordRejection(
        .invalidTransition,
        allowed.isEmpty
          ? "this task has no outcomes: it ends with its payment or refund" : "outcome must be one of \(allowed)")
    }
    try require(amount, is: task.amount, in: task.currency ?? currency, of: "task")
    let index = incidents.firstIndex { $0.id == id }
    switch outcome {
    case .seen: if let index { incidents[index].isSeen = true }
    case .won, .lost: if let index { decideDispute(index, isWon: outcome == .won, at: now) }
    case .recovered: recover(task.amount, from: task.payment.participant, at: now)
    case .kept:
      incidents.append(
        Incident(
          id: shortDigest("\(id)/\(incidents.count)"), kind: .kept, payment: task.payment.id, amount: task.amount))
    }
  }

  /// Staff act on the amount that they have seen.
  func require(
    _ seen: DecimalNumber?, is amount: Money, in currency: Currency, of name: String
  ) throws(RecordRejection) {
    guard let seen, seen.scaled(byDigits: currency.minorDigits) != amount.minorUnits else { return }
    throw RecordRejection(.amountChanged, "this \(name) is now \(currency.text(of: amount))")
  }

  /// The positions of the incidents about a participant's payments.
  func incidentIndices(of person: ParticipantID) -> [Int] {
    incidents.indices.filter { index in
      payments.contains { $0.id == incidents[index].payment && $0.participant == person }
    }
  }
}
