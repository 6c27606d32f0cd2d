extension DrillVerdict {
  /// The verdict as a self-contained HTML page.
  ///
  /// - Parameters:
  ///   - name: the drill's name.
  ///   - date: when it began, as text for people to read.
  package func page(name: String, date: String, comparison: LoadComparison? = nil) -> String {
    makePage(title: "Drill: \(name)", comparison: comparison) { page in
      page.paragraph(date)
      addDetails(to: &page)
    }
  }

  package var loadSummary: String {
    let share = capacityPerSecond.map {
      ", \(rounded(100 * operationsPerSecond / $0)) % of the measured capacity of \(Int($0))"
    }
    return "\(Int(operationsPerSecond)) operations a second\(share ?? "")"
      + (ordersPerSecond.map { ", and \($0) whole orders a second" } ?? "")
  }

  func addDetails(to page: inout HTMLPage) {
    page.paragraph("\(rooms) rooms, \(clients) clients, \(seconds) s; \(loadSummary)")
    page.table(limitChecks + checks.filter { $0.outcome == .failed && !limitChecks.contains($0) })
    page.list(recoveries.map { "\($0.isHealing ? "Healed" : "Fault") at \($0.second) s: \($0.summary)" })
    for plot in plots { page.plot(plot) }

    page.heading("Waits")
    let rooms = [
      ("operation, before the first fault", steadyState?.latencyMillis), ("each room's longest stall", stallMillis),
    ]
    page.table(
      percentiles: (waits?.steps ?? []) + (orders?.webhookRow ?? []) + rooms.map { ($0, nil, $1 ?? Ranked()) })

    page.heading("Operations in rooms")
    page.table([], rows)
    page.table(roomChecks + runChecks + [auditCheck])
    if !samples.isEmpty { page.list(samples) }
    orders?.add(to: &page)
    if let orders, !orders.timeline.isEmpty { page.plot(orders.plot(marks: faults)) }

    if !(proofs + notes).isEmpty {
      page.heading("Proofs and notes")
      page.list(proofs + notes)
    }
  }

  private var rows: [[String]] {
    [
      [
        "operations",
        "\(operations), of which \(acknowledged) were acknowledged (\((ratio(10_000 * acknowledged, Double(operations))).rounded(.down) / 100) %)",
      ],
      ["events received by clients", "\(deliveries)"],
    ] + errorRows.map { [$0.title, $0.value] } + (detections.isEmpty ? [] : [["detection times", detections]])
  }

  private var detections: String { detectionMillis.map { "\($0) ms" }.joined(separator: ", ") }

  /// What the clients have noticed, under the titles that programs read.
  package var clientRows: [(title: String, value: String)] {
    let steady = steadyState.map { [("before the first fault", "\($0.latencyMillis.inMillis), in \($0.seconds) s")] }
    return errorRows + [("operations took", latencyMillis.inMillis), ("rooms stood still", stallMillis.inMillis)]
      + (steady ?? []) + (detections.isEmpty ? [] : [("known after", detections)])
  }

  private var errorRows: [(title: String, value: String)] {
    func counts<Key: Comparable>(_ counts: [Key: Int]) -> String {
      let total = counts.values.reduce(0, +)
      let parts = counts.sorted { $0.key < $1.key }.map { "\($0.value) × \($0.key)" }
      return total == 0 ? "0" : "\(total): \(parts.joined(separator: ", "))"
    }
    return [
      ("connections closed", counts(closeCodes) + (closingIsExpected ? ", as expected" : "")),
      ("refused for good", counts(refusals.final)),
      ("refused and sent again", counts(refusals.retried)),
      ("never answered", "\(unanswered)"),
    ]
  }

  private var faults: [LinePlot.Mark] { marks.map { LinePlot.Mark(x: $0.second, text: $0.text, isEnd: $0.isHealing) } }

  private var plots: [LinePlot] {
    var plots = waits?.plots(seconds: seconds, marks: faults) ?? []
    if timeline.contains(where: { $0.errorsPerSecond > 0 }) {
      plots.append(
        LinePlot(
          title: "Errors: refused operations, and closed or failed connections", xTitle: "second", yTitle: "per second",
          lines: [LinePlot.Line(name: "errors", points: timeline.map { ($0.second, $0.errorsPerSecond) })],
          marks: faults))
    }
    if !ownership.isEmpty {
      let names = Set(ownership.flatMap(\.slots.keys)).sorted { $0 > $1 }
      let lines = names.map { name in
        LinePlot.Line(
          name: name.isEmpty ? "nobody" : name,
          points: ownership.map { ($0.second, Double($0.slots[name] ?? 0)) })
      }
      plots.append(LinePlot(title: "Slots by owner", xTitle: "second", yTitle: "slots", lines: lines, marks: faults))
    }
    return plots
  }
}

extension DrillVerdict.Mark {
  package var summary: String {
    if slowSeconds == 0 { return "\(text); no operation took over \(Double(DrillVerdict.slow) / 1e9) s" }
    return
      "\(text); \(isRecovered ? "recovered" : "not recovered") after \(recoverySeconds) s, of which \(slowSeconds) s were slow"
  }
}

extension RoomAudit.Kind {
  /// The usual term, where `title` is not.
  var label: String? {
    switch self {
    case .doubled: "duplicates"
    case .reordered: "out of order"
    case .gap: "gaps"
    case .repeated: "duplicate deliveries"
    case .phantom: "phantom events"
    case .lost, .stale, .refusedYetDone, .wrongState, .unreadable: nil
    }
  }

  /// The name for tables.
  package var title: String {
    switch self {
    case .lost: "lost"
    case .doubled: "applied twice"
    case .reordered: "in another order"
    case .gap: "missed by a client"
    case .repeated: "told twice"
    case .phantom: "sent by nobody"
    case .stale: "stale states"
    case .refusedYetDone: "refused, yet done"
    case .wrongState: "wrong final state"
    case .unreadable: "unreadable journals"
    }
  }
}
