import Ordering
import RoomCore
import Store
import Traces

/// How orders reach the kitchen.
extension RecordTransaction {
  /// - Parameters:
  ///   - sitting: the id of the order's sitting.
  ///   - earlier: the sitting's rounds before this one.
  ///   - table: the table's name, if the caller knows it.
  func placeOrders(
    of order: CollaborativeOrderRecord, _ state: CollaborativeOrder, at now: Timestamp, sitting: String? = nil,
    after earlier: [PlacedRound] = [], table: String? = nil
  ) throws {
    let span = TraceParent.current.map { TraceSpan("place orders", parent: $0) }
    let people = try people(of: state, in: order)
    // Staff order for several people under one name. The desk shows such notes above the whole order.
    let marked =
      order.isOfCounter ? state : DietaryNotes(of: [state] + earlier.reversed().map(\.state)).applied(to: state)
    let table = try table ?? tableName(of: order.room, tenant: order.tenant)
    let orders = PlacedOrder.placed(of: order, marked, at: now) { people[$0].map { .customer($0) } ?? .unknown }
    let menu = try menu(order.tenant, withDishes: false)
    for var placed in try fulfilled(orders, of: order, state, at: now) {
      (placed.sitting, placed.tableName) = (sitting, table)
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
