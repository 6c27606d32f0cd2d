/// The texts of a sheet's cells.
package struct Sheet {
  /// A cell's row and column, from 0.
  package struct Place: Hashable {
    let row: Int
    let column: Int

    package init(row: Int, column: Int) { (self.row, self.column) = (row, column) }
  }

  /// Cells that the sheet shows as one.
  package struct MergedRange: Equatable {
    package let rows: ClosedRange<Int>
    package let columns: ClosedRange<Int>
  }

  package let name: String
  /// From the first row; rows end with their last text.
  ///
  /// The text of a merged range is in its first column, in its first row and in each other row that has a text of its
  /// own.
  package var rows: [[String]]
  package var hiddenRows: Set<Int> = []
  package var hiddenColumns: Set<Int> = []
  /// Cut to the rows and columns that have texts.
  package var merged: [MergedRange] = []
  /// The cells that have their text from the first row of a merged range.
  package var copies: Set<Place> = []
  /// What the sheet shows of numbers whose format has too few decimals: `100` for 99.5.
  package var rounded: [Place: String] = [:]
  /// The currencies that formats show beside numbers: `$`, `₹`, `Rs.`, `EUR`.
  package var currencySigns: [Place: String] = [:]

  /// More rows than any menu has.
  package static let maxRows = 20_000
  /// Of all sheets together, with empty rows and with the empty cells on the left of a text.
  static let maxCells = 500_000
  /// The last column is XFD.
  static let maxColumns = 16_384

  package init(name: String, rows: [[String]] = []) { (self.name, self.rows) = (name, rows) }

  mutating func put(_ content: CellReader.Content, at place: Place) {
    if rows.count <= place.row { rows.append(contentsOf: repeatElement([], count: place.row + 1 - rows.count)) }
    let missing = place.column + 1 - rows[place.row].count
    if missing > 0 { rows[place.row].append(contentsOf: repeatElement("", count: missing)) }
    rows[place.row][place.column] = content.text
    rounded[place] = content.rounded
    currencySigns[place] = content.currencySign
  }

  /// Makes the cells of ranges what the sheet shows. Some programs keep the texts that a range covers.
  ///
  /// - Parameter firsts: the contents of the ranges' first cells.
  mutating func merge(_ ranges: [MergedRange], firsts: [Place: CellReader.Content]) {
    merged = ranges
    for range in ranges {
      for row in range.rows {
        for column in range.columns where column < rows[row].count {
          let place = Place(row: row, column: column)
          if place != range.first, !rows[row][column].isEmpty { put(CellReader.Content(text: ""), at: place) }
        }
      }
    }
    for row in rows.indices {
      while rows[row].last?.isEmpty == true { rows[row].removeLast() }
    }
    for range in ranges {
      guard let content = firsts[range.first] else { continue }
      // A row without a text of its own would only repeat the first.
      for row in range.rows.dropFirst() where !rows[row].isEmpty {
        let place = Place(row: row, column: range.first.column)
        put(content, at: place)
        copies.insert(place)
      }
    }
  }
}

extension Sheet.MergedRange {
  var first: Sheet.Place { Sheet.Place(row: rows.lowerBound, column: columns.lowerBound) }

  /// Reads a reference such as `A2:B7`.
  init?(_ reference: String) {
    let corners = reference.split(separator: ":").map(String.init)
    let columns = corners.compactMap(CellReader.column)
    let rows = corners.compactMap { Int32($0.drop(while: \.isLetter)) }.map { Int($0) - 1 }
    guard columns.count == 2, rows.count == 2, columns[0] <= columns[1], 0 <= rows[0], rows[0] <= rows[1] else {
      return nil
    }
    self.init(rows: rows[0]...rows[1], columns: columns[0]...columns[1])
  }
}
