package import JSONText
import Ordering
package import RecordTypes
package import RoomCore

/// The way of a refund: to the provider, or to staff.
extension OrderBill {
  private mutating func changeRefund(_ id: String, at now: Timestamp, _ change: (inout Refund) -> Void) {
    guard let index = refunds.firstIndex(where: { $0.id == id }) else { return }
    var refund = refunds[index]
    change(&refund)
    if refund != refunds[index] { refund.updatedAt = now }
    refunds[index] = refund
  }

  /// - Throws: `refund_not_found`.
  private func refund(_ id: String) throws(RecordRejection) -> Refund {
    guard let refund = refunds.first(where: { $0.id == id }) else {
      throw RecordRejection(.refundNotFound, "there is no such refund")
    }
    return refund
  }

  // MARK: Sending

  /// A worker deals with this refund, and nobody else until the lease ends.
  package mutating func claimRefund(_ id: String, at now: Timestamp, lease: Duration) {
    changeRefund(id, at: now) { refund in
      guard let due = refund.sendAt, due <= now else { return }
      refund.tries += 1
      // Twice as long after each attempt, up to an hour.
      refund.sendAt = now.advanced(by: min(lease * (1 << min(refund.tries - 1, 6)), .seconds(3600)))
    }
  }

  /// The provider's list does not have this refund, and all that it has is booked. Once sent, it cannot be withdrawn.
  ///
  /// - Returns: the refund, if it is to be sent now.
  package mutating func beginSending(_ id: String, at now: Timestamp) -> Refund? {
    guard let refund = refunds.first(where: { $0.id == id }), refund.sendAt != nil else { return nil }
    guard refund.reference == nil else {
      refundDelayed(id, "the provider does not list this refund any more", at: now)
      return nil
    }
    let person = refund.participant
    let underWay = refundTotal { $0.participant == person && $0.status == .sent }
    if refund.status == .sent, isDisputed(refund.payment) || underWay > surplus(of: person) - disputed(by: person) {
      // The earlier attempt has not arrived, and less is due now. That needs another id.
      refunds.removeAll { $0.id == id }
      return nil
    }
    changeRefund(id, at: now) { $0.status = .sent }
    return refunds.first { $0.id == id }
  }

  /// The provider cannot be asked, or has not answered. The money may be on its way, so the refund is tried again.
  package mutating func refundDelayed(_ id: String, _ reason: String, at now: Timestamp) {
    changeRefund(id, at: now) { refund in
      guard refund.sendAt != nil else { return }
      refund.failures += 1
      refund.reason = String(reason.prefix(200))
    }
  }

  /// The provider has answered that it does not send the money.
  package mutating func refundRefused(_ id: String, _ reason: String, isDisputed: Bool = false, at now: Timestamp) {
    guard let refund = refunds.first(where: { $0.id == id }), refund.status == .sent, refund.reference == nil else {
      return
    }
    changeRefund(id, at: now) { $0.end(.failed, reason) }
    if isDisputed, let payment = payments.first(where: { $0.id == refund.payment }) { suspectDispute(of: payment) }
  }

  // MARK: What providers report

  /// A provider reports a refund of ours or one from its dashboard, with an amount in the bill's currency.
  mutating func learn(_ told: ProviderRefund, of payment: Payment, at now: Timestamp) {
    guard !incidents.contains(where: { $0.kind == .failedRefund && $0.reference == told.id }) else { return }
    let cause = "\(payment.method.rawValue)/\(told.id)"
    let isBooked = ledger.contains(cause: cause)
    let known =
      refunds.first { ($0.reference == told.id || $0.id == shortDigest(cause)) && !isPaidByHand($0.id) }
      ?? refunds.first { refund in
        refund.id == told.request && !isPaidByHand(refund.id) && refund.reference == nil
          && (refund.isPending || isBooked)
      }
    if case .failed(let reason, let isDisputed) = told.state {
      let isMissed = told.request == nil && !isBooked && !isDisputed && surplus(of: payment.participant) == .zero
      incidents.append(
        Incident(
          id: shortDigest("\(cause)/failed"), kind: .failedRefund, payment: payment.id, amount: told.amount,
          reference: told.id, reason: String(reason.prefix(200)), isSeen: !isMissed))
      if let known { fail(known, reason, at: now) }
      if isDisputed { suspectDispute(of: payment) }
      return
    }
    // A full refund includes a fee that the payer has borne, which is no part of the payment.
    let amount = min(told.amount, payment.amount)
    guard !isBooked, amount > .zero else { return }
    let id = known?.id ?? addRefund(madeAs: cause, of: payment, at: now)
    changeRefund(id, at: now) { refund in
      refund.amount = amount
      refund.reference = told.id
      guard told.state == .pending else { return refund.end(.done) }
      refund.status = .sent
      refund.failures = 0
      refund.reason = nil
      refund.sendAt = refund.sendAt ?? now.advanced(by: Self.firstQuestion)
    }
    guard told.state == .done else { return }
    let (person, money) = (payment.participant, Account.money(payment.method))
    post(.refund, cause, amount, from: money, to: .person(person), at: now)
    post(.fee, "\(cause)/fee", told.amount - amount, from: money, to: .fees, at: now)
    if id != told.request { excuse(amount, of: payment, cause: cause, at: now) }
  }

