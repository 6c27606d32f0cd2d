package import Ordering
package import RecordTypes
import Spreadsheets
import Tenants

/// A menu that was read from a restaurant's file, before it replaces the present one.
///
/// `MenuTables` finds the tables and `MenuColumns` what their columns have. `MenuRows` reads the rows, `MenuDraft` makes
/// dishes of them, and this type joins those with the present menu. Whatever one of them cannot read is left out with
/// a reason, and whatever it has to assume is a warning.
package struct MenuFile: Sendable {
  /// A row that has no dish which can be taken over.
  package struct LeftOut: Equatable, Sendable {
    package let sheet: String?
    /// The row's number in a spreadsheet, from 1.
    package let row: Int
    package let name: String
    package let reason: String

    init(_ place: MenuPlace, _ reason: String) {
      (sheet, row, name, self.reason) = (place.sheet, place.row, place.name.excerpt, reason)
    }
  }

  package private(set) var dishes: [Menu.Dish] = []
  package private(set) var leftOut: [LeftOut]
  package private(set) var warnings: [MenuWarning]
  /// The headings of columns that were not understood.
  package let unusedColumns: [String]
  /// The sheet of `table`, if the file is a workbook.
  package let sheet: String?
  /// All sheets that were read.
  let sheets: [String]
  let otherSheets: [Workbook.Unread]
  let table: TablePreview
  package let currency: Currency
  private let foreignSign: String?
  private let present: Menu?
  private let presentDishes: [String: Menu.Dish]

  /// - Parameter present: the present menu. Its dishes keep what the file does not say: ids, marks, pictures, options,
  ///   aliases, allergens.
  /// - Throws: if the file has no table.
  package init(
    _ file: [UInt8], present: Menu?, currency: Currency, choices: MenuChoices = MenuChoices()
  ) throws(RecordRejection) {
    self.present = present
    presentDishes = Dictionary(present?.dishes.map { ($0.id, $0) } ?? [], uniquingKeysWith: { first, _ in first })
    self.currency = currency
    let tables = try MenuTables(in: file, choices, currency)
    var headings: Set<String> = []
    unusedColumns = tables.read.flatMap(\.columns.unused).filter { headings.insert($0).inserted }
    sheet = tables.isWorkbook ? tables.main.sheet.name : nil
    sheets = tables.isWorkbook ? tables.read.map(\.sheet.name) : []
    otherSheets = tables.otherSheets
    table = TablePreview(tables.main)
    let draft = try MenuDraft(tables, present: present, choices, currency)
    (leftOut, warnings, foreignSign) = (draft.leftOut, draft.warnings, draft.foreignSign?.text)
    take(draft.rows, choices)
    warnOfWhole(tables, choices)
    let order = Dictionary(zip(sheets, 0...), uniquingKeysWith: { first, _ in first })
    leftOut.sort { (order[$0.sheet ?? ""] ?? 0, $0.row) < (order[$1.sheet ?? ""] ?? 0, $1.row) }
    let byCode = Dictionary(grouping: warnings, by: \.code)
    warnings = MenuWarning.Code.allCases.flatMap { byCode[$0] ?? [] }
  }

  /// - Throws: `invalid_field` if the dishes must not replace the menu.
  package func requireUsable() throws(RecordRejection) {
    guard !dishes.isEmpty else { throw RecordRejection(.invalidField, "the file has no dish that can be taken over") }
    guard let foreignSign else { return }
    throw RecordRejection(
      .invalidField,
      "the prices are in \(foreignSign), but the menu is in \(currency.code): set ignore_currency to take the numbers as they are"
    )
  }

  private mutating func take(_ rows: [MenuRow], _ choices: MenuChoices) {
    let known = KnownDishes(rows, in: present)
    var ids = Set(presentDishes.keys)
    for (place, var row) in rows.enumerated() {
      let dish = Self.dish(of: &row, known.dishes[place], choices, ids: &ids)
      do throws(RecordRejection) {
        try dish.check("dish", currency)
      } catch {
        leftOut.append(LeftOut(row.place, error.message))
        continue
      }
      dishes.append(dish)
      row.name = dish.name
      warnings += (row.warnings + [known.warnings[place]].compactMap(\.self)).map {
        MenuWarning($0.code, $0.message, at: row.place)
      }
    }
  }

  private static func dish(
    of row: inout MenuRow, _ old: Menu.Dish?, _ choices: MenuChoices, ids: inout Set<String>
  ) -> Menu.Dish {
    let price = row.prices[0].price
    var dish = old ?? Menu.Dish(id: newID(for: row.name, besides: &ids), name: row.name, type: .nonVeg, price: price)
    dish.name = row.name.keepingBlanks(of: old?.name)
    dish.price = price
    dish.sizes = sizes(of: &row, old, choices)
    dish.mark = row.decideMark(known: old, choices)
    dish.section = row.section.name?.keepingBlanks(of: old?.section)
    if row.hasDescriptionColumn { dish.description = row.description?.keepingBlanks(of: old?.description) }
    if let isAvailable = row.isAvailable { dish.isAvailable = isAvailable }
    if let isSpicy = row.isSpicy { dish.isSpicy = isSpicy }
    if let options = row.options { dish.options = options }
    if let aliases = row.aliases, aliases != dish.aliases.flatMap(\.listEntries) { dish.aliases = aliases }
    if let allergens = row.allergens, allergens != dish.allergens.flatMap(\.listEntries) {
      dish.allergens = allergens
    }
    if let old { dish.keepAliases(ofChoicesIn: old) }
    return dish
  }

  /// Sizes that the file does not name get the owner's names, those on the menu, or names that claim little.
  private static func sizes(of row: inout MenuRow, _ old: Menu.Dish?, _ choices: MenuChoices) -> [Menu.Size] {
    let prices = row.prices.map(\.price)
    var names = row.prices.compactMap(\.size)
    if names.count < prices.count {
      guard prices.count > 1 else { return [] }
      if let known = choices.sizes[prices.count] ?? old?.sizes.map(\.name), known.count == prices.count {
        names = known
      } else {
        let rises = zip(prices, prices.dropFirst()).allSatisfy { $0 < $1 }
        let usual = [2: ["Small", "Large"], 3: ["Small", "Medium", "Large"]][prices.count]
        names = (rises ? usual : nil) ?? prices.indices.map { "Size \($0 + 1)" }
        row.warn(
          .unnamedSizes,
          "the file does not name its sizes, so they were called \(names.joined(separator: ", ").excerpt)")
      }
    }
    return zip(names, prices).map { Menu.Size(name: $0, price: $1) }
  }

  private static func newID(for name: String, besides taken: inout Set<String>) -> String {
    var (id, count) = (shortDigest("dish\n\(name.folded)"), 1)
    while !taken.insert(id).inserted {
      count += 1
      id = shortDigest("dish\n\(name.folded)\n\(count)")
    }
    return id
  }

  private mutating func warnOfWhole(_ tables: MenuTables, _ choices: MenuChoices) {
    for (role, what) in [(ColumnRole.name, "names of dishes"), (.price, "prices")]
    where !tables.main.columns.all.contains(where: { $0.role == role }) {
      warnings.append(MenuWarning(.columns, "no column seems to have \(what): choose one"))
    }
    warnings += Plausibility.warnings(for: dishes, present: present, currency)
    if sheets.count > 1, choices.sheets.isEmpty {
      warnings.append(
        MenuWarning(.sheets, "the dishes are from the sheets \(sheets.map(\.excerpt).joined(separator: ", "))"))
    }
    let sections = Set(dishes.map { ($0.section ?? MenuColumns.noSection).folded })
    let unknown =
      Set(choices.sectionMarks.keys).subtracting(sections).sorted().map { "section \($0)" }
      + Set(choices.dishMarks.keys).subtracting(dishes.map(\.name.folded)).sorted().map { "dish \($0)" }
    warnings += unknown.map { MenuWarning(.choice, "the file has no \($0.excerpt)") }
    let ids = Set(dishes.map(\.id))
    for dish in present?.dishes ?? [] where dish.image != nil && !ids.contains(dish.id) {
      warnings.append(
        MenuWarning(
          .picture,
          "\(dish.name.excerpt) is not in the file, so its picture goes, too: if it has a new name, rename it on the menu first"
        ))
    }
    let unmarked = dishes.count(where: \.isUnmarked)
    guard unmarked > 0 else { return }
    let count = unmarked == 1 ? "1 dish is" : "\(unmarked) dishes are"
    warnings.append(
      MenuWarning(.unmarked, "\(count) unmarked: no sign shows, and guests who want veg only do not see them"))
  }

  // MARK: Comparison with the present menu

  package var added: [String] { dishes.filter { presentDishes[$0.id] == nil }.map(\.name) }

  package var changed: [String] {
    dishes.filter { dish in presentDishes[dish.id].map { $0 != dish } ?? false }.map(\.name)
  }

  package var removed: [String] {
    let ids = Set(dishes.map(\.id))
    return present?.dishes.filter { !ids.contains($0.id) }.map(\.name) ?? []
  }
}

extension String {
  /// On one line, with single blanks, unless the other text differs only in that.
  fileprivate func keepingBlanks(of other: String?) -> String {
    guard let other, other.singleSpaced == singleSpaced else { return singleSpaced }
    return other
  }
}
