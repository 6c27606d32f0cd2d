import Ordering

/// Finds the dish of the present menu that each row of a file means: by its id if it has one, else by its name.
///
/// Spreadsheets rewrite ids that look like numbers or dates: `007` becomes `7`, which may be another dish's. So a name
/// counts more than an id if the named dish's own id is nowhere in the file.
struct KnownDishes {
  /// For each row.
  private(set) var dishes: [Menu.Dish?]
  private(set) var warnings: [Int: MenuWarning] = [:]

  init(_ rows: [MenuRow], in present: Menu?) {
    dishes = Array(repeating: nil, count: rows.count)
    guard let present else { return }
    // A dish is taken once: a copied row has its original's id.
    var free = Dictionary(present.dishes.map { ($0.id, $0) }, uniquingKeysWith: { first, _ in first })
    let ids = Set(free.keys)
    let written = Set(rows.compactMap(\.id))
    let lost = Dictionary(grouping: present.dishes.filter { !written.contains($0.id) }) { Double($0.id) }
    for (place, row) in rows.enumerated() {
      guard let id = row.id else { continue }
      let named = present.dish(named: row.name)
      let twins = Double(id).flatMap { lost[$0] } ?? []
      let meant =
        named.flatMap { written.contains($0.id) ? nil : $0 } ?? (twins.count == 1 && free[id] == nil ? twins[0] : nil)
      // A dish may get the name of one that was removed, unless its id is a number.
      if let meant, free[id] == nil || Double(id) != nil, let dish = free.removeValue(forKey: meant.id) {
        dishes[place] = dish
        warnings[place] = MenuWarning(
          .id, "its id \(id.excerpt) was read as \(dish.id): a spreadsheet may have rewritten it")
      } else if !twins.isEmpty, named?.id != id {
        warnings[place] = MenuWarning(.id, "its id \(id.excerpt) can mean several dishes, so it is taken as a new one")
      } else if let dish = free.removeValue(forKey: id) {
        dishes[place] = dish
      } else if !ids.isEmpty, !ids.contains(id) {
        warnings[place] = MenuWarning(.id, "no dish of the menu has its id \(id.excerpt), so it is taken as a new one")
      }
    }
    for (place, row) in rows.enumerated() where dishes[place] == nil {
      // `Okra (V)` may be on the menu with its brackets.
      let written = row.name.utf8.count < row.writtenName.utf8.count ? present.dish(named: row.writtenName) : nil
      guard let dish = written ?? present.dish(named: row.name) else { continue }
      dishes[place] = free.removeValue(forKey: dish.id)
    }
  }
}
