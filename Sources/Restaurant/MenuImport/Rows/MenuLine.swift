import Ordering
import Spreadsheets

/// The cells of one row in one list of dishes, and what kind of row that is.
struct MenuLine {
  enum Kind: Equatable {
    /// A single text: a section, a note, or a dish without a price.
    case alone(String)
    /// Headings again, as where a page begins or a section has sizes of its own: `PIZZA, Regular, Large`.
    case headings
    case dish
  }

  /// From 0.
  let index: Int
  /// Those that have something.
  let cells: [(column: MenuColumn, text: String)]
  let isAfterGap: Bool
  private(set) var kind = Kind.dish

  /// - Returns: nil if the row is empty in these columns.
  init?(_ index: Int, of table: MenuTable, _ block: [MenuColumn], isAfterGap: Bool, _ currency: Currency) {
    let row = table.sheet.rows[index]
    self.index = index
    self.isAfterGap = isAfterGap
    cells = block.prefix { $0.index < row.count }.compactMap { column in
      let text = row[column.index].trimmed.withoutFormulaGuard
      // `N/A` and `-` may say that a dish is not available.
      let isLiteral =
        [.name, .section, .available].contains(column.role) || table.columns.isExported && column.role != .price
      guard !text.isEmpty, !column.isHidden || column.role != .ignore, isLiteral || !text.isPlaceholder else {
        return nil
      }
      return (column, text)
    }
    guard let first = cells.first else { return nil }
    // Some programs repeat the text of a title in each of its cells.
    if cells.allSatisfy({ $0.text == first.text }), !hasPrice(currency, table.country),
      cells.count > 1 || !areHeadings(block, currency, table.country)
    {
      kind = .alone(first.text)
    } else if areHeadings(block, currency, table.country) {
      kind = .headings
    }
  }

  func texts(_ role: ColumnRole) -> [(column: MenuColumn, text: String)] { cells.filter { $0.column.role == role } }

  subscript(role: ColumnRole) -> String? { cells.first { $0.column.role == role }?.text }

  private func hasPrice(_ currency: Currency, _ country: Country?) -> Bool {
    texts(.price).contains {
      !SizeName.matches($0.text) && PriceList.read($0.text, in: currency, country: country)?.isEmpty == false
    }
  }

  private func areHeadings(_ block: [MenuColumn], _ currency: Currency, _ country: Country?) -> Bool {
    let labels = texts(.price)
    guard !labels.isEmpty, !hasPrice(currency, country) else { return false }
    let isTitle = self[.name]?.isInCapitals ?? true
    let areKnown = labels.allSatisfy { column, text in
      // `MRP` and `market price` stand in place of a price.
      let heading = ColumnHeading(text, currency)
      return text.folded == column.heading.text.folded || heading.priceKind ?? .cost >= .plain
        || heading.meaning == .priceOfSize && (labels.count > 1 || isTitle) || !SizeName.list(in: text).isEmpty
    }
    if areKnown || self[.name].map({ ColumnHeading($0, currency).meaning == .name(isPlain: true) }) == true {
      return true
    }
    // Other words, as of `MOMOS, Veg, Chicken`, if the row does not look like a dish whose prices vary.
    let texts = labels.map(\.text)
    return Set(texts).count == texts.count && texts.count > 1 && texts.allSatisfy { $0.isShort && !$0.hasDigit }
      && (isTitle || texts.contains { SizeName.matches($0) || DishMark(word: $0) != nil })
  }
}
