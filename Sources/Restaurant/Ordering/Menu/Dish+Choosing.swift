extension Menu.Dish {
  /// An option with its place in the dish.
  struct Offer: Equatable {
    /// The group's position; nil for the dish's own options.
    let group: Int?
    let option: Menu.Option
  }

  /// Options of groups included.
  public var allOptions: [Menu.Option] { options + groups.flatMap(\.options) }

  private var offers: [Offer] {
    options.map { Offer(group: nil, option: $0) }
      + groups.indices.flatMap { index in groups[index].options.map { Offer(group: index, option: $0) } }
  }

  /// The price of one piece, the choice in the menu's spelling, and the options that only the customization asks for.
  ///
  /// The kitchen reads the customization, so its options cost the same as chosen ones: `2 extra raita, less spicy` adds
  /// the price of extra raita twice, if the dish has that option.
  ///
  /// - Throws: `invalid_item` for an unknown size or option, if a group's rule is broken, or if it is not clear how
  ///   often an option is wanted; `dish_unavailable`.
  package func chosen(
    _ choice: DishChoice?, with customization: String?, quantity: Int = 1
  ) throws(OrderRejection) -> (price: Money, choice: DishChoice?, noted: [String]) {
    let size = if let name = choice?.size { try requireSize(name) } else { sizes.first }
    var picked: [Offer] = []
    for wanted in choice?.options ?? [] {
      let offer = try requireOffer(wanted)
      if !picked.contains(offer) { picked.append(offer) }
    }
    var price = picked.reduce(size?.price ?? price) { $0 + $1.option.price }
    var noted: [Offer] = []
    for (offer, count) in try wishes(in: customization, besides: picked, quantity: quantity) {
      let isPicked = picked.contains(offer)
      price += Money(minorUnits: offer.option.price.minorUnits * Int64(isPicked ? count - 1 : count))
      // Beside a choice, a free option's name is just a word: `not too spicy`.
      if !isPicked, choice == nil || offer.option.price > .zero { noted.append(offer) }
    }
    for (index, group) in groups.enumerated() { try group.require((picked + noted).count { $0.group == index }) }
    let options = picked.map { DishChoice.Option(group: $0.group.map { groups[$0].name }, name: $0.option.name) }
    return (price, choice == nil ? nil : DishChoice(size: size?.name, options: options), noted.map(\.option.name))
  }

  /// The options that a customization asks for, and how often.
  private func wishes(
    in customization: String?, besides picked: [Offer], quantity: Int
  ) throws(OrderRejection) -> [(offer: Offer, count: Int)] {
    guard let customization, !options.isEmpty || !groups.isEmpty else { return [] }
    // Of equal names the first one counts.
    let all = self.offers
    let offers = picked + all.filter(\.option.isAvailable) + all.filter { !$0.option.isAvailable }
    var wishes: [(offer: Offer, count: Int)] = []
    for (index, count) in Wishes(customization: customization).asked(among: offers.map(\.option)) {
      let option = offers[index].option
      try option.requireAvailable()
      // For two pieces, `2 extra raita` may mean one each.
      guard let count = option.price == .zero ? 1 : count, count == 1 || quantity == 1 else {
        throw OrderRejection(
          .invalidItem,
          "data.customization: it is not clear how often \(option.name) is wanted; name it once, and for more than "
            + "one write “2 \(option.name)” with a quantity of 1")
      }
      wishes.append((offers[index], count))
    }
    return wishes
  }

  /// The options that a customization asks for.
  package func options(in customization: String) -> [Menu.Option] {
    let all = allOptions
    return Wishes(customization: customization).asked(among: all).map { all[$0.index] }
  }

  /// The size of this name, however it is typed.
  package func size(named name: String) -> Menu.Size? {
    if let size = sizes.first(where: { $0.name == name }) { return size }
    let folded = name.folded
    return sizes.first { $0.name.folded == folded }
  }

  private func requireSize(_ name: String) throws(OrderRejection) -> Menu.Size {
    guard let size = size(named: name) else {
      let names = sizes.map(\.name).joined(separator: ", ")
      throw OrderRejection(
        .invalidItem, sizes.isEmpty ? "data.size: \(self.name) comes in one size" : "data.size must be one of: \(names)"
      )
    }
    return size
  }

  /// The options of this name: in its group, or anywhere if it names none.
  func offers(named wanted: DishChoice.Option) -> [Offer] {
    let (letters, group) = (Wishes(wanted.name).letters, wanted.group?.folded)
    return offers.filter { offer in
      offer.option.letters == letters && (group == nil || group == offer.group.map { groups[$0].name.folded })
    }
  }

  private func requireOffer(_ wanted: DishChoice.Option) throws(OrderRejection) -> Offer {
    let found = offers(named: wanted)
    guard let first = found.first else {
      throw OrderRejection(.invalidItem, "data.options: \(name) is not available with \(wanted.name)")
    }
    guard found.allSatisfy({ $0.group == first.group }) else {
      throw OrderRejection(
        .invalidItem, "data.options: \(wanted.name) is an option of several groups: name the group, too")
    }
    try first.option.requireAvailable()
    return first
  }

  /// The option of this name, however it is typed.
  public func option(named name: String) -> Menu.Option? {
    let letters = Wishes(name).letters
    let all = allOptions
    return all.first { $0.name == name } ?? all.first { $0.letters == letters }
  }
}

extension Menu.Option {
  fileprivate func requireAvailable() throws(OrderRejection) {
    guard isAvailable else { throw OrderRejection(.dishUnavailable, "\(name) is not available now") }
  }
}

extension Menu.OptionGroup {
  fileprivate func require(_ count: Int) throws(OrderRejection) {
    guard !(least...max(least, most)).contains(count) else { return }
    let rule = least == most ? "\(least)" : count < least ? "at least \(least)" : "at most \(most)"
    let names = options.map(\.name).joined(separator: ", ")
    throw OrderRejection(.invalidItem, "data.options must have \(rule) of \(name): \(names)")
  }
}
