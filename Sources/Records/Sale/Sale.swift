import Ordering
import RoomCore

/// All that shares one bill and one series of invoices: a table's sitting, a collaborative order, or an order that was
/// placed directly.
///
/// Methods only change this value, and note in `pending` what has to follow. `TenantTurn.save` does that.
///
///     var sale = try turn.sale(ofBill: id)
///     try sale.changeBill(at: now) { try $0.writeOff(at: now) }
///     try turn.save(&sale, at: now)
struct Sale: Sendable {
  /// The id of its bill, and the subject of its invoices.
  let id: String
  /// One for each round of a sitting; none for an order that was placed directly.
  var carts: [CollaborativeOrderRecord]
  var orders: [PlacedOrder]
  var sitting: Sitting?
  var bill: OrderBill?
  private(set) var storedBill: OrderBill?
  var pending = Pending()

  /// What has happened since the sale was loaded or saved.
  struct Pending: Sendable {
    var changedCarts: Set<String> = []
    /// Each version, because each has an event.
    var changedOrders: [(change: OrderChange, order: PlacedOrder)] = []
    /// Whether the last cart goes to the kitchen.
    var placesOrders = false
    /// For those orders, if staff have named it.
    var table: String?
    var changesSitting = false
    var freesTable = false
    var invoicing = Invoicing.skip
    var notifications: [Notification] = []
    /// Released clients get the events of a new bill, and of a bill that a status changes, before those of the orders.
    var publishesBillFirst = false
  }

  enum OrderChange: Sendable { case status, details }

  enum Invoicing: Comparable, Sendable {
    case skip
    /// Only if there is an invoice already.
    case correct
    case issue
  }

  enum Notification: Sendable {
    /// For everybody who gets something from the order.
    case order(NoticeKind, PlacedOrder)
    case participants(NoticeKind, CollaborativeOrderRecord, [ParticipantID])
  }

  /// A stored sale.
  init(
    id: String, carts: [CollaborativeOrderRecord] = [], orders: [PlacedOrder] = [], sitting: Sitting? = nil,
    bill: OrderBill? = nil
  ) {
    (self.id, self.carts, self.orders, self.sitting) = (id, carts, orders, sitting)
    (self.bill, storedBill) = (bill, bill)
  }

  /// The sale of a final cart that is no round of a sitting. The kitchen gets it when its bill's terms say so.
  ///
  /// - Parameter terms: nil if it gets no bill.
  init(finalizing cart: CollaborativeOrderRecord, terms: PaymentTerms?, table: String? = nil, at now: Timestamp) {
    self.init(id: cart.id, carts: [cart])
    (pending.table, pending.publishesBillFirst) = (table, !cart.isOfCounter)
    guard let terms, let state = cart.state,
      var bill = OrderBill(of: cart, state.shares ?? [], in: state.currency, host: state.owner, terms: terms, at: now)
    else {
      pending.placesOrders = true
      return
    }
    if cart.isOfCounter { bill.dueAt = nil }
    settle(bill, at: now)
  }

  mutating func markSaved() { (storedBill, pending) = (bill, Pending()) }

  // MARK: Invoices

  mutating func requestInvoice(_ invoicing: Invoicing = .issue) {
    pending.invoicing = max(pending.invoicing, invoicing)
  }

  /// What the pending changes mean for its invoices.
  var invoicing: Invoicing {
    let isLateRound = pending.placesOrders && sitting?.isOpen == false
    return isLateRound ? .issue : max(pending.invoicing, invoicingOfBill)
  }

  var invoicingOfBill: Invoicing {
    guard let bill, let storedBill else { return .skip }
    if bill.status == .settled, storedBill.status != .settled { return .issue }
    return bill.earned == storedBill.earned ? .skip : .correct
  }

  /// What its invoices must add up to.
  var supply: Supply {
    let sales = bill?.entries.filter { $0.account == .sales }.map { ($0.kind, $0.amount) } ?? []
    return SoldCart.all(of: orders.oldestFirst, salesEntries: sales).supply
  }
}
