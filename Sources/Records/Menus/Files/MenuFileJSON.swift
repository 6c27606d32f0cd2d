package import JSONText
import Ordering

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

extension JSONWriter {
  /// What was understood, beside the present menu's version.
  package mutating func menuFile(_ file: MenuFile, version: Int64?, isApplied: Bool) {
    field("applied", isApplied)
    if let version { field("version", version) }
    field("currency", file.currency.code)
    dishes(file.dishes, file.currency)
    objects("leftOut", file.leftOut) { writer, row in
      writer.field("sheet", row.sheet)
      writer.field("row", row.row)
      writer.field("name", row.name)
      writer.field("reason", row.reason)
    }
    objects("warnings", file.warnings) { writer, warning in
      writer.field("code", warning.code.rawValue)
      writer.field("message", warning.message)
      guard let place = warning.place else { return }
      writer.field("sheet", place.sheet)
      writer.field("row", place.row)
      writer.field("name", place.name)
    }
    array("unusedColumns", file.unusedColumns) { $0.string($1) }
    field("sheet", file.sheet)
    array("sheets", file.sheets) { $0.string($1) }
    objects("otherSheets", file.otherSheets) { writer, other in
      writer.field("name", other.sheet)
      writer.field("reason", other.reason)
    }
    table(file.table)
    array("added", file.added) { $0.string($1) }
    array("changed", file.changed) { $0.string($1) }
    array("removed", file.removed) { $0.string($1) }
  }

  private mutating func table(_ table: TablePreview) {
    key("table")
    beginObject()
    field("headings", table.headings)
    objects("columns", table.columns) { writer, column in
      writer.field("letter", column.letter)
      writer.field("role", column.role.rawValue)
      writer.field("size", column.size)
      writer.field("example", column.example)
    }
    objects("rows", table.rows) { writer, row in
      writer.field("row", row.number)
      writer.array("cells", row.cells) { $0.string($1) }
    }
    endObject()
  }
}
