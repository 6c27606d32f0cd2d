import Foundation

/// A text table with headings and aligned columns.
package struct TextTable {
  package enum Alignment {
    case left, right
  }

  private let columns: [(heading: String, alignment: Alignment)]
  private var rows: [[String]] = []

  package init(_ columns: (heading: String, alignment: Alignment)...) { self.columns = columns }

  package mutating func add(_ cells: String...) {
    precondition(cells.count == columns.count, "\(cells.count) cells in \(columns.count) columns")
    rows.append(cells)
  }

  /// A time from milliseconds since 1970; `-` for nil.
  package static func time(_ millis: Int64?) -> String {
    millis.map { Date(timeIntervalSince1970: Double($0) / 1000).formatted(.iso8601) } ?? "-"
  }

  package var lines: [String] {
    let all = [columns.map { $0.heading }] + rows
    let widths = columns.indices.map { column in all.map { $0[column].count }.max() ?? 0 }
    return all.map { row in
      let cells = columns.indices.map { column in
        let space = String(repeating: " ", count: widths[column] - row[column].count)
        return columns[column].alignment == .left ? row[column] + space : space + row[column]
      }
      let line = cells.joined(separator: "  ")
      return String(line.reversed().drop { $0 == " " }.reversed())
    }
  }
}
