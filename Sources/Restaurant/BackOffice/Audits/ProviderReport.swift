import Foundation
import MenuImport
import Ordering
package import RecordTypes
import Spreadsheets

/// A table that somebody has downloaded from a payment provider, also if a spreadsheet has saved it again.
///
/// Understood are Stripe's itemized "Balance change from activity" (https://docs.stripe.com/reports/report-types/balance)
/// and its export of payments, and Razorpay's reports of payments, refunds and settlements
/// (https://razorpay.com/docs/payments/dashboard/reports/list-of-reports/). Amounts have decimals in all of them.
package struct ProviderReport: Sendable {
  struct Line: Sendable {
    enum Kind: Equatable {
      case payment, refund
      /// A bank has sent a refund back.
      case returnedRefund
      /// An attempt that has brought no money, or not yet.
      case unpaid
      /// A bank has taken a payment back, because the guest or the bank disputes it.
      case dispute
      /// The restaurant has won a dispute, and has the money again.
      case wonDispute
      /// Such as a payout.
      case other(String)
    }

    /// The number in a spreadsheet, from 1.
    let row: Int
    let kind: Kind
    /// The provider's id of the payment or refund.
    var id: String?
    /// The provider's id of the payment that it is about.
    var payment: String?
    /// The payment's id in the records.
    var mark: String?
    var amount = Money.zero
    var currency = Currency.inr
    /// What the provider may have kept; empty if the report does not say it.
    var fees: [Money] = []
    var feeCurrency = Currency.inr
    /// What was refunded until the report was made; nil if the report does not say it.
    var refunded: Money?
    /// What a bank has taken of a payment in a dispute that the restaurant has not won.
    var disputed: Money?
    var isDisputeLost = false
  }

  let lines: [Line]
  /// Whether refunds have lines beside payments.
  let hasBoth: Bool

  private static let maxRows = 1_000_000

  /// - Throws: if it is not such a table, or if an amount is unclear.
  package init(_ file: [UInt8], of provider: PaymentMethod) throws(RecordRejection) {
    let rows: [[String]]?
    switch try readable(try TableFile(file)) {
    case .workbook(let workbook):
      rows = workbook.sheets.map(\.rows).first { ReportColumns.find(in: $0) != nil }
      if rows == nil, !workbook.unread.isEmpty {
        let reasons = workbook.unread.prefix(3).map { "the sheet \($0.sheet) was not read: \($0.reason)" }
        throw RecordRejection(
          .invalidField, "\(reasons.joined(separator: "; ")). Give the report as CSV, or in several parts")
      }
    case .text(let text):
      rows = try readable(try TableText.rows(in: text, atMost: Self.maxRows) { ReportColumns.find(in: $0) != nil })
    }
    guard let rows, let (start, columns) = ReportColumns.find(in: rows) else {
      throw RecordRejection(.invalidField, "the file has no row with headings such as: id, amount, currency")
    }
    try columns.check(for: provider)
    hasBoth = columns.has("kind")
    var lines: [Line] = []
    for (index, row) in rows.enumerated().dropFirst(start + 1) where row.contains(where: { !$0.isEmpty }) {
      lines.append(try Line(ReportRow(row, number: index + 1, columns), of: provider))
    }
    self.lines = lines
  }
}

/// Where a report has what.
struct ReportColumns {
  /// Letters and digits of possible headings, the best first.
  private static let headings: [String: [String]] = [
    "kind": ["reportingcategory", "transactionentity", "type"],
    "status": ["status"],
    // What the guest has paid, if the account has another currency.
    "paid": ["customerfacingamount"], "paidCurrency": ["customerfacingcurrency"],
    "amount": ["gross", "amount"], "currency": ["currency"],
    "fee": ["fee", "fees", "feeexclusivetax"], "tax": ["taxesonfee", "tax"], "feeCurrency": ["convertedcurrency"],
    "refunded": ["amountrefunded"], "disputed": ["disputedamount"], "disputeStatus": ["disputestatus"],
  ]

  private let indices: [String: Int]
  private let names: [String]
  /// The columns that may have the payment's id in the records.
  let marks: [Int]

  private init?(_ row: [String]) {
    let names = row.map { $0.folded.filter { $0.isLetter || $0.isNumber } }
    indices = Self.headings.compactMapValues { words in
      words.lazy.compactMap { names.firstIndex(of: $0) }.first
    }
    self.names = names
    marks = names.indices.filter { names[$0].contains("stonepotpayment") || names[$0].hasSuffix("notes") }
    guard has("amount"), has("currency") else { return nil }
  }

  /// - Returns: the row with the headings, from 0.
  static func find(in rows: [[String]]) -> (row: Int, columns: ReportColumns)? {
    for (index, row) in rows.prefix(TableText.mostRowsAbove).enumerated() {
      if let columns = ReportColumns(row) { return (index, columns) }
    }
    return nil
  }

  subscript(_ name: String) -> Int? { indices[name] }

  func has(_ name: String) -> Bool { indices[name] != nil }

