import Link
package import Logging
package import RoomCore
package import Store
import Synchronization

/// Background work of one kind, done for a few tenants at a time, and for each of them one run after the other.
///
/// Tenants take turns, and a run does a limited part of the work. So a tenant with a backlog, or with a provider that
/// hangs, takes one of the places and no more.
package final class TenantWork: Sendable {
  private struct State {
    /// Those that were woken since their last run began, the next first. Each is there once.
    var waiting: [TenantID] = []
    var woken: Set<TenantID> = []
    /// Those that run, or pause after a run.
    var busy: Set<TenantID> = []
    var running = 0
  }

  /// Whether the current task does such work.
  @TaskLocal static var isRunning = false

  private let what: String
  private let mostAtOnce: Int
  private let pause: Duration
  private let throttle: PollThrottle?
  private let logger: Logger
  private let state = Mutex(State())
  private let nudges = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))

  /// - Parameters:
  ///   - what: for the log.
  ///   - pause: between a tenant's runs, in which its work gathers; a tenth of it if some was left.
  ///   - throttle: skips most polls, but none after an error.
  package init(
    _ what: String, mostAtOnce: Int, pause: Duration = .milliseconds(250), throttle: PollThrottle? = nil, logger: Logger
  ) {
    (self.what, self.mostAtOnce, self.pause, self.logger) = (what, mostAtOnce, pause, logger)
    self.throttle = throttle
  }

  /// Says that a tenant has work. May be called from any thread.
  package func wake(_ tenant: TenantID) {
    state.withLock { if $0.woken.insert(tenant).inserted { $0.waiting.append(tenant) } }
    nudges.continuation.yield()
  }

  /// Runs until the task is cancelled.
  ///
  /// - Parameter work: returns whether some is left. After an error the tenant waits until it is woken again.
  package func run(clock: some Clock<Duration>, _ work: @escaping @Sendable (TenantID) async throws -> Bool) async {
    await withDiscardingTaskGroup { group in
      for await _ in nudges.stream {
        while let tenant = next() { group.addTask { await self.run(tenant, clock, work) } }
      }
    }
  }

  /// The same, with a look for tenants that have work.
  package func run(
    clock: some Clock<Duration>, every interval: Duration, look: @Sendable () async throws -> [TenantID],
    work: @escaping @Sendable (TenantID) async throws -> Bool
  ) async {
    async let running: Void = run(clock: clock, work)
    await clock.repeatEvery(interval) {
      guard throttle?.shouldPoll() ?? true else { return }
      do {
        for tenant in try await look() { wake(tenant) }
      } catch {
        throttle?.force()
        logger.warning("\(what) cannot be read now", metadata: ["reason": "\(error)"])
      }
    }
    await running
  }

  private func next() -> TenantID? {
    state.withLock { state in
      let busy = state.busy
      guard state.running < mostAtOnce, let place = state.waiting.firstIndex(where: { !busy.contains($0) }) else {
        return nil
      }
      let tenant = state.waiting.remove(at: place)
      state.woken.remove(tenant)
      state.busy.insert(tenant)
      state.running += 1
      return tenant
    }
  }

  private func run(
    _ tenant: TenantID, _ clock: some Clock<Duration>, _ work: @Sendable (TenantID) async throws -> Bool
  ) async {
    var hasLeft = false
    do {
      hasLeft = try await Self.$isRunning.withValue(true) { try await work(tenant) }
    } catch {
      throttle?.force()
      logger.warning("\(what) cannot be handled now", metadata: ["tenant": "\(tenant)", "reason": "\(error)"])
    }
    state.withLock { $0.running -= 1 }
    if hasLeft { wake(tenant) } else { nudges.continuation.yield() }
    do { if pause > .zero { try await clock.sleep(for: hasLeft ? pause / 10 : pause) } } catch { return }
    state.withLock { _ = $0.busy.remove(tenant) }
    nudges.continuation.yield()
  }
}

extension TenantID {
  /// Stands for the tenant of work that has none. No tenant has this id.
  package static let nobody = TenantID("")
}

extension Directory {
  /// Whether this process does the work that belongs to no tenant, such as deleting what is old.
  package var doesChores: Bool { news.owns(TenantID.nobody) }

  /// This process's tenants among the results of a query.
  ///
  /// - Parameter sql: has no `LIMIT`, which the tenants of other processes could fill. Where it asks what is due,
  ///   it needs `SQL.unindexedTenant`.
  package func ownTenants(_ sql: String, _ parameters: any ColumnValue...) async throws -> [TenantID] {
    let parameters = parameters.map { $0.stored }
    return try await store.readWithOneStatement { try $0.execute(sql, parameters) }
      .map { try $0["tenant"] as TenantID }.filter { news.owns($0) }
  }
}
