import JSONText
import RoomCore

extension Decision {
  func add(_ new: OrderCommand.NewItem) throws(OrderRejection) -> [OrderEvent] {
    try requireUnlocked()
    if let id = new.id {
      try TextRule.identifier.require(id, "data.id", else: .invalidItem)
      if order.items.contains(where: { $0.id == id }) { return [.unchanged] }
    }
    try requireName(new.dishName)
    let customization = try customization(new.customization)
    try new.choice?.check()
    let listed = try listed(new)
    var item = OrderItem(
      id: new.id ?? mintedItemID, dishName: new.dishName, dishType: listed.type,
      quantity: try requireQuantity(new.quantity), price: listed.price,
      customization: customization, choice: new.choice, addedBy: actor.id, addedByName: actor.name,
      addedAt: moment.now)
    try bindToMenu(&item)
    try requireRoom(for: item)
    return [.itemAdded(item, index: order.items.count)]
  }

  func removeItem(_ id: String) throws(OrderRejection) -> [OrderEvent] {
    try requireUnlocked()
    try requireMayChange(try item(id))
    return [.itemRemoved(id: id)]
  }

  func updateQuantity(of id: String, to number: DecimalNumber) throws(OrderRejection) -> [OrderEvent] {
    try requireUnlocked()
    let before = try item(id)
    try requireMayChange(before)
    let quantity = try requireQuantity(number, in: 0...quantityRange.upperBound)
    if quantity == 0 { return [.itemRemoved(id: id)] }
    var after = before
    after.quantity = quantity
    return try change(before, to: quantity > before.quantity ? renew(after) : after)
  }

  func updateItem(_ id: String, _ change: OrderCommand.ItemChange) throws(OrderRejection) -> [OrderEvent] {
    try requireUnlocked()
    let before = try item(id)
    try requireMayChange(before)
    var after = before
    if let dishName = change.dishName {
      try requireName(dishName)
      after.dishName = dishName
    }
    if let dishType = change.dishType { after.dishType = dishType }
    if let quantity = change.quantity { after.quantity = try requireQuantity(quantity) }
    if let number = change.price { after.price = try price(number) }
    if let text = change.customization { after.customization = try customization(text) }
    if let choice = change.choice {
      try choice.check()
      after.choice = choice
    }
    if !after.differsInQuantityAlone(from: before) {
      try bindToMenu(&after)
    } else if after.quantity > before.quantity {
      after = try renew(after)
    }
    return try self.change(before, to: after)
  }

  // MARK: - Undo

  /// Undoes the participant's last change to an item.
  ///
  /// `evolve` forgets a change when somebody else changes the same item, so a remembered change can be undone. The
  /// rules for the cart apply as for any change.
  func undo() throws(OrderRejection) -> [OrderEvent] {
    guard let change = order.undoable[actor.id] else { throw nothingToUndo }
    try requireUnlocked()
    switch change {
    case .added(let id):
      guard let item = order.item(id) else { throw nothingToUndo }
      try requireMayChange(item)
      return [.itemRemoved(id: id), .undone(actor.id)]
    case .removed(let item, let index):
      guard order.item(item.id) == nil else { throw nothingToUndo }
      try requireMayChange(item)
      let renewed = try renew(item)
      try requireRoom(for: renewed)
      return [.itemAdded(renewed, index: min(index, order.items.count)), .undone(actor.id)]
    case .changed(let before, let after):
      guard order.item(after.id) == after else { throw nothingToUndo }
      try requireMayChange(after)
      let isLess = after.differsInQuantityAlone(from: before) && before.quantity < after.quantity
      return try self.change(after, to: isLess ? before : renew(before)) + [.undone(actor.id)]
    }
  }

  private var nothingToUndo: OrderRejection {
    OrderRejection(.nothingToUndo, "there is no change of yours that can be undone")
  }

  // MARK: - Rules

  private func item(_ id: String) throws(OrderRejection) -> OrderItem {
    guard let item = order.item(id) else {
      throw OrderRejection(.itemNotFound, "data.itemId is not an item of this order")
    }
    return item
  }

