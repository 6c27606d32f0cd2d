import Foundation

/// Writes an Excel file with one sheet (ECMA-376).
package enum WorkbookFile {
  /// - Parameter rows: the first has the headings, which stay visible while one scrolls.
  package static func make(sheet: String, _ rows: [[TableCell]]) -> [UInt8] {
    let relations = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
    let package = "http://schemas.openxmlformats.org/package/2006"
    let type = "application/vnd.openxmlformats-officedocument.spreadsheetml"
    return ZipArchive.make(
      of: [
        (
          "[Content_Types].xml",
          """
          <Types xmlns="\(package)/content-types">\
          <Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>\
          <Override PartName="/xl/workbook.xml" ContentType="\(type).sheet.main+xml"/>\
          <Override PartName="/xl/styles.xml" ContentType="\(type).styles+xml"/>\
          <Override PartName="/xl/sheet.xml" ContentType="\(type).worksheet+xml"/></Types>
          """
        ),
        (
          "_rels/.rels",
          """
          <Relationships xmlns="\(package)/relationships">\
          <Relationship Id="r1" Type="\(relations)/officeDocument" Target="xl/workbook.xml"/></Relationships>
          """
        ),
        (
          "xl/workbook.xml",
          """
          <workbook xmlns="\(namespace)" xmlns:r="\(relations)">\
          <sheets><sheet name="\(escaped(sheet))" sheetId="1" r:id="r1"/></sheets></workbook>
          """
        ),
        (
          "xl/_rels/workbook.xml.rels",
          """
          <Relationships xmlns="\(package)/relationships">\
          <Relationship Id="r1" Type="\(relations)/worksheet" Target="sheet.xml"/>\
          <Relationship Id="r2" Type="\(relations)/styles" Target="styles.xml"/></Relationships>
          """
        ),
        ("xl/styles.xml", styles), ("xl/sheet.xml", worksheet(rows)),
      ].map { ($0.0, Array("<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n\($0.1)".utf8)) })
  }

  private static let namespace = "http://schemas.openxmlformats.org/spreadsheetml/2006/main"

  /// Style 1 is text (format 49), which stays text when it is edited, and 2 the same in bold.
  private static let styles = """
    <styleSheet xmlns="\(namespace)"><fonts count="2"><font><sz val="11"/><name val="Calibri"/></font>\
    <font><b/><sz val="11"/><name val="Calibri"/></font></fonts><fills count="2"><fill><patternFill patternType="none"/>\
    </fill><fill><patternFill patternType="gray125"/></fill></fills>\
    <borders count="1"><border><left/><right/><top/><bottom/><diagonal/></border></borders>\
    <cellStyleXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/></cellStyleXfs>\
    <cellXfs count="3"><xf numFmtId="0" fontId="0" fillId="0" borderId="0" xfId="0"/>\
    <xf numFmtId="49" fontId="0" fillId="0" borderId="0" xfId="0" applyNumberFormat="1"/>\
    <xf numFmtId="49" fontId="1" fillId="0" borderId="0" xfId="0" applyNumberFormat="1" applyFont="1"/></cellXfs>\
    <cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles>\
    </styleSheet>
    """

  private static func worksheet(_ rows: [[TableCell]]) -> String {
    let widths = (rows.first ?? []).indices.map { column in
      min(rows.reduce(8) { max($0, $1[column].length) } + 2, 60)
    }
    let columns = widths.enumerated().map { column, width in
      "<col min=\"\(column + 1)\" max=\"\(column + 1)\" width=\"\(width)\" customWidth=\"1\"/>"
    }
    let lines = rows.enumerated().map { index, row in
      "<row r=\"\(index + 1)\">\(row.map { $0.element(style: index == 0 ? 2 : 1) }.joined())</row>"
    }
    return """
      <worksheet xmlns="\(namespace)"><sheetViews><sheetView workbookViewId="0">\
      <pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/></sheetView></sheetViews>\
      <cols>\(columns.joined())</cols><sheetData>\(lines.joined())</sheetData></worksheet>
      """
  }

  /// For XML. Characters that XML cannot have are escaped as workbooks do it: `_x000D_`.
  fileprivate static func escaped(_ text: String) -> String {
    var escaped = ""
    // A regex is compiled at each use, which takes far longer than writing a cell.
    let mayHaveEscape = zip(text.utf8, text.utf8.dropFirst()).contains { $0 == (UInt8(ascii: "_"), UInt8(ascii: "x")) }
    let text = mayHaveEscape ? text.replacing(#/_(?=x[0-9A-Fa-f]{4}_)/#, with: "_x005F_") : text
    for scalar in text.unicodeScalars {
      switch scalar {
      case "&": escaped += "&amp;"
      case "<": escaped += "&lt;"
      case ">": escaped += "&gt;"
      case "\"": escaped += "&quot;"
      case "\t", "\n": escaped.unicodeScalars.append(scalar)
      case "\0"..<" ", "\u{FFFE}", "\u{FFFF}": escaped += String(format: "_x%04X_", scalar.value)
      default: escaped.unicodeScalars.append(scalar)
      }
    }
    return escaped
  }
}

extension TableCell {
  fileprivate var length: Int {
    switch self {
    case .text(let text), .number(let text): text.count
    }
  }

  fileprivate func element(style: Int) -> String {
    switch self {
    case .text(""): "<c/>"
    case .text(let text):
      """
      <c s="\(style)" t="inlineStr"><is><t xml:space="preserve">\
      \(WorkbookFile.escaped(text.withGuardOfOwnApostrophes))</t></is></c>
      """
    case .number(let digits): "<c><v>\(digits)</v></c>"
    }
  }
}
