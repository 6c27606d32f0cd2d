/// The size and options that a dish is ordered with, by name.
public struct DishChoice: Sendable, Equatable {
  public struct Option: Sendable, Equatable {
    /// Nil if the name is unique.
    public var group: String?
    public var name: String

    public init(group: String? = nil, name: String) {
      self.group = group
      self.name = name
    }
  }

  /// Nil: the first size, if there are any.
  public var size: String?
  public var options: [Option]

  public init(size: String? = nil, options: [Option] = []) {
    self.size = size
    self.options = options
  }
}

extension DishChoice {
  /// Checks what does not depend on a menu.
  package func check() throws(OrderRejection) {
    if let size { try TextRule.name.require(size, "data.size", else: .invalidItem) }
    guard options.count <= Menu.maxOptions else {
      throw OrderRejection(.invalidItem, "data.options has at most \(Menu.maxOptions) entries")
    }
    for option in options {
      try TextRule.name.require(option.name, "data.options", else: .invalidItem)
      if let group = option.group { try TextRule.name.require(group, "data.options", else: .invalidItem) }
    }
  }

  var sizeBytes: Int {
    options.reduce(size?.utf8.count ?? 0) { $0 + $1.name.utf8.count + ($1.group?.utf8.count ?? 0) + 64 }
  }
}
