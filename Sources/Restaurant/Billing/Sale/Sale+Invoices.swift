import Ordering
package import RecordTypes
package import RoomCore

/// Nothing here knows what has happened to an order. It compares what is sold now with what was invoiced, and issues the
/// difference. So a cancellation, a changed line and a refund need no rule of their own, and a second call does nothing.
extension Sale {
  package mutating func requestInvoice(_ invoicing: Invoicing = .issue) {
    pending.invoicing = max(pending.invoicing, invoicing)
  }

  /// What is sold now.
  var supply: Supply { SoldCart.all(of: orders.oldestFirst, entries: bill?.entries ?? []).supply }

  /// Names a business on the invoice that is yet to be issued.
  ///
  /// - Throws: `invalid_field`.
  package mutating func setBuyer(_ buyer: Invoice.Buyer?, at now: Timestamp) throws(RecordRejection) {
    if let first = orders.first { try buyer?.check(in: first.currency) }
    changeOrders(at: now) { $0.buyer = buyer }
  }

  /// What a single invoice for all of it would show now, without a number; nil if it is cancelled.
  package func proForma(by seller: Invoice.Seller, at now: Timestamp) -> Invoice? {
    var draft = self
    draft.requestInvoice()
    return draft.nextInvoice(after: []) { _ in (seller, Invoice.Number(series: "", serial: 0, text: ""), now) }
  }

  /// What the pending changes mean for its invoices.
  package var invoicing: Invoicing {
    // A sitting that has ended gets no later occasion. It has no invoice yet if all of its rounds were cancelled.
    if sitting?.isOpen == false, pending.placesOrders || !pending.changedOrders.isEmpty { return .issue }
    return max(pending.invoicing, invoicingOfBill)
  }

  package var invoicingOfBill: Invoicing {
    guard let bill, let storedBill else { return .skip }
    if bill.status == .settled, storedBill.status != .settled { return .issue }
    return bill.earned == storedBill.earned ? .skip : .correct
  }

  /// The invoice or credit note that the pending changes need, if any.
  ///
  /// - Parameter header: takes a number from the restaurant's series. It is only called if one is needed.
  package func nextInvoice(
    after earlier: [Invoice], header: (Invoice.Kind) throws -> (Invoice.Seller, Invoice.Number, issuedAt: Timestamp)
  ) rethrows -> Invoice? {
    let orders = orders.oldestFirst
    guard invoicing >= (earlier.isEmpty ? .issue : .correct), let first = orders.first,
      let (kind, difference) = earlier.next(toReach: supply)
    else { return nil }
    let (seller, number, issuedAt) = try header(kind)
    let listed = orders.filter { kind == .creditNote || $0.status != .cancelled }
    return Invoice(
      id: shortDigest("\(first.tenant)\n\(id)\n\(earlier.count)"), tenant: first.tenant, subject: id,
      place: earlier.count, kind: kind, number: number, issuedAt: issuedAt, orderedAt: first.createdAt, seller: seller,
      buyer: earlier.isEmpty ? orders.lazy.compactMap(\.buyer).first : earlier.last?.buyer,
      orders: listed.map { Invoice.Order(id: $0.id, number: $0.number) }, orderType: first.kind,
      table: orders.lazy.compactMap(\.table).first,
      corrects: earlier.standing.map { Invoice.Reference(number: $0.number.text, issuedAt: $0.issuedAt) },
      currency: first.currency, supply: difference)
  }
}
