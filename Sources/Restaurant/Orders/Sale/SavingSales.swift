import Billing
import JSONText
import RecordCore
import RecordTypes
import RoomCore

extension TenantTurn {
  /// Stores a changed sale, with all that follows from the change. No step calls another.
  ///
  /// - Returns: the new invoice or credit note, if there is one.
  @discardableResult
  func save(_ sale: inout Sale, at now: Timestamp) throws -> Invoice? {
    for cart in sale.carts where sale.pending.changedCarts.contains(cart.id) { try update(cart) }
    let billEvents = try saveBill(of: sale)
    let orderEvents = try saveOrders(of: &sale, at: now)
    let sittingEvents = try saveSitting(of: &sale, at: now)
    let invoice = try reconcileInvoices(of: sale, at: now)
    try publishEvents(of: sale, orders: orderEvents, billAndSitting: billEvents + sittingEvents, invoice)
    for notification in sale.pending.notifications { try send(notification, at: now) }
    for case (.status, let order) in sale.pending.changedOrders { try finishErasure(after: order) }
    sale.markSaved()
    return invoice
  }

  private func saveBill(of sale: Sale) throws -> [RecordEvent] {
    guard let bill = sale.bill, sale.isBillChanged else { return [] }
    try write(bill, insteadOf: sale.storedBill)
    var event = RecordEvent(of: try billView(of: sale))
    event.attachment = ProgressUpdate(billOf: sale)?.encoded ?? []
    return [event]
  }

  private func saveOrders(of sale: inout Sale, at now: Timestamp) throws -> [RecordEvent] {
    let updates = try sale.pending.changedOrders.map {
      try write($0.change, of: $0.order, changesCart: !sale.pending.changedCarts.isEmpty)
    }
    guard sale.pending.placesOrders else { return updates }
    let placed = try placeOrders(of: sale, at: now)
    sale.add(placed: placed)
    return updates + placed.map { RecordEvent(.orderCreated, of: $0) }
  }

  /// - Returns: the event to publish.
  func write(_ change: Sale.OrderChange, of order: PlacedOrder, changesCart: Bool = false) throws -> RecordEvent {
    // The notes of an erased customer go when the order ends.
    let isErased = if case .erased = order.orderer { true } else { false }
    let hasErasedGuest = (order.items + order.changes.map(\.before)).contains(where: \.isOfErasedGuest)
    try update(order, by: change == .status && !isErased && !hasErasedGuest ? PlacedOrder.statusUpdate : nil)
    var event = RecordEvent(change == .status ? .orderStatusUpdated : .orderUpdated, of: order)
    if !changesCart, order.collaborativeOrder != nil { event.attachment = ProgressUpdate.order(order).encoded }
    return event
  }

  private func saveSitting(of sale: inout Sale, at now: Timestamp) throws -> [RecordEvent] {
    guard sale.pending.changesSitting else { return [] }
    if sale.reopensSitting(at: now) { try sale.changeSitting { try resume(&$0, in: nil) } }
    sale.changeSitting { $0.touch(at: now) }
    guard let view = sale.sittingView else { return [] }
    if sale.pending.freesTable { try assign(nil, toTable: view.sitting.table) }
    try update(view.sitting)
    return [RecordEvent(of: view)]
  }

  /// An invoice's event follows those of its cause.
  private func publishEvents(of sale: Sale, orders: [RecordEvent], billAndSitting: [RecordEvent], _ invoice: Invoice?)
    throws
  {
    let invoices = invoice.map { [RecordEvent(of: $0)] } ?? []
    let groups =
      switch (sale.pending.publishesBillFirst, sale.invoicingOfBill) {
      case (false, _): [orders, billAndSitting, invoices]
      case (true, .skip): [billAndSitting, orders, invoices]
      case (true, _): [billAndSitting, invoices, orders]
      }
    for event in groups.joined() { try publish(event) }
  }

  private func send(_ notification: Sale.Notification, at now: Timestamp) throws {
    switch notification {
    case .order(let kind, let order): try notify(kind, of: order, at: now)
    case .participants(let kind, let cart, let participants): try notify(kind, of: cart, to: participants, at: now)
    }
  }
}

extension RecordEvent {
  fileprivate init(of view: BillView) {
    let (bill, data) = (view.bill, JSONWriter.object { $0.bill(view, for: .staff) })
    self.init(.billUpdated, tenant: bill.tenant, key: "\(bill.id)/\(bill.version)", at: bill.updatedAt, data: data)
  }

  init(of view: SittingView) {
    let (sitting, data) = (view.sitting, JSONWriter.object { $0.sitting(view) })
    let key = "\(sitting.id)/\(sitting.version)"
    self.init(.sittingUpdated, tenant: sitting.tenant, key: key, at: sitting.updatedAt, data: data)
  }

  fileprivate init(of invoice: Invoice) {
    let data = JSONWriter.object { $0.invoice(invoice) }
    self.init(.invoiceIssued, tenant: invoice.tenant, key: invoice.id, at: invoice.issuedAt, data: data)
  }
}
