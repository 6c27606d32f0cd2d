import Ordering
import Spreadsheets

/// A till's export, rewritten so that it reads like a typed menu: each row has its name, section, size and price.
///
/// Rows and columns keep their places, so messages and the owner's choices mean what the file shows.
struct TillExport {
  private(set) var sheet: Sheet
  /// From 0.
  let headingRow: Int
  /// Folded.
  let headings: [String]
  var columnByRole: [ColumnRole: Int] = [:]
  /// Rows that have no dish on sale. They are empty in `sheet`.
  private(set) var leftOut: [(index: Int, name: String, reason: String)] = []
  var warnings: [MenuWarning] = []

  /// Rows are filled up to the columns that are written.
  private static let maxColumns = 100

  /// - Returns: nil if the headings are not those of a known till.
  init?(_ sheet: Sheet) {
    guard let row = sheet.rows.prefix(5).firstIndex(where: { $0.count { !$0.isBlank } > 2 }) else { return nil }
    (self.sheet, headingRow) = (sheet, row)
    headings = sheet.cells(inRow: row).prefix(Self.maxColumns).map(\.excerpt.folded)
    guard readLoyverse() || readSquare() || readToast() || readWooCommerce() else { return nil }
    for row in rows {
      // Tills write 0 or a word if the cashier enters the price.
      if !self[row, .price].contains(where: { $0.isNumber && $0 != "0" }) {
        leaveOut(row, "no price")
      } else if self[row, .section].isEmpty {
        self[row, .section] = MenuColumns.noSection
      }
    }
  }

  /// The owner's choices, and the till's for all other columns but those that an owner may have added.
  func completing(_ choices: MenuChoices, _ currency: Currency) -> MenuChoices {
    var all = choices
    let chosen = Set(choices.columns.values.map(\.role))
    for (index, text) in sheet.cells(inRow: headingRow).enumerated() where all.columns[index] == nil {
      let heading = ColumnHeading(text, currency)
      let isAdded =
        [.role(.allergens), .role(.aliases)].contains(heading.meaning)
        || heading.meaning == .role(.type) && !heading.text.folded.hasSuffix("type") && !heading.text.contains(" - ")
      if !isAdded {
        all.columns[index] = (columnByRole.first { $1 == index && !chosen.contains($0) }?.key ?? .ignore, nil)
      }
    }
    return all
  }

  /// Those below the headings that are not empty.
  var rows: [Int] { sheet.rows.indices.dropFirst(headingRow + 1).filter { !sheet.rows[$0].allSatisfy(\.isEmpty) } }

  /// The column of the first of these headings that the file has.
  func column(_ names: String...) -> Int? { names.lazy.compactMap(headings.firstIndex).first }

  func columns(where isWanted: (String) -> Bool) -> [Int] { headings.indices.filter { isWanted(headings[$0]) } }

  subscript(row: Int, column: Int?) -> String {
    guard let column, column < sheet.rows[row].count else { return "" }
    return sheet.rows[row][column].trimmed.withoutFormulaGuard
  }

  subscript(row: Int, role: ColumnRole) -> String {
    get { self[row, columnByRole[role]] }
    set {
      guard let column = columnByRole[role] else { return }
      sheet.rows[row] += repeatElement("", count: max(0, column + 1 - sheet.rows[row].count))
      sheet.rows[row][column] = newValue
    }
  }

  func isYes(_ row: Int, _ column: Int?) -> Bool { TypedAnswer(self[row, column]) == .flag(true) }

  /// What the variants of an item take from its row. It is cut, because thousands of rows may repeat it.
  func sharedTexts(of row: Int) -> [ColumnRole: String] {
    [.name: self[row, .name], .section: self[row, .section], .description: self[row, .description].withoutHTML]
      .mapValues { String($0.unicodeScalars.prefix(TextRule.note.maxLength + 1)) }
  }

  mutating func setSize(of row: Int, from values: [Int]) {
    self[row, .size] = values.map { self[row, $0] }.filter { !$0.isEmpty }.joined(separator: ", ")
  }

  mutating func leaveOut(_ row: Int, _ reason: String) {
    if !self[row, .name].isEmpty { leftOut.append((row, self[row, .name], reason)) }
    remove(row)
  }

  mutating func remove(_ row: Int) { sheet.rows[row] = [] }

  mutating func warnOfOtherPrices(in others: [Int]) {
    guard
      let other = others.first(where: { column in
        rows.contains { self[$0, column].hasDigit && self[$0, column] != self[$0, .price] }
      })
    else { return }
    let title = "column \(MenuColumn.letter(other)) (\(self[headingRow, other].excerpt))"
    warnings.append(MenuWarning(.columns, "\(title) has other prices, and is not used"))
  }
}