  /// - Returns: the id of a refund that this server has not asked for, or does not wait for any more.
  private mutating func addRefund(madeAs cause: String, of payment: Payment, at now: Timestamp) -> String {
    // Staff may have paid by hand what the provider could not be asked about.
    let id = shortDigest(isPaidByHand(shortDigest(cause)) ? "\(cause)/\(entries.count)" : cause)
    refunds.append(
      Refund(
        id: id, payment: payment.id, participant: payment.participant, method: payment.method, amount: .zero,
        status: .sent, createdAt: now, updatedAt: now))
    return id
  }

  private mutating func fail(_ refund: Refund, _ reason: String, at now: Timestamp) {
    if refund.status == .done {
      post(
        .refund, "refund/\(refund.id)/returned", refund.amount, from: .person(refund.participant),
        to: .money(refund.method), at: now)
    }
    changeRefund(refund.id, at: now) { $0.end(.failed, reason) }
  }

  /// A refund that this server has not asked for is booked, and must not become a debt. As far as the same money went back
  /// before, it went back twice. The rest is a gift, and lowers the share.
  private mutating func excuse(_ amount: Money, of payment: Payment, cause: String, at now: Timestamp) {
    let person = payment.participant
    let left = paid(by: person) - refundTotal { $0.participant == person && $0.status == .sent && $0.reference != nil }
    let missing = min(amount, max(.zero, share(of: person) - left))
    let byHand = refundTotal { $0.participant == person && $0.method.hasProvider && isPaidByHand($0.id) }
    let sentBack = refundTotal { $0.payment == payment.id && !$0.isPending && !isPaidByHand($0.id) }
    let twice = min(missing, max(.zero, byHand - everPaidTwice(to: person), sentBack - payment.amount, .zero - left))
    markTwice(twice, of: person, at: now)
    post(
      .correction, "\(cause)/waived", min(missing - twice, share(of: person)), from: .person(person), to: .sales,
      at: now)
  }

  // MARK: What staff do

  /// Staff have paid it back.
  ///
  /// - Parameter amount: in major units; nil: all of the refund.
  /// - Throws: `refund_not_found`, `invalid_transition`, or `amount_changed` if the refund has another amount.
  package mutating func refundedByHand(
    _ id: String, _ amount: DecimalNumber? = nil, at now: Timestamp
  ) throws(RecordRejection) {
    let refund = try refund(id)
    // Clients send the amount of the refund or that of its task, which differ if cash was rounded.
    if amount?.scaled(byDigits: currency.minorDigits) != refund.amount.minorUnits {
      try require(amount, is: payout(of: refund), in: currency, of: "refund")
    }
    guard refund.isPending else { return }
    guard refund.isByHand || refund.isStuck else {
      throw RecordRejection(.invalidTransition, "the provider sends this refund")
    }
    // What a provider does not send is paid back in cash.
    let method = refund.method.hasProvider ? PaymentMethod.cash : refund.method
    post(.refund, "refund/\(id)", refund.amount, from: .money(method), to: .person(refund.participant), at: now)
    postRounding(.zero - rounding(of: refund), of: id, at: now)
    changeRefund(id, at: now) { $0.end(.done, refund.reason) }
  }

  package func isPaidByHand(_ id: String) -> Bool { ledger.contains(cause: "refund/\(id)") }

  /// Staff have removed what has kept a provider from sending a refund.
  ///
  /// - Throws: `refund_not_found`, `invalid_transition`.
  package mutating func retryRefund(_ id: String, at now: Timestamp) throws(RecordRejection) {
    let refund = try refund(id)
    guard refund.method.hasProvider, refund.isPending else {
      throw RecordRejection(.invalidTransition, "only a provider's refund that is not done can be sent again")
    }
    // Providers repeat their first answer to the same id, so `settle` makes a new refund.
    if refund.status == .failed { return refunds.removeAll { $0.id == id } }
    if refund.isStuck { changeRefund(id, at: now) { $0.sendAt = now } }
  }
}

extension Refund {
  fileprivate mutating func end(_ status: Status, _ reason: String? = nil) {
    self.status = status
    self.reason = reason.map { String($0.prefix(200)) }
    sendAt = nil
    failures = 0
  }
}
