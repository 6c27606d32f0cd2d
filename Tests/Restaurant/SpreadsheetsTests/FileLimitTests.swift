import Testing

@testable import Spreadsheets

@Suite("From a file's bytes to its cells")
struct FileLimitTests {
  /// A workbook whose sheets have these elements.
  private static func book(_ sheets: [String], styles: String = "", strings: String = "") -> [UInt8] {
    func relation(_ id: String, _ type: String, _ target: String) -> String {
      "<Relationship Id='\(id)' Type='x/\(type)' Target='\(target)'/>"
    }
    let list = sheets.indices.map { "<sheet name='S\($0)' id='s\($0)'/>" }
    let parts =
      sheets.indices.map { relation("s\($0)", "worksheet", "\($0).xml") }
      + [relation("a", "styles", "styles.xml"), relation("b", "sharedStrings", "strings.xml")]
    let files: [(String, String)] = [
      ("[Content_Types].xml", "<Types/>"), ("_rels/.rels", "<r>\(relation("a", "officeDocument", "book.xml"))</r>"),
      ("book.xml", "<workbook>\(list.joined())</workbook>"), ("_rels/book.xml.rels", "<r>\(parts.joined())</r>"),
      ("styles.xml", "<styleSheet>\(styles)</styleSheet>"), ("strings.xml", "<sst>\(strings)</sst>"),
    ]
    let others = sheets.enumerated().map { ("\($0.offset).xml", "<worksheet>\($0.element)</worksheet>") }
    return ZipArchive.make(of: (files + others).map { ($0.0, Array($0.1.utf8)) })
  }

  private static func row(_ texts: String...) -> String {
    "<row>\(texts.map { "<c t='inlineStr'><is><t>\($0)</t></is></c>" }.joined())</row>"
  }

  private static func merged(_ ranges: String...) -> String { ranges.map { "<mergeCell ref='\($0)'/>" }.joined() }

  private static func many(_ text: String, _ count: Int) -> String { String(repeating: text, count: count) }

  private func sheet(_ elements: String, styles: String = "", strings: String = "") throws -> Sheet {
    try #require(try Workbook(Self.book([elements], styles: styles, strings: strings)).sheets.first)
  }

  /// Why the workbook or its first unread sheet is refused.
  private func refusal(_ file: [UInt8]) -> String {
    do throws(SpreadsheetError) {
      return try Workbook(file).unread.first?.reason ?? "none"
    } catch {
      return error.message
    }
  }

  // MARK: Cells

