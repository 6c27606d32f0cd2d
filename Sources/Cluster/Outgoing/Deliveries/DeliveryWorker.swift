package import Logging
package import RoomCore
import Synchronization

/// Sends the due deliveries of this process's tenants, many at once, and stores the results.
///
/// One loop visits the store: it stores all results, and claims more. Another begins attempts, so that they never wait
/// for a commit. `DeliveryPlan` decides for both.
///
/// Two processes may think that a tenant is theirs. A lease gives each delivery to one of them. If a worker crashes, its
/// leases end and another one sends the events again, so each is delivered at least once, always with the same id.
package final class DeliveryWorker<Queue: DeliveryQueue>: Sendable {
  private struct State {
    var plan: DeliveryPlan<Queue.Claim>
    /// Whether something may be due in any lane.
    var mustPoll = true
    /// The lanes that are known to have due deliveries.
    var dueLanes: Set<DeliveryLane> = []
    var isStopping = false
    /// Attempts in progress are cancelled.
    var isLate = false
  }

  /// The time since the worker began.
  private typealias Elapsed = @Sendable () -> Duration

  private let queue: Queue
  private let client: OutgoingClient
  private let settings: DeliverySettings
  private let now: @Sendable () -> Timestamp
  private let chance: @Sendable () -> Double
  private let logger: Logger
  private let metrics = DeliveryMetrics(of: Queue.item)
  private let state: Mutex<State>
  private let throttle: PollThrottle
  // One pending signal is enough, because each turn of a loop does all that there is.
  private let sending = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))
  private let visiting = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))

  /// How often waiting deliveries are counted, and old ones deleted.
  private static var countingPeriod: Duration { .seconds(10) }
  private static var clearingPeriod: Duration { .seconds(60) }

  /// - Parameters:
  ///   - now: the time of day.
  ///   - chance: a random number from 0 to 1.
  package init(
    _ queue: Queue, client: OutgoingClient, settings: DeliverySettings, now: @escaping @Sendable () -> Timestamp,
    chance: @escaping @Sendable () -> Double, logger: Logger
  ) {
    precondition(
      settings.requests.attemptLimit < settings.lease, "a lease of \(settings.lease) ends before an attempt does")
    self.queue = queue
    throttle = queue.makePollThrottle()
    self.client = client
    self.settings = settings
    self.now = now
    self.chance = chance
    self.logger = logger
    state = Mutex(State(plan: DeliveryPlan(settings)))
  }

  /// Runs until `stop` is called. Attempts that then take too long are cancelled, and their events are sent again after
  /// their leases have ended.
  package func run(clock: some Clock<Duration>) async {
    let begin = clock.now
    let elapsed: Elapsed = { begin.duration(to: clock.now) }
    queue.listen { [weak self] in self?.wake($0) }
    await withDiscardingTaskGroup { group in
      // Cancelled when the worker has finished.
      group.addTask { await clock.repeatEvery(self.settings.pollInterval) { self.tick() } }
      group.addTask { await self.runHousekeeping(clock) }
      async let visits: Void = visitStore(clock, elapsed)
      await send(clock, elapsed)
      visiting.continuation.finish()
      await visits
      state.withLock { $0.plan.releaseAll() }
      await storeLastResults(clock, elapsed)
      group.cancelAll()
    }
  }

  /// Stops claiming deliveries. May be called at any time from any thread.
  package func stop() {
    state.withLock { $0.isStopping = true }
    sending.continuation.yield()
  }

  private func tick() {
    // A full lane is only offered again when an attempt ends, and claims that wait must be released in time.
    let isBusy = state.withLock { !$0.dueLanes.isEmpty || $0.plan.underWay > 0 }
    if throttle.shouldPoll() { wake([]) } else if isBusy { visiting.continuation.yield() }
  }

  private func wake(_ lanes: [DeliveryLane]) {
    state.withLock { if lanes.isEmpty { $0.mustPoll = true } else { $0.dueLanes.formUnion(lanes) } }
    visiting.continuation.yield()
  }

  // MARK: The store

  private func visitStore(_ clock: some Clock<Duration>, _ elapsed: Elapsed) async {
    // Errors of the store are logged once.
    var isTroubled = false
    for await _ in visiting.stream {
      var isBehind = false
      do {
        let hasResults = try await storeResults(at: elapsed())
        isBehind = try await claim(elapsed) || hasResults
        isTroubled = false
      } catch {
        if !isTroubled {
          logger.warning("deliveries cannot be made now", metadata: ["of": "\(Queue.item)", "reason": "\(error)"])
        }
        isTroubled = true
        throttle.force()
      }
      if isBehind { visiting.continuation.yield() }
      let isShort = isBehind || state.withLock { $0.isStopping }
      do { try await clock.sleep(for: isShort ? settings.gathering / 10 : settings.gathering) } catch { return }
    }
  }

  /// Results that cannot be stored are kept for the next visit.
  ///
  /// - Returns: whether some are left.
  private func storeResults(at now: Duration) async throws -> Bool {
    let (results, count) = state.withLock { state in
      state.plan.pass(to: now)
      return (Array(state.plan.results.prefix(DeliveryLimits.batch)), state.plan.results.count)
    }
    guard !results.isEmpty else { return false }
    var later: [DeliveryResult<Queue.Claim>] = []
    for (result, settlement) in zip(results, try await queue.settle(results)) {
      switch (settlement, result.outcome) {
      case (.later, _): later.append(result)
      case (_, .released): throttle.force()
      // The delivery itself may have ended with its receiver.
      case (_, .attempted(_, .gone)): metrics.count(.gone)
      case (.stored, .attempted(_, let verdict)):
        metrics.count(verdict)
        // A few seconds only matter for the first retries.
        if case .retry = verdict { throttle.force(ticks: 10) }
      case (.lost, .attempted): metrics.countLostLease()
      }
    }
    state.withLock { [later] in $0.plan.stored(results.count, except: later) }
    return count > results.count || !later.isEmpty
  }

  private func storeLastResults(_ clock: some Clock<Duration>, _ elapsed: Elapsed) async {
    let end = elapsed() + .seconds(1)
    do {
      while !Task.isCancelled, try await storeResults(at: elapsed()), elapsed() < end {
        try await clock.sleep(for: settings.gathering / 10)
      }
    } catch {
      // The deliveries are due again when their leases end.
      logger.warning("results of deliveries cannot be stored", metadata: ["of": "\(Queue.item)", "reason": "\(error)"])
    }
  }

  /// - Returns: whether it has claimed some, and had to leave others.
  private func claim(_ elapsed: Elapsed) async throws -> Bool {
    let (mustPoll, known, isStopping) = state.withLock { state in
      defer { (state.mustPoll, state.dueLanes) = (false, []) }
      return (state.mustPoll, state.dueLanes, state.isStopping)
    }
    guard !isStopping else { return false }
    // A poll also drops the lanes of tenants that have moved to another node.
    let due = mustPoll ? try await queue.dueLanes() : Array(known)
    // An announced lane without claims may not be due yet by this clock.
    var unclaimed = known
    defer { if !unclaimed.isEmpty { throttle.force() } }
    guard !due.isEmpty else { return false }
    let begin = elapsed()
    let shares = state.withLock { $0.plan.shares(of: due, at: begin) }
    let claims = shares.isEmpty ? [] : try await queue.claim(shares, lease: settings.lease)
    let counts = Dictionary(claims.map { ($0.lane, 1) }, uniquingKeysWith: +)
    let left = due.filter { counts[$0] ?? 0 >= shares[$0] ?? 0 }
    state.withLock { state in
      state.plan.add(claims, askedAt: begin, at: elapsed())
      state.dueLanes.formUnion(left)
    }
    unclaimed.subtract(left + counts.keys)
    sending.continuation.yield()
    return !left.isEmpty && !claims.isEmpty
  }

  // MARK: Attempts

  private func send(_ clock: some Clock<Duration>, _ elapsed: @escaping Elapsed) async {
    await withDiscardingTaskGroup { group in
      var isEnding = false
      for await _ in sending.stream {
        let (claims, isStopping, isDone) = state.withLock { state in
          let claims = state.isStopping ? [] : state.plan.start(at: elapsed())
          metrics.underWay(state.plan.underWay)
          return (claims, state.isStopping, state.plan.underWay == 0 || state.isLate)
        }
        if isStopping, isDone { break }
        if isStopping, !isEnding {
          isEnding = true
          group.addTask { await self.stopWaiting(clock) }
        }
        for claim in claims { group.addTask { await self.carryOut(claim, elapsed) } }
      }
      group.cancelAll()
    }
  }

  private func stopWaiting(_ clock: some Clock<Duration>) async {
    do { try await clock.sleep(for: settings.stopLimit) } catch { return }
    state.withLock { $0.isLate = true }
    sending.continuation.yield()
  }

  private func carryOut(_ claim: Queue.Claim, _ elapsed: Elapsed) async {
    let outcome = await attempt(claim, elapsed)
    if case .attempted(_, .gone) = outcome {
      do {
        try await queue.endDeliveries(like: claim)
      } catch {
        // The next attempt gets the same answer.
        logger.warning(
          "deliveries to a receiver cannot be ended", metadata: ["receiver": "\(claim.receiver)", "reason": "\(error)"])
      }
    }
    state.withLock { $0.plan.finish(claim, outcome, at: elapsed()) }
    sending.continuation.yield()
    visiting.continuation.yield()
  }

  /// - Returns: nil if it was cancelled.
  private func attempt(_ claim: Queue.Claim, _ elapsed: Elapsed) async -> DeliveryResult<Queue.Claim>.Outcome? {
    let (begin, start) = (now(), elapsed())
    let result: Result<HTTPAnswer, AttemptFailure>
    do {
      result = await client.send(try queue.request(for: claim, at: begin))
    } catch {
      result = .failure(AttemptFailure(error))
    }
    if case .failure(.cancelled) = result { return nil }
    let end = now()
    var attempt = DeliveryAttempt(at: begin, durationMillis: (elapsed() - start).clampedMillis)
    let outcome: RetrySchedule.Outcome
    switch result {
    case .success(let answer):
      attempt.status = answer.status
      attempt.response = answer.body.isEmpty ? nil : String(decoding: answer.body, as: UTF8.self)
      outcome = .answered(
        status: answer.status, retryAfter: answer.retryAfter.flatMap { RetryAfter.read($0, at: end) })
    case .failure(let failure):
      attempt.error = failure.description
      outcome = .noAnswer
    }
    let verdict = settings.schedule.verdict(after: claim.number, outcome, at: end, chance: chance())
    if !Queue.keepsAttempts, verdict != .delivered { log(attempt, of: claim, verdict) }
    return .attempted(attempt, verdict)
  }

  /// Names the receiver by its host, because the rest of its URL is a secret.
  private func log(_ attempt: DeliveryAttempt, of claim: Queue.Claim, _ verdict: DeliveryVerdict) {
    // The receiver's text must not begin lines of its own in the log.
    let reason = (attempt.error ?? attempt.response ?? "").unicodeScalars.prefix(200).map { scalar in
      scalar.properties.generalCategory == .control ? " " : String(scalar)
    }
    logger.log(
      level: verdict == .gone ? .info : .warning, "a \(Queue.item) was not delivered",
      metadata: [
        "receiver": "\(claim.receiver)", "status": "\(attempt.status.map { String($0) } ?? "none")",
        "reason": "\(reason.joined())", "attempt": "\(claim.number)",
      ])
  }

  // MARK: Chores

  /// One process counts for all. The gauges of the others are 0, so that their sum and their maximum are both right.
  private func runHousekeeping(_ clock: some Clock<Duration>) async {
    var (counted, cleared) = (Timestamp(millis: 0), Timestamp(millis: 0))
    await clock.repeatEvery(settings.pollInterval) {
      let now = now()
      guard queue.doesChores else {
        counted = Timestamp(millis: 0)
        return metrics.backlog((0, nil), at: now)
      }
      // Also after the clock was set back.
      func hasPassed(_ period: Duration, since last: Timestamp) -> Bool {
        last.advanced(by: period) <= now || now < last
      }
      do {
        if hasPassed(Self.countingPeriod, since: counted) {
          counted = now
          try await queue.bringForward(beyond: now.advanced(by: settings.lease * 2), to: now)
          metrics.backlog(try await queue.backlog(), at: now)
        }
        if hasPassed(Self.clearingPeriod, since: cleared) {
          cleared = now
          try await queue.deleteEnded(before: now.advanced(by: .zero - settings.retention))
        }
      } catch {
        logger.debug("old deliveries cannot be deleted now", metadata: ["reason": "\(error)"])
      }
    }
  }
}
