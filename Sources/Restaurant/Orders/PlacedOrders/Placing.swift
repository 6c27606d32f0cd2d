import Billing
import Ordering
import RecordCore
import RecordTypes
import RoomCore
import Store
import Tenants
import Traces

/// How orders reach the kitchen.
extension TenantTurn {
  /// For a change that will place orders.
  func expectOrders() throws {
    try expectEvents()
    try expectOrderNumber()
    try expect { _ = try ($0.settings(of: tenant), $0.menu(tenant, withDishes: false)) }
  }

  /// Stores the kitchen's orders for a sale's last cart.
  func placeOrders(of sale: Sale, at now: Timestamp) throws -> [PlacedOrder] {
    guard let cart = sale.carts.last, let state = cart.state else {
      throw StoreError.corrupt("the order of bill \(sale.id) is missing")
    }
    let span = TraceParent.current.map { TraceSpan("place orders", parent: $0) }
    let people = try people(of: state, in: cart)
    // Staff order for several people under one name. The desk shows such notes above the whole order.
    let marked = DietaryNotes(of: sale).applied(to: state, except: cart.isOfCounter ? cart.initiatedBy : nil)
    let table = try sale.sitting?.table ?? sale.pending.table ?? tableName(of: cart.room, tenant: tenant)
    let orders = PlacedOrder.placed(of: cart, marked, at: now) { people[$0].map { .customer($0) } ?? .unknown }
    let menu = try menu(tenant, withDishes: false)
    let placed = try fulfilled(orders, of: cart, state, at: now).map { order in
      var order = order
      (order.sitting, order.tableName) = (sale.sitting?.id.name, table)
      order.roundNumber = sale.sitting?.rounds.last?.number
      return try insertNumbered(order, from: menu)
    }
    span?.set("stonepot.orders", orders.count)
    span?.end()
    return placed
  }

  /// Stores and publishes an order that has neither a cart nor a bill.
  ///
  /// - Parameter menu: the tenant's; it needs no dishes.
  /// - Returns: the order with its number.
  func place(_ order: PlacedOrder, from menu: Menu?) throws -> PlacedOrder {
    let placed = try insertNumbered(order, from: menu)
    try publish(RecordEvent(.orderCreated, of: placed))
    return placed
  }

  private func insertNumbered(_ order: PlacedOrder, from menu: Menu?) throws -> PlacedOrder {
    var order = order
    let isChargedTax = order.charges?.tax.isNone == false
    order.includedTaxes = isChargedTax ? [] : menu?.includedTaxes ?? []
    order.number = try takeOrderNumber(max: PlacedOrder.maxNumber)
    try insert(order, onConflict: .ignore)
    return order
  }
}
