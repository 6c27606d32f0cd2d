import Ordering
import Spreadsheets

/// A column of a menu's file. Each cell refers to it, so it is not a value.
final class MenuColumn {
  /// From 0.
  let index: Int
  let heading: ColumnHeading
  let contents: ColumnContents
  let isHidden: Bool
  var role = ColumnRole.ignore
  /// Whether the owner has given it its role.
  var isChosen = false
  /// The size whose prices it has.
  var size: String?

  init(index: Int, heading: ColumnHeading, contents: ColumnContents, isHidden: Bool) {
    self.index = index
    self.heading = heading
    self.contents = contents
    self.isHidden = isHidden
  }

  /// As a spreadsheet calls a column: `A`, `AB`.
  static func letter(_ index: Int) -> String {
    (index < 26 ? "" : letter(index / 26 - 1)) + String(Unicode.Scalar(UInt8(65 + index % 26)))
  }

  /// For messages: `column C (Cost)`.
  var title: String { "column \(Self.letter(index))" + (heading.text.isEmpty ? "" : " (\(heading.text))") }
}

/// Which column of a table has what: by the owner's choices, then by headings and contents together.
struct MenuColumns {
  let all: [MenuColumn]
  var warnings: [MenuWarning] = []
  /// Whether the table was exported. Then names, sections and sizes stand in it as the menu has them.
  let isExported: Bool
  /// The number of rows with more than one cell.
  let rowCount: Int

  /// The heading of ids, by which exported tables are recognized.
  static let idHeading = "Dish id"
  /// What stands before a size's name in the headings of exported tables.
  static let sizePrefix = "Price: "
  /// What stands for a section if a dish has none, because an empty cell means the section above.
  static let noSection = "-"
  /// Columns further to the right are not read.
  static let most = 300
  /// The cells by which the columns are judged, together.
  private static let mostExamined = 3000

  /// - Parameter start: the first row below the headings.
  init(of sheet: Sheet, headings: [String], start: Int, _ choices: MenuChoices, _ currency: Currency) {
    let rows = sheet.rows.dropFirst(start)
    let width = max(headings.count, rows.lazy.map(\.count).max() ?? 0)
    var contents = Array(repeating: ColumnContents(), count: min(width, Self.most))
    let sample = min(Self.mostExamined / max(contents.count, 1), 300)
    var rowCount = 0
    for (index, row) in zip(rows.indices, rows) where !sheet.hiddenRows.contains(index) {
      let cells = row.prefix(Self.most).enumerated().filter { !$1.isBlank && !$1.isPlaceholder }
      guard cells.count > 1 else { continue }
      rowCount += 1
      for (column, text) in cells {
        contents[column].add(text.trimmed, row: index, examining: sample, currency, choices.country)
      }
    }
    self.rowCount = rowCount
    // Other programs write `Dish ID`, too, but not beside these.
    isExported =
      headings.contains(Self.idHeading)
      || Set(headings.map(\.folded)).isSuperset(of: [Self.idHeading.folded, "available", "spicy", "options"])
    all = contents.enumerated().compactMap { index, contents in
      let heading = index < headings.count ? headings[index] : ""
      guard !heading.isEmpty || contents.filled > 0 else { return nil }
      return MenuColumn(
        index: index, heading: ColumnHeading(heading, currency), contents: contents,
        isHidden: sheet.hiddenColumns.contains(index))
    }
    if width > Self.most { warnings.append(MenuWarning(.columns, "only the first \(Self.most) columns are read")) }
    follow(choices)
    if isExported { findExported(headings) }
    for table in sideBySide { find(in: table) }
    for column in all where column.role == .price && column.heading.isInMinorUnits && !isExported {
      warnings.append(MenuWarning(.columns, "\(column.title) was read as minor units, such as paise or cents"))
    }
    // `Final rate` is no size, unless the owner has chosen it beside another price. Nor is the number of `Price 2`.
    let hasSeveral = all.count(where: { $0.role == .price && $0.heading.priceKind != nil }) > 1
    for column in all
    where column.role == .price && column.size == nil && column.heading.meaning != .role(.size)
      && (column.heading.priceKind == nil || hasSeveral)
    {
      column.size = column.heading.label.flatMap { $0.count == 1 && $0.hasDigit ? nil : $0 }
    }
  }

  private mutating func follow(_ choices: MenuChoices) {
    for (index, choice) in choices.columns.sorted(by: { $0.key < $1.key }) {
      guard let place = all.firstIndex(where: { $0.index == index }) else {
        warnings.append(MenuWarning(.choice, "the file has nothing in column \(MenuColumn.letter(index))"))
        continue
      }
      (all[place].role, all[place].size, all[place].isChosen) = (choice.role, choice.size, true)
    }
  }

  /// The columns that only exported tables have. They count even if they are hidden.
  private func findExported(_ headings: [String]) {
    let roles: [String: ColumnRole] = [
      Self.idHeading.folded: .id, "spicy": .spicy, "options": .options, "aliases": .aliases,
    ]
    for place in all.indices where all[place].index < headings.count {
      let heading = headings[all[place].index]
      if heading.lowercased().hasPrefix(Self.sizePrefix.lowercased()), !all[place].isChosen || all[place].role == .price
      {
        let size = String(heading.dropFirst(Self.sizePrefix.count)).trimmed
        all[place].role = .price
        all[place].size = all[place].size ?? (heading.hasPrefix(Self.sizePrefix) ? size : SizeName.tidy(size))
      } else if let role = roles[heading.folded], !all[place].isChosen {
        all[place].role = role
      }
    }
  }

  /// The headings of columns that are not used, or their letters.
  var unused: [String] {
    all.filter { $0.role == .ignore && $0.heading.meaning != .currency }.map { column in
      (column.heading.text.isEmpty ? column.title : column.heading.text) + (column.isHidden ? " (hidden)" : "")
    }
  }

  /// The columns of each list of dishes, from left to right. Nearly always there is one.
  var blocks: [[MenuColumn]] {
    Self.ranges(around: all.indices.filter { all[$0].role == .name }, in: all) { $0.role == .price }
      .map { Array(all[$0]) }.filter { $0.contains { $0.role == .price } && $0.contains { $0.role == .name } }
  }

  /// Divides columns among lists that stand side by side. Each has as many columns before its names as the first, but
  /// not the prices of its neighbour.
  static func ranges(around names: [Int], in all: [MenuColumn], isPrice: (MenuColumn) -> Bool) -> [Range<Int>] {
    guard let first = names.first else { return [all.indices] }
    let hasPricesFirst = all[..<first].contains(where: isPrice)
    let starts = zip(names, names.dropFirst()).map { before, name in
      let lastPrice = hasPricesFirst ? nil : all[before..<name].lastIndex(where: isPrice)
      return max(name - first, (lastPrice ?? before) + 1)
    }
    return zip([0] + starts, starts + [all.count]).map { $0..<$1 }
  }
}
