@testable import Spreadsheets

/// Any file is read as a table or refused, and what was read is within the limits.
@_cdecl("LLVMFuzzerTestOneInput")
public func fuzz(_ start: UnsafePointer<UInt8>?, _ count: Int) -> CInt {
  switch try? TableFile(file(of: bytes(start, count))) {
  case .workbook(let book): check(book)
  case .text(let text): check(text)
  case nil: break
  }
  return 0
}

private func check(_ book: Workbook) {
  promise(book.sheets.flatMap(\.rows).map(\.count).reduce(0, +) <= Sheet.maxCells, "too many cells")
  for sheet in book.sheets {
    check(sheet.rows)
    for place in Array(sheet.copies) + sheet.rounded.keys + sheet.currencySigns.keys {
      promise(!sheet.rows[place.row][place.column].isEmpty, "\(place) has no text")
    }
  }
}

/// A table that is written in quotation marks is read as the same.
private func check(_ text: String) {
  for separator in TableText.separators {
    let table = TableText(text[...], separator: separator)
    check(table.rows)
    let lines = table.rows.map { row in
      let cells = row.map { String(decoding: $0.utf8.flatMap { $0 == 0x22 ? [$0, $0] : [$0] }, as: UTF8.self) }
      return cells.map { "\"\($0)\"" }.joined(separator: String(separator)) + "\n"
    }
    promise(TableText(lines.joined()[...], separator: separator).rows == table.rows, "a table is read as another")
  }
}

private func check(_ rows: [[String]]) {
  promise(rows.count <= Sheet.maxRows, "too many rows")
  promise(rows.allSatisfy { $0.count <= Sheet.maxColumns && $0.last != "" }, "a row is longer than its texts")
}