  /// The columns that are chosen by default do not name payments.
  fileprivate func check(for provider: PaymentMethod) throws(RecordRejection) {
    let isStripe = provider == .stripe
    let needed =
      isStripe
      ? ["payment_intent_id"] + (names.contains("reportingcategory") ? ["source_id"] : [])
      : names.contains { ["id", "entityid", "refundid", "paymentid"].contains($0) } ? [] : ["id"]
    let missing = needed.filter { !names.contains($0.replacing("_", with: "")) }
    guard missing.isEmpty else {
      throw RecordRejection(
        .invalidField,
        "the report has no column \(missing.joined(separator: " and ")): choose all columns when you download it")
    }
  }
}

private struct ReportRow {
  let number: Int
  let columns: ReportColumns
  private let cells: [String]

  init(_ row: [String], number: Int, _ columns: ReportColumns) {
    (self.number, self.columns) = (number, columns)
    cells = row.map { $0.trimmingCharacters(in: .whitespacesAndNewlines) }
  }

  /// - Returns: nil if the cell is empty or missing.
  subscript(_ name: String) -> String? {
    columns[name].flatMap { cells.indices.contains($0) && !cells[$0].isEmpty ? cells[$0] : nil }
  }

  func word(_ name: String) -> String? { self[name]?.folded.filter(\.isLetter) }

  func id(_ beginnings: [String]) -> String? { cells.first { cell in beginnings.contains { cell.hasPrefix($0) } } }

  /// In a column of its own, or among a payment's notes.
  var mark: String? {
    for index in columns.marks where cells.indices.contains(index) {
      let cell = cells[index]
      // A regex would be compiled for each cell.
      func isOfMark(_ sign: Character) -> Bool { sign.isASCII && (sign.isLetter || sign.isNumber || sign == "-") }
      for key in cell.ranges(of: "stonepot_payment") {
        let value = cell[key.upperBound...].drop { !$0.isLetter && !$0.isNumber && $0 != "_" }.prefix(while: isOfMark)
        if value.startIndex > key.upperBound, !value.isEmpty { return String(value) }
      }
      if (10...40).contains(cell.count), cell.allSatisfy(isOfMark) { return cell }
    }
    return nil
  }

  func currency(_ name: String) -> Currency? { self[name].map { Currency(atProviders: $0) } }

  /// An amount without its sign, which the kind of line tells; nil if there is none.
  func amount(_ name: String, in currency: Currency) throws(RecordRejection) -> Money? {
    guard let text = self[name] else { return nil }
    switch TypedPrice(text.trimmingCharacters(in: CharacterSet(charactersIn: "-−()")), in: currency) {
    case .missing: return nil
    case .amount(let amount): return amount
    case .unclear:
      throw RecordRejection(
        .invalidField, "row \(number) has the amount \(text), which is unclear: save the report with two decimals")
    }
  }
}

extension ProviderReport.Line {
  private static let unpaid: Set<String> = [
    "failed", "canceled", "cancelled", "created", "authorized", "pending", "incomplete", "blocked", "expired",
    "uncaptured", "processing",
  ]

  fileprivate init(_ row: ReportRow, of provider: PaymentMethod) throws(RecordRejection) {
    let isStripe = provider == .stripe
    let payment = row.id([isStripe ? "pi_" : "pay_"])
    let refund = row.id(isStripe ? ["re_", "pyr_"] : ["rfnd_"])
    let kind: Kind
    switch (row.word("kind"), row.word("status")) {
    case (_, let status?) where Self.unpaid.contains(status): kind = .unpaid
    case ("charge", _), ("payment", _): kind = .payment
    case ("refund", _): kind = .refund
    case ("refundfailure", _): kind = .returnedRefund
    case ("dispute", _): kind = .dispute
    case ("disputereversal", _): kind = .wonDispute
    case (let word?, _): kind = .other(word)
    case (nil, _): kind = refund == nil ? .payment : .refund
    }
    let id = kind == .payment ? payment : refund
    guard id != nil || payment != nil, let own = row.currency("currency") else {
      // A total, a payout, or something else that is not about a payment.
      self.init(row: row.number, kind: kind)
      return
    }
    let paid = row["paid"] == nil ? nil : row.currency("paidCurrency")
    let (fee, tax) = (try row.amount("fee", in: own), try row.amount("tax", in: own))
    self.init(
      row: row.number, kind: kind, id: id, payment: payment, mark: row.mark,
      amount: try row.amount(paid == nil ? "amount" : "paid", in: paid ?? own) ?? .zero, currency: paid ?? own,
      // Some reports have the fee with its tax, and some without.
      fees: fee.map { [$0, $0 + (tax ?? .zero)] } ?? [], feeCurrency: row.currency("feeCurrency") ?? own,
      refunded: try row.amount("refunded", in: own))
    let status = row.word("disputeStatus") ?? ""
    guard kind == .payment, !status.hasPrefix("warning"), !["won", "prevented"].contains(status) else { return }
    let told = try row.amount("disputed", in: currency).flatMap { $0 > .zero ? $0 : nil }
    disputed = told ?? (status.isEmpty ? nil : amount)
    isDisputeLost = status == "lost"
  }
}
