package enum TableCell: Equatable, Sendable {
  case text(String)
  /// Digits, with a point before decimals.
  case number(String)
}

extension TableText {
  /// A CSV file (RFC 4180). It begins with a byte order mark, without which Excel does not read it as UTF-8.
  package static func file(of rows: [[TableCell]]) -> [UInt8] { Array("\u{FEFF}".utf8) + lines(of: rows) }

  /// Rows that continue a file.
  package static func lines(of rows: [[TableCell]]) -> [UInt8] {
    let lines = rows.map { row in
      row.map { cell in
        switch cell {
        case .number(let digits): digits
        // Alone it is no formula.
        case .text("-"): "-"
        case .text(let text): quoted(text.withFormulaGuard)
        }
      }.joined(separator: ",") + "\r\n"
    }
    return Array(lines.joined().utf8)
  }

  private static func quoted(_ text: String) -> String {
    guard text.unicodeScalars.contains(where: { ",;\"\r\n\t ".unicodeScalars.contains($0) }) else { return text }
    return "\"\(text.replacing("\"", with: "\"\""))\""
  }
}
