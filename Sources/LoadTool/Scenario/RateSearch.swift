/// The search for the highest rate of whole orders that keeps a p99 from final to desk, and of each step. It doubles or halves the rate
/// until it knows one that is kept and one that is not, and then tries between them. A step that was only
/// too slow is repeated once.
package struct RateSearch: Codable, Sendable, Equatable {
  package struct Step: Codable, Sendable, Equatable {
    package var ordersPerSecond: Double
    /// From final to desk, and of the worst step.
    package var p99Millis: Double
    package var waitP99Millis: Double?
    package var isKept: Bool
    package var hasErrors: Bool
  }

  private static let maxSteps = 24
  private static let maxWarmUpSeconds = 5.0
  /// The search ends when the rate that is not kept is at most this many times the one that is.
  private static let precision = 1.1
  /// A server that is slow to fill carts lets few orders become final, and may bring those to the desk in time. So the
  /// desks must also get this fraction of the rate.
  private static let leastShare = 0.8

  /// The limit.
  package let p99Millis: Double
  package private(set) var steps: [Step] = []
  /// Nil if no rate was kept.
  package private(set) var highestRate: Double?
  private(set) var isPartial: Bool?

  package init(p99Millis: Double) { self.p99Millis = p99Millis }

  /// - Returns: whether the rate was kept.
  @discardableResult
  package mutating func note(
    rate: Double, p99Millis p99: Double, waitP99Millis: Double? = nil, shownPerSecond: Double, shed: Int = 0,
    hasErrors: Bool
  ) -> Bool {
    let isFast = max(p99, waitP99Millis ?? 0) <= p99Millis
    let isKept = !hasErrors && shed == 0 && isFast && shownPerSecond >= rate * Self.leastShare
    steps.append(
      Step(ordersPerSecond: rate, p99Millis: p99, waitP99Millis: waitP99Millis, isKept: isKept, hasErrors: hasErrors))
    if isKept { highestRate = max(rate, highestRate ?? 0) }
    return isKept
  }

  /// The rate to try next; nil at the end.
  package var next: Double? {
    guard let last = steps.last, steps.count < Self.maxSteps else { return nil }
    if !last.isKept, !last.hasErrors, steps.dropLast().last?.ordersPerSecond != last.ordersPerSecond {
      return last.ordersPerSecond
    }
    let missed = steps.map(\.ordersPerSecond).filter { $0 > highestRate ?? 0 }.min()
    let rate: Double? =
      switch (highestRate, missed) {
      case (let kept?, let missed?): missed > kept * Self.precision ? rounded((kept + missed) / 2) : nil
      case (let kept?, nil): kept * 2
      case (nil, let missed?): missed >= 2 ? rounded(missed / 2) : nil
      case (nil, nil): nil
      }
    guard let rate, !steps.contains(where: { $0.ordersPerSecond == rate }) else {
      return nil
    }
    return rate
  }

  /// Warms up, and begins with the scenario's rate. Each step has a prefix of its own.
  ///
  /// - Returns: the report of the highest rate that was kept, or else of the last step. A step with a violation that
  ///   slowness cannot explain ends the search, and is returned. An interruption, or a step that cannot begin, ends it
  ///   with what is known.
  package static func run(
    _ scenario: OrderScenario, p99Millis: Double, step: (OrderScenario) async throws -> LoadReport
  ) async throws -> LoadReport {
    var warmUp = scenario
    warmUp.roomPrefix = scenario.roomPrefix.prefix(54) + ".0"
    warmUp.measuredSeconds = min(scenario.measuredSeconds, maxWarmUpSeconds)
    var search = RateSearch(p99Millis: p99Millis)
    let warmUpReport = try await step(warmUp)
    var (best, last): (LoadReport?, LoadReport) = (nil, warmUpReport)
    var tried = scenario
    var failure: String?
    while !Task.isCancelled {
      do {
        // Errors count in the warm-up, too.
        if !search.steps.isEmpty || warmUpReport.errors.isEmpty { last = try await step(tried) }
      } catch is CancellationError {
        break
      } catch {
        failure = "the search has ended at \(tried.ordersPerSecond) orders/s: \(error)"
      }
      if failure != nil || Task.isCancelled { break }
      let isKept = search.note(last, rate: tried.ordersPerSecond)
      let isBroken = Self.isBroken(last.orders)
      if isKept || isBroken { best = last }
      let next = search.next
      tried.ordersPerSecond = next ?? tried.ordersPerSecond
      tried.roomPrefix = "\(scenario.roomPrefix).\(search.steps.count + 1)"
      if isBroken || next == nil || tried.complaint != nil { break }
    }
    var chosen = Task.isCancelled ? last : best ?? last
    search.isPartial = Task.isCancelled || failure != nil
    (chosen.search, chosen.isInterrupted) = (search, Task.isCancelled)
    if let failure { chosen.errors.note(failure) }
    return chosen
  }

  private mutating func note(_ report: LoadReport, rate: Double) -> Bool {
    guard let orders = report.orders else { return note(rate: rate, p99Millis: 0, shownPerSecond: 0, hasErrors: true) }
    return note(
      rate: rate, p99Millis: orders.finalToDeskMillis.p99, waitP99Millis: report.waits?.worstMillis.p99,
      shownPerSecond: orders.shownPerSecond, shed: orders.shed, hasErrors: !report.errors.isEmpty)
  }

  /// Swift 6.3's optimizer crashes if this is inlined.
  @inline(never)
  private static func isBroken(_ orders: OrderVerdict?) -> Bool {
    let found = Set((orders?.violations ?? [:]).keys)
    return !found.isDisjoint(with: [OrderAudit.Kind.doubled, .wrong, .unbalanced, .wrongInvoice].map(\.rawValue))
  }
}
