import JSONText
package import Ordering
import RecordTypes
import Wire

// Aliases are what else people call a dish, a size or an option. Several may share one: then people are asked.

extension Menu {
  /// Of one dish, size or option.
  static let maxAliases = 50
  /// Of a whole menu, which changes of single dishes could otherwise let grow far beyond the size of a request.
  private static let maxAliasBytes = 512 << 10

  func requireFewAliases() throws(RecordRejection) {
    let bytes = dishes.reduce(0) { sum, dish in dish.allAliases.reduce(sum) { $0 + $1.utf8.count } }
    guard bytes > Self.maxAliasBytes else { return }
    throw RecordRejection(.limitExceeded, "the aliases of a menu have at most \(Self.maxAliasBytes) bytes together")
  }
}

extension Menu.Dish {
  /// Its own, and those of its sizes and options.
  package var allAliases: [String] { aliases + sizes.flatMap(\.aliases) + allOptions.flatMap(\.aliases) }

  var withoutAliases: Menu.Dish {
    guard !allAliases.isEmpty else { return self }
    var dish = self
    dish.aliases = []
    for place in sizes.indices { dish.sizes[place].aliases = [] }
    dish.options = options.map { $0.with(aliases: []) }
    for place in groups.indices { dish.groups[place].options = groups[place].options.map { $0.with(aliases: []) } }
    return dish
  }

  /// Gives its sizes and options the aliases that those of the same names had.
  package mutating func keepAliases(ofChoicesIn old: Menu.Dish) {
    for place in sizes.indices {
      sizes[place].aliases = old.sizes.first { $0.name.folded == sizes[place].name.folded }?.aliases ?? []
    }
    options = options.map { new in new.with(aliases: old.options.first { $0.letters == new.letters }?.aliases ?? []) }
  }
}

extension Menu.Option {
  fileprivate func with(aliases: [String]) -> Menu.Option {
    aliases == self.aliases ? self : Menu.Option(name: name, price: price, isAvailable: isAvailable, aliases: aliases)
  }
}

extension [String] {
  func checkAsAliases(_ field: @autoclosure () -> String) throws(RecordRejection) {
    guard count <= Menu.maxAliases else {
      throw RecordRejection(.limitExceeded, "\(field()) must have at most \(Menu.maxAliases) entries")
    }
    for (index, alias) in enumerated() {
      try TextRule.name.require(alias, "\(field())[\(index)]")
      // Forms and files list them with commas.
      guard !alias.contains(",") else {
        throw RecordRejection(.invalidField, "\(field())[\(index)] must not have a comma")
      }
    }
  }
}

extension InputObject {
  mutating func aliases() throws(WireError) -> [String]? { try strings("aliases", atMost: Menu.maxAliases) }
}
