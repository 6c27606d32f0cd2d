import Foundation

/// Compares two reports figure by figure.
package struct LoadComparison: Sendable {
  package struct Row: Sendable, Equatable {
    package var figure: String
    package var before: Double
    package var after: Double

    /// The relative change; nil if the figure was 0 before.
    package var change: Double? { before == 0 ? nil : after / before - 1 }

    /// For people: `latencies.ownEcho.p99Micros` is "own echo p99", with its values in milliseconds.
    package var cells: [String] {
      let words = figure.replacing(/^(latencies|orders)\.|Micros|Millis/, with: "")
        .replacing(/\.|(?=[A-Z][a-z]|CPU|KB)/, with: " ").lowercased()
      return [words, text(of: before), text(of: after), changeText]
    }

    private func text(of value: Double) -> String {
      let number = String(
        format: "%.10g", figure.contains("Micros") ? value.rounded() / 1000 : (value * 100).rounded() / 100)
      return figure.contains(/Micros|Millis/) ? "\(number) ms" : number
    }

    package var changeText: String { change.map { "\($0 < 0 ? "−" : "+")\(rounded(abs($0) * 100)) %" } ?? "" }
  }

  /// Sorted by name.
  package let rows: [Row]
  /// Figures that only one of the reports has.
  package let unmatched: [String]

  /// Figures that show how good a server is. The others describe the load.
  private static let kept = [
    "operationsPerSecond", "deliveriesPerSecond", "bytesPerDelivery", "orders.shownPerSecond", "search.highestRate",
    "closed", "orders.shed", "waits.achievedPerSecond", "longestStallMillis",
  ]
  private static let keptPrefixes = [
    "latencies.", "server.", "setup.connectionsPer", "driver.", "orders.finalTo", "orders.stepMillis.",
    "latencyMillis.", "stallMillis.", "waits.worstMillis.",
  ]

  /// The rows for a report: rates, counts, the p50 and p99 of latencies, and the longest stall and wait.
  package var mainRows: [Row] {
    // `orders` has its own `finalToDesk`.
    let details = /^driver|^latencies\.finalToDesk|perOperation|\.(count|p999|mean|max)/
    return rows.filter {
      ($0.before, $0.after) != (0, 0)
        && (!$0.figure.contains(details) || ["stallMillis.max", "waits.worstMillis.max"].contains($0.figure))
    }
  }

  package init(_ before: LoadFigures, _ after: LoadFigures) {
    let names = Set(before.values.keys).union(after.values.keys).filter { name in
      Self.kept.contains(name) || Self.keptPrefixes.contains { name.hasPrefix($0) }
    }
    var (rows, unmatched): ([Row], [String]) = ([], [])
    for name in names.sorted() {
      if let old = before[name], let new = after[name] {
        rows.append(Row(figure: name, before: old, after: new))
      } else {
        unmatched.append(name)
      }
    }
    self.rows = rows
    self.unmatched = unmatched
  }
}
