package import Billing
package import Ordering
import RecordCore
package import RecordTypes
package import RoomCore
package import Store
import Tenants

extension TenantTurn {
  /// For a change that may issue an invoice.
  func expectInvoice(of subject: String) throws {
    try expect {
      _ = try (
        $0.invoices(tenant, of: subject), $0.settings(of: tenant), $0.name(ofTenant: tenant),
        $0.invoiceCounters(of: tenant)
      )
    }
  }

  /// Stores the difference between what was sold and what was invoiced.
  ///
  /// - Returns: the new invoice or credit note, if there is one.
  func reconcileInvoices(of sale: Sale, at now: Timestamp) throws -> Invoice? {
    guard sale.invoicing != .skip, !sale.orders.isEmpty else { return nil }
    try expectInvoice(of: sale.id)
    let invoice = try sale.nextInvoice(after: invoices(tenant, of: sale.id)) { kind in
      let settings = try settings(of: tenant)
      let seller = try seller(tenant, settings)
      let (number, issuedAt) = try nextNumber(kind, settings, at: now)
      return (seller, number, issuedAt)
    }
    if let invoice { try insert(invoice) }
    return invoice
  }

  /// The counter changes in the transaction that stores the invoice, so no number is lost or given twice. A later number
  /// never has an earlier time, whatever the nodes' clocks say.
  private func nextNumber(
    _ kind: Invoice.Kind, _ settings: TenantSettings, at now: Timestamp
  ) throws -> (Invoice.Number, Timestamp) {
    let series = Invoice.Number.series(of: kind, in: BusinessCalendar(settings).financialYear(at: now))
    let last = try invoiceCounters(of: tenant).first { $0.series == series }
    let (serial, issuedAt) = ((last?.serial ?? 0) + 1, max(now, last?.issuedAt ?? now))
    try run(
      """
      INSERT INTO invoice_numbers (tenant, series, last, last_at) VALUES ($1, $2, $3, $4)
      ON CONFLICT (tenant, series) DO UPDATE SET last = excluded.last, last_at = excluded.last_at
      """, tenant, series, serial, issuedAt)
    return (Invoice.Number(series: series, serial: serial, prefix: settings.invoices.prefix), issuedAt)
  }
}

extension RecordTransaction {
  /// Two for each year.
  fileprivate func invoiceCounters(of tenant: TenantID) throws -> [(series: String, serial: Int64, issuedAt: Timestamp)]
  {
    try run("SELECT series, last, last_at FROM invoice_numbers WHERE tenant = $1", tenant).map {
      try ($0["series"], $0["last"], $0["last_at"])
    }
  }

  func seller(_ tenant: TenantID, _ settings: TenantSettings) throws -> Invoice.Seller {
    Invoice.Seller(
      name: try name(ofTenant: tenant), address: settings.address, phone: settings.phone, taxNumber: settings.taxNumber,
      timeZone: settings.timeZone, footer: settings.invoices.footer, fssaiNumber: settings.invoices.fssaiNumber,
      isComposition: settings.invoices.isComposition)
  }

  /// Oldest first.
  package func invoices(_ tenant: TenantID, of subject: String) throws -> [Invoice] {
    try select(Invoice.self, "WHERE subject = $1 AND tenant = $2 ORDER BY place", subject, tenant)
  }

  /// Replaces a customer's number in the invoices of an order.
  package func redactInvoices(of order: PlacedOrder, _ phone: PhoneNumber, as pseudonym: Pseudonym) throws {
    for old in try invoices(order.tenant, of: order.invoiceSubject) {
      var invoice = old
      invoice.redact(phone, as: pseudonym)
      if invoice != old { try update(invoice) }
    }
  }
}
