import Billing
import Ordering
import Orders
import RecordCore
import RecordTypes
package import RoomCore
import Store

/// Whether numbers have no gaps, invoices less credit notes are what was sold, and each served order has an invoice.
package struct InvoiceAudit: Sendable {
  package fileprivate(set) var invoices = 0
  package fileprivate(set) var creditNotes = 0
  /// What is wrong, for operators.
  package fileprivate(set) var faults: [String] = []
}

private struct Series: Hashable, Sendable {
  let tenant: TenantID
  let name: String

  func gap(_ serials: Range<Int64>) -> [String] {
    guard !serials.isEmpty else { return [] }
    let ends = [serials.lowerBound, serials.upperBound - 1].map {
      Invoice.Number(series: name, serial: $0, prefix: nil)
    }
    let missing = serials.count == 1 ? "\(ends[0].text) is" : "\(ends[0].text) to \(ends[1].text) are"
    return ["invoices of \(tenant): \(missing) missing"]
  }
}

extension AuditService {
  /// Reads in parts, so a server may go on issuing.
  ///
  /// - Parameters:
  ///   - tenant: nil for all.
  ///   - period: in which they were issued. Numbers that are missing at its ends are not found.
  package func invoices(of tenant: TenantID?, in period: Range<Timestamp> = .always) async throws -> InvoiceAudit {
    let counters = try await directory.store.readRecords { records in
      try records.run("SELECT tenant, series, last FROM invoice_numbers ORDER BY tenant, series").map { row in
        try (series: Series(tenant: row["tenant"], name: row["series"]), last: row["last"] as Int64)
      }
    }
    var audit = InvoiceAudit()
    var seen: [Series: Int64] = [:]
    var firstIssues: [TenantID: Timestamp] = [:]
    var place = (series: Series(tenant: tenant ?? TenantID(""), name: ""), serial: Int64(0))
    while true {
      let (series, serial) = place
      let page = try await directory.store.readRecords {
        try $0.auditedInvoices(of: tenant, in: period, after: series, serial)
      }
      if page.isEmpty { break }
      for (invoice, faults) in page {
        place = (Series(tenant: invoice.tenant, name: invoice.number.series), invoice.number.serial)
        let previous = seen[place.series] ?? (period == .always ? 0 : place.serial - 1)
        audit.faults += place.series.gap(min(previous + 1, place.serial)..<place.serial)
        audit.faults += faults.map { "invoice \(invoice.number.text) of \(invoice.tenant): \($0)" }
        if invoice.kind == .invoice { audit.invoices += 1 } else { audit.creditNotes += 1 }
        seen[place.series] = place.serial
        firstIssues[invoice.tenant] = min(firstIssues[invoice.tenant] ?? invoice.issuedAt, invoice.issuedAt)
      }
    }
    for (series, last) in counters where period == .always && (tenant == nil || tenant == series.tenant) {
      audit.faults += series.gap(min(seen[series, default: 0], last) + 1..<last + 1)
    }
    for (tenant, start) in firstIssues.sorted(by: { $0.key.value < $1.key.value }) {
      audit.faults += try await servedWithoutInvoice(tenant, in: start..<period.upperBound).map {
        "order \($0): it is served, and has no invoice"
      }
    }
    return audit
  }

  /// - Parameter period: begins with the tenant's first invoice. Earlier orders may be from a version without invoices.
  private func servedWithoutInvoice(_ tenant: TenantID, in period: Range<Timestamp>) async throws -> [String] {
    var (orders, token): ([String], PageToken?) = ([], PageToken(time: period.upperBound.millis, id: ""))
    repeat {
      let page = try await directory.store.readRecords { [token] in
        try $0.page(Self.served, tenant, period.lowerBound, size: Directory.batchSize, after: token)
      }
      orders += page.entries.compactMap(\.self)
      token = page.next
    } while token != nil
    return orders
  }

  /// The id of each served order that should have an invoice and has none; nil for the others.
  private static let served = PageQuery<String?>(
    """
    SELECT created_at, id, sitting, (SELECT s.ended_at FROM sittings s WHERE s.id = orders.sitting) AS ended_at, (
      SELECT i.id FROM invoices i
      WHERE i.subject = coalesce(orders.sitting, orders.collaborative_order, orders.id) AND i.tenant = orders.tenant LIMIT 1
    ) AS invoice FROM orders
    """, where: "tenant = $1 AND status = 'delivered' AND created_at >= $2", by: "created_at", "id"
  ) { row in
    let (sitting, invoice): (String?, String?) = try (row["sitting"], row["invoice"])
    let isDue = try sitting == nil || (row["ended_at"] as Timestamp?) != nil
    return invoice == nil && isDue ? try row["id"] as String : nil
  }
}

extension RecordTransaction {
  /// The next invoices by tenant, series and serial, each with its faults.
  fileprivate func auditedInvoices(
    of tenant: TenantID?, in period: Range<Timestamp>, after series: Series, _ serial: Int64
  ) throws -> [(invoice: Invoice, faults: [String])] {
    let rows = try run(
      """
      \(Invoice.sqlTable.select) WHERE (tenant, series, serial) > ($1, $2, $3) AND issued_at >= $4 AND issued_at < $5
      ORDER BY tenant, series, serial LIMIT 100
      """, series.tenant, series.name, serial, period.lowerBound, period.upperBound)
    return try rows.compactMap { row in
      let (invoice, total) = try (Invoice(row: row), row["total"] as Money)
      guard tenant == nil || tenant == invoice.tenant else { return nil }
      let text = invoice.currency.text(of:)
      let wrongSum = "its total is \(text(total)), and its parts add up to \(text(invoice.supply.total))"
      return (invoice, (total == invoice.supply.total ? [] : [wrongSum]) + (try saleFaults(of: invoice)))
    }
  }

  /// Compares all invoices of a subject with what it has sold, if this is the last of them.
  private func saleFaults(of invoice: Invoice) throws -> [String] {
    let all = try invoices(invoice.tenant, of: invoice.subject)
    guard all.last?.id == invoice.id else { return [] }
    guard let id = invoice.orders.first?.id, let order = try order(invoice.tenant, id) else {
      return ["the order that it is for is missing"]
    }
    let (sold, invoiced) = (try sold(ordersInvoiced(with: order)).supply, all.balance)
    guard (sold - invoiced).hasValue else { return [] }
    // Up to 0.4.0 an invoice could have a guest's part of the tax instead of that of their dishes, and it cannot be changed.
    if sold.total == invoiced.total, sold.hasTaxByRates, !invoiced.hasTaxByRates { return [] }
    // A table may order more after it has asked for its invoice.
    if sold.total > invoiced.total, let id = order.sitting, try sitting(invoice.tenant, id)?.isOpen == true {
      return []
    }
    let text = { (supply: Supply) in
      "\(invoice.currency.text(of: supply.total)) with \(invoice.currency.text(of: supply.tax)) tax"
    }
    return ["invoices less credit notes are \(text(invoiced)), and \(text(sold)) was sold"]
  }
}
