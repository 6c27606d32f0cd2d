import Foundation
import JSONText

/// The rows of a table in a text file: CSV, or with another separator.
package struct TableText {
  /// Rows end with their last text.
  private(set) var rows: [[String]] = []
  /// Why `rows` are not the whole table: a limit, or a quotation mark that is never closed.
  private(set) var fault: SpreadsheetError?

  static let separators: [Unicode.Scalar] = [",", ";", "\t", "|"]

  private enum Place { case start, plain, quoted, closed }

  /// Reads until the text ends or is above a limit.
  ///
  /// - Parameter limit: the most rows. Those with more than a sheet may have more cells in proportion.
  init(_ text: Substring, separator: Unicode.Scalar, atMost limit: Int = Sheet.maxRows) {
    do throws(SpreadsheetError) {
      try read(text, separator: separator, atMost: limit)
    } catch {
      fault = error
    }
  }

  private mutating func read(_ text: Substring, separator: Unicode.Scalar, atMost limit: Int) throws(SpreadsheetError) {
    let maxCells = max(Sheet.maxCells, min(limit, Int(Int32.max)) * (Sheet.maxCells / Sheet.maxRows))
    var (row, cell): ([String], String.UnicodeScalarView) = ([], .init())
    var (column, cellCount, quotedRow) = (0, 0, 0)
    var place = Place.start
    var last: Unicode.Scalar?
    func tooMany(_ what: String) -> SpreadsheetError { SpreadsheetError("the file has more than \(what)") }
    func endCell() throws(SpreadsheetError) {
      column += 1
      place = .start
      guard !cell.isEmpty else { return }
      cellCount += column - row.count
      guard column <= Sheet.maxColumns else { throw tooMany("\(Sheet.maxColumns) columns") }
      guard cellCount <= maxCells else { throw tooMany("\(maxCells) cells") }
      row.append(contentsOf: repeatElement("", count: column - 1 - row.count))
      row.append(String(cell))
      cell = .init()
    }
    func endRow() throws(SpreadsheetError) {
      try endCell()
      guard rows.count < limit else { throw tooMany("\(limit) rows") }
      rows.append(row)
      (row, column) = ([], 0)
    }
    for scalar in text.unicodeScalars {
      switch (place, scalar) {
      case (.quoted, "\""): place = .closed
      case (.quoted, _): cell.append(scalar)
      case (.closed, "\""):
        cell.append(scalar)
        place = .quoted
      case (_, separator): try endCell()
      case (_, "\n") where last == "\r": break
      case (_, "\n"), (_, "\r"): try endRow()
      case (.start, "\""):
        place = .quoted
        quotedRow = rows.count
      case (.start, " "): break
      default:
        cell.append(scalar)
        place = .plain
      }
      last = scalar
    }
    let isClosed = place != .quoted
    if !row.isEmpty || !cell.isEmpty { try endRow() }
    guard isClosed else {
      throw SpreadsheetError("row \(quotedRow + 1) has a quotation mark that is not closed")
    }
  }
}

extension TableText {
  /// Above the headings are titles and addresses.
  package static let mostRowsAbove = 100

  /// Finds the separator with which a text has the headings of a table.
  ///
  /// - Parameters:
  ///   - limit: more rows are refused.
  ///   - hasHeadings: whether they are among the first rows.
  /// - Returns: all rows; nil if no separator fits.
  package static func rows(
    in text: String, atMost limit: Int, hasHeadings: ([[String]]) -> Bool
  ) throws(SpreadsheetError) -> [[String]]? {
    let text = withoutSeparatorLine(text)
    let separator = separators.first { hasHeadings(TableText(text, separator: $0, atMost: mostRowsAbove).rows) }
    guard let separator else { return nil }
    return try TableText(text, separator: separator, atMost: limit).allRows()
  }

  /// Finds the separator with which a text's first rows are most like the table that is wanted.
  package static func rows(in text: String, likeness: ([[String]]) -> Int) throws(SpreadsheetError) -> [[String]] {
    let text = withoutSeparatorLine(text)
    // Of equal ones the first: commas are also in numbers, and bars between prices.
    let ranked = (["\t", ";", ",", "|"] as [Unicode.Scalar]).map { separator in
      (separator, likeness(TableText(text, separator: separator, atMost: mostRowsAbove).rows))
    }
    return try TableText(text, separator: ranked.max { $0.1 < $1.1 }?.0 ?? ",").allRows()
  }

  /// Excel has a line of its own about the separator, which it does not count as a row.
  private static func withoutSeparatorLine(_ text: String) -> Substring {
    text[(text.prefixMatch(of: #/sep=.\R/#.ignoresCase())?.range.upperBound ?? text.startIndex)...]
  }

  private func allRows() throws(SpreadsheetError) -> [[String]] {
    if let fault { throw fault }
    return rows
  }
}

extension String {
  /// Decodes a text file as editors and spreadsheets save it: in UTF-8, UTF-16, UTF-32 or Windows-1252.
  ///
  /// - Throws: if it is not a text file.
  init(textFile file: [UInt8]) throws(SpreadsheetError) {
    let encoding: String.Encoding
    switch ForeignFormat(file) {
    case .utf16:
      encoding = [[0xFE, 0xFF], [0]].contains { file.starts(with: $0) } ? .utf16BigEndian : .utf16LittleEndian
    case .utf32: encoding = .utf32
    case .some(let format): throw SpreadsheetError(format.complaint)
    case nil: encoding = String(validating: file, as: UTF8.self) == nil ? .windowsCP1252 : .utf8
    }
    guard let text = String(data: Data(file), encoding: encoding), !text.unicodeScalars.contains("\0") else {
      throw SpreadsheetError("the file is neither an Excel workbook (.xlsx) nor a text: save it as one of them")
    }
    self = (text.unicodeScalars.first == "\u{FEFF}" ? String(text.unicodeScalars.dropFirst()) : text).withFewMarks
  }

  /// With at most 30 marks, such as accents, on one letter: more than any language has (UAX #15, section 13). The time
  /// for comparing texts grows with the square of that number.
  var withFewMarks: String {
    guard utf8.contains(where: { $0 >= 0xCC }) else { return self }
    var (kept, marks) = (String.UnicodeScalarView(), 0)
    for scalar in unicodeScalars {
      let isMark =
        scalar.value >= 0x300
        && (scalar.properties.isGraphemeExtend || scalar.properties.canonicalCombiningClass != .notReordered)
      marks = isMark ? marks + 1 : 0
      if marks <= 30 { kept.append(scalar) }
    }
    return String(kept)
  }
}
