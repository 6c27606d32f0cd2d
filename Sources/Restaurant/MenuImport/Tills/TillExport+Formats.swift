import Ordering

/// Each method changes nothing and returns false unless the headings are its till's.
extension TillExport {
  /// Rows with one handle are an item's variants, and only the first has its name. The other headings are translated,
  /// so where their words are unknown, their places count. A store's columns end with its name in brackets.
  ///
  ///     Handle, SKU, Name, Category, Description, Sold by weight, Option 1 name, Option 1 value, …, Price [store]
  mutating func readLoyverse() -> Bool {
    guard headings.first == "handle" else { return false }
    let meanings = headings.map { ColumnHeading(String($0.prefix { $0 != "[" }), .inr).meaning }
    let stores = columns { $0.hasSuffix("]") }
    let prices = meanings.indices.filter { meanings[$0] == .price(.plain) }
    guard
      let price = prices.first(where: stores.contains) ?? stores.dropFirst().first ?? prices.first
        ?? column("default price")
    else { return false }
    let sizeColumns = ["1", "2", "3"].compactMap { number in
      columns { $0.foldedWords.contains(number) && !$0.hasSuffix("]") && !$0.contains("\"") }.dropFirst().first
    }
    let hasStandardLayout = sizeColumns.count == 3
    guard !stores.isEmpty || !sizeColumns.isEmpty,
      let name = meanings.firstIndex(of: .name(isPlain: true)) ?? (hasStandardLayout ? 2 : nil)
    else { return false }
    columnByRole = [.name: name, .price: price]
    columnByRole[.section] = meanings.firstIndex(of: .role(.section)) ?? (hasStandardLayout ? 3 : nil)
    columnByRole[.description] = meanings.firstIndex(of: .role(.description)) ?? (sizeColumns.first == 7 ? 4 : nil)
    columnByRole[.available] = stores.first { $0 < price } ?? column("available for sale")
    columnByRole[.size] = sizeColumns.first
    let (defaultPrice, byWeight) = (
      column("default price"), hasStandardLayout ? sizeColumns[0] - 2 : column("sold by weight")
    )
    var item: (handle: String, texts: [ColumnRole: String]) = ("", [:])
    for row in rows {
      if !self[row, .name].isEmpty {
        item = (self[row, 0], sharedTexts(of: row))
      } else if self[row, 0] == item.handle, !self[row, .size].isEmpty {
        for (role, text) in item.texts { self[row, role] = text }
      }
      setSize(of: row, from: sizeColumns)
      if self[row, .price].isEmpty { self[row, .price] = self[row, defaultPrice] }
      if isYes(row, byWeight) {
        let place = MenuPlace(sheet: nil, row: row + 1, name: self[row, .name].excerpt)
        warnings.append(MenuWarning(.price, "the till sells it by weight: say what amount the price is for", at: place))
      }
    }
    warnOfOtherPrices(in: prices)
    return true
  }

  /// A row for each variation. Its visibility is that in Square's web shop, and says nothing about the counter.
  mutating func readSquare() -> Bool {
    let locations = columns { $0.hasPrefix("price ") }
    guard column("token", "reference handle") != nil, let name = column("item name"),
      let size = column("variation name"),
      let price = column("price") ?? locations.first
    else { return false }
    columnByRole = [.name: name, .size: size, .price: price]
    columnByRole[.section] = column("categories", "category", "reporting category")
    columnByRole[.description] = column("description")
    let (archived, sellable, enabled) = (column("archived"), column("sellable"), columns { $0.hasPrefix("enabled ") })
    let isList = column("categories") != nil
    for row in rows {
      if isList { self[row, .section] = self[row, .section].firstCategory }
      if !self[row, .price].hasDigit { self[row, .price] = self[row, locations.first] }
      if isYes(row, archived) {
        leaveOut(row, "it is archived")
      } else if self[row, sellable] == "N" || !enabled.isEmpty && enabled.allSatisfy({ self[row, $0] == "N" }) {
        leaveOut(row, "it is not on sale")
      }
    }
    warnOfOtherPrices(in: locations)
    return true
  }

  /// The export of items, and that of the menu manager. Both have modifiers among the dishes.
  mutating func readToast() -> Bool {
    let (archived, modifier, entity) = (column("archived"), column("modifier"), column("entity type"))
    guard archived != nil && modifier != nil || entity != nil && column("operation") != nil, let name = column("name"),
      let price = column("base price", "price")
    else { return false }
    columnByRole = [.name: name, .price: price]
    columnByRole[.section] = column("menu group(s)", "menu group", "sales category name")
    columnByRole[.description] = column("description", "item description")
    for row in rows {
      if isYes(row, archived) {
        leaveOut(row, "it is archived")
      } else if isYes(row, modifier) || self[row, entity].hasPrefix("MODIFIER") {
        leaveOut(row, "it is a modifier")
      }
    }
    return true
  }

  /// A variation names its parent by SKU or as `id:12`, and need not follow it.
  mutating func readWooCommerce() -> Bool {
    guard let published = column("published"), let name = column("name"), let price = column("regular price") else {
      return false
    }
    let sizeColumns = columns { $0.hasPrefix("attribute ") && $0.hasSuffix("value(s)") }
    let (id, sku, parent, type) = (column("id"), column("sku"), column("parent"), column("type"))
    let (sale, saleDates, long) = (
      column("sale price"), columns { $0.hasPrefix("date sale price") }, column("description")
    )
    columnByRole = [.name: name, .price: price]
    columnByRole[.section] = column("categories")
    columnByRole[.description] = column("short description") ?? long
    columnByRole[.available] = column("in stock?")
    columnByRole[.size] = sizeColumns.first
    var parents: [String: (texts: [ColumnRole: String], isPublished: Bool)] = [:]
    for row in rows {
      self[row, .name] = self[row, .name].withoutHTML
      self[row, .section] = self[row, .section].withoutHTML.firstCategory
      self[row, .description] = (self[row, .description].isEmpty ? self[row, long] : self[row, .description]).replacing(
        "\\n", with: " ")
      guard self[row, type].hasPrefix("variable") else { continue }
      for key in ["id:\(self[row, id])", self[row, sku]] where !key.isEmpty {
        parents[key] = (sharedTexts(of: row), isYes(row, published))
      }
    }
    let used = Set(rows.map { self[$0, parent] }).subtracting([""])
    for row in rows where used.contains("id:\(self[row, id])") || used.contains(self[row, sku]) { remove(row) }
    for row in rows {
      let item = parents[self[row, parent]]
      setSize(of: row, from: item == nil ? [] : sizeColumns)
      // Without its attributes, a variation differs from the others only by its own name.
      for (role, text) in item?.texts ?? [:] where role != .name || !self[row, .size].isEmpty { self[row, role] = text }
      if self[row, sale].hasDigit, saleDates.allSatisfy({ self[row, $0].isEmpty }) {
        self[row, .price] = self[row, sale]
      }
      if !isYes(row, published) || item?.isPublished == false { leaveOut(row, "it is not published") }
    }
    warnOfOtherPrices(in: [sale].compactMap(\.self))
    return true
  }
}

extension String {
  /// `Soups` of `Food, Food > Soups, Offers`: the end of the first of the longest paths. `\,` is a comma in a name.
  fileprivate var firstCategory: String {
    let paths = replacing("\\,", with: "\n").split(separator: ",").map { $0.split(separator: ">") }
    return String(paths.max { $0.count < $1.count }?.last ?? "").trimmed.replacing("\n", with: ",")
  }
}
