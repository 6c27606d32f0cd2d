import Ordering
import Understanding

/// Decides a dish's mark. In this order count: the owner's choice for the dish and for its section, what the file says
/// of the dish, its mark on the present menu, what its name or section says, and the owner's choice for the rest.
///
/// What is said of many dishes at once never makes one vegetarian that names meat, fish or egg.
extension MenuRow {
  mutating func decideMark(known: Menu.Dish?, _ choices: MenuChoices) -> DishMark {
    if let chosen = choices.dishMarks[name.folded] {
      warnings.removeAll { $0.code == .mark }
      return checked(chosen)
    }
    let present = known.flatMap { $0.isUnmarked ? nil : $0.mark }
    // `veg` says that a dish is not vegan only where an exported dish had `vegan` there.
    let isVaguer = id == nil && present?.isVeg == mark?.isVeg && [.veg, .nonVeg].contains(mark)
    let own = isVaguer ? present : mark ?? present
    if let chosen = choices.sectionMarks[(section.name ?? MenuColumns.noSection).folded] {
      if !chosen.isVeg || meat == nil && ![.egg, .nonVeg].contains(mark) {
        warnings.removeAll { $0.code == .mark }
        // `veg` for a section leaves its vegan dishes vegan.
        return own.flatMap { $0.isVeg == chosen.isVeg ? $0.joined(with: chosen) : nil } ?? chosen
      }
      if own == nil { return refuseVeg("its section was marked as vegetarian") }
    }
    if let mark {
      if mark.isVeg, let present, !present.isVeg {
        warn(.mark, "it is \(present.rawValue) on the menu, and becomes \(mark.rawValue)")
      }
      return checked(own ?? mark)
    }
    let implied = isMarkUnclear ? nil : impliedMark
    if let present {
      if let implied, implied.isVeg != present.isVeg, !implied.isVeg || meat == nil {
        warn(
          .mark, "it stays \(present.rawValue) as on the menu, although its name or section says \(implied.rawValue)")
      }
      return checked(present)
    }
    guard !isMarkUnclear, let mark = implied ?? choices.unmarked else { return .unmarked }
    guard mark.isVeg else { return mark }
    if implied != nil { return meat == nil ? mark : refuseVeg("its name or section says \(mark.rawValue)") }
    let why = "dishes without a mark are vegetarian"
    if meat != nil { return refuseVeg(why) }
    guard let word = [section.name, section.part].compactMap({ $0.flatMap(Meat.named) }).first else { return mark }
    warn(.meat, "it has no mark, although \(why), because its section names \(word)")
    return .unmarked
  }

  private var impliedMark: DishMark? {
    switch (DishMark(ofName: name), section.mark) {
    case (let own?, let shared?): own.joined(with: shared) ?? (own.isVeg ? nil : own)
    case (let own, let shared): own ?? shared
    }
  }

  private var meatInName: String? { ([name] + prices.compactMap(\.size)).lazy.compactMap(Meat.named).first }

  private var meat: String? {
    meatInName ?? ([description ?? ""] + otherTexts + (allergens ?? [])).lazy.compactMap(Meat.named).first
  }

  private mutating func refuseVeg(_ why: String) -> DishMark {
    warn(.meat, "it has no mark, although \(why), because it names \(meat ?? "meat")")
    return .unmarked
  }

  private mutating func checked(_ mark: DishMark) -> DishMark {
    guard mark.isVeg else { return mark }
    if let word = meatInName {
      warn(.meat, "it is marked as vegetarian, but names \(word)")
    } else if self.mark != nil, !isExported, let word = description.flatMap(Meat.named) {
      warn(.meat, "it is marked as vegetarian, but its description names \(word)")
    } else if section.mark?.isVeg == false, self.mark != nil {
      warn(.mark, "it is marked as vegetarian, but its section is not")
    }
    return mark
  }
}
