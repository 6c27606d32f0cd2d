import Foundation
import Ordering
import RoomCore
import Testing

@testable import MenuImport
@testable import RecordTypes
@testable import Spreadsheets

/// The files in `Workbooks` were saved by openpyxl 3.1.5 and LibreOffice 7.4.
@Suite("Menus from Excel files")
struct WorkbookTests {
  private func file(_ name: String) throws -> [UInt8] {
    let folder = URL(fileURLWithPath: #filePath).deletingLastPathComponent().appending(path: "../Workbooks")
    return Array(try Data(contentsOf: folder.appending(path: name)))
  }

  private func read(_ file: [UInt8], sheet: String? = nil) throws(RecordRejection) -> MenuFile {
    try MenuFile(file, present: nil, currency: .inr, choices: try MenuChoices(query: ["sheet=\(sheet ?? "")"]))
  }

  private func refusal(_ file: [UInt8], sheet: String? = nil) -> String {
    do throws(RecordRejection) {
      return "\(try read(file, sheet: sheet).dishes.count) dishes"
    } catch {
      return error.message
    }
  }

  @Test(
    "the sheet with the menu is read, without what is hidden; dates are no prices",
    arguments: ["openpyxl.xlsx", "libreoffice.xlsx"])
  func realistic(name: String) throws {
    let menu = try read(try file(name))
    let dishes = menu.dishes.map { dish in
      "\(dish.section ?? "-"): \(dish.name) \(dish.type) "
        + (dish.sizes.isEmpty ? [dish.price] : dish.sizes.map(\.price)).map { "\($0.minorUnits)" }.joined(
          separator: " ")
    }
    #expect(
      dishes == [
        "Starters: Pepper Chicken nonVeg 26500 44500", "Starters: Paneer Tikka veg 23500", "Starters: Okra veg 19500",
        "Mains: Egg Curry nonVeg 24900 109900", "Breads: Naan veg 4000",
      ])
    #expect(menu.dishes[2].description == "Ladies finger, fried")
    #expect(
      menu.leftOut.map { "\($0.row) \($0.name): \($0.reason)" } == [
        "10 Thali: no price", "11 Okra: the price 2026-02-01 is not clear", "12 Old Soup: the row is hidden",
        "14 Naan: the name stands twice: 40 and 65",
      ])
    #expect(menu.unusedColumns == ["Cost (hidden)", "photo"])
    #expect(menu.sheet == "Menu")
    #expect(menu.otherSheets.map(\.sheet) == ["2025", "Notes", "Combos"])
    #expect(refusal(try file(name), sheet: "2025").contains("no sheet 2025 with a menu"))
  }

  @Test("sheets with different dishes are sections of one menu, and another edition of it is only named")
  func sheets() throws {
    func sheet(_ dishes: String...) -> String { row("Item", "Price") + dishes.map { row($0, "90") }.joined() }
    let file = book(sheets: [
      ("Drinks", sheet("Tea")), ("Veg mains", sheet("Dal", "Okra", "Gobi")), ("May", sheet("Dal", "Okra")),
    ])
    let menu = try read(file)
    #expect(menu.dishLines.prefix(2) == ["Drinks: Tea 90", "Veg mains: Dal veg 90"] && menu.warningLines == ["sheets"])
    #expect(menu.sheet == "Veg mains" && menu.otherSheets.map(\.sheet) == ["May"])
    #expect(try read(file, sheet: "may").dishLines == ["Dal 90", "Okra 90"])
  }

  @Test("rows below a merged name are its sizes, and a price is what the sheet shows")
  func formats() throws {
    func priced(_ name: String, _ value: String, style: Int) -> String {
      "<row><c t='inlineStr'><is><t>\(name)</t></is></c><c s='\(style)'><v>\(value)</v></c></row>"
    }
    let rows =
      row("Item", "Price") + row("Lassi", "50") + row("", "90") + priced("Dal", "99.5", style: 1)
      + priced("Soda", "2", style: 2) + "<mergeCell ref='A2:A3'/>"
    let styles = """
      <numFmts><numFmt numFmtId='170' formatCode='[$€-407]0.00'/></numFmts>
      <cellXfs><xf numFmtId='0'/><xf numFmtId='1'/><xf numFmtId='170'/></cellXfs>
      """
    let menu = try read(book(sheets: [("One", rows)], styles: styles))
    #expect(menu.dishLines == ["Lassi Small 50 Large 90", "Dal 100", "5 Soda: the price is in €, not in INR"])
    #expect(menu.warningLines == ["price Dal", "unnamedSizes Lassi"])
  }

  @Test(
    "files of other programs are refused with what to do instead",
    arguments: [
      ("old.xls", "save it as .xlsx"), ("opendocument.ods", "(.xlsx) or as CSV"), ("password.xlsx", "has a password"),
    ])
  func otherFormats(name: String, advice: String) throws {
    let refusal = refusal(try file(name))
    #expect(refusal.contains(advice), "\(refusal)")
  }

  @Test("a file that was cut off or changed anywhere is refused or read, and nothing else happens")
  func damaged() throws {
    let whole = try file("openpyxl.xlsx")
    for length in stride(from: 4, to: whole.count, by: 97) {
      #expect(refusal(Array(whole[..<length])).contains("not complete"))
    }
    for place in stride(from: 0, to: whole.count, by: 41) {
      var changed = whole
      changed[place] ^= 0x55
      #expect(!refusal(changed).isEmpty)
    }
  }

  // MARK: Limits

  /// A workbook whose only sheet has these elements.
  private func book(_ rows: String, before: String = "") -> [UInt8] { book(sheets: [("One", rows)], before: before) }

  private func book(sheets: [(name: String, rows: String)], before: String = "", styles: String = "") -> [UInt8] {
    func relation(_ id: String, _ type: String, _ target: String) -> String {
      let types = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
      return "<Relationship Id='\(id)' Type='\(types)/\(type)' Target='\(target)'/>"
    }
    let list = sheets.map { "<sheet name='\($0.name)' id='\($0.name)'/>" }.joined()
    let relations = sheets.map { relation($0.name, "worksheet", "\($0.name).xml") }.joined()
    let parts = [
      ("[Content_Types].xml", "<Types/>"),
      ("_rels/.rels", "<Relationships>\(relation("a", "officeDocument", "xl/workbook.xml"))</Relationships>"),
      ("xl/workbook.xml", "<workbook><sheets>\(list)</sheets></workbook>"),
      ("xl/_rels/workbook.xml.rels", "<Relationships>\(relations)\(relation("s", "styles", "s.xml"))</Relationships>"),
      ("xl/s.xml", "<styleSheet>\(styles)</styleSheet>"),
    ]
    let contents = sheets.map {
      ("xl/\($0.name).xml", "\(before)<worksheet><sheetData>\($0.rows)</sheetData></worksheet>")
    }
    return ZipArchive.make(of: (parts + contents).map { ($0.0, Array($0.1.utf8)) })
  }

  private func row(_ texts: String...) -> String {
    "<row>\(texts.map { "<c t='inlineStr'><is><t>\($0)</t></is></c>" }.joined())</row>"
  }

  @Test("a workbook may have a small menu in a sheet with millions of formatted cells, but not more than it can use")
  func limits() {
    let menu = row("Name", "Type", "Price") + row("Dal", "veg", "90")
    #expect(refusal(book(menu + String(repeating: "<row><c/></row>", count: 100_000))) == "1 dishes")
    #expect(refusal(book(menu + String(repeating: " ", count: 17 << 20))).contains("more than 16 MB"))
    #expect(refusal(book(menu + "<row r='20001'><c><v>1</v></c></row>")).contains("more than 20000 rows"))
    let wide = String(repeating: "<row><c r='XFD1'><v>1</v></c></row>", count: 40)
    #expect(refusal(book(menu + wide)).contains("too large"))
    for number in ["9223372036854775807", "-9223372036854775808", "0", "x"] {
      #expect(
        !refusal(book("<row r='\(number)'><c r='\(number)'><v>1</v></c></row><row><c><v>1</v></c></row>")).isEmpty)
    }
  }

  @Test("a workbook cannot define entities, which could name other files or grow without end")
  func entities() {
    let menu = row("Name", "Type", "Price") + row("&name;", "veg", "90")
    for entity in ["SYSTEM 'file:///etc/hostname'", "'Dal'"] {
      let text = refusal(book(menu, before: "<!DOCTYPE worksheet [<!ENTITY name \(entity)>]>"))
      #expect(text.contains("damaged"), "\(text)")
    }
  }
}
