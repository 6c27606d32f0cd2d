/// Rules for tenants with a menu.
///
/// Names and prices of dishes are the menu's, and the tenant sets tax, delivery and discount, for each order or for
/// this one. Participants choose dishes, and the owner sets the tip.
///
/// An item keeps its price and an order its initial charges, even if the menu changes: what people have agreed on does
/// not change by itself. A changed item gets the present price. What is sold out or gone by the end is not placed.
extension OrderLogic {
  /// The tenant's charges for a new order. The delivery fee comes with its fulfilment.
  static func charges(of context: TenantContext) -> [OrderEvent] {
    guard let menu = context.menu else { return [] }
    var charges = menu.charges(of: .dineIn)
    charges.delivery = Charges().delivery
    return charges.areNone ? [] : [.chargesSet(charges)]
  }
}

extension Decision {
  /// The available dish of this name; nil if there is no menu.
  func listedDish(_ name: String) throws(OrderRejection) -> Menu.Dish? {
    guard let menu = context.menu else { return nil }
    guard menu.currency == order.currency else {
      throw OrderRejection(
        .invalidPrice,
        "the menu is now in \(menu.currency.code), but this order in \(order.currency.code): start another order")
    }
    guard let dish = menu.dish(named: name) else {
      throw OrderRejection(.invalidItem, "data.dishName is not on the menu")
    }
    guard dish.isAvailable else { throw OrderRejection(.dishUnavailable, "\(dish.name) is not available now") }
    return dish
  }

  /// Takes name and price from the menu. If the client gave another price, the error names the right one.
  func bindToMenu(_ item: inout OrderItem) throws(OrderRejection) {
    guard let dish = try listedDish(item.dishName) else { return }
    let said = item.price
    try item.become(dish, of: context.menu)
    guard item.price == said else {
      throw OrderRejection(
        .invalidPrice, "data.price must be \(order.currency.text(of: item.price)), which is what \(dish.name) costs")
    }
  }

  /// A restored or increased item gets the present price.
  func renew(_ item: OrderItem) throws(OrderRejection) -> OrderItem {
    var item = item
    if let dish = try listedDish(item.dishName) { try item.become(dish, of: context.menu) }
    return item
  }

  /// - Throws: if participants change a charge that only the tenant may set.
  func requireMaySet(_ charges: Charges) throws(OrderRejection) {
    guard context.menu != nil else { return }
    let before = order.charges
    for (name, isSame) in [
      ("tax", charges.tax == before.tax), ("delivery", charges.delivery == before.delivery),
      ("discount", charges.discount == before.discount),
    ] where !isSame {
      throw OrderRejection(
        .invalidCharge,
        "data.\(name) is set by the restaurant; participants may only set data.tip")
    }
  }
}

extension OrderItem {
  /// Takes over the dish with the chosen size and options.
  fileprivate mutating func become(_ dish: Menu.Dish, of menu: Menu?) throws(OrderRejection) {
    dishName = dish.name
    dishType = dish.type
    taxClass = menu?.taxClass(of: dish)
    (price, choice, notedOptions) = try dish.chosen(choice, with: customization, quantity: quantity)
  }
}
