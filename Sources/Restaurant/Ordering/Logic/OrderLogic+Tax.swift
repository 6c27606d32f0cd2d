import RoomCore

extension CollaborativeOrder {
  /// A command's events, and the new tax if the order's rates give another amount after them.
  ///
  /// The tax comes last. Client libraries stop showing their own prediction at the first event of their operation, so a
  /// tax before the dish would make the dish disappear for a moment. Clients of dialect `full` get it as a `sync`, and
  /// the last message they see has the correct total. `undone` stays right behind the change that it explains.
  func withTax(after events: [OrderEvent], at now: Timestamp) -> [OrderEvent] {
    if events.allSatisfy(OrderLogic.changesNothing) { return events }
    var after = self
    // Who did it does not matter for the bill.
    for event in events { after.apply(event, by: nil, at: now) }
    let charges = after.charges.taxed(on: after.items)
    return charges == after.charges || after.status.isTerminal ? events : events + [.chargesSet(charges)]
  }
}