  /// A dish's type and price, as given or from the menu.
  private func listed(_ new: OrderCommand.NewItem) throws(OrderRejection) -> (type: DishType, price: Money) {
    let dish = try listedDish(new.dishName)
    guard let type = new.dishType ?? dish?.type else {
      throw OrderRejection(.invalidItem, "data.dishType is missing")
    }
    if let number = new.price { return (type, try price(number)) }
    guard let dish else { throw OrderRejection(.invalidPrice, "data.price is missing") }
    return (type, try dish.chosen(new.choice, with: new.customization).price)
  }

  /// A name from the menu is always valid.
  private func requireName(_ dish: String) throws(OrderRejection) {
    if context.menu?.dish(named: dish) == nil { try TextRule.name.require(dish, "data.dishName", else: .invalidItem) }
  }

  private func requireMayChange(_ item: OrderItem) throws(OrderRejection) {
    guard order.editing == .everyone || item.addedBy == actor.id || order.owner == actor.id else {
      throw OrderRejection(.notYourItem, "only the owner and the participant who added an item may change it")
    }
  }

  private func requireRoom(for item: OrderItem) throws(OrderRejection) {
    guard order.items.count < order.limits.maxItems else {
      throw OrderRejection(.limitExceeded, "the order already has \(order.limits.maxItems) items, which is the limit")
    }
    try requirePart(of: item, before: .zero)
    try requireTotal(order.charges, adding: item)
  }

  private func change(_ before: OrderItem, to after: OrderItem) throws(OrderRejection) -> [OrderEvent] {
    guard before != after else { return [.unchanged] }
    try requirePart(of: after, before: before.total)
    try requireTotal(order.charges, adding: after, removing: before)
    return after.differsInQuantityAlone(from: before)
      ? [.quantityUpdated(id: after.id, quantity: after.quantity)] : [.itemUpdated(after)]
  }

  /// A participant's items may cost up to the limit.
  private func requirePart(of item: OrderItem, before: Money) throws(OrderRejection) {
    guard let limit = order.limits.maxPerPerson, item.total > before else { return }
    let items = order.items.filter { $0.addedBy == item.addedBy }.reduce(Money.zero) { $0 + $1.total }
    guard items - before + item.total <= limit else {
      throw OrderRejection(
        .limitExceeded, "one person's items may not cost more than \(order.currency.text(of: limit))")
    }
  }

  /// The total may grow up to the limit. If it is above already, it may only shrink.
  func requireTotal(_ charges: Charges, adding new: OrderItem? = nil, removing old: OrderItem? = nil)
    throws(OrderRejection)
  {
    let items = order.itemsTotal + (new?.total ?? .zero) - (old?.total ?? .zero)
    // Only tax rules need a copy of the items.
    let taxed =
      charges.taxRules == nil
      ? charges.taxedUniformly(on: items)
      : charges.taxed(on: order.items.filter { $0.id != old?.id } + (new.map { [$0] } ?? []))
    let total = Totals(items: items, charges: taxed).total
    let limit = order.limits.maxTotal.map { min($0, Totals.ceiling) } ?? Totals.ceiling
    guard total <= limit || total <= order.total else {
      throw OrderRejection(
        .limitExceeded, "the order's total may not exceed \(order.currency.text(of: limit))")
    }
  }

  private func price(_ number: DecimalNumber) throws(OrderRejection) -> Money {
    try order.currency.amount(number, "data.price", else: .invalidPrice)
  }

  /// An empty customization counts as none.
  private func customization(_ text: String?) throws(OrderRejection) -> String? {
    guard let text, !text.isEmpty else { return nil }
    try TextRule.note.require(text, "data.customization", else: .invalidItem)
    return text
  }

  /// Unique in the room, because the position is, unless a client has chosen such an id itself.
  private var mintedItemID: String {
    let base = "item_\(moment.sequence)"
    var id = base
    var attempt = 1
    while order.items.contains(where: { $0.id == id }) {
      attempt += 1
      id = "\(base)_\(attempt)"
    }
    return id
  }
}

extension OrderItem {
  /// Whether it is the same dish at the same price.
  fileprivate func differsInQuantityAlone(from other: OrderItem) -> Bool {
    var requantified = other
    requantified.quantity = quantity
    return requantified == self
  }
}

extension CollaborativeOrder {
  /// Not `first(where:)`, which copies each element that it passes.
  func item(_ id: String) -> OrderItem? { items.firstIndex { $0.id == id }.map { items[$0] } }
}
