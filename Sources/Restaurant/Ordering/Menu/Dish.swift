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
    /// What else people call it. Only for understanding them: an order has the name.
    public var aliases: [String]
    /// In the restaurant's words. An empty list does not say that the dish has none.
    public var allergens: [String]

    public init(
      id: String, name: String, type: DishType, price: Money, options: [Option] = [], isAvailable: Bool = true,
      section: String? = nil, description: String? = nil, image: String? = nil, diet: Diet? = nil,
      isUnmarked: Bool = false, isSpicy: Bool = false, sizes: [Size] = [], groups: [OptionGroup] = [],
      aliases: [String] = [], allergens: [String] = []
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
      self.aliases = aliases
      self.allergens = allergens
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
    public var aliases: [String]

    public init(name: String, price: Money, aliases: [String] = []) {
      self.name = name
      self.price = price
      self.aliases = aliases
    }
  }

  /// An addition to a dish with its extra price.
  public struct Option: Equatable, Sendable {
    public let name: String
    public let price: Money
    public let isAvailable: Bool
    public let aliases: [String]
    /// The normalized name, for finding it in a customization.
    package let letters: [UInt8]

    public init(name: String, price: Money, isAvailable: Bool = true, aliases: [String] = []) {
      self.name = name
      self.price = price
      self.isAvailable = isAvailable
      self.aliases = aliases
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
