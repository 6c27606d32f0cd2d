import Ordering
import RoomCore
import Store

/// Nothing here knows what has happened to an order. It compares what is sold now with what was invoiced, and issues the
/// difference. So a cancellation, a changed line and a refund need no rule of their own, and a second call does nothing.
extension TenantTurn {
  /// For a change that may issue an invoice.
  func expectInvoice(of subject: String) throws {
    try expect { _ = try ($0.invoices(tenant, of: subject), $0.settings(of: tenant), $0.name(ofTenant: tenant)) }
  }

  /// Stores the difference between what was sold and what was invoiced.
  ///
  /// - Returns: the new invoice or credit note, if there is one.
  func reconcileInvoices(of sale: Sale, at now: Timestamp) throws -> Invoice? {
    let (subject, orders) = (sale.id, sale.orders.oldestFirst)
    guard sale.invoicing != .skip, let first = orders.first else { return nil }
    try expectInvoice(of: subject)
    let earlier = try invoices(tenant, of: subject)
    guard sale.invoicing == .issue || !earlier.isEmpty, let (kind, supply) = earlier.next(toReach: sale.supply) else {
      return nil
    }
    let settings = try settings(of: tenant)
    let (number, issuedAt) = try nextNumber(tenant, kind, settings, at: now)
    let invoice = Invoice(
      id: shortDigest("\(tenant)\n\(subject)\n\(earlier.count)"), tenant: tenant, subject: subject,
      place: earlier.count, kind: kind, number: number, issuedAt: issuedAt, orderedAt: first.createdAt,
      seller: Invoice.Seller(
        name: try name(ofTenant: tenant), address: settings.address, phone: settings.phone,
        taxNumber: settings.taxNumber, timeZone: settings.timeZone, footer: settings.invoices.footer),
      orders: orders.filter { kind == .creditNote || $0.status != .cancelled }.map {
        Invoice.Order(id: $0.id, number: $0.number)
      }, orderType: first.kind, table: orders.lazy.compactMap(\.table).first,
      corrects: earlier.standing.map { Invoice.Reference(number: $0.number.text, issuedAt: $0.issuedAt) },
      currency: first.currency, supply: supply)
    try insert(invoice)
    return invoice
  }

  /// The counter changes in the transaction that stores the invoice, so no number is lost or given twice. A later number
  /// never has an earlier time, whatever the nodes' clocks say.
  private func nextNumber(
    _ tenant: TenantID, _ kind: Invoice.Kind, _ settings: TenantSettings, at now: Timestamp
  ) throws -> (Invoice.Number, Timestamp) {
    let series = Invoice.Number.series(of: kind, in: BusinessCalendar(settings).financialYear(at: now))
    let rows = try run(
      """
      INSERT INTO invoice_numbers (tenant, series, last, last_at) VALUES ($1, $2, 1, $3)
      ON CONFLICT (tenant, series) DO UPDATE SET last = invoice_numbers.last + 1,
        last_at = CASE WHEN invoice_numbers.last_at > excluded.last_at THEN invoice_numbers.last_at ELSE excluded.last_at END
      RETURNING last, last_at
      """, tenant, series, now)
    guard let row = rows.first else { throw StoreError.corrupt("the series \(series) of invoices has no counter") }
    return try (Invoice.Number(series: series, serial: row["last"], prefix: settings.invoices.prefix), row["last_at"])
  }
}

extension RecordTransaction {
  /// Oldest first.
  func invoices(_ tenant: TenantID, of subject: String) throws -> [Invoice] {
    try select(Invoice.self, "WHERE subject = $1 AND tenant = $2 ORDER BY place", subject, tenant)
  }

  /// The orders that share an invoice with this one, as they are stored, oldest first.
  func ordersInvoiced(with order: PlacedOrder) throws -> [PlacedOrder] {
    let column = order.sitting != nil ? "sitting" : order.collaborativeOrder != nil ? "collaborative_order" : "id"
    return try select(PlacedOrder.self, "WHERE \(column) = $1", order.invoiceSubject)
      .filter { $0.tenant == order.tenant && $0.invoiceSubject == order.invoiceSubject }.oldestFirst
  }

  /// What is left of the orders that share an invoice, after all that was taken off their bill.
  func sold(_ orders: [PlacedOrder]) throws -> [SoldCart] {
    guard let first = orders.first else { return [] }
    let rows = try run("SELECT kind, amount FROM ledger WHERE bill = $1 AND account = 'sales'", first.invoiceSubject)
    return SoldCart.all(of: orders, salesEntries: try rows.map { try ($0["kind"], $0["amount"]) })
  }

  /// Replaces a customer's number in the names of dishes, the only place where an invoice can have it.
  func redactInvoices(of order: PlacedOrder, _ phone: PhoneNumber, as pseudonym: Pseudonym) throws {
    for old in try invoices(order.tenant, of: order.invoiceSubject) {
      var invoice = old
      for index in invoice.supply.lines.indices {
        invoice.supply.lines[index].dishName.replace(phone.text, with: pseudonym.text)
      }
      if invoice != old { try update(invoice) }
    }
  }
}
