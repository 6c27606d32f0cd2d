package import Ordering

/// A menu, prepared for finding its dishes in what people say. Building one takes time: keep it for the menu's version.
///
///     let order = MenuIndex(menu).understand("do butter naan aur ek half paneer tikka bina pyaaz")
package struct MenuIndex: Sendable {
  package let menu: Menu

  /// What a name means.
  package enum Meaning<Thing: Equatable & Sendable>: Equatable, Sendable {
    case one(Thing)
    /// Somebody must choose among these, the likeliest first. Empty if nothing is similar.
    case candidates([Thing])
  }

  package init(_ menu: Menu) { self.menu = menu }

  /// The lines that a text asks for. It has at most `SpokenOrder.maxLength` Unicode scalars.
  package func understand(_ text: String) -> SpokenOrder {
    SpokenOrder(unclear: [.init(text: text, reason: .unknown, choices: [])])
  }

  /// The dishes whose names or aliases have all these words, the best first, also those that are sold out. The last
  /// word may be unfinished.
  package func dishes(matching text: String, limit: Int) -> [Menu.Dish] { [] }

  /// The dish that a name, an alias or an unmistakable part or spelling of one means. It may be sold out.
  package func dish(named name: String) -> Meaning<Menu.Dish> {
    menu.dish(named: name).map { .one($0) } ?? .candidates([])
  }

  /// The size of a dish of this menu.
  package func size(named name: String, of dish: Menu.Dish) -> Meaning<Menu.Size> {
    dish.size(named: name).map { .one($0) } ?? .candidates([])
  }

  /// The option of a dish of this menu, in a group or not. It may be sold out.
  package func option(named name: String, of dish: Menu.Dish) -> Meaning<Menu.Option> {
    dish.option(named: name).map { .one($0) } ?? .candidates([])
  }
}
