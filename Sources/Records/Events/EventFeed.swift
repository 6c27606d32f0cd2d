import Link
package import Logging
package import RoomCore
import Synchronization

/// Passes events on to the streams of this process, in order.
///
/// One look into the store serves all streams. It happens only while there are any.
package final class EventFeed: Sendable {
  /// What a stream sends next.
  package struct Batch: Sendable {
    /// Empty after a pause.
    package let events: [RecordEvent]
    /// The number with which the next batch is requested.
    package let end: Int64
  }

  fileprivate enum Wake: Sendable { case news, pause }

  fileprivate enum Step {
    case ready(Batch)
    /// The next events are only in the store.
    case behind
    case wait(Latch<Wake>)
    case over
  }

  fileprivate struct State {
    var streams = 0
    /// The last events of all tenants, complete between `start` and `end`.
    var recent: [NumberedEvent] = []
    var start: Int64 = 0
    /// Nil until the first look.
    var end: Int64?
    var waiting: [TenantID: Latch<Wake>] = [:]
    var isOver = false
  }

  private let directory: Directory
  private let logger: Logger
  private let state = Mutex(State())

  private static let lookInterval = Duration.milliseconds(250)
  private static let looksPerPause = 4
  /// How long a stream without events waits for its next batch.
  package static let pauseInterval = lookInterval * looksPerPause
  private static let mostRecent = 1000
  private static let mostAtOnce = 200

  package init(directory: Directory, logger: Logger) {
    self.directory = directory
    self.logger = logger
  }

  // MARK: Streams

  /// Counts a stream while `body` runs.
  package func streaming<Result>(_ body: () async throws -> Result) async rethrows -> Result {
    state.withLock { $0.streams += 1 }
    defer { state.withLock { $0.streams -= 1 } }
    return try await body()
  }

  /// Where a stream begins.
  package struct Beginning: Sendable, Equatable {
    /// The number with which the first batch is requested.
    package let number: Int64
    /// The id from which the client can continue if the stream breaks before its first event. Nil: the one it has.
    package let event: String?
    /// Whether events are missing between the client's last one and the first of this stream.
    package let hasGap: Bool
  }

  /// The id before the first event of all.
  private static let beforeAll = "0"

  /// - Parameter event: the last event that the client has; nil: only later ones are sent.
  package func begin(after event: String?) async throws -> Beginning {
    if event == Self.beforeAll, try await directory.hasAllEvents() {
      return Beginning(number: 0, event: nil, hasGap: false)
    }
    if let event, let number = try await directory.number(ofEvent: event) {
      return Beginning(number: number, event: nil, hasGap: false)
    }
    let last = try await directory.lastEvent()
    return Beginning(number: last?.number ?? 0, event: last?.id ?? Self.beforeAll, hasGap: event != nil)
  }

  /// Waits for a tenant's next events.
  ///
  /// - Returns: nil if the stream must end, because the process stops.
  package func next(of tenant: TenantID, after number: Int64) async throws -> Batch? {
    var isPause = false
    while true {
      switch state.withLock({ $0.step(tenant, number, isPause: isPause) }) {
      case .over: return nil
      case .ready(let batch): return batch
      case .behind:
        let (found, end) = try await directory.events(of: tenant, after: number, limit: Self.mostAtOnce)
        return Batch(events: found.map(\.event), end: end)
      case .wait(let latch):
        guard let wake = await latch.wait() else { return nil }
        isPause = wake == .pause
      }
    }
  }

  /// Makes all streams check whether their clients still have access.
  private func pause() { wakeAll(.pause) }

  /// Ends all streams.
  package func finish() {
    wakeAll(.news) { $0.isOver = true }
  }

  private func wakeAll(_ wake: Wake, _ change: (inout State) -> Void = { _ in }) {
    let waiting = state.withLock { state in
      change(&state)
      defer { state.waiting = [:] }
      return state.waiting
    }
    for latch in waiting.values { latch.open(wake) }
  }

  // MARK: Looking

  /// Runs until the task is cancelled.
  package func run(clock: some Clock<Duration>) async {
    var looks = 0
    await clock.repeatEvery(Self.lookInterval) {
      looks += 1
      await look()
      if looks.isMultiple(of: Self.looksPerPause) { pause() }
    }
    finish()
  }

  package func look() async {
    let (isNeeded, end) = state.withLock { ($0.streams > 0, $0.end) }
    guard isNeeded else {
      return state.withLock { state in
        state.recent = []
        state.end = nil
      }
    }
    do {
      guard let end else {
        let last = try await directory.lastEvent()?.number ?? 0
        return wakeAll(.news) { state in (state.start, state.end) = (last, last) }
      }
      let found = try await directory.events(after: end, limit: Self.mostAtOnce)
      guard found.end < end else { return add(found.events, until: found.end) }
      // The store has lost commits. Its next events get the same numbers again.
      wakeAll(.news) { state in
        state.recent = []
        (state.start, state.end) = (found.end, found.end)
      }
    } catch {
      logger.warning("events cannot be read now", metadata: ["reason": "\(error)"])
    }
  }

  private func add(_ events: [NumberedEvent], until end: Int64) {
    let oldest = directory.now().advanced(by: .seconds(-60))
    let latches = state.withLock { state in
      state.recent += events
      state.end = end
      // Older ones are read from the store, where data of erased customers is removed.
      let old = state.recent.prefix { $0.event.at < oldest }.count
      let dropped = state.recent.prefix(max(old, state.recent.count - Self.mostRecent))
      state.start = dropped.last?.number ?? state.start
      state.recent.removeFirst(dropped.count)
      return Set(events.map(\.event.tenant)).compactMap { state.waiting.removeValue(forKey: $0) }
    }
    for latch in latches { latch.open(.news) }
  }
}

extension EventFeed.State {
  fileprivate mutating func step(_ tenant: TenantID, _ number: Int64, isPause: Bool) -> EventFeed.Step {
    if isOver { return .over }
    if let end, number < end {
      guard number >= start else { return .behind }
      let events = recent.filter { $0.number > number && $0.event.tenant == tenant }.map(\.event)
      if isPause || !events.isEmpty { return .ready(EventFeed.Batch(events: events, end: end)) }
    } else if isPause {
      return .ready(EventFeed.Batch(events: [], end: number))
    }
    let latch = waiting[tenant] ?? Latch<EventFeed.Wake>()
    waiting[tenant] = latch
    return .wait(latch)
  }
}
