/// Checks a cart against the present menu.
extension Menu {
  /// The items whose dish, size or option is sold out or gone, each with what it is called.
  func unavailable(among items: [OrderItem]) -> [(item: OrderItem, name: String)] {
    items.compactMap { item in
      guard let dish = dish(named: item.dishName), dish.isAvailable else { return (item, item.dishName) }
      return dish.missingPart(of: item).map { (item, "\(item.dishName) (\($0))") }
    }
  }

  /// - Throws: `dish_unavailable`, with the first few names.
  package func requireAvailable(_ items: [OrderItem]) throws(OrderRejection) {
    var names: [String] = []
    for (_, name) in unavailable(among: items) where !names.contains(name) {
      names.append(name)
      if names.count > Self.mostNamed { break }
    }
    guard !names.isEmpty else { return }
    let list = names.prefix(Self.mostNamed).joined(separator: ", ") + (names.count > Self.mostNamed ? " and more" : "")
    throw OrderRejection(.dishUnavailable, "not available any more: \(list); replace or remove that first")
  }

  private static let mostNamed = 5
}

extension Menu.Dish {
  /// The name of the item's size or option that cannot be ordered; nil if there is none.
  fileprivate func missingPart(of item: OrderItem) -> String? {
    if let size = item.choice?.size, self.size(named: size) == nil { return size }
    let options = (item.choice?.options ?? []) + item.notedOptions.map { DishChoice.Option(name: $0) }
    return options.first { wanted in !offers(named: wanted).contains(where: \.option.isAvailable) }?.name
  }
}
