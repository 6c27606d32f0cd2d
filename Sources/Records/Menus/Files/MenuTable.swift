import Ordering

/// A sheet or a text file as a table of dishes: its headings, and what its columns have.
struct MenuTable {
  let sheet: Sheet
  /// From 0; nil if it has none.
  let headingRow: Int?
  /// The first row below the headings.
  let start: Int
  let headings: [String]
  let columns: MenuColumns

  init(_ sheet: Sheet, _ choices: MenuChoices, _ currency: Currency) {
    self.sheet = sheet
    let top = TableTop(sheet.rows, currency)
    headingRow = choices.headings.map { $0 > 0 ? $0 - 1 : nil } ?? top.headingRow
    var headings = headingRow.map { sheet.cells(inRow: $0) } ?? []
    var start = headingRow.map { $0 + 1 } ?? 0
    if let both = Self.joined(headings, sheet.cells(inRow: start), currency) {
      headings = both
      start += 1
    }
    (self.headings, self.start) = (headings, start)
    columns = MenuColumns(of: sheet, headings: headings, start: start, choices, currency)
  }

  /// The headings if they take two rows: `Price` above `Half` and `Full`.
  private static func joined(_ first: [String], _ second: [String], _ currency: Currency) -> [String]? {
    let pairs = (0..<max(first.count, second.count)).map { column in
      (above: column < first.count ? first[column] : "", below: column < second.count ? second[column] : "")
    }
    guard let name = pairs.first(where: { ColumnHeading($0.above, currency).isAboutNames }),
      name.below.isEmpty || name.below == name.above,
      pairs.count(where: { !$0.below.isEmpty && $0.below != $0.above }) > 1,
      !second.contains(where: { TypedPrice($0, in: currency).amount != nil })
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

/// The first rows of a table, among which are titles, addresses and the headings.
struct TableTop {
  private struct Row {
    let index: Int
    var prices: Set<Int> = []
    var texts: [Int: ColumnHeading] = [:]

    var isDish: Bool { !prices.isEmpty && !texts.isEmpty }
  }

  /// Those with more than one cell.
  private var rows: [Row] = []
  /// The first with headings for both names and prices.
  private var clearHeadings: Int?

  private static let mostCells = 400

  init(_ all: [[String]], _ currency: Currency) {
    var examined = 0
    for (index, cells) in all.prefix(TableText.mostRowsAbove).enumerated() {
      var row = Row(index: index)
      for (column, text) in cells.prefix(MenuColumns.most).enumerated() where !text.isBlank {
        if PriceList.read(text, in: currency)?.isEmpty == false, !SizeName.matches(text) {
          row.prices.insert(column)
        } else {
          row.texts[column] = ColumnHeading(text, currency)
        }
      }
      guard row.prices.count + row.texts.count > 1 else { continue }
      // Titles have few cells, so after these the table has begun.
      examined += row.prices.count + row.texts.count
      guard examined <= Self.mostCells else { return }
      // `Dish of the day, market price` is a dish.
      let mayBeLoose = row.prices.isEmpty && !rows.contains(where: \.isDish)
      rows.append(row)
      if row.texts.values.contains(where: \.isAboutPrices),
        row.texts.values.contains(where: { $0.meaning == .name(isPlain: true) || mayBeLoose && $0.isAboutNames })
      {
        clearHeadings = index
        return
      }
    }
  }

  /// How much the rows look like a menu; 0 if they are no table.
  var likeness: Int { (clearHeadings == nil ? 0 : 1000) + rows.count + 2 * rows.count(where: \.isDish) }

  /// Headings in unknown words are the texts above the first prices.
  var headingRow: Int? {
    if let clearHeadings { return clearHeadings }
    // A title with a year or a phone number is not followed by a row like it.
    let first = rows.indices.first { place in
      rows[place].isDish
        && rows.dropFirst(place + 1).first.map { !$0.prices.isDisjoint(with: rows[place].prices) } ?? true
    }
    guard let first else {
      return rows.first { $0.texts.values.contains { !$0.saysNothing } && $0.prices.isEmpty }?.index
    }
    let above = rows[..<first].filter { row in
      row.prices.isEmpty && rows[first].prices.contains { row.texts[$0] != nil }
    }
    return (above.first { $0.texts.values.contains { $0.isAboutPrices || $0.isAboutNames } } ?? above.last)?.index
  }
}
