package import Ordering
import RecordTypes
import RoomCore

/// Cash that changes hands may differ from the amount of its payment or refund. The difference is no part of any share.
extension OrderBill {
  /// What the till has got beyond a payment's amount; negative if cash was rounded down.
  package func rounding(of payment: Payment) -> Money { postedRounding(of: payment.id) }

  /// What the till pays back beyond a refund's amount, so that a payment's refunds come to the cash that was given, and
  /// never to more.
  package func rounding(of refund: Refund) -> Money {
    guard refund.method == .cash else { return .zero }
    guard refund.isPending else { return .zero - postedRounding(of: refund.id) }
    guard let payment = payments.first(where: { $0.id == refund.payment }), payment.method == .cash else {
      return .zero
    }
    let given = max(.zero, payment.amount + rounding(of: payment))
    guard given != payment.amount else { return .zero }
    let own = refunds.filter { $0.payment == payment.id }
    var (booked, paidOut) = (Money.zero, Money.zero)
    for other in own.filter({ !$0.isPending }) + own.filter(\.isPending) {
      booked += other.amount
      let due = max(.zero, (booked < payment.amount ? min(booked, given) : given + booked - payment.amount) - paidOut)
      if other.id == refund.id { return due - refund.amount }
      paidOut += other.isPending ? due : other.amount + rounding(of: other)
    }
    return .zero
  }

  /// What changes hands for a refund.
  func payout(of refund: Refund) -> Money { refund.amount + rounding(of: refund) }

  /// - Parameters:
  ///   - amount: what the drawer gains.
  ///   - id: that of a payment or a refund.
  mutating func postRounding(_ amount: Money, of id: String, at now: Timestamp) {
    postSigned(.fee, "rounding/\(id)", amount, from: .fees, to: .money(.cash), at: now)
  }

  private func postedRounding(of id: String) -> Money {
    ledger.amount(of: "rounding/\(id)", in: .money(.cash))
  }
}

extension [LedgerEntry] {
  /// What the till has paid back beyond the amounts of a bill's refunds. It needs the entries of cash, in any order.
  package var refundRounding: Money {
    let (cash, prefix) = (filter { $0.account == .money(.cash) }, "rounding/")
    let refunds = Set(cash.filter { $0.kind == .refund }.map(\.cause))
    return cash.filter { $0.cause.hasPrefix(prefix) && refunds.contains("refund/\($0.cause.dropFirst(prefix.count))") }
      .reduce(.zero) { $0 - $1.amount }
  }
}

extension Money {
  /// The difference to the nearest multiple of a step. A half is rounded up.
  func rounding(to step: Money) -> Money {
    guard step > .zero else { return .zero }
    let rest = Money(minorUnits: minorUnits % step.minorUnits)
    return (rest + rest < step ? .zero : step) - rest
  }
}
