extension Menu {
  public struct Dish: Equatable, Sendable {
    public var id: String
    public var name: String
    public var type: DishType
    /// The first size's price, if there are several.
    public var price: Money
    /// Available options. They are ordered by name, in `DishChoice` or in the customization.
    public var options: [Option]
    public var isAvailable: Bool
    /// The section's heading.
    public var section: String?
    public var description: String?
    /// The URL of a picture.
    public var image: String?
    /// More precise than `type`.
    public var diet: Diet?
    /// Nobody has said whether the dish is vegetarian. Its type is `non-veg`, and pages show no sign.
    public var isUnmarked: Bool
    public var isSpicy: Bool
    public var sizes: [Size]
    public var groups: [OptionGroup]

    public init(
      id: String, name: String, type: DishType, price: Money, options: [Option] = [], isAvailable: Bool = true,
      section: String? = nil, description: String? = nil, image: String? = nil, diet: Diet? = nil,
      isUnmarked: Bool = false, isSpicy: Bool = false, sizes: [Size] = [], groups: [OptionGroup] = []
    ) {
      self.id = id
      self.name = name
      self.type = type
      self.price = price
      self.options = options
      self.isAvailable = isAvailable
      self.section = section
      self.description = description
      self.image = image
      self.diet = diet
      self.isUnmarked = isUnmarked
      self.isSpicy = isSpicy
      self.sizes = sizes
      self.groups = groups
    }
  }

  public enum Diet: String, CaseIterable, Sendable {
    /// A kind of `non-veg`.
    case egg
    /// A kind of `veg`.
    case vegan

    package var type: DishType { self == .egg ? .nonVeg : .veg }
  }

  /// A size with its whole price.
  public struct Size: Equatable, Sendable {
    public var name: String
    public var price: Money

    public init(name: String, price: Money) {
      self.name = name
      self.price = price
    }
  }

  /// An addition to a dish with its extra price.
  public struct Option: Equatable, Sendable {
    public let name: String
    public let price: Money
    public let isAvailable: Bool
    /// The normalized name, for finding it in a customization.
    package let letters: [UInt8]

    public init(name: String, price: Money, isAvailable: Bool = true) {
      self.name = name
      self.price = price
      self.isAvailable = isAvailable
      letters = Wishes(name).letters
    }
  }

  /// A group of options with the number that may be chosen: one kind of bread, up to two sauces.
  public struct OptionGroup: Equatable, Sendable {
    public var name: String
    /// 0: optional.
    public var least: Int
    public var most: Int
    public var options: [Option]

    public init(name: String, least: Int = 0, most: Int? = nil, options: [Option]) {
      self.name = name
      self.least = least
      self.most = most ?? options.count
      self.options = options
    }
  }
}

// MARK: - Choosing

extension Menu.Dish {
  /// Options of groups included.
  public var allOptions: [Menu.Option] { options + groups.flatMap(\.options) }

  /// The price of a choice, and the choice in the menu's spelling.
  ///
  /// Without a choice, options are taken from the customization: `extra raita, less spicy` adds the price of extra
  /// raita, if the dish has that option.
  ///
  /// - Throws: `invalid_item` for an unknown size or option or if a group's rule is broken; `dish_unavailable`.
  package func chosen(
    _ choice: DishChoice?, with customization: String?
  ) throws(OrderRejection) -> (price: Money, choice: DishChoice?) {
    guard let choice else {
      let found = customization.map { Wishes($0).options(among: allOptions) } ?? []
      for group in groups { try group.require(found.count { group.options.contains($0) }) }
      return (found.reduce(price) { $0 + $1.price }, nil)
    }
    let size = try size(named: choice.size)
    var picked: [(group: Int?, option: Int)] = []
    for wanted in choice.options {
      let place = try place(of: wanted)
      guard !picked.contains(where: { $0 == place }) else { continue }
      picked.append(place)
    }
    for (index, group) in groups.enumerated() { try group.require(picked.count { $0.group == index }) }
    let found = picked.map { place in
      (
        group: place.group.map { groups[$0].name },
        option: (place.group.map { groups[$0].options } ?? options)[place.option]
      )
    }
    return (
      found.reduce(size?.price ?? price) { $0 + $1.option.price },
      DishChoice(size: size?.name, options: found.map { DishChoice.Option(group: $0.group, name: $0.option.name) })
    )
  }

  /// The price with the options in a customization.
  public func price(with customization: String?) -> Money {
    guard let customization, !options.isEmpty || !groups.isEmpty else { return price }
    return Wishes(customization).options(among: allOptions).reduce(price) { $0 + $1.price }
  }

  private func size(named name: String?) throws(OrderRejection) -> Menu.Size? {
    guard let name else { return sizes.first }
    let folded = name.folded
    guard let size = sizes.first(where: { $0.name.folded == folded }) else {
      let names = sizes.map(\.name).joined(separator: ", ")
      throw OrderRejection(
        .invalidItem, sizes.isEmpty ? "data.size: \(self.name) comes in one size" : "data.size must be one of: \(names)"
      )
    }
    return size
  }

  /// An option's position, in its group or among the dish's own options.
  private func place(of wanted: DishChoice.Option) throws(OrderRejection) -> (group: Int?, option: Int) {
    let letters = Wishes(wanted.name).letters
    var found: [(group: Int?, option: Int)] = []
    if wanted.group == nil, let option = options.firstIndex(where: { $0.letters == letters }) {
      found.append((nil, option))
    }
    for (index, group) in groups.enumerated() where wanted.group.map({ $0.folded == group.name.folded }) ?? true {
      if let option = group.options.firstIndex(where: { $0.letters == letters }) { found.append((index, option)) }
    }
    guard let first = found.first else {
      throw OrderRejection(.invalidItem, "data.options: \(name) is not available with \(wanted.name)")
    }
    guard found.count == 1 else {
      throw OrderRejection(
        .invalidItem, "data.options: \(wanted.name) is an option of several groups: name the group, too")
    }
    let option = (first.group.map { groups[$0].options } ?? options)[first.option]
    guard option.isAvailable else { throw OrderRejection(.dishUnavailable, "\(option.name) is not available now") }
    return first
  }

  /// The option of this name, however it is typed.
  public func option(named name: String) -> Menu.Option? {
    let letters = Wishes(name).letters
    let all = allOptions
    return all.first { $0.name == name } ?? all.first { $0.letters == letters }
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
