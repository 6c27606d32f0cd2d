package import Billing
import Ordering
package import RecordTypes
import RoomCore

/// Compares a provider's reports with the ledger, one bill after the other.
///
/// When exactly the reports begin and end is not known, because their times can be in any form and zone. But the provider
/// has taken a payment after its bill began, and before its entry was written. So an entry must be in the reports if its
/// bill began after the entry of another payment that is in them, and it was written before the bill of a third one began.
package struct ReportComparison: Sendable {
  private typealias Line = ProviderReport.Line

  private struct Unreported {
    let text: String
    let isRefund: Bool
    let began: Timestamp
    let written: Timestamp
  }

  /// The time in which everything is reported.
  private struct Period {
    var start = Timestamp(millis: .max)
    var end = Timestamp(millis: .min)

    mutating func reach(_ bill: OrderBill, _ entry: LedgerEntry) {
      start = min(start, entry.at)
      end = max(end, bill.createdAt)
    }
  }

  private let method: PaymentMethod
  private let hasBoth: Bool
  private var payments: [String: Line] = [:]
  private var refunds: [String: Line] = [:]
  private var returned: Set<String> = []
  /// By payment.
  private var refundsOfPayments: [String: [Line]] = [:]
  /// By payment.
  private var disputes: [String: [Line]] = [:]
  private var others: [String: [Line]] = [:]
  private var marked: [String: [Line]] = [:]
  private var unreported: [Unreported] = []
  private var (paymentPeriod, refundPeriod) = (Period(), Period())
  /// All lines of the reports.
  package let lineCount: Int
  /// Those whose entries were found.
  package private(set) var foundCount = 0

  /// - Parameter reports: of the same provider. They may overlap; the later one counts.
  package init(_ reports: [ProviderReport], of method: PaymentMethod) {
    self.method = method
    hasBoth = reports.allSatisfy(\.hasBoth)
    lineCount = reports.reduce(0) { $0 + $1.lines.count }
    for line in reports.flatMap(\.lines) {
      switch (line.kind, line.id) {
      case (.payment, let id?): payments[id] = line
      case (.refund, let id?): refunds[id] = line
      case (.returnedRefund, let id?): returned.insert(id)
      case (.dispute, _), (.wonDispute, _):
        if let payment = line.payment { disputes[payment, default: []].append(line) }
      case (.other, _): if let payment = line.payment { others[payment, default: []].append(line) }
      default: break
      }
    }
    for line in refunds.values { if let id = line.payment { refundsOfPayments[id, default: []].append(line) } }
    for line in payments.values { if let mark = line.mark { marked[mark, default: []].append(line) } }
  }

  private func cause(_ id: String) -> String { "\(method.rawValue)/\(id)" }

  /// - Returns: what differs, for operators.
  package mutating func compare(_ bill: OrderBill) -> [String] {
    var faults: [String] = []
    let entries = bill.entries.filter { $0.account == .money(method) }
    let causes = Set(entries.map(\.cause))
    for entry in entries where entry.cause.hasPrefix(cause("")) {
      let id = String(entry.cause.dropFirst(cause("").count))
      switch entry.kind {
      case .payment: faults += compare(payment: id, entry, bill, causes)
      case .refund: faults += compare(refund: id, entry, bill)
      default: break
      }
    }
    for payment in bill.payments {
      for line in marked[payment.id] ?? [] {
        guard let id = line.id, !causes.contains(cause(id)), !bill.knows(id) else { continue }
        faults.append("payment \(id) \(line.text) has no entry")
      }
    }
    let isBack = entries.count { $0.kind == .refund && $0.amount > .zero }
    let mustBeBack = returned.count { causes.contains(cause($0)) }
    if mustBeBack > isBack { faults.append("\(method.rawValue) has got refunds back, and they count as paid") }
    return faults
  }

  private mutating func compare(
    payment id: String, _ entry: LedgerEntry, _ bill: OrderBill, _ causes: Set<String>
  ) -> [String] {
    guard let line = payments[id] else {
      expect("payment \(id)", entry, bill, isRefund: false)
      return []
    }
    foundCount += 1
    paymentPeriod.reach(bill, entry)
    let fee = bill.fee(of: entry)
    let fees = line.fees.compactMap { $0.converted(from: line.feeCurrency, to: bill.currency) }
    let isFeeBorne = self.isFeeBorne(in: line, entry.amount, fee: fee, bill)
    var faults = isFeeBorne ? [] : difference("payment \(id)", line, entry.amount, bill)
    if !isFeeBorne, let told = fees.first, !fees.contains(fee) {
      faults.append("the fee of payment \(id) is \(text(fee, bill)), and \(text(told, bill)) in row \(line.row)")
    }
    let sentBack = bill.refundTotal { refund in
      (refund.status == .done || refund.status == .sent) && !bill.isPaidByHand(refund.id)
        && bill.payments.contains { $0.id == refund.payment && $0.reference == id }
    }
    // Later refunds are not in the report.
    if let told = line.refunded?.converted(from: line.currency, to: bill.currency), min(told, entry.amount) > sentBack {
      faults.append("of payment \(id) \(text(sentBack, bill)) went back, and \(text(told, bill)) in row \(line.row)")
    }
    for refund in refundsOfPayments[id] ?? [] {
      if let id = refund.id, !causes.contains(cause(id)), !returned.contains(id), !bill.knows(id) {
        faults.append("refund \(id) \(refund.text) has no entry")
      }
    }
    for other in others[id] ?? [] {
      if case .other(let word) = other.kind { faults.append("payment \(id) has a \(word) \(other.text)") }
    }
    return faults + disputeFaults(id, line, bill)
  }

  /// Whether the payer has borne Razorpay's fee: the report has it on top of the amount, and the same is left in both.
  private func isFeeBorne(in line: Line, _ amount: Money, fee: Money, _ bill: OrderBill) -> Bool {
    guard method == .razorpay, let booked = amount.converted(from: bill.currency, to: line.currency),
      line.amount > booked
    else { return false }
    return line.fees.contains { (line.amount - $0).rounded(from: line.currency, to: bill.currency) == amount - fee }
  }

  /// Disputes whose messages have not come. Only what the bank has kept is lost.
  private func disputeFaults(_ id: String, _ payment: Line, _ bill: OrderBill) -> [String] {
    let known = bill.incidents.filter { incident in
      incident.isDispute && bill.payments.contains { $0.id == incident.payment && $0.reference == id }
    }
    guard known.isEmpty || payment.isDisputeLost && !known.contains(where: { $0.kind == .lostDispute }) else {
      return []
    }
    let lines = disputes[id] ?? []
    let first = lines.first { $0.kind == .dispute } ?? payment
    let lost = payment.disputed ?? lines.reduce(Money.zero) { $1.kind == .dispute ? $0 + $1.amount : $0 - $1.amount }
    guard lost > .zero else { return [] }
    return [
      """
      payment \(id) is disputed: the guest's bank has taken \(first.currency.text(of: lost)) back (row \(first.row)). \
      Answer the dispute in the dashboard of \(method.rawValue), and do not refund this payment
      """
    ]
  }

  private mutating func compare(refund id: String, _ entry: LedgerEntry, _ bill: OrderBill) -> [String] {
    guard let line = refunds[id] else {
      expect("refund \(id)", entry, bill, isRefund: true)
      return []
    }
    foundCount += 1
    refundPeriod.reach(bill, entry)
    return difference("refund \(id)", line, bill.fee(of: entry) - entry.amount, bill)
  }

  private func difference(_ name: String, _ line: Line, _ amount: Money, _ bill: OrderBill) -> [String] {
    // A bill may have fewer decimals than the provider.
    let isSame =
      line.currency.code == bill.currency.code && line.amount.rounded(from: line.currency, to: bill.currency) == amount
    guard !isSame else { return [] }
    return ["\(name) is \(text(amount, bill)), and \(line.currency.text(of: line.amount)) in row \(line.row)"]
  }

  private mutating func expect(_ name: String, _ entry: LedgerEntry, _ bill: OrderBill, isRefund: Bool) {
    unreported.append(
      Unreported(
        text: "order \(bill.id): \(name) is not in the report", isRefund: isRefund, began: bill.createdAt,
        written: entry.at))
  }

  private func text(_ amount: Money, _ bill: OrderBill) -> String { bill.currency.text(of: amount) }

  /// After all bills: entries that must be in the reports and are not.
  package var missing: [String] {
    var (payments, refunds) = (paymentPeriod, refundPeriod)
    if hasBoth {
      payments.start = min(payments.start, refunds.start)
      payments.end = max(payments.end, refunds.end)
      refunds = payments
    }
    return unreported.filter { entry in
      let period = entry.isRefund ? refunds : payments
      return entry.began >= period.start && entry.written <= period.end
    }.map(\.text)
  }
}

extension OrderBill {
  /// Whether this id of a provider is known, although no money has moved in the ledger.
  fileprivate func knows(_ reference: String) -> Bool {
    incidents.contains { $0.reference == reference } || refunds.contains { $0.reference == reference && $0.isPending }
  }

  fileprivate func fee(of entry: LedgerEntry) -> Money {
    sum { $0.account == .fees && $0.cause == "\(entry.cause)/fee" }
  }
}

extension ProviderReport.Line {
  fileprivate var text: String { "of \(currency.text(of: amount)) in row \(row)" }
}
