/// Whole orders in the summaries and pages of loads and drills.
extension OrderVerdict {
  static let unfinishedTitle = "unfinished parties"

  package var rows: [(title: String, value: String)] { figures + checks.map { ($0.name, $0.value) } }

  /// The end of a verdict's sentence.
  var shedClause: String { shed > 0 ? "; \(shed) parties were refused by load shedding" : "" }

  private var figures: [(title: String, value: String)] {
    let rates = [
      ("reached the desks", "\(shownPerSecond) orders/s, \(eventsPerSecond) events/s"),
      ("final to desk", finalToDeskMillis.inMillis),
    ]
    return counts + rates + shedding + webhookRow.map { ($0.title, $0.millis.inMillis) } + traffic
  }

  var webhookRow: [(title: String, count: UInt64?, millis: Ranked)] {
    webhooks > 0 ? [("final to webhook", histograms["finalToWebhook"]?.count, finalToWebhookMillis)] : []
  }

  private var counts: [(title: String, value: String)] {
    [
      ("whole orders", "\(started) started, \(final) final, \(placed) placed, \(shown) shown, \(served) served"),
      ("restaurants", "\(restaurants); \(bills) bills were checked"),
    ]
  }

  private var shedding: [(title: String, value: String)] {
    shed > 0 ? [("load shedding", "\(shed) parties refused")] : []
  }

  private var traffic: [(title: String, value: String)] {
    let reasons = retries.sorted { $0.key < $1.key }.map { "\($0.value) × \($0.key)" }
    return [
      (
        "received", "\(events) events, \(webhooks) webhooks, \(pushes) pushes, \(progressMessages) messages of progress"
      ),
      ("streams", "\(gaps) began with a gap, \(repeatedEvents) events came again"),
    ] + (retries.isEmpty ? [] : [("tried again", reasons.joined(separator: ", "))])
  }

  func add(to page: inout HTMLPage) {
    page.heading("Whole orders")
    page.table([], (counts + shedding + traffic).map { [$0.title, $0.value] })
    page.table(checks)
    if !samples.isEmpty { page.list(samples) }
  }

  func plot(marks: [LinePlot.Mark]) -> LinePlot {
    func line(_ name: String, _ value: (Moment) -> Int) -> LinePlot.Line {
      LinePlot.Line(name: name, points: timeline.map { ($0.second + 0.5, Double(value($0))) })
    }
    return LinePlot(
      title: "Orders each second", xTitle: "second", yTitle: "orders",
      lines: [line("final") { $0.final }, line("at the desks") { $0.shown }]
        + (shed > 0 ? [line("refused") { $0.shed }] : []), marks: marks)
  }
}

extension OrderAudit.Kind {
  /// The name for tables.
  var title: String {
    switch self {
    case .lost: "orders lost"
    case .doubled: "orders placed twice"
    case .neverShown: "orders never shown"
    case .wrong: "wrong orders"
    case .unbalanced: "unbalanced bills"
    case .wrongInvoice: "wrong invoices"
    case .openSitting: "tables still occupied"
    case .wrongSales: "wrong sales reports"
    case .missingEvent: "missing events"
    case .missingWebhook: "missing webhooks"
    case .missingPush: "guests without a push"
    }
  }
}

extension RateSearch {
  package var rows: [[String]] {
    steps.map {
      [
        "\($0.ordersPerSecond) orders/s",
        "p99 \($0.p99Millis) ms" + ($0.waitP99Millis.map { ", of the worst step \($0) ms" } ?? ""),
        outcome(of: $0),
      ]
    }
  }

  private func outcome(of step: Step) -> String {
    if step.isKept { return "kept" }
    if step.hasErrors { return "not kept: errors" }
    return max(step.p99Millis, step.waitP99Millis ?? 0) > p99Millis
      ? "not kept" : "not kept: orders were refused, or too few reached the desks"
  }

  package var conclusion: String {
    let limit = "a p99 of \(p99Millis) ms from final to desk and of each step" + (isPartial == true ? " so far" : "")
    return highestRate.map { "The highest rate that kept \(limit): \($0) orders/s" } ?? "No rate kept \(limit)"
  }

  func add(to page: inout HTMLPage) {
    page.heading("The highest rate")
    page.paragraph(conclusion + ".", isWarning: highestRate == nil)
    page.table([], rows)
    guard steps.count > 1 else { return }
    let sorted = steps.sorted { $0.ordersPerSecond < $1.ordersPerSecond }
    page.plot(
      LinePlot(
        title: "The higher p99 at each rate", xTitle: "orders per second", yTitle: "ms", yScale: .logarithmic,
        lines: [
          LinePlot.Line(
            name: "p99", points: sorted.map { ($0.ordersPerSecond, max($0.p99Millis, $0.waitP99Millis ?? 0)) }),
          LinePlot.Line(name: "limit", points: sorted.map { ($0.ordersPerSecond, p99Millis) }),
        ]))
  }
}
