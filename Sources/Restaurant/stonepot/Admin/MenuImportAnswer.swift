import Foundation
import Server

/// What the server has understood of a menu's file. Older servers do not send the optional parts.
struct MenuImportAnswer: Decodable {
  struct Dish: Decodable {
    struct Size: Decodable {
      let name: String
      let price: Decimal
    }

    let section: String?
    let name: String
    let type: String
    let diet: String?
    let unmarked: Bool?
    let available: Bool
    let price: Decimal
    let sizes: [Size]?
  }

  struct LeftOut: Decodable {
    let sheet: String?
    let row: Int
    let name: String
    let reason: String
  }

  struct Warning: Decodable {
    let code: String
    let message: String
    let sheet: String?
    let row: Int?
    let name: String?
  }

  struct OtherSheet: Decodable {
    let name: String
    let reason: String
  }

  struct Table: Decodable {
    struct Column: Decodable {
      let letter: String
      let role: String
      let size: String?
      let example: String?
    }

    struct Row: Decodable {
      let row: Int
      let cells: [String]
    }

    let headings: Int
    let columns: [Column]
    let rows: [Row]
  }

  let version: Int64?
  let sheet: String?
  let sheets: [String]?
  let otherSheets: [OtherSheet]
  let table: Table?
  let dishes: [Dish]
  let leftOut: [LeftOut]
  let warnings: [Warning]?
  let unusedColumns: [String]
  let added: [String]
  let changed: [String]
  let removed: [String]

  /// The option that answers each kind of warning.
  private static let advice = [
    "columns": "--column B:name, --column C:price or --headings ROW says what a column has",
    "meat": "--dish NAME:non-veg sets a dish's mark",
    "unnamed_sizes": "--sizes Half,Full names sizes that have no names",
    "sheets": "--sheet NAME reads only this sheet",
    "unmarked": "--section NAME:veg marks a section, --dish NAME:veg a dish, --unmarked veg all that have no mark",
  ]

  var hasChanges: Bool { !(added + changed + removed).isEmpty }

  /// Why the dishes cannot replace the menu.
  var obstacle: String? {
    if dishes.isEmpty { return "the file has no dish that can be taken over" }
    return warnings?.first { $0.code == "currency" }.map {
      "\($0.message): --ignore-currency takes the numbers as they are"
    }
  }

  var lines: [String] {
    var lines = columnLines + dishLines
    if !leftOut.isEmpty {
      lines += ["", "Left out:"] + leftOut.map { "  \(Self.place($0.sheet, $0.row, $0.name))\($0.reason)" }
    }
    if !removed.isEmpty, !dishes.isEmpty { lines += ["", "No longer on the menu: \(removed.joined(separator: ", "))"] }
    if !unusedColumns.isEmpty { lines += ["", "Columns not used: \(unusedColumns.joined(separator: ", "))"] }
    if let sheet, !otherSheets.isEmpty {
      lines += ["", "Read from the sheet \((sheets ?? [sheet]).joined(separator: ", ")). Not read:"]
      lines += otherSheets.map { "  \($0.name): \($0.reason)" }
    }
    if let warnings, !warnings.isEmpty {
      lines += ["", "Please check:"] + warnings.map { "  \(Self.place($0.sheet, $0.row, $0.name))\($0.message)" }
      let advice = Set(warnings.compactMap { Self.advice[$0.code] }).sorted()
      if !advice.isEmpty { lines += ["", "To correct it:"] + advice.map { "  \($0)" } }
    }
    // A file's text must not control the terminal.
    return (lines + [""]).map {
      String(String.UnicodeScalarView($0.unicodeScalars.map { $0.properties.generalCategory == .control ? " " : $0 }))
    }
  }

  private static func place(_ sheet: String?, _ row: Int?, _ name: String?) -> String {
    guard let row else { return "" }
    return [sheet, "row \(row)", name].compactMap(\.self).joined(separator: ", ") + ": "
  }

  private var columnLines: [String] {
    guard let table else { return [] }
    let headings = table.rows.first { $0.row == table.headings }?.cells ?? []
    var text = TextTable(("COLUMN", .left), ("HEADING", .left), ("FIRST CELL", .left), ("READ AS", .left))
    for (place, column) in table.columns.enumerated() {
      text.add(
        column.letter, String(headings.dropFirst(place).first?.prefix(30) ?? ""),
        String(column.example?.prefix(30) ?? ""), [column.role, column.size].compactMap(\.self).joined(separator: ":"))
    }
    return text.lines
  }

  private var dishLines: [String] {
    guard !dishes.isEmpty else { return [] }
    var table = TextTable(("SECTION", .left), ("DISH", .left), ("TYPE", .left), ("PRICE", .left), ("", .left))
    let (added, changed) = (Set(added), Set(changed))
    for dish in dishes {
      let price = dish.sizes?.map { "\($0.name) \($0.price)" }.joined(separator: ", ") ?? "\(dish.price)"
      let news = added.contains(dish.name) ? "new" : changed.contains(dish.name) ? "changed" : nil
      table.add(
        dish.section ?? "", dish.name, dish.unmarked == true ? "unmarked" : dish.diet ?? dish.type, price,
        [news, dish.available ? nil : "sold out"].compactMap(\.self).joined(separator: ", "))
    }
    return [""] + table.lines
  }
}
