import Ordering
import Spreadsheets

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

  init(_ all: [[String]], _ currency: Currency, _ country: Country?) {
    var examined = 0
    for (index, cells) in all.prefix(TableText.mostRowsAbove).enumerated() {
      var row = Row(index: index)
      for (column, text) in cells.prefix(MenuColumns.most).enumerated() where !text.isBlank {
        if PriceList.read(text, in: currency, country: country)?.isEmpty == false, !SizeName.matches(text) {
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
