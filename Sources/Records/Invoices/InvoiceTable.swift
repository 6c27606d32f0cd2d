import JSONText
import Ordering
import RoomCore
import Spreadsheets

/// Invoices and credit notes as a table for an accountant: a row for each, and a column for each tax. A credit note's amounts
/// are negative, so that the columns can be summed.
package struct InvoiceTable: Sendable {
  private struct Entry: Sendable {
    let issuedAt: Timestamp
    let serial: Int64
    let before: [TableCell]
    /// By heading.
    let taxes: [String: Money]
    let after: [TableCell]
    let currency: Currency
  }

  private static let mostRows = 50_000
  private static let mostTaxes = 100

  private let calendar: BusinessCalendar
  private var entries: [Entry] = []
  private var taxes: Set<String> = []

  init(_ calendar: BusinessCalendar) { self.calendar = calendar }

  /// - Throws: `limit_exceeded`.
  mutating func add(_ invoices: [Invoice]) throws(RecordRejection) {
    for invoice in invoices {
      let entry = entry(of: invoice)
      entries.append(entry)
      taxes.formUnion(entry.taxes.keys)
    }
    guard entries.count <= Self.mostRows, taxes.count <= Self.mostTaxes else {
      throw RecordRejection(
        .limitExceeded,
        "a file has at most \(Self.mostRows) invoices with \(Self.mostTaxes) different taxes: choose a shorter time")
    }
  }

  private func entry(of invoice: Invoice) -> Entry {
    let (effect, currency) = (invoice.effect, invoice.currency)
    let issued = calendar.in(zone: invoice.seller.timeZone).dateAndTime(at: invoice.issuedAt)
    let texts: [String] = [
      invoice.kind == .invoice ? "Invoice" : "Credit note", invoice.number.text, issued.date, issued.time,
      calendar.businessDay(at: invoice.orderedAt), invoice.corrects.map(\.number).joined(separator: " "),
      invoice.orders.compactMap { $0.number.map { "#\($0)" } }.joined(separator: " "), invoice.orderType.rawValue,
      invoice.table ?? "", invoice.seller.taxNumber ?? "", currency.code,
    ]
    let amounts = [effect.itemsTotal, effect.discount, effect.adjustment, effect.taxableValue]
    return Entry(
      issuedAt: invoice.issuedAt, serial: invoice.number.serial,
      before: texts.map { .text($0) } + amounts.map { TableCell($0, currency) },
      taxes: Dictionary(effect.taxes.map { (Self.heading(of: $0.rate), $0.amount) }, uniquingKeysWith: +),
      after: [effect.delivery, effect.tip, effect.total].map { TableCell($0, currency) }, currency: currency)
  }

  private static func heading(of rate: TaxRate?) -> String {
    guard let rate else { return "Tax" }
    return "\(rate.name) \(JSONWriter.text { $0.decimal(units: rate.milliPercent, digits: 3) })%"
  }

  /// A CSV file, oldest first.
  package var file: [UInt8] {
    let taxes = taxes.sorted()
    let headings: [String] =
      [
        "Type", "Number", "Date", "Time", "Business day", "Corrects", "Orders", "Order type", "Table", "Tax number",
        "Currency", "Items", "Discount", "Adjustment", "Taxable value",
      ] + taxes + ["Delivery", "Tip", "Total"]
    let sorted = entries.sorted { ($0.issuedAt, $0.serial) < ($1.issuedAt, $1.serial) }
    let rows = sorted.map { entry -> [TableCell] in
      entry.before + taxes.map { TableCell(entry.taxes[$0] ?? .zero, entry.currency) } + entry.after
    }
    return TableText.file(of: [headings.map { TableCell.text($0) }] + rows)
  }
}

extension TableCell {
  fileprivate init(_ amount: Money, _ currency: Currency) {
    self = .number(JSONWriter.text { $0.decimal(units: amount.minorUnits, digits: currency.minorDigits) })
  }
}
