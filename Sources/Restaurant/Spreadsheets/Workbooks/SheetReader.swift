/// What the sheets of a workbook may still have.
struct SheetAllowance {
  var cells = Sheet.maxCells
  /// Counted for each cell, because many can have the same long text from the workbook's list.
  var textBytes = 8 << 20
}

/// Reads a worksheet. Cells with a format but no text, of which there can be millions, are skipped.
///
/// It only counts the space that rows will take. They are made at the end, so a sheet that is too large costs no more
/// than its XML.
final class SheetReader: XMLElementReader {
  private(set) var fault: SpreadsheetError?
  private(set) var allowance: SheetAllowance

  private let name: String
  private let cells: CellReader
  private var contents: [Sheet.Place: CellReader.Content] = [:]
  /// The number of cells in each row that has a text.
  private var widths: [Int: Int] = [:]
  private var height = 0
  private var hiddenRows: Set<Int> = []
  private var hiddenColumns: [Range<Int>] = []
  private var merged: [Sheet.MergedRange] = []

  private var row = -1
  private var column = -1
  private var cell = CellReader.Cell()
  /// What the present text belongs to.
  private enum Part { case none, value, formula, inline, phonetic }
  private var part = Part.none

  init(_ name: String, _ cells: CellReader, within allowance: SheetAllowance) {
    self.name = name
    self.cells = cells
    self.allowance = allowance
  }

  func begin(_ name: String, _ attributes: XMLAttributes) {
    switch name {
    case "col" where attributes.isTrue("hidden"):
      guard let first = attributes["min"].flatMap({ Int32($0) }), let last = attributes["max"].flatMap({ Int32($0) }),
        // In order, so that they cannot be repeated without end.
        hiddenColumns.last?.upperBound ?? 0 < first, first <= last, last <= Sheet.maxColumns
      else { return }
      hiddenColumns.append(Int(first) - 1..<Int(last))
    case "row":
      row = attributes["r"].flatMap { Int32($0) }.map { Int($0) - 1 } ?? row + 1
      column = -1
      if 0..<Sheet.maxRows ~= row, attributes.isTrue("hidden") { hiddenRows.insert(row) }
    case "c":
      column = attributes["r"].flatMap(CellReader.column) ?? column + 1
      cell = CellReader.Cell(type: attributes["t"], style: attributes["s"].flatMap { Int($0) } ?? 0)
    case "v": part = .value
    case "f": part = .formula
    case "t" where part != .phonetic: part = .inline
    case "rPh": part = .phonetic
    case "mergeCell":
      guard let range = attributes["ref"].flatMap({ Sheet.MergedRange($0) }) else { return }
      merged.append(range)
      take(cells: 1, textBytes: 0)
    default: break
    }
  }

  func text(_ text: UnsafeRawBufferPointer) {
    switch part {
    case .value, .inline: cell.value.append(contentsOf: text)
    case .formula: cell.formula.append(contentsOf: text)
    case .none, .phonetic: break
    }
  }

  func end(_ name: String) {
    switch name {
    case "c":
      keep(cells.content(of: cell))
      // Otherwise cells inside of each other would all have the innermost text.
      cell = CellReader.Cell()
    case "v", "f", "rPh": part = .none
    case "t" where part != .phonetic: part = .none
    default: break
    }
  }

  /// The sheet, when all elements have been read.
  func sheet() throws(SpreadsheetError) -> Sheet {
    let width = widths.values.max() ?? 0
    let ranges = merged.filter { $0.first.row < height && $0.first.column < width }.map { range in
      Sheet.MergedRange(
        rows: range.rows.clamped(to: 0...height - 1), columns: range.columns.clamped(to: 0...width - 1))
    }
    for range in ranges {
      take(
        cells: (range.rows.count - 1) * (range.columns.upperBound + 1) + range.columns.count - 1,
        textBytes: (range.rows.count - 1) * (contents[range.first]?.text.utf8.count ?? 0))
      if let fault { throw fault }
    }
    var sheet = Sheet(name: name)
    sheet.hiddenRows = hiddenRows.filter { $0 < height }
    sheet.hiddenColumns = Set(hiddenColumns.flatMap { $0.clamped(to: 0..<width) })
    for (place, content) in contents { sheet.put(content, at: place) }
    sheet.merge(ranges, firsts: contents)
    return sheet
  }

  private func keep(_ content: CellReader.Content) {
    guard fault == nil, !content.text.isEmpty else { return }
    guard 0..<Sheet.maxRows ~= row else {
      fault = SpreadsheetError("it has more than \(Sheet.maxRows) rows")
      return
    }
    guard 0..<Sheet.maxColumns ~= column else {
      fault = SpreadsheetError("it has more than \(Sheet.maxColumns) columns")
      return
    }
    let width = widths[row] ?? 0
    take(cells: max(column + 1 - width, 1) + max(row - height, 0), textBytes: content.text.utf8.count)
    widths[row] = max(width, column + 1)
    height = max(height, row + 1)
    contents[Sheet.Place(row: row, column: column)] = content
  }

  private func take(cells: Int, textBytes: Int) {
    allowance.cells -= cells
    allowance.textBytes -= textBytes
    guard allowance.cells < 0 || allowance.textBytes < 0 else { return }
    let most = allowance.cells < 0 ? "\(Sheet.maxCells) cells" : "\(SheetAllowance().textBytes >> 20) MB of text"
    fault = SpreadsheetError("it is too large: a workbook's sheets may have \(most) together")
  }
}