  @Test("a merged range has its text in each row with a text of its own, and hides what it covers")
  func mergedCells() throws {
    let rows = [
      Self.row("Veg", "Dal", "90"), Self.row("", "Okra", "old"), Self.row(), Self.row("Non-Veg", "Mutton", "300"),
      Self.row("", "Fish"), Self.row("Breads", "old"),
    ]
    let sheet = try sheet(rows.joined() + Self.merged("A1:A3", "C1:C2", "A4:A5", "A6:XFD1048576", "B9:A1", "x"))
    #expect(
      sheet.rows == [
        ["Veg", "Dal", "90"], ["Veg", "Okra", "90"], [], ["Non-Veg", "Mutton", "300"], ["Non-Veg", "Fish"], ["Breads"],
      ])
    #expect(sheet.copies == [.init(row: 1, column: 0), .init(row: 1, column: 2), .init(row: 4, column: 0)])
    #expect(sheet.merged.last == Sheet.MergedRange(rows: 5...5, columns: 0...2))
  }

  @Test("a formula shows its result, also an empty one, and itself only if the file has none")
  func formulas() throws {
    let cells = "<c t='str'><f>IF(1,\"\")</f><v/></c><c><f>A1*2</f></c><c><f>1+1</f><v>2</v></c>"
    #expect(try sheet("<row>\(cells)</row>").rows == [["", "=A1*2", "2"]])
  }

  @Test(
    "escaped code units are decoded",
    arguments: [
      ("Tea _xD83C__xDF75_", "Tea 🍵"), ("a_x000A_b", "a\nb"), ("_x005F_x000A_", "_x000A_"), ("_xD83C_!", "\u{FFFD}!"),
      ("a_x12_b_x+041_", "a_x12_b_x+041_"), ("_x0020_", ""),
    ])
  func escapes(stored: String, text: String) { #expect(String(cellText: Array(stored.utf8)) == text) }

  @Test(
    "a number's format tells its currency, and whether the sheet shows another number",
    arguments: [
      ("0", 99.5, "100", nil), ("0", 99, nil, nil), ("0.00", 1.005, "1.01", nil), ("0.0", 249.49999999999997, nil, nil),
      ("General", 99.5, nil, nil), ("[$₹-4009] #,##0.00", 99.5, nil, "₹"), ("[$-409]0.0", 99.25, "99.3", nil),
      ("\"$\"#,##0_);[Red](\"$\"#,##0.00)", 4.5, "5", "$"), ("#,##0.00\\ €", 4.5, nil, "€"),
      ("\"Rs. \"0\"/-\"", 40, nil, "Rs."), ("0 \"gms\"", 250, nil, nil), ("0.00 \"USD\"", 2, nil, "USD"),
    ] as [(String, Double, String?, String?)])
  func formats(code: String, number: Double, rounded: String?, sign: String?) {
    let format = NumberFormat(code: code)
    #expect(format.rounding(number) == rounded && format.currencySign == sign && !format.isDate)
  }

  @Test(
    "numbers are read with the digits that Excel shows",
    arguments: [(249.49999999999997, "249.5"), (265, "265"), (1.099, "1.0990"), (1e21, "1e+21")] as [(Double, String)])
  func numbers(number: Double, text: String) { #expect(CellReader.text(of: number) == text) }

  @Test("a sheet has what its styles say of each number")
  func styles() throws {
    let styles = """
      <numFmt numFmtId='170' formatCode='$0.00'/><cellXfs><xf/><xf numFmtId='1'/><xf numFmtId='170'/>\
      <xf numFmtId='9'/></cellXfs>
      """
    let cells = [0, 1, 2, 3, 4].map { "<c s='\($0)'><v>0.5</v></c>" }
    let sheet = try sheet("<row>\(cells.joined())</row>", styles: styles)
    #expect(sheet.rows == [["0.5", "0.5", "0.5", "50%", "0.5"]])
    #expect(sheet.rounded == [.init(row: 0, column: 1): "1"] && sheet.currencySigns == [.init(row: 0, column: 2): "$"])
  }

  // MARK: Limits

  @Test("the limits count for all sheets together, and a sheet that is too large leaves room for the next")
  func wholeWorkbook() throws {
    let wide = Self.many("<row><c r='XFD1'><v>1</v></c></row>", 12)
    let book = try Workbook(Self.book([wide, wide, wide, wide, Self.row("Dal")]))
    #expect(book.sheets.map(\.name) == ["S0", "S1", "S4"])
    #expect(book.unread.count == 2 && book.unread.allSatisfy { $0.reason.contains("500000 cells") })
    let low = try Workbook(Self.book(Array(repeating: "<row r='20000'><c><v>1</v></c></row>", count: 30)))
    #expect(low.sheets.count == 25)
  }

  @Test("a text counts for each cell that has it, from the workbook's list or from a merged range")
  func repeatedTexts() throws {
    let long = Self.many("a", 100_000)
    let uses = Self.many("<row><c t='s'><v>0</v></c></row>", 100)
    #expect(refusal(Self.book([uses], strings: "<si><t>\(long)</t></si>")).contains("8 MB of text"))
    let rows = Self.row(long) + Self.many(Self.row("", "b"), 100)
    #expect(refusal(Self.book([rows + Self.merged("A1:A101")])).contains("8 MB of text"))
    #expect(refusal(Self.book([rows + Self.many(Self.merged("B1:B101"), 5000)])).contains("500000 cells"))
    // An element's text belongs to it alone.
    let nested = try sheet("<row><c><c><v>1</v></c></c></row>", strings: "<si><si><t>a</t></si></si>")
    #expect(nested.rows == [["", "1"]])
  }

  @Test("hidden rows and columns take no memory beyond the texts")
  func hidden() throws {
    let sheet = try sheet("<col min='2' max='16384' hidden='1'/>" + Self.row("a", "b") + "<row hidden='1'/>")
    #expect(sheet.hiddenColumns == [1] && sheet.hiddenRows.isEmpty)
  }

  @Test("XML that no spreadsheet writes is refused before it takes time or memory")
  func unusualXML() {
    let deep = Self.many("<a>", 100) + Self.many("</a>", 100)
    let names = (0..<3000).map { "<a\($0)/>" }.joined()
    for elements in [deep, names, "<a b='\(Self.many("c", 1 << 20))'/>"] {
      #expect(refusal(Self.book([elements])).contains("damaged"))
    }
    let styles = "<cellXfs>\(Self.many("<xf/>", 70_001))</cellXfs>"
    #expect(refusal(Self.book([], styles: styles)).contains("70000 styles"))
    #expect(refusal(Self.book(Array(repeating: "", count: 201))).contains("200 sheets"))
    let entries = [UInt8](repeatElement([0x50, 0x4B, 1, 2] as [UInt8], count: 6000).joined())
    #expect(refusal(Self.book([]) + entries).contains("5000 parts"))
  }

  @Test("a letter keeps at most 30 marks, in texts and in workbooks")
  func marks() throws {
    let heavy = Array(("a" + Self.many("\u{301}\u{323}", 500) + "क्षि").utf8)
    for text in [try String(textFile: heavy), String(cellText: heavy)] {
      #expect(text.unicodeScalars.count == 35 && text.hasSuffix("क्षि"))
    }
  }

  @Test("a text is read only until it is above a limit")
  func texts() {
    let rows = TableText(Self.many("\n", 100_000)[...], separator: ",")
    #expect(rows.rows.count == Sheet.maxRows && rows.fault?.message == "the file has more than 20000 rows")
    let cells = TableText(Self.many(Self.many(",", 9999) + "a\n", 60)[...], separator: ",")
    #expect(cells.rows.count == 50 && cells.fault?.message == "the file has more than 500000 cells")
    let columns = TableText(Self.many("a,", 20_000)[...], separator: ",")
    #expect(columns.rows.isEmpty && columns.fault?.message == "the file has more than 16384 columns")
    let empty = TableText(("a,,b" + Self.many(",", 20_000) + "\n,\nc")[...], separator: ",")
    #expect(empty.rows == [["a", "", "b"], [], ["c"]] && empty.fault == nil)
    #expect(TableText("a\n\"b", separator: ",").fault?.message == "row 2 has a quotation mark that is not closed")
  }
}
