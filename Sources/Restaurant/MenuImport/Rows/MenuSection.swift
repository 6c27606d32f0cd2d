import Understanding

/// A section, with what its title says of its dishes.
struct MenuSection: Equatable {
  var name: String?
  /// A part of the section, from a second column.
  var part: String?
  var mark: DishMark?
  /// `Half` and `Full` of `Biryani (Half/Full)`.
  var sizes: [String] = []
}

extension MenuSection {
  init(_ name: String) {
    self.init(name: name, mark: DishMark(ofSection: name), sizes: SizeName.list(in: name))
  }

  /// A part that names meat or another mark takes back what the whole says.
  func divided(_ part: String) -> MenuSection {
    var section = self
    section.part = part
    let isDoubtful = mark?.isVeg == true && Meat.named(in: part) != nil
    section.mark = DishMark(ofSection: part) ?? (isDoubtful ? nil : mark)
    return section
  }
}
