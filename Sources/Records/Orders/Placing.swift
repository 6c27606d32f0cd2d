import Ordering
import RoomCore
import Store
import Traces

/// How orders reach the kitchen.
extension RecordTransaction {
  /// - Parameter sitting: that of which the order is a round.
  func placeOrders(
    of order: CollaborativeOrderRecord, _ state: CollaborativeOrder, at now: Timestamp, sitting: String? = nil
  ) throws {
    let span = TraceParent.current.map { TraceSpan("place orders", parent: $0) }
    let people = try people(of: state, in: order)
    let orders = PlacedOrder.placed(of: order, state, at: now) { people[$0].map { .customer($0) } ?? .unknown }
    let menu = try menu(order.tenant, withDishes: false)
    for var placed in try fulfilled(orders, of: order, state, at: now) {
      placed.sitting = sitting
      try place(placed, from: menu)
    }
    span?.set("stonepot.orders", orders.count)
    span?.end()
  }

  /// Gives an order its number, and stores and publishes it.
  ///
  /// - Parameter menu: the tenant's; it needs no dishes.
  /// - Returns: the order with its number.
  @discardableResult
  func place(_ order: PlacedOrder, from menu: Menu?) throws -> PlacedOrder {
    var order = order
    let isChargedTax = order.charges?.tax.isNone == false
    order.includedTaxes = isChargedTax ? [] : menu?.includedTaxes ?? []
    guard let turn else { preconditionFailure("an order is placed outside of its tenant's turn") }
    order.number = try turn.takeOrderNumber()
    try insert(order, onConflict: .ignore)
    try publish(RecordEvent(.orderCreated, of: order))
    return order
  }
}
