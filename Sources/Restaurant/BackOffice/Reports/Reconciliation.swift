import Billing
package import Ordering
import RecordTypes
import RoomCore

/// A reason why the money that was received differs from the sales. Its amount is what it adds to the sales.
package enum SalesDifference: String, CaseIterable, Sendable {
  /// Orders without a bill, which are paid outside of the server.
  case notBilled
  case unpaid
  case writtenOff
  /// Refunds that are due, and payments for orders that the kitchen has not got.
  case heldForGuests
  /// What banks have taken back, which lowers the sales but not the payments; less what went back beyond a whole bill.
  case chargebacks
  case cashRounding
}

extension Sales {
  /// The rest of the difference: money that has moved in this period for orders of another, less the reverse.
  package var otherPeriods: Money {
    received.values.reduce(.zero, +) - steps.reduce(.zero) { $0 + $1.total } - differences.values.reduce(.zero, +)
  }
}

extension SalesFacts {
  /// A bill's accounts add up to zero, so their balances explain all that its payments differ from its sales.
  ///
  /// - Parameters:
  ///   - entries: at least those of money and the corrections.
  ///   - balances: of people and of the sales.
  mutating func add(_ bill: ReportedBill, entries: [LedgerEntry], balances: [Account: Money]) {
    add(bill.paidBack + entries.refundRounding.minorUnits, to: .paidBack, at: bill.createdAt)
    for entry in entries {
      guard case .money(let method) = entry.account else { continue }
      // Cash has no fees, only its rounding.
      let isRounding = entry.kind == .fee && method == .cash
      if isRounding { add(entry.amount, as: .cashRounding, at: entry.at) }
      if entry.kind == .correction { add(.zero - entry.amount, as: .chargebacks, at: bill.createdAt) }
      if isRounding || entry.kind == .payment || entry.kind == .refund {
        received[method, default: Series()].append(entry.amount.minorUnits, at: entry.at.millis)
      }
    }
    guard bill.isPlaced else { return add(balances.values.reduce(.zero, -), as: .heldForGuests, at: bill.createdAt) }
    let badDebt = entries.badDebt(of: bill.id)
    add(.zero - badDebt, as: .writtenOff, at: bill.createdAt)
    add(min(.zero, badDebt - balances[.sales, default: .zero]), as: .chargebacks, at: bill.createdAt)
    for case (.person, let balance) in balances {
      add(.zero - balance, as: balance > .zero ? .unpaid : .heldForGuests, at: bill.createdAt)
    }
  }

  mutating func add(_ amount: Money, as difference: SalesDifference, at time: Timestamp) {
    if amount != .zero { differences[difference, default: Series()].append(amount.minorUnits, at: time.millis) }
  }
}

/// What a report needs of a bill's row.
struct ReportedBill: Sendable {
  let id: String
  let createdAt: Timestamp
  let isPlaced: Bool
  let paidBack: Int64
}
