import Gateway
import JSONText
import Link
import Membership
import RoomCore
import Rooms
import ServiceLifecycle
import Store
import Synchronization

/// The stats of this process, and those that the others have written into the store.
///
/// Those of the others are only read while somebody asks, or the reads would grow with the square of the cluster's size.
/// Processes have different clocks. So the age of stats is measured here, as far as the times of the reads tell it.
final class ClusterStats: Sendable {
  static let interval: Duration = .seconds(2)
  /// Rates and times are those of the last moments, long enough to be steady.
  private static let span = 3

  private struct Sample {
    let at: MonotonicTime
    let operations: DurationCounts
  }

  private struct State {
    var own: OwnStats
    var samples: [Sample] = []
    /// When the store last answered.
    var storeAt: MonotonicTime?
    var others: [NodeID: (stats: ProcessStats, seenAt: MonotonicTime)] = [:]
    /// When the last successful read of `others` began.
    var readAt: MonotonicTime?
    /// Deliveries of all processes.
    var webhooksWaiting: Int?
  }

  private let name: String
  private let node: NodeID
  private let metrics: PrometheusRegistry
  /// Nil without a store, or if the application has no records. Then only this process's stats are known.
  private let records: (any ClusterRecords)?
  private let roomCount: @Sendable () -> Int
  /// Nil for a server alone.
  private let agent: ClusterAgent?
  private let state: Mutex<State>
  private let read = SingleFlight<Void>(timeout: .milliseconds(250))

  init(
    name: String, node: NodeID, metrics: PrometheusRegistry, records: (any ClusterRecords)?,
    startedAt: Timestamp, roomCount: @escaping @Sendable () -> Int = { 0 },
    writeStats: @escaping @Sendable (inout JSONWriter) -> Void = { _ in }, agent: ClusterAgent?
  ) {
    self.name = name
    self.node = node
    self.metrics = metrics
    self.records = records
    self.roomCount = roomCount
    self.agent = agent
    state = Mutex(State(own: OwnStats(startedAt: startedAt, writeApplicationStats: writeStats)))
  }

  /// - Parameter sessions: the number of this process's clients.
  func run(sessions: @escaping @Sendable () -> Int) async {
    await reachStore { try await $0.processes.deleteOldStats() }
    await ContinuousClock().repeatEvery(Self.interval) {
      let own = measure(sessions: sessions())
      await reachStore { try await $0.processes.write(stats: own.text, of: node, named: name) }
    }
  }

  /// Reads the others' stats, unless that was done a moment ago. Concurrent calls share one read.
  func refresh() async {
    await read.run { [self] in
      let now = SteadyClock.now
      if let last = state.withLock({ $0.readAt }), now - last < Self.interval / 2 { return }
      await reachStore { records in
        take(try await records.processes.stats(), readAt: now, timeOfDay: WallClock().now())
        let waiting = try await records.webhooksWaiting()
        state.withLock { $0.webhooksWaiting = waiting }
      }
    }
  }

  private func measure(sessions: Int) -> OwnStats {
    let now = SteadyClock.now
    let counts = metrics.durations("stonepot_operation_seconds")
    return state.withLock { state in
      state.own.rooms = roomCount()
      state.own.sessions = sessions
      state.own.warnings = agent?.warnings ?? []
      if let counts {
        state.own.latencies.record(counts, at: now)
        state.samples.append(Sample(at: now, operations: counts))
        if state.samples.count > Self.span + 1 { state.samples.removeFirst() }
      }
      if let first = state.samples.first, first.at < now, let counts {
        let recent = counts.since(first.operations)
        let seconds = Double((now - first.at).clampedMillis) / 1000
        state.own.operationsInTenSeconds = Int64((Double(recent.count) * 10 / seconds).rounded())
        (state.own.p50Micros, state.own.p99Micros) = (recent.micros(0.5), recent.micros(0.99))
      }
      return state.own
    }
  }

  /// Does something with the store, and notes that it answered.
  private func reachStore(_ body: (any ClusterRecords) async throws -> Void) async {
    guard let records else { return }
    do {
      try await body(records)
      state.withLock { $0.storeAt = SteadyClock.now }
    } catch {
      // Other parts report that the store is unavailable, and `storeMillisAgo` shows it.
    }
  }

  private func take(_ written: [ProcessStats], readAt now: MonotonicTime, timeOfDay: Timestamp) {
    state.withLock { state in
      let known = state.others
      state.others = [:]
      for stats in written {
        let earlier = known[stats.node]
        let claimed = Duration.milliseconds(max(0, timeOfDay.millis - stats.writtenAt.millis))
        // New stats were written after the last read.
        let age = state.readAt.map { min(claimed, now - $0) } ?? claimed
        state.others[stats.node] = earlier?.stats == stats ? earlier : (stats, now - age)
      }
      state.readAt = now
    }
  }

  /// The number of deliveries that wait, counted up to a limit; nil if the store has not been read.
  var webhooksWaiting: Int? { state.withLock { $0.webhooksWaiting } }

  /// A process's stats as a JSON object, and how long ago it was known to reach the store.
  func of(_ other: NodeID) -> (text: String, storeAgo: Duration?)? {
    let now = SteadyClock.now
    return state.withLock { state in
      if other == node { return (state.own.text, state.storeAt.map { now - $0 }) }
      guard let (stored, seenAt) = state.others[other] else { return nil }
      return (stored.text, now - seenAt)
    }
  }
}

extension DurationCounts {
  /// Rounded to tenths of a millisecond, because arrivals are known in whole milliseconds.
  fileprivate func micros(_ part: Double) -> Int64? { quantileMillis(part).map { Int64(($0 * 10).rounded()) * 100 } }
}

struct ClusterStatsService: Service {
  let stats: ClusterStats
  let gateway: Gateway

  func run() async throws {
    await cancelWhenGracefulShutdown { await stats.run { gateway.sessionCount } }
  }
}
