package import Billing
package import Ordering
package import RecordCore
import RecordTypes
package import RoomCore
import Store
package import Tenants

/// Which of a tenant's invoices and credit notes are meant.
package struct InvoiceSelection: Sendable {
  /// Which of its times must be in the period.
  package enum Time: String, Sendable, CaseIterable { case issued, ordered }

  let period: Range<Timestamp>
  let time: Time

  package init(_ period: Range<Timestamp>, by time: Time) {
    self.period = period
    self.time = time
  }
}

extension InvoiceService {
  /// Issues an order's invoice, unless it has one.
  ///
  /// - Returns: all its invoices and credit notes, oldest first.
  /// - Throws: `order_not_found`, or `invalid_transition` if it was cancelled without an invoice.
  package func issue(_ tenant: TenantID, for id: String, by staff: StaffMember? = nil) async throws -> [Invoice] {
    try await directory.writeNow(tenant) { records, now in
      let order = try records.requireOrder(tenant, id)
      var sale = try records.sale(of: order)
      sale.requestInvoice()
      if let new = try records.save(&sale, at: now) {
        try records.log(StaffAction(.invoiceIssued, order.id, new.number.text), by: staff, at: now)
      }
      let all = try records.invoices(tenant, of: order.invoiceSubject)
      guard !all.isEmpty else {
        throw RecordRejection(.invalidTransition, "an order that is cancelled gets no invoice")
      }
      return all
    }
  }

  /// The bill for guests to look at. Nothing is issued.
  ///
  /// - Throws: `order_not_found`, `invalid_transition`.
  package func proForma(_ tenant: TenantID, for id: String) async throws -> Invoice {
    let now = directory.now()
    return try await directory.store.readRecords { records in
      let sale = try records.sale(of: records.requireOrder(tenant, id))
      guard let draft = sale.proForma(by: try records.seller(tenant, records.settings(of: tenant)), at: now) else {
        throw RecordRejection(.invalidTransition, "an order that is cancelled has no bill")
      }
      return draft
    }
  }

  /// Names a business on an order's invoice; nil removes it.
  ///
  /// - Throws: `order_not_found`, `invalid_transition`, `invalid_field`, `upgrade_pending`.
  package func setBuyer(_ tenant: TenantID, for id: String, _ buyer: Invoice.Buyer?, by staff: StaffMember? = nil)
    async throws
  {
    try await directory.writeNow(tenant) { records, now in
      try records.require(.tableService)
      var sale = try records.sale(of: records.requireOrder(tenant, id))
      guard try records.invoices(tenant, of: sale.id).isEmpty else {
        throw RecordRejection(.invalidTransition, "the invoice is issued already, and never changes")
      }
      try sale.setBuyer(buyer, at: now)
      try records.save(&sale, at: now)
      try records.log(StaffAction(.orderChanged, id), by: staff, at: now)
    }
  }

  /// Oldest first.
  ///
  /// - Throws: `order_not_found`.
  package func list(_ tenant: TenantID, ofOrder id: String) async throws -> [Invoice] {
    try await directory.store.readRecords {
      try $0.invoices(tenant, of: try $0.requireOrder(tenant, id).invoiceSubject)
    }
  }

  /// Those of a room's order, or of the sitting that the room belongs to. Oldest first.
  ///
  /// - Parameters:
  ///   - state: the room's present order; nil if nobody has joined it.
  ///   - person: who asks. The next party may have got a room of a sitting that has ended since.
  package func list(
    _ tenant: TenantID, in room: RoomID, _ state: CollaborativeOrder?, for person: ParticipantID?
  ) async throws -> [Invoice] {
    try await directory.store.readRecords { records in
      let sitting = try records.sitting(of: room, for: person)?.sitting.id.name
      let subjects = [sitting, state.map { CollaborativeOrderRecord(room: room, $0).id }].compactMap(\.self)
      return try Set(subjects).sorted().flatMap { try records.invoices(tenant, of: $0) }
    }
  }

  /// - Throws: `invoice_not_found`.
  package func get(_ tenant: TenantID, _ id: String) async throws -> Invoice {
    let found = try await directory.store.readWithOneStatement {
      try $0.select(Invoice.self, "WHERE tenant = $1 AND id = $2", tenant, id).first
    }
    guard let found else { throw RecordRejection(.invoiceNotFound, "there is no such invoice") }
    return found
  }

  /// Newest first.
  package func list(
    _ tenant: TenantID, _ selection: InvoiceSelection, size: Int = 20, after: PageToken? = nil
  ) async throws -> Page<Invoice> {
    let (query, period) = (selection.time == .issued ? Invoice.byIssue : Invoice.byOrder, selection.period)
    return try await directory.store.readWithOneStatement {
      try $0.page(query, tenant, period.lowerBound, period.upperBound, size: size, after: after)
    }
  }

  package func calendar(of tenant: TenantID) async throws -> BusinessCalendar {
    BusinessCalendar(try await directory.tenants.find(tenant)?.settings ?? .none)
  }
}

extension Invoice {
  fileprivate static let byIssue = pages(where: "tenant = $1 AND issued_at >= $2 AND issued_at < $3", by: "issued_at")
  fileprivate static let byOrder = pages(
    where: "tenant = $1 AND ordered_at >= $2 AND ordered_at < $3", by: "ordered_at")
}
