import Ordering
import RecordTypes
import RoomCore

/// A guest can ask their bank to take a payment back. What the bank takes is missing from the sales, and the guest does not
/// owe it again. If they are to get money back as well, that waits for the bank's decision, and a lost dispute counts as the
/// refund.
extension OrderBill {
  /// A provider reports a dispute, with amounts in the bill's currency.
  mutating func learn(_ told: ProviderDispute, of payment: Payment, at now: Timestamp) {
    let kind: Incident.Kind =
      switch told.state {
      case .open: .dispute
      case .won: .wonDispute
      case .lost: .lostDispute
      }
    let index =
      incidents.firstIndex { $0.isDispute && $0.reference == told.id }
      ?? incidents.firstIndex { $0.isDispute && $0.payment == payment.id && $0.reference == nil }
      ?? addDispute(shortDigest("\(payment.method.rawValue)/\(told.id)"), of: payment)
    let known = incidents[index]
    if let last = known.reportedAt {
      guard last < told.at || last == told.at && (kind != .dispute || known.kind == .dispute) else { return }
    }
    incidents[index].kind = kind
    incidents[index].isSeen = known.isSeen && kind == known.kind
    incidents[index].reference = told.id
    incidents[index].amount = told.amount
    incidents[index].reason = told.reason.map { String($0.prefix(200)) }
    incidents[index].reportedAt = told.at
    incidents[index].answerBy = told.answerBy
    let money = Account.money(payment.method)
    adjust(.correction, "dispute/\(known.id)/taken", to: told.taken, from: money, into: .sales, at: now)
    if let fee = told.fee { adjust(.fee, "dispute/\(known.id)/fee", to: fee, from: money, into: .fees, at: now) }
  }

  /// A provider does not send a refund, because the payment is disputed.
  mutating func suspectDispute(of payment: Payment) {
    let index =
      incidents.lastIndex { $0.isDispute && $0.payment == payment.id }
      ?? addDispute(shortDigest("dispute/\(payment.id)"), of: payment)
    guard incidents[index].kind == .wonDispute else { return }
    incidents[index].kind = .dispute
    incidents[index].isSeen = false
  }

  private mutating func addDispute(_ id: String, of payment: Payment) -> Int {
    incidents.append(Incident(id: id, kind: .dispute, payment: payment.id, amount: payment.amount))
    return incidents.count - 1
  }

  /// Staff have read the bank's decision in the provider's dashboard.
  mutating func decideDispute(_ index: Int, isWon: Bool, at now: Timestamp) {
    let dispute = incidents[index]
    guard let payment = payments.first(where: { $0.id == dispute.payment }) else { return }
    incidents[index].kind = isWon ? .wonDispute : .lostDispute
    incidents[index].isSeen = true
    adjust(
      .correction, "dispute/\(dispute.id)/taken", to: isWon ? .zero : dispute.amount, from: .money(payment.method),
      into: .sales, at: now)
  }

  /// Whether a bank has yet to decide about a payment.
  func isDisputed(_ payment: String) -> Bool { incidents.contains { $0.kind == .dispute && $0.payment == payment } }

  /// What a bank has given back to the guest for good.
  func lost(in dispute: Incident) -> Money {
    dispute.kind == .lostDispute ? total("dispute/\(dispute.id)/taken", in: .sales) : .zero
  }

  /// How much of a dispute counts as a refund.
  func credit(for dispute: Incident, of person: ParticipantID) -> Money {
    total("dispute/\(dispute.id)/refund", in: .person(person))
  }

  mutating func setCredit(_ amount: Money, for dispute: Incident, of person: ParticipantID, at now: Timestamp) {
    adjust(.refund, "dispute/\(dispute.id)/refund", to: amount, from: .sales, into: .person(person), at: now)
  }

  private func total(_ cause: String, in account: Account) -> Money {
    sum(in: account) { $0.cause.hasPrefix("\(cause)/") }
  }

  /// Posts the difference to what was moved for this cause before.
  private mutating func adjust(
    _ kind: LedgerEntry.Kind, _ cause: String, to amount: Money, from: Account, into: Account, at now: Timestamp
  ) {
    let difference = amount - total(cause, in: into)
    postSigned(kind, "\(cause)/\(entries.count)", difference, from: from, to: into, at: now)
  }
}
