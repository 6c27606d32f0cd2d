import Billing
import JSONText
import Ordering
package import RecordCore
import RecordTypes
package import RoomCore
import Spreadsheets
import Store
import Tenants

/// Invoices and credit notes as a table for an accountant: a row for each, and a column for each tax. A credit note's amounts
/// are negative, so that the columns can be summed.
///
/// The headings need all taxes, so invoices are read twice. Only their keys stay in memory.
package struct InvoiceTable: Sendable {
  fileprivate typealias Key = (issuedAt: Timestamp, serial: Int64, id: String)

  private static let maxRows = 1_000_000
  private static let maxTaxes = 100

  private let directory: Directory
  private let tenant: TenantID
  private let calendar: BusinessCalendar
  private let keys: [Key]
  private let taxes: [String]
  /// The headings of the taxable values; nil without details.
  private let groups: [String]?

  /// - Parameter hasDetails: adds the taxable value for each rate, what was written off, and the buyer.
  /// - Throws: `limit_exceeded`.
  package init(of tenant: TenantID, _ selection: InvoiceSelection, hasDetails: Bool = false, in directory: Directory)
    async throws
  {
    var (keys, taxes, token): ([Key], Set<String>, PageToken?) = ([], [], nil)
    var groups: Set<String> = []
    repeat {
      let page = try await directory.asReport(of: tenant) {
        try await directory.invoices.list(tenant, selection, size: Directory.batchSize, after: token)
      }
      keys += page.entries.map(\.sortKey)
      taxes.formUnion(page.entries.flatMap(\.effect.taxes).map { Self.heading(of: $0.rate) })
      if hasDetails { groups.formUnion(page.entries.flatMap(\.supply.taxGroups).map { Self.heading(of: $0) }) }
      guard keys.count <= Self.maxRows, max(taxes.count, groups.count) <= Self.maxTaxes else {
        throw RecordRejection(
          .limitExceeded,
          "a file must have at most \(Self.maxRows) invoices with \(Self.maxTaxes) different taxes: choose a shorter time"
        )
      }
      token = page.next
    } while token != nil
    (self.directory, self.tenant, self.keys, self.taxes) = (directory, tenant, keys.sorted(by: <), taxes.sorted())
    self.groups = hasDetails ? groups.sorted() : nil
    calendar = try await directory.invoices.calendar(of: tenant)
  }

  /// Writes a CSV file in parts, oldest first.
  package func write(to output: ([UInt8]) async throws -> Void) async throws {
    try await output(TableText.file(of: [headings.map { .text($0) }]))
    for start in stride(from: 0, to: keys.count, by: Directory.batchSize) {
      let ids = RowList(keys[start...].prefix(Directory.batchSize).map { [$0.id] })
      let lines = try await directory.asReport(of: tenant) {
        try await directory.store.readRecords { records in
          let invoices = try records.select(
            Invoice.self, "WHERE id \(records.indexedIn(RowList.select("$1", "wanted text")))", ids.text)
          let badDebts = groups == nil ? [:] : try records.badDebts(ofBills: Set(invoices.map(\.subject)))
          return TableText.lines(
            of: invoices.sorted { $0.sortKey < $1.sortKey }.map { row(of: $0) + details(of: $0, badDebts) })
        }
      }
      try await output(lines)
    }
  }

  private func row(of invoice: Invoice) -> [TableCell] {
    let (effect, currency) = (invoice.effect, invoice.currency)
    let issued = calendar.in(zone: invoice.seller.timeZone).dateAndTime(at: invoice.issuedAt)
    let texts: [String] = [
      invoice.kind == .invoice ? "Invoice" : "Credit note", invoice.number.text, issued.date, issued.time,
      calendar.businessDay(at: invoice.orderedAt), invoice.corrects.map(\.number).joined(separator: " "),
      invoice.orders.compactMap { $0.number.map { "#\($0)" } }.joined(separator: " "), invoice.orderType.rawValue,
      invoice.table ?? "", invoice.seller.taxNumber ?? "", currency.code,
    ]
    let byHeading = Dictionary(effect.taxes.map { (Self.heading(of: $0.rate), $0.amount) }, uniquingKeysWith: +)
    var amounts = [effect.itemsTotal, effect.discount, effect.adjustment, effect.taxableValue]
    amounts += taxes.map { byHeading[$0] ?? .zero } + [effect.delivery, effect.tip, effect.total]
    return texts.map { .text($0) } + amounts.map { TableCell($0, currency) }
  }

  /// A write-off stands beside its bill's first invoice.
  private func details(of invoice: Invoice, _ badDebts: [String: Money]) -> [TableCell] {
    guard let groups else { return [] }
    let values = Dictionary(
      invoice.effect.taxGroups.map { (Self.heading(of: $0), $0.taxableValue) }, uniquingKeysWith: +)
    let amounts = groups.map { values[$0] } + [invoice.place == 0 ? badDebts[invoice.subject] : nil]
    return amounts.map { TableCell($0 ?? .zero, invoice.currency) }
      + [invoice.buyer?.name, invoice.buyer?.taxNumber].map { .text($0 ?? "") }
  }

  private static func heading(of group: Supply.TaxGroup) -> String {
    group.rates.isEmpty
      ? "Non-taxable value" : "Taxable value at " + group.rates.map { heading(of: $0) }.joined(separator: " + ")
  }

  private static func heading(of rate: TaxRate?) -> String {
    guard let rate else { return "Tax" }
    return "\(rate.name) \(JSONWriter.text { $0.decimal(units: rate.milliPercent, digits: 3) })%"
  }

  private var detailHeadings: [String] { groups.map { $0 + ["Written off", "Buyer", "Buyer's tax number"] } ?? [] }

  private var headings: [String] {
    [
      "Type", "Number", "Date", "Time", "Business day", "Corrects", "Orders", "Order type", "Table", "Tax number",
      "Currency", "Items", "Discount", "Adjustment", "Taxable value",
    ] + taxes + ["Delivery", "Tip", "Total"] + detailHeadings
  }
}

extension TableCell {
  fileprivate init(_ amount: Money, _ currency: Currency) {
    self = .number(JSONWriter.text { $0.decimal(units: amount.minorUnits, digits: currency.minorDigits) })
  }
}

extension Invoice {
  fileprivate var sortKey: InvoiceTable.Key { (issuedAt, number.serial, id) }
}
