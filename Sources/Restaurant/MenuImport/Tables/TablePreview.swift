import Ordering
import Spreadsheets

/// The first rows of a file's table, with what each column was read as. There the owner sees what to correct.
struct TablePreview: Sendable {
  struct Column: Sendable {
    let letter: String
    let role: ColumnRole
    let size: String?
    /// Its first cell below the headings, which may be further down than the rows.
    let example: String?
  }

  /// From 1; 0 if there is none.
  let headings: Int
  let columns: [Column]
  let rows: [(number: Int, cells: [String])]

  private static let mostRowsAbove = 3
  private static let mostRows = 8

  init(_ table: MenuTable) {
    let (sheet, all) = (table.sheet, table.columns.all)
    headings = table.headingRow.map { $0 + 1 } ?? 0
    columns = all.map {
      Column(letter: MenuColumn.letter($0.index), role: $0.role, size: $0.size, example: $0.contents.first?.text)
    }
    let filled = sheet.rows.indices.filter { index in
      all.prefix { $0.index < sheet.rows[index].count }.contains { !sheet.rows[index][$0.index].isBlank }
    }
    let start = table.headingRow ?? 0
    let shown =
      filled.filter { $0 < start }.suffix(Self.mostRowsAbove) + filled.filter { $0 >= start }.prefix(Self.mostRows)
    rows = shown.map { index in
      let cells = sheet.cells(inRow: index)
      return (index + 1, all.map { $0.index < cells.count ? cells[$0.index].excerpt : "" })
    }
  }
}
