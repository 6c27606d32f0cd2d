import Foundation
import Ordering
import Records
import RoomCore

/// Finds dishes, sizes and options by what a customer calls them.
struct MenuChoice: Sendable {
  let menu: Menu

  /// - Throws: `dish_not_found` with the nearest names, `dish_unavailable`.
  func dish(_ name: String) throws(ToolFailure) -> Menu.Dish {
    guard let dish = menu.dish(named: name) ?? menu.dishes.first(where: { $0.id == name }) else {
      let nearest = nearest(to: name.folded)
      throw ToolFailure(
        "dish_not_found",
        nearest.isEmpty
          ? "This is not on the menu. Look with get_menu what there is."
          : "This is not on the menu. Ask whether \(enumeration(nearest, "or")) is meant.")
    }
    guard dish.isAvailable else {
      throw ToolFailure("dish_unavailable", "\(dish.name) is not available now. Offer something else.")
    }
    return dish
  }

  /// - Throws: `option_not_found` with all options of the dish.
  func option(_ name: String, of dish: Menu.Dish) throws(ToolFailure) -> Menu.Option {
    guard let option = dish.option(named: name) else {
      let options = dish.allOptions
      let names = enumeration(options.map(\.name), "or")
      throw ToolFailure(
        "option_not_found",
        options.isEmpty
          ? "\(dish.name) has no options. Put the wish into customization instead."
          : "\(dish.name) is only available with \(names). Put any other wish into customization.")
    }
    return option
  }

  /// - Throws: `size_not_found` with all sizes of the dish.
  func size(_ name: String, of dish: Menu.Dish) throws(ToolFailure) -> Menu.Size {
    guard let size = dish.size(named: name) else {
      throw ToolFailure(
        "size_not_found",
        dish.sizes.isEmpty
          ? "\(dish.name) comes in one size only."
          : "\(dish.name) comes in these sizes: \(enumeration(dish.sizes.map(\.name), "or")).")
    }
    return size
  }

  /// Up to three available dishes that the customer may mean, best match first.
  func nearest(to wanted: String) -> [String] {
    let words = Set(wanted.withoutAccents.split(separator: " "))
    var found: [(name: String, distance: Int)] = []
    for dish in menu.dishes where dish.isAvailable {
      let name = dish.name.folded
      let distance = editDistance(wanted.unicodeScalars.prefix(60), name.unicodeScalars.prefix(60))
      let plain = name.withoutAccents
      // Short words occur in many names.
      let shared = words.count { $0.count > 2 ? plain.contains($0) : plain.split(separator: " ").contains($0) }
      // A shared word counts more than a similar spelling.
      guard shared > 0 || distance <= max(2, wanted.unicodeScalars.count / 3) else { continue }
      found.append((dish.name, distance - shared * 10))
    }
    return found.sorted { ($0.distance, $0.name) < ($1.distance, $1.name) }.prefix(3).map(\.name)
  }
}

extension String {
  /// Used for suggestions only: accents distinguish names.
  fileprivate var withoutAccents: String { folding(options: .diacriticInsensitive, locale: nil) }
}

extension ToolCall {
  /// The tenant's menu; nil if there is none.
  func menu() async throws -> MenuChoice? {
    try await directory.menuIfAny(tenant).map { MenuChoice(menu: $0) }
  }
}
