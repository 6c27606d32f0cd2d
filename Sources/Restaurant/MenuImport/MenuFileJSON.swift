package import JSONText
import Ordering
import Tenants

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
      writer.field("column", warning.column)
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
    object("table") { writer in
      writer.field("headings", table.headings)
      writer.objects("columns", table.columns) { writer, column in
        writer.field("letter", column.letter)
        writer.field("role", column.role.rawValue)
        writer.field("size", column.size)
        writer.field("example", column.example)
      }
      writer.objects("rows", table.rows) { writer, row in
        writer.field("row", row.number)
        writer.array("cells", row.cells) { $0.string($1) }
      }
    }
  }
}
