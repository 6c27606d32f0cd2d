package import Ordering

/// A menu, prepared for finding its dishes in what people say.
package struct MenuIndex: Sendable {
  package let menu: Menu

  package init(_ menu: Menu) { self.menu = menu }
}
