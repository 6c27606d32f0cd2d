import Load

extension DrillVerdict {
  /// A table for people to read.
  func summary(of name: String, comparison: LoadComparison?) -> String {
    func row(_ title: String, _ value: String) -> String { "  \(title.padding(to: 23)) \(value)" }
    var lines = headerLines
    lines += [
      "\(name): \(rooms) rooms, \(clients) clients, \(seconds) s",
      row("operations", "\(operations), \(acknowledged) acknowledged; \(deliveries) events delivered"),
    ]
    lines.append(row("load", loadSummary))
    lines += (roomChecks + [auditCheck]).map { row($0.name, $0.value) }
    lines += samples.map { "    \($0)" }
    lines += clientRows.map { row($0.title, $0.value) }
    if let orders { lines += orders.rows.map { row($0.title, $0.value) } + orders.samples.map { "    \($0)" } }
    lines += (waits?.steps ?? []).map { row("wait: \($0.title)", $0.millis.inMillis) }
    for mark in recoveries {
      lines.append(row("\(mark.isHealing ? "healed" : "fault") at \(mark.second) s", mark.summary))
    }
    lines += proofs.map { row("proof", $0) }
    lines += notes.map { row("note", $0) }
    if let comparison { lines.append(comparison.summary) }
    lines.append(isPassed ? "PASSED" : "FAILED: " + objections.joined(separator: "; "))
    return lines.joined(separator: "\n")
  }
}
