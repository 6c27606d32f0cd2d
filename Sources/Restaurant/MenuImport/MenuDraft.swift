import Ordering
import RecordTypes
import Spreadsheets
import Tenants

/// The dishes of a file, each with all its sizes and with a name of its own.
struct MenuDraft {
  private(set) var rows: [MenuRow] = []
  private(set) var leftOut: [MenuFile.LeftOut] = []
  private(set) var warnings: [MenuWarning] = []
  /// The sign that most prices have, if it is not of the menu's currency and the owner has not accepted that.
  private(set) var foreignSign: CurrencySign?
  private let currency: Currency

  /// A price that is so many times the usual one, or such a small part of it, is probably mistyped.
  private static let oddRatio: Int64 = 40

  init(_ tables: MenuTables, present: Menu?, _ choices: MenuChoices, _ currency: Currency) throws(RecordRejection) {
    self.currency = currency
    let sections = Set(present?.dishes.compactMap(\.section) ?? [])
    for table in tables.read {
      let isOneOfSeveral = tables.read.count > 1
      let before = rows.count
      leftOut += (table.till?.leftOut ?? []).map {
        MenuFile.LeftOut(
          MenuPlace(sheet: isOneOfSeveral ? table.sheet.name : nil, row: $0.index + 1, name: $0.name), $0.reason)
      }
      for block in table.columns.blocks {
        let read = MenuRows(table, block, isOneOfSeveral: isOneOfSeveral, sections: sections, currency)
        rows += read.rows
        leftOut += read.leftOut
        warnings += read.warnings
        try requireFewRows()
      }
      let sparse = Plausibility.warning(for: table, dishRows: rows.count - before)
      let prefix = isOneOfSeveral ? "sheet \(table.sheet.name.excerpt): " : ""
      for warning in table.columns.warnings + (table.till?.warnings ?? []) + [sparse].compactMap(\.self) {
        var prefixed = MenuWarning(warning.code, prefix + warning.message, at: warning.place)
        if table.sheet.name == tables.main.sheet.name { prefixed.column = warning.column }
        warnings.append(prefixed)
      }
    }
    if !choices.ignoresCurrency { checkCurrencies() }
    joinSizes()
    let joined = rows
    rows = []
    for row in joined {
      rows += Self.dividedByMarks(row)
      try requireFewRows()
    }
    tellNamesApart(present)
    checkPrices()
  }

  private func requireFewRows() throws(RecordRejection) {
    guard rows.count + leftOut.count > Sheet.maxRows else { return }
    throw RecordRejection(
      .limitExceeded, "the file has more than \(Sheet.maxRows) dishes; a menu has at most \(Menu.maxDishes)")
  }

  private mutating func leaveOut(_ row: MenuRow, _ reason: String) {
    leftOut.append(MenuFile.LeftOut(row.place, reason))
  }

  private func text(of row: MenuRow) -> String {
    row.prices.prefix(Menu.maxSizes).map { TypedPrice.text(of: $0.price, in: currency) }.joined(separator: " / ")
  }

  // MARK: Prices

  private mutating func checkCurrencies() {
    let foreign = rows.filter { $0.foreignSign != nil }
    guard let sign = foreign.first?.foreignSign else { return }
    guard foreign.count * 2 < rows.count else {
      foreignSign = sign
      return warnings.append(
        MenuWarning(.currency, "the prices are in \(sign.text), but the menu is in \(currency.code)"))
    }
    for row in foreign { leaveOut(row, "the price is in \(row.foreignSign?.text ?? ""), not in \(currency.code)") }
    rows.removeAll { $0.foreignSign != nil }
  }

  private mutating func checkPrices() {
    let all = rows.flatMap { $0.prices.map(\.price.minorUnits) }.filter { $0 > 0 }.sorted()
    let usual = all.isEmpty ? 0 : all[(all.count - 1) / 2]
    for place in rows.indices where rows[place].id == nil {
      let prices = rows[place].prices.map(\.price.minorUnits)
      if prices.contains(0) {
        rows[place].warn(.price, "it costs nothing")
      } else if prices.contains(where: { $0 / Self.oddRatio > usual || usual / Self.oddRatio > $0 }) {
        rows[place].warn(.price, "the price \(text(of: rows[place])) is far from the others")
      }
    }
  }

  // MARK: Sizes

  private struct Dish: Hashable {
    let name: String
    let section: String?
    let part: String?
    let mark: DishMark?
  }

  /// Makes one dish of the rows that have its sizes.
  private mutating func joinSizes() {
    var groups: [[MenuRow]] = []
    var places: [Dish: Int] = [:]
    for row in rows {
      let dish = Dish(name: row.name.folded, section: row.section.name, part: row.section.part, mark: row.mark)
      if row.continuesAbove, let last = groups.last?.last, last.name == row.name,
        row.mark == nil || row.mark == last.mark
      {
        groups[groups.count - 1].append(row)
      } else if let place = places[dish], row.isOneSize || groups[place].last?.isOneSize == true, row.id == nil {
        groups[place].append(row)
      } else {
        places[dish] = groups.count
        groups.append([row])
      }
    }
    rows = []
    for group in groups {
      let dish = joined(group)
      if !dish.prices.isEmpty { rows.append(dish) }
    }
  }

