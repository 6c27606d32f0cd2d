extension OrderLogic {
  /// Estimated from counts, because it is called after each turn.
  public static func weightBytes(of state: OrderRoom) -> Int {
    guard let order = state.order else { return 0 }
    return 1024 + (order.items.count + order.leftOut.count) * 512 + order.participants.count * 384
      + order.removals.count * 128 + order.dietaryNotes.count * 256
  }
}
