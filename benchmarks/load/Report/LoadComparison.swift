/// Compares two reports figure by figure.
package struct LoadComparison: Sendable {
  package struct Row: Sendable, Equatable {
    package var figure: String
    package var before: Double
    package var after: Double

    /// The relative change; nil if the figure was 0 before.
    package var change: Double? { before == 0 ? nil : after / before - 1 }

    package var changeText: String { change.map { "\($0 < 0 ? "−" : "+")\(rounded(abs($0) * 100)) %" } ?? "" }
  }

  /// Sorted by name.
  package let rows: [Row]
  /// Figures that only one of the reports has.
  package let unmatched: [String]

  /// Figures that show how good a server is. The others describe the load.
  private static let kept = [
    "operationsPerSecond", "deliveriesPerSecond", "bytesPerDelivery", "orders.shownPerSecond", "search.highestRate",
    "closed",
  ]
  private static let keptPrefixes = [
    "latencies.", "server.", "setup.connectionsPer", "driver.", "orders.finalTo", "orders.stepMillis.",
    "latencyMillis.", "stallMillis.",
  ]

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