  private mutating func joined(_ group: [MenuRow]) -> MenuRow {
    var group = group
    // A menu cannot have one size sold out.
    if group.contains(where: { $0.isAvailable != false }) {
      for row in group where row.isAvailable == false { leaveOut(row, "this size is not available") }
      group.removeAll { $0.isAvailable == false }
    }
    var dish = group[0]
    guard group.count > 1 else { return Self.withoutUsualSize(dish) }
    // Rows below a merged name can differ in their descriptions instead.
    let hasSizes = group.contains(where: \.isOneSize)
    let isDescribed = !hasSizes && Set(group.compactMap(\.description)).count == group.count
    if isDescribed { dish.description = nil }
    var names: Set<String> = []
    (dish.prices, dish.warnings) = ([], [])
    for var row in group {
      if isDescribed, row.prices.count == 1 { row.prices[0].size = row.description?.excerpt }
      if hasSizes, row.prices.count == 1, row.prices[0].size == nil {
        row.prices[0].size = "Regular"
        row.warn(.sizes, "the price without a size was called Regular")
      }
      guard row.prices.allSatisfy({ $0.size.map { names.insert($0.folded).inserted } ?? true }) else {
        leaveOut(row, "the size \(row.prices[0].size ?? "") stands twice")
        continue
      }
      dish.prices += row.prices
      // A dish has the allergens of all its sizes.
      if let more = row.allergens, case let known = dish.allergens ?? [], known.count <= Allergens.maxCount {
        dish.allergens = known + more.filter { !known.contains($0) }
      }
      dish.warnings += row.warnings
    }
    return dish
  }

  private static func withoutUsualSize(_ row: MenuRow) -> MenuRow {
    guard !row.isExported, row.prices.count == 1, let size = row.prices[0].size, SizeName.isUsual(size) else {
      return row
    }
    var row = row
    row.prices[0].size = nil
    return row
  }

  /// Prices for `Veg` and for `Non-veg` are two dishes, because a dish has one mark.
  private static func dividedByMarks(_ row: MenuRow) -> [MenuRow] {
    let marks = row.prices.map { $0.size.flatMap { $0.utf8.count > 1 ? DishMark(word: $0) : nil } }
    guard !row.isExported, marks.count <= Menu.maxSizes, marks.contains(where: { $0 != nil }) else { return [row] }
    return zip(row.prices, marks).map { price, mark in
      var dish = row
      dish.prices = [SizedPrice(price: price.price)]
      dish.mark = mark
      dish.isMarkUnclear = mark == nil
      if marks.contains(nil), let size = price.size { dish.name += " (\(size))" }
      return dish
    }
  }

  // MARK: Names

  /// Dishes are ordered by name. So two of one name get their marks or sections in brackets: `Mocha (Iced)`.
  private mutating func tellNamesApart(_ present: Menu?) {
    let namesakes = Dictionary(grouping: rows.indices) { rows[$0].name.folded }
    for places in namesakes.values where places.count > 1 {
      let ways: [(MenuRow) -> String?] = [{ $0.mark?.title }, \.section.name, \.section.part]
      let differing = ways.filter { way in Set(places.map { way(rows[$0]) }).count > 1 }
      // The shortest addition that tells most of them apart.
      let additions = (differing.map { [$0] } + [differing]).map { ways in
        places.map { place in ways.compactMap { $0(rows[place]) }.joined(separator: ", ") }
      }
      guard let best = additions.max(by: { Set($0).count < Set($1).count }) else { continue }
      let known = present?.dish(named: rows[places[0]].name)
      // The one that is on the menu keeps its name.
      let kept = places.first { place in
        known.map { $0.section == rows[place].section.name && $0.mark == rows[place].mark ?? $0.mark } ?? false
      }
      let keptAddition = zip(places, best).first { $0.0 == kept }?.1
      for (place, addition) in zip(places, best) where !addition.isEmpty && addition != keptAddition {
        if addition != rows[place].mark?.title {
          rows[place].warn(.name, "\(rows[place].name.singleSpaced) is also the name of another dish")
        }
        rows[place].name += " (\(addition))"
      }
    }
    var first: [String: MenuRow] = [:]
    let all = rows
    rows = []
    for row in all {
      if let other = first[row.name.folded] {
        leaveOut(row, "the name stands twice: \(text(of: other)) and \(text(of: row))")
      } else {
        first[row.name.folded] = row
        rows.append(row)
      }
    }
  }
}

extension DishMark {
  /// As it stands behind a name.
  fileprivate var title: String? { self == .unmarked ? nil : self == .nonVeg ? "Non-Veg" : SizeName.tidy(rawValue) }
}
