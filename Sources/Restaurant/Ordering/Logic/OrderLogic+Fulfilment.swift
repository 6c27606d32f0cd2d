import RoomCore

extension Decision {
  /// Allowed in a locked order, like the charges. The records have checked type, time and area.
  func setFulfilment(_ fulfilment: Fulfilment, _ delivery: Charge) throws(OrderRejection) -> [OrderEvent] {
    try requireOwner(to: "choose where and when")
    guard [fulfilment.minimum, delivery.amount].allSatisfy((Money.zero...Totals.ceiling).contains) else {
      throw OrderRejection(.invalidCharge, "the delivery fee or the minimum order is out of range")
    }
    var charges = order.charges
    charges.delivery = Charge(amount: delivery.amount, allocation: delivery.allocation)
    charges.taxRules?.isTakeaway = fulfilment.type != .dineIn
    try requireTotal(charges)
    var events: [OrderEvent] = []
    if fulfilment != order.fulfilment { events.append(.fulfilmentSet(fulfilment)) }
    if charges != order.charges { events.append(.chargesSet(charges)) }
    return events.isEmpty ? [.unchanged] : events
  }
}

extension CollaborativeOrder {
  /// Why the restaurant does not take the order now; nil if it does. Guests at a table can always order.
  func obstacle(in room: RoomID, _ closure: Closure?, at now: Timestamp) -> OrderRejection? {
    if let closure, room.table == nil, closure.refuses(wantedAt: fulfilment?.wantedAt, at: now) {
      return switch closure.reason {
      case .closed: OrderRejection(.restaurantClosed, "the restaurant is closed; order for a later time")
      case .paused: OrderRejection(.ordersPaused, "the restaurant has paused orders; order for a later time")
      }
    }
    guard let fulfilment else { return nil }
    if itemsTotal < fulfilment.minimum {
      let (minimum, missing) = (
        currency.text(of: fulfilment.minimum), currency.text(of: fulfilment.minimum - itemsTotal)
      )
      return OrderRejection(.belowMinimum, "the minimum order is \(minimum); add dishes for \(missing)")
    }
    return fulfilment.isComplete
      ? nil : OrderRejection(.contactMissing, "the contact's name, phone or address is missing")
  }
}

extension Closure {
  /// A closure that has ended refuses nothing, because the room may hear of its end late.
  fileprivate func refuses(wantedAt: Timestamp?, at now: Timestamp) -> Bool {
    guard now < until else { return false }
    guard let wantedAt, now < wantedAt else { return true }
    return reason == .paused && wantedAt < until
  }
}
