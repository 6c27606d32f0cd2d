/// What has become of the whole orders of a load or a drill.
package struct OrderVerdict: Sendable, Codable {
  /// One second of the run.
  package struct Moment: Sendable, Codable, Equatable {
    package var second: Double
    /// Orders that became final, and that reached their desks.
    package var final = 0
    package var shown = 0
    package var shed = 0
    /// From final to desk, of the orders that became final in this second.
    package var p50Millis = 0.0
    package var maxMillis = 0.0
  }

  package var restaurants: Int
  /// How many carts came how far. `shown`: at all desks of their restaurant.
  package var started: Int
  package var final: Int
  package var placed: Int
  package var shown: Int
  package var served: Int
  /// Parties that left because an overloaded server refused their order.
  package var shed: Int
  /// Bills that were checked.
  package var bills: Int
  /// Different events, counted for each desk.
  package var events: Int
  package var webhooks: Int
  package var pushes: Int
  package var progressMessages: Int
  package var repeatedEvents: Int
  package var gaps: Int
  /// From the first order to the last.
  package var shownPerSecond = 0.0
  /// Different events of all restaurants that their first desks got, from the first `finalize` to the last event.
  package var eventsPerSecond = 0.0
  /// From the host sending `finalize`.
  package var finalToDeskMillis = Ranked()
  package var finalToWebhookMillis = Ranked()
  /// By the names of `LoadStep`; from sending each step until its response.
  package var stepMillis: [String: Ranked] = [:]
  /// For merging reports: by `finalToDesk`, `finalToWebhook` and the names of the steps.
  var histograms: [String: MergeableHistogram] = [:]
  /// The kinds of violations that this run could not have found.
  package var notTested: [String]
  /// By the names of `OrderAudit.Kind`, and `unfinished`.
  package var violations: [String: Int] = [:]
  /// Descriptions of the first few violations of each kind.
  package var samples: [String] = []
  package var retries: [String: Int]
  package var timeline: [Moment] = []
  /// Why the run failed; empty if it passed.
  package var objections: [String] = []

  private static let samplesOfKind = 3

  /// - Parameter start: when the load began.
  package init(on history: OrderHistory, from start: UInt64) {
    let audit = OrderAudit(of: history)
    restaurants = history.desks.count
    started = history.carts.count
    final = history.carts.values.count(where: \.isFinal)
    placed = audit.placed.count
    shown = audit.shownAt.count
    served = history.carts.values.count(where: \.isServed)
    shed = history.shedAt.count
    bills = history.records?.bills.count ?? 0
    events = history.desks.joined().reduce(0) { $0 + $1.count }
    webhooks = history.webhooks?.count ?? 0
    pushes = history.pushes.values.reduce(0, +)
    progressMessages = history.progressMessages
    repeatedEvents = history.repeatedEvents
    gaps = history.gaps
    retries = history.retries
    notTested = audit.notTested.map(\.rawValue)
    for (step, durations) in history.stepDurations { stepMillis[step.rawValue] = record(step.rawValue, durations) }
    measure(history, shownAt: audit.shownAt, from: start)
    for kind in OrderAudit.Kind.allCases {
      let texts = audit.violations.filter { $0.kind == kind }.map(\.text).sorted()
      object(kind.rawValue, kind.title, count: texts.count, texts)
    }
    object("unfinished", Self.unfinishedTitle, count: history.unfinished.count, history.unfinished.samples)
    objections += history.errors.samples
    if placed == 0, !history.isPartial { objections.append("no order was placed") }
  }

  var checks: [RunCheck] {
    let kinds = OrderAudit.Kind.allCases.map { ($0.rawValue, $0.title) } + [("unfinished", Self.unfinishedTitle)]
    return kinds.map { RunCheck($1, violations: notTested.contains($0) ? nil : violations[$0] ?? 0) }
  }

  private mutating func object(_ name: String, _ title: String, count: Int, _ texts: [String]) {
    guard count > 0 else { return }
    violations[name] = count
    samples += texts.prefix(Self.samplesOfKind).map { "\(name): \($0)" }
    objections.append("\(title): \(count)")
  }

  private mutating func record(_ name: String, _ nanoseconds: [UInt64]) -> Ranked {
    histograms[name] = MergeableHistogram(nanoseconds: nanoseconds)
    return Ranked(millisOf: nanoseconds)
  }

  private mutating func measure(_ history: OrderHistory, shownAt: [String: UInt64], from start: UInt64) {
    let finalAt = history.carts.compactMapValues(\.finalizedAt)
    guard let firstFinal = finalAt.values.min(), let lastFinal = finalAt.values.max() else { return }
    func delay(_ room: String, until time: UInt64) -> UInt64? { finalAt[room].map { max(time, $0) - $0 } }
    func second(of time: UInt64) -> Int { Int((max(time, start) - start) / 1_000_000_000) }
    finalToDeskMillis = record("finalToDesk", shownAt.compactMap { delay($0.key, until: $0.value) })
    finalToWebhookMillis = record(
      "finalToWebhook",
      (history.webhooks ?? [:]).filter(\.key.isPlacing).values.compactMap { delay($0.room, until: $0.time) })

    let lastShown = shownAt.values.max() ?? 0
    // Orders that were held back and then come all at once are no faster than they became final.
    let span = max(lastShown - (shownAt.values.min() ?? 0), lastFinal - firstFinal)
    shownPerSecond = rounded(ratio(max(shown - 1, 0), Double(span) / 1e9))
    let arrivals = history.desks.compactMap(\.first).flatMap(\.values).map(\.time).filter { $0 >= firstFinal }
    eventsPerSecond = rounded(ratio(arrivals.count, Double((arrivals.max() ?? firstFinal) - firstFinal) / 1e9))

    timeline = (0...second(of: max(lastFinal, lastShown, history.shedAt.last ?? 0))).map {
      Moment(second: Double($0))
    }
    for time in history.shedAt { timeline[second(of: time)].shed += 1 }
    for time in shownAt.values { timeline[second(of: time)].shown += 1 }
    for (place, rooms) in Dictionary(grouping: finalAt, by: { second(of: $0.value) }) {
      let ranked = Ranked(millisOf: rooms.compactMap { room, _ in shownAt[room].flatMap { delay(room, until: $0) } })
      timeline[place].final = rooms.count
      timeline[place].p50Millis = ranked.p50
      timeline[place].maxMillis = ranked.max
    }
  }
}
