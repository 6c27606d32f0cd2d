import Ordering
package import RecordTypes
package import RoomCore

/// All that shares one bill and one series of invoices: a table's sitting, a collaborative order, or an order that was
/// placed directly.
///
/// Methods only change this value, and note in `pending` what has to follow. `TenantTurn.save` does that.
///
///     var sale = try turn.sale(ofBill: id)
///     try sale.changeBill(at: now) { try $0.writeOff(at: now) }
///     try turn.save(&sale, at: now)
package struct Sale: Sendable {
  /// The id of its bill, and the subject of its invoices.
  package let id: String
  /// One for each round of a sitting; none for an order that was placed directly.
  package internal(set) var carts: [CollaborativeOrderRecord]
  package internal(set) var orders: [PlacedOrder]
  package internal(set) var sitting: Sitting?
  package internal(set) var bill: OrderBill?
  package private(set) var storedBill: OrderBill?
  package internal(set) var pending = Pending()

  /// What has happened since the sale was loaded or saved.
  package struct Pending: Sendable {
    package internal(set) var changedCarts: Set<String> = []
    /// Each version, because each has an event.
    package internal(set) var changedOrders: [(change: OrderChange, order: PlacedOrder)] = []
    /// Whether the last cart goes to the kitchen.
    package internal(set) var placesOrders = false
    /// For those orders, if staff have named it.
    package internal(set) var table: String?
    package internal(set) var changesSitting = false
    package internal(set) var freesTable = false
    var invoicing = Invoicing.skip
    package internal(set) var notifications: [Notification] = []
    /// Released clients get the events of a new bill, and of a bill that a status changes, before those of the orders.
    package internal(set) var publishesBillFirst = false
  }

  package enum OrderChange: Sendable { case status, details }

  package enum Invoicing: Comparable, Sendable {
    case skip
    /// Only if there is an invoice already.
    case correct
    case issue
  }

  package enum Notification: Sendable {
    /// For everybody who gets something from the order.
    case order(NoticeKind, PlacedOrder)
    case participants(NoticeKind, CollaborativeOrderRecord, [ParticipantID])
  }

  /// A stored sale.
  package init(
    id: String, carts: [CollaborativeOrderRecord] = [], orders: [PlacedOrder] = [], sitting: Sitting? = nil,
    bill: OrderBill? = nil
  ) {
    (self.id, self.carts, self.orders, self.sitting) = (id, carts, orders, sitting)
    (self.bill, storedBill) = (bill, bill)
  }

  /// The sale of a final cart that is no round of a sitting. The kitchen gets it when its bill's terms say so.
  ///
  /// - Parameter terms: nil if it gets no bill.
  package init(
    finalizing cart: CollaborativeOrderRecord, terms: PaymentTerms?, table: String? = nil, at now: Timestamp
  ) {
    self.init(id: cart.id, carts: [cart])
    (pending.table, pending.publishesBillFirst) = (table, !cart.isOfCounter)
    guard let terms, let state = cart.state,
      var bill = OrderBill(of: cart, state.shares ?? [], in: state.currency, host: state.owner, terms: terms, at: now)
    else {
      pending.placesOrders = true
      return
    }
    if cart.isOfCounter { bill.dueAt = nil }
    applyBill(bill, at: now)
  }

  package mutating func markSaved() { (storedBill, pending) = (bill, Pending()) }
}
