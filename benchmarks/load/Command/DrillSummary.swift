import Foundation
import Load

extension DrillVerdict {
  /// A table for people to read.
  func summary(of name: String, comparison: LoadComparison?) -> String {
    func row(_ title: String, _ value: String) -> String {
      "  " + title.padding(toLength: 24, withPad: " ", startingAt: 0) + value
    }
    func counts<Key: Comparable & Hashable>(_ counts: [Key: Int]) -> String {
      let total = counts.values.reduce(0, +)
      let parts = counts.sorted { $0.key < $1.key }.map { "\($0.value) × \($0.key)" }
      return total == 0 ? "0" : "\(total): \(parts.joined(separator: ", "))"
    }
    var lines = headerLines
    lines += [
      "\(name): \(rooms) rooms, \(clients) clients, \(seconds) s",
      row("operations", "\(operations), \(acknowledged) acknowledged; \(deliveries) events delivered"),
    ]
    lines += roomChecks.map { row($0.name, $0.value) }
    lines += samples.map { "    \($0)" }
    lines += [
      row("connections closed", counts(closeCodes) + (closingIsExpected ? ", as expected" : "")),
      row("refused for good", counts(refusals.final)),
      row("refused and sent again", counts(refusals.retried)),
      row("never answered", "\(unanswered)"),
    ]
    lines += timingRows.map { row($0.title, $0.value) }
    if let orders { lines += orders.rows.map { row($0.title, $0.value) } + orders.samples.map { "    \($0)" } }
    for mark in marks {
      lines.append(row("\(mark.isHealing ? "healed" : "fault") at \(mark.second) s", mark.summary))
    }
    lines += proofs.map { row("proof", $0) }
    lines += notes.map { row("note", $0) }
    if let comparison { lines.append(comparison.summary) }
    lines.append(isPassed ? "PASSED" : "FAILED: " + objections.joined(separator: "; "))
    return lines.joined(separator: "\n")
  }
}
