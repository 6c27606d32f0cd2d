package import RecordTypes
package import RoomCore

extension OrderBill {
  /// - Parameter fact: in the bill's currency.
  package mutating func learn(_ fact: PaymentFact, isAnswer: Bool = true, at now: Timestamp) throws(RecordRejection) {
    switch fact {
    case .paid(let checkout, let payment, let amount, _, let fee):
      try paid(at: checkout, payment, amount, fee: fee, isAnswer: isAnswer, at: now)
    case .ended(let checkout): try ended(at: checkout, at: now)
    case .refund(let refund): if let payment = paidPayment(refund.payment) { learn(refund, of: payment, at: now) }
    case .dispute(let dispute): if let payment = paidPayment(dispute.payment) { learn(dispute, of: payment, at: now) }
    }
  }

  private func paidPayment(_ reference: String) -> Payment? {
    payments.first { $0.method.hasProvider && $0.status == .paid && $0.reference == reference }
  }

  package mutating func learn(inOtherCurrency fact: PaymentFact, at now: Timestamp) throws(RecordRejection) {
    switch fact {
    case .paid(let checkout, let payment, let amount, let theirs, _):
      try paid(at: checkout, payment, amount, in: theirs, at: now)
    case .refund(let refund):
      guard let index = incidents.firstIndex(where: { $0.kind == .otherCurrency && $0.reference == refund.payment })
      else { return }
      if refund.state == .done, refund.amount >= incidents[index].amount { incidents[index].isSeen = true }
      if case .failed = refund.state { incidents[index].isSeen = false }
    case .ended, .dispute: break
    }
  }
}
