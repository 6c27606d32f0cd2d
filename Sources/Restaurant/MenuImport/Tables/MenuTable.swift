import Ordering
import Spreadsheets

/// A sheet or a text file as a table of dishes: its headings, and what its columns have.
struct MenuTable {
  let sheet: Sheet
  /// From 0; nil if it has none.
  let headingRow: Int?
  /// The first row below the headings.
  let start: Int
  let headings: [String]
  let columns: MenuColumns
  /// Nil unless a known till has written it. Then `sheet` is rewritten.
  let till: TillExport?
  let original: Sheet
  let country: Country?

  init(_ original: Sheet, _ choices: MenuChoices, _ currency: Currency) {
    let till = TillExport(original).flatMap {
      choices.headings == nil || choices.headings == $0.headingRow + 1 ? $0 : nil
    }
    let (sheet, choices) = (till?.sheet ?? original, till?.completing(choices, currency) ?? choices)
    country = choices.country
    (self.sheet, self.till, self.original) = (sheet, till, original)
    headingRow =
      choices.headings.map { $0 > 0 ? $0 - 1 : nil }
      ?? (till?.headingRow ?? TableTop(sheet.rows, currency, choices.country).headingRow)
    var headings = headingRow.map { sheet.cells(inRow: $0) } ?? []
    var start = headingRow.map { $0 + 1 } ?? 0
    if let both = Self.joined(headings, sheet.cells(inRow: start), currency, country) {
      headings = both
      start += 1
    }
    (self.headings, self.start) = (headings, start)
    columns = MenuColumns(of: sheet, headings: headings, start: start, choices, currency)
  }

  /// The headings if they take two rows: `Price` above `Half` and `Full`.
  private static func joined(_ first: [String], _ second: [String], _ currency: Currency, _ country: Country?)
    -> [String]?
  {
    let pairs = (0..<max(first.count, second.count)).map { column in
      (above: column < first.count ? first[column] : "", below: column < second.count ? second[column] : "")
    }
    guard let name = pairs.first(where: { ColumnHeading($0.above, currency).isAboutNames }),
      name.below.isEmpty || name.below == name.above,
      pairs.count(where: { !$0.below.isEmpty && $0.below != $0.above }) > 1,
      !second.contains(where: { TypedPrice($0, in: currency, country: country).amount != nil })
    else { return nil }
    return pairs.map { $0 == $1 ? $0 : "\($0) \($1)".trimmed }
  }

  /// About how many dishes it has.
  var dishCount: Int {
    columns.blocks.reduce(0) { count, block in
      let prices = block.filter { $0.role == .price && !$0.contents.prices.isEmpty }
      return count + (prices.map(\.contents.filled).max() ?? 0)
    }
  }

  /// Whether headings say where names and prices are.
  var isClear: Bool {
    columns.all.contains { $0.role == .name && $0.heading.isAboutNames }
      && columns.all.contains { $0.role == .price && $0.heading.isAboutPrices }
  }

  /// The folded names of its dishes.
  var names: Set<String> {
    let places = columns.all.filter { $0.role == .name }.map(\.index)
    return Set(
      sheet.rows.dropFirst(start).flatMap { row in
        places.prefix { $0 < row.count }.map { row[$0].folded }.filter { !$0.isEmpty }
      })
  }
}

extension Sheet {
  /// Those that are read, without blanks around them.
  func cells(inRow index: Int) -> [String] {
    rows.indices.contains(index) ? rows[index].prefix(MenuColumns.most).map(\.trimmed) : []
  }
}
