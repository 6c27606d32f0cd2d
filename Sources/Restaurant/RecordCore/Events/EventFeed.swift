import Link
package import Logging
import Metrics
package import RoomCore
import Synchronization

/// Passes events on to the streams of this process, in order.
///
/// It keeps the events of tenants that have streams here, once for all of a tenant's streams. News brings them. If that does
/// not continue what it has, it reads the store. News can be lost, so it also asks every second which of these tenants have some.
package final class EventFeed: Sendable {
  /// Where a stream begins.
  package struct Beginning: Sendable {
    let tenant: TenantID
    let mark: EventMark
    fileprivate let last: EventMark
    /// The id from which the client can continue if the stream breaks before its first event. Nil: the one it has.
    package let event: String?
    /// Whether events are missing between the client's last one and the first of this stream.
    package let hasGap: Bool
    package let history: String
  }

  private struct State {
    var tails: [TenantID: EventTail] = [:]
    var history: String
    var isOver = false
    /// The number of looks in a row that have failed.
    var failures = 0
    /// When the store has last answered, or nothing was asked.
    var answeredAt: Timestamp
    /// The greatest lag in each of the last seconds, in milliseconds.
    var lags = [Int64](repeating: 0, count: 10)
  }

  let directory: Directory
  private let connectionTimeout: Duration
  private let checkConnection: @Sendable () async throws -> Void
  private let logger: Logger
  private let state: Mutex<State>
  /// A tail is in here once at most.
  private let (stale, markStale) = AsyncStream<EventTail>.makeStream()
  private let lag = Gauge(label: "stonepot_event_stream_lag_seconds")

  /// How long a stream without events waits for its next batch.
  package static let pauseInterval = Duration.seconds(1)
  /// The time between two reads for a tenant, in which its events gather.
  private static let readingPause = Duration.milliseconds(25)
  static let mostAtOnce = 200
  /// A stream that stays open must not be silent because the store is gone.
  private static let mostFailures = 2

  /// - Parameters:
  ///   - history: the store's.
  ///   - connectionTimeout: by default that of `/readyz`, so that a load balancer sends the streams' clients elsewhere.
  ///   - checkConnection: a request to the store that does not queue behind those of clients.
  package init(
    directory: Directory, history: String, logger: Logger, connectionTimeout: Duration = .seconds(2),
    checkConnection: @escaping @Sendable () async throws -> Void
  ) {
    self.directory = directory
    self.connectionTimeout = connectionTimeout
    self.checkConnection = checkConnection
    self.logger = logger
    state = Mutex(State(history: history, answeredAt: directory.now()))
    directory.news.listen(to: .events) { [weak self] in self?.receive($0) }
  }

  // MARK: Streams

  /// - Parameter event: the last event that the client has; nil: only later ones are sent.
  package func begin(_ tenant: TenantID, after event: String?) async throws -> Beginning {
    let history = state.withLock { $0.history }
    let (last, resumed) = try await directory.events.marks(of: tenant, after: event)
    return Beginning(
      tenant: tenant, mark: resumed ?? last, last: last, event: resumed == nil ? last.id : nil,
      hasGap: event != nil && resumed == nil, history: history)
  }

  /// Gives `body` the events after the beginning.
  package func following<Result>(
    _ beginning: Beginning, _ body: (EventStream) async throws -> Result
  ) async rethrows -> Result {
    let tenant = beginning.tenant
    directory.news.subscriptions.subscribe(to: tenant)
    defer { directory.news.subscriptions.unsubscribe(from: tenant) }
    let tail = state.withLock { state in
      let ending: EventTail.Ending? = state.history != beginning.history ? .gap : state.isOver ? .stop : nil
      guard ending == nil else { return EventTail(of: tenant, at: beginning.last, ending: ending) }
      let tail = state.tails[tenant] ?? EventTail(of: tenant, at: beginning.last)
      state.tails[tenant] = tail
      // There may have been news since the beginning was read.
      if tail.join() { markStale.yield(tail) }
      return tail
    }
    defer {
      state.withLock { state in
        if tail.leave(), state.tails[tenant] === tail { state.tails[tenant] = nil }
      }
    }
    return try await body(EventStream(beginning, tail, directory))
  }

  package func following<Result>(
    _ tenant: TenantID, after event: String?, _ body: (EventStream) async throws -> Result
  ) async throws -> Result {
    try await following(try await begin(tenant, after: event), body)
  }

  /// Ends all streams, because the process stops.
  package func finish() { endAll(.stop) { $0.isOver = true } }

  /// Ends all streams with a gap, because the store has lost commits.
  package func beginAnew(in history: String) { endAll(.gap) { $0.history = history } }

  private func endAll(_ ending: EventTail.Ending, _ change: (inout State) -> Void = { _ in }) {
    let tails = state.withLock { state in
      change(&state)
      defer { state.tails = [:] }
      return state.tails
    }
    for tail in tails.values { tail.end(ending) }
  }

  // MARK: Reading

  /// Runs until the task is cancelled.
  package func run(clock: some Clock<Duration>) async {
    await withDiscardingTaskGroup { group in
      group.addTask { await clock.repeatEvery(Self.pauseInterval) { self.pause() } }
      group.addTask {
        await clock.repeatEvery(Self.pauseInterval) {
          async let _ = self.endStreamsIfCutOff(clock)
          await self.look()
        }
      }
      for await tail in stale { group.addTask { await self.read(tail, clock) } }
    }
    finish()
  }

  private func receive(_ news: TenantNews) {
    guard let tail = state.withLock({ $0.tails[news.tenant] }) else { return }
    if !news.events.isEmpty {
      do {
        let batch = try EventBatch(news.events, of: news.tenant)
        if tail.add(batch.logged, after: batch.previous) { return recordLag(of: batch.events) }
      } catch {
        logger.debug("events in news cannot be decoded", metadata: ["reason": "\(error)"])
      }
    }
    wake(news.tenant)
  }

  private func recordLag(of events: [RecordEvent]) {
    guard let oldest = events.map(\.at).min() else { return }
    let millis = directory.now().millis - oldest.millis
    state.withLock { $0.lags[0] = max($0.lags[0], millis) }
  }

  private func wake(_ tenant: TenantID, lacksPositions: Bool = false) {
    if let tail = state.withLock({ $0.tails[tenant] }), tail.hearNews(lacksPositions: lacksPositions) {
      markStale.yield(tail)
    }
  }

  private func read(_ tail: EventTail, _ clock: some Clock<Duration>) async {
    while let (last, lacksPositions) = tail.nextRead() {
      do {
        if lacksPositions { try await directory.events.positionEvents(of: tail.tenant) }
        guard let events = try await directory.events.list(of: tail.tenant, after: last, limit: Self.mostAtOnce) else {
          state.withLock { if $0.tails[tail.tenant] === tail { $0.tails[tail.tenant] = nil } }
          return tail.end(.gap)
        }
        let isDone = events.count < Self.mostAtOnce
        tail.add(events, after: last, hasMore: !isDone)
        recordLag(of: events.compactMap(\.event))
        if isDone, !events.isEmpty { try await clock.sleep(for: Self.readingPause) }
      } catch {
        // The next look finds the events, or that the store is gone.
        logger.debug("events cannot be read now", metadata: ["reason": "\(error)"])
      }
    }
  }

  /// Finds events of which no news has come.
  func look() async {
    let marks = state.withLock { $0.tails }.values.map { (tenant: $0.tenant, last: $0.last) }
    do {
      for news in try await directory.events.tenantsWithNews(since: marks) {
        wake(news.tenant, lacksPositions: news.lacksPositions)
      }
      state.withLock { ($0.failures, $0.answeredAt) = (0, directory.now()) }
    } catch {
      logger.warning("events cannot be read now", metadata: ["reason": "\(error)"])
      let failures = state.withLock { state in
        state.failures += 1
        return state.failures
      }
      if failures >= Self.mostFailures { endAll(.storeUnavailable) }
    }
  }

  /// Runs beside a look, and is cancelled when that ends. If packets are dropped, looks fail only after the store's long
  /// timeouts. But a slow look may also wait behind other requests, and ending all streams would then add to the load.
  private func endStreamsIfCutOff(_ clock: some Clock<Duration>) async throws {
    while true {
      try await clock.sleep(for: Self.pauseInterval)
      guard let reason = await connectionFailure(clock) else { continue }
      try Task.checkCancellation()
      logger.warning("events cannot be read now", metadata: ["reason": "\(reason)"])
      endAll(.storeUnavailable)
    }
  }

  /// - Returns: nil if the store responds in time.
  private func connectionFailure(_ clock: some Clock<Duration>) async -> String? {
    let failure = Latch<String?>()
    // A call to the store cannot be cancelled, so it gets a task of its own.
    Task {
      do { try await checkConnection() } catch { failure.open("\(error)") }
      failure.open(nil)
    }
    guard let result = await failure.wait(atMost: connectionTimeout, on: clock) else {
      return "the store has not responded for \(connectionTimeout)"
    }
    return result
  }

  /// Makes all streams check whether their clients still have access.
  private func pause() {
    let (tails, millis) = state.withLock { state in
      let silence = directory.now().millis - state.answeredAt.millis - Self.pauseInterval.clampedMillis
      defer { state.lags = [0] + state.lags.dropLast() }
      return (state.tails, state.lags.reduce(max(0, silence), max))
    }
    lag.record(Double(millis) / 1000)
    for tail in tails.values { tail.pause() }
  }
}
