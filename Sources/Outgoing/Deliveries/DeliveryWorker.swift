package import Logging
package import RoomCore
import Synchronization

/// Sends due deliveries, several at once, and stores the results.
///
/// Several processes may run a worker on the same store. A lease gives each delivery to one of them. If a worker
/// crashes, its leases end and another one sends the events again, so each is delivered at least once, always with the
/// same id. Attempts per receiver are limited, so that a slow one does not block others.
package final class DeliveryWorker<Queue: DeliveryQueue>: Sendable {
  private struct State {
    /// The number of attempts in progress per receiver.
    var busy: [String: Int] = [:]
    var isStopping = false
    /// Attempts in progress are cancelled.
    var isLate = false

    var count: Int { busy.values.reduce(0, +) }
  }

  private let queue: Queue
  private let client: OutgoingClient
  private let settings: DeliverySettings
  private let now: @Sendable () -> Timestamp
  private let chance: @Sendable () -> Double
  private let logger: Logger
  private let metrics = DeliveryMetrics(of: Queue.item)
  private let state = Mutex(State())
  private let (nudges, nudge): (AsyncStream<Void>, AsyncStream<Void>.Continuation)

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
    self.client = client
    self.settings = settings
    self.now = now
    self.chance = chance
    self.logger = logger
    // One pending signal is enough, because each look finds everything that is due.
    (nudges, nudge) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
  }

  /// Runs until `stop` is called. Attempts that then take too long are cancelled, and their events are sent again after
  /// their leases have ended.
  package func run(clock: some Clock<Duration>) async {
    await withDiscardingTaskGroup { group in
      // Cancelled when the worker has finished.
      group.addTask { await clock.repeatEvery(self.settings.pollInterval) { self.nudge.yield() } }
      group.addTask { await self.runHousekeeping(clock) }
      var rounds = Rounds()
      for await _ in nudges {
        let state = state.withLock { $0 }
        if state.isStopping {
          if state.busy.isEmpty || state.isLate { break }
          if !rounds.isEnding {
            rounds.isEnding = true
            group.addTask { await self.stopWaiting(clock) }
          }
          continue
        }
        for claim in await claims(&rounds) { group.addTask { await self.carryOut(claim, clock) } }
      }
      group.cancelAll()
    }
  }

  /// Stops claiming deliveries. May be called at any time from any thread.
  package func stop() {
    state.withLock { $0.isStopping = true }
    nudge.yield()
  }

  private func stopWaiting(_ clock: some Clock<Duration>) async {
    guard (try? await clock.sleep(for: settings.stopLimit)) != nil else { return }
    state.withLock { $0.isLate = true }
    nudge.yield()
  }

  /// State kept between two looks.
  private struct Rounds {
    var isEnding = false
    /// Whether the last look has failed. Store errors are logged once.
    var isTroubled = false
  }

  private func claims(_ rounds: inout Rounds) async -> [Queue.Claim] {
    let (busy, free) = state.withLock { ($0.busy, settings.requests.concurrency - $0.count) }
    guard free > 0 else { return [] }
    do {
      let claims = try await queue.claim(
        free, perEndpoint: settings.concurrencyPerEndpoint, busy: busy, lease: settings.lease)
      rounds.isTroubled = false
      state.withLock { state in
        for claim in claims { state.busy[claim.receiver, default: 0] += 1 }
        metrics.underWay(state.count)
      }
      return claims
    } catch {
      if !rounds.isTroubled {
        logger.warning("deliveries cannot be made now", metadata: ["of": "\(Queue.item)", "reason": "\(error)"])
      }
      rounds.isTroubled = true
      return []
    }
  }

  private func carryOut(_ claim: Queue.Claim, _ clock: some Clock<Duration>) async {
    await attempt(claim, clock)
    state.withLock { state in
      state.busy[claim.receiver] = state.busy[claim.receiver].flatMap { $0 > 1 ? $0 - 1 : nil }
      metrics.underWay(state.count)
    }
    // There may be more for this receiver.
    nudge.yield()
  }

  private func attempt(_ claim: Queue.Claim, _ clock: some Clock<Duration>) async {
    let (begin, start) = (now(), clock.now)
    let result: Result<HTTPAnswer, AttemptFailure>
    do {
      result = await client.send(try queue.request(for: claim, at: begin))
    } catch {
      result = .failure(AttemptFailure(error))
    }
    if case .failure(.cancelled) = result { return }
    let end = now()
    var attempt = DeliveryAttempt(at: begin, durationMillis: start.duration(to: clock.now).clampedMillis)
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
    do {
      guard try await queue.settle(claim, attempt, as: verdict) else { return metrics.countLostLease() }
      metrics.count(verdict)
      if verdict == .gone { try await queue.cancelWaiting(for: claim.receiver) }
    } catch {
      // The delivery is due again when the lease ends.
      logger.warning(
        "the result of a delivery cannot be stored",
        metadata: ["event": "\(claim.event)", "receiver": "\(claim.receiver)", "reason": "\(error)"])
    }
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

  /// Runs beside the sending.
  private func runHousekeeping(_ clock: some Clock<Duration>) async {
    var (countsNext, clearsNext) = (Timestamp(millis: 0), Timestamp(millis: 0))
    await clock.repeatEvery(settings.pollInterval) {
      let now = now()
      do {
        if countsNext <= now {
          countsNext = now.advanced(by: Self.countingPeriod)
          metrics.backlog(try await queue.backlog(), at: now)
        }
        if clearsNext <= now {
          clearsNext = now.advanced(by: Self.clearingPeriod)
          try await queue.deleteEnded(before: now.advanced(by: .zero - settings.retention))
        }
      } catch {
        logger.debug("old deliveries cannot be deleted now", metadata: ["reason": "\(error)"])
      }
    }
  }
}
