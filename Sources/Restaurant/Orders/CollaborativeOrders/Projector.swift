import Link
package import Logging
import Metrics
package import RecordCore
package import RoomCore
import Store
import Synchronization

/// Updates the records soon after rooms have reported changes.
///
/// A room's node tells the node that owns the tenant's slot, which processes the reports of all waiting rooms in one
/// transaction. If that news is lost, the room's node finds the report in the store and tells again. Whoever needs the result
/// sooner processes the report itself.
///
/// No kitchen waits for the beginning of an order. So while rooms begin in quick succession, their news is gathered, and
/// they share a transaction.
package final class Projector: Sendable {
  /// Rooms with reports, in the order of their news.
  private struct Queue {
    var rooms: ArraySlice<RoomID> = []
    var members: Set<RoomID> = []
  }

  /// What one look into the store remembers for the next.
  private struct Look {
    /// The last report that it has seen. Later ones are probably on their way.
    var last = Int64.max
    var tenants: [Int64: TenantID] = [:]
  }

  private let directory: Directory
  private let logger: Logger
  private let waiting = Mutex<[TenantID: Queue]>([:])
  private let work: TenantWork
  private let throttle: PollThrottle
  /// Rooms that have begun, whose news is not told yet.
  private let begun = Mutex<[TenantID: [RoomID]]>([:])
  private let (beginnings, markBegun) = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))
  private let projected = Counter(label: "stonepot_reports_projected_total")
  private let failures = Counter(label: "stonepot_reports_failed_total")
  private let oldest = Gauge(label: "stonepot_oldest_report_age_seconds")

  /// For each tenant. More are found by a later look.
  private static let mostWaiting = 10_000
  private static let roomsAtOnce = 100
  /// After a failover each tick polls the store, so that a report whose news was lost waits for two ticks at most.
  private static let tickInterval = Duration.milliseconds(250)
  private static let ticksPerPoll = 4
  /// How long beginnings gather. Longer: fewer pages are written for each. Shorter: desks see a new cart sooner.
  private static let gathering = Duration.milliseconds(50)

  package init(directory: Directory, logger: Logger) {
    self.directory = directory
    self.logger = logger
    throttle = directory.news.makePollThrottle()
    // Kitchens wait for this, and the store shares its connections among tenants by itself.
    work = TenantWork("reports", mostAtOnce: .max, pause: .zero, logger: logger)
  }

  /// A room has written a report. Called on the room's executor.
  package func reported(_ room: RoomID, of tenant: TenantID?, isBeginning: Bool) {
    throttle.force()
    guard let tenant else { return }
    guard isBeginning else { return tell(of: [room], tenant) }
    begun.withLock { begun in
      // More are found by a later look.
      if begun[tenant, default: []].count < TenantNews.mostRooms { begun[tenant, default: []].append(room) }
    }
    markBegun.yield()
  }

  private func tell(of rooms: [RoomID], _ tenant: TenantID) {
    directory.news.tell(TenantNews(tenant: tenant, topics: .reports, rooms: rooms))
  }

  private func tellBeginnings(clock: some Clock<Duration>) async {
    for await _ in beginnings {
      for (tenant, rooms) in begun.withLock({ exchange(&$0, with: [:]) }) { tell(of: rooms, tenant) }
      do { try await clock.sleep(for: Self.gathering) } catch { return }
    }
  }

  /// Processes a room's reports. The records are up to date when this returns.
  package func project(_ room: RoomID) async throws { projected.increment(by: try await directory.carts.project(room)) }

  /// Runs until the task is cancelled.
  package func run(clock: some Clock<Duration>) async {
    directory.news.listen(to: .reports) { [weak self] in self?.add($0.rooms, of: $0.tenant) }
    await withDiscardingTaskGroup { group in
      group.addTask {
        var (last, tick) = (Look(), 0)
        await clock.repeatEvery(Self.tickInterval) {
          let isDue = tick == 0 && self.throttle.shouldPoll()
          tick = (tick + 1) % Self.ticksPerPoll
          if isDue || self.directory.news.hasClusterChanged { last = await self.look(after: last) }
        }
      }
      group.addTask { await self.tellBeginnings(clock: clock) }
      await work.run(clock: clock) { await self.processBatch(of: $0) }
    }
  }

  private func add(_ rooms: [RoomID], of tenant: TenantID) {
    waiting.withLock { waiting in
      var queue = waiting.removeValue(forKey: tenant) ?? Queue()
      for room in rooms where queue.members.count < Self.mostWaiting && queue.members.insert(room).inserted {
        queue.rooms.append(room)
      }
      waiting[tenant] = queue
    }
    work.wake(tenant)
  }

  /// - Returns: whether more rooms wait.
  private func processBatch(of tenant: TenantID) async -> Bool {
    if let rooms = take(of: tenant) { await attempt(rooms, of: tenant) }
    return waiting.withLock { $0[tenant] != nil }
  }

  private func take(of tenant: TenantID) -> [RoomID]? {
    waiting.withLock { waiting in
      guard var queue = waiting.removeValue(forKey: tenant), !queue.rooms.isEmpty else { return nil }
      let rooms = Array(queue.rooms.prefix(Self.roomsAtOnce))
      queue.rooms.removeFirst(rooms.count)
      queue.members.subtract(rooms)
      if !queue.rooms.isEmpty { waiting[tenant] = queue }
      return rooms
    }
  }

  /// What fails here is found by a later look.
  private func attempt(_ rooms: [RoomID], of tenant: TenantID) async {
    do {
      let (count, hasMore) = try await directory.carts.project(rooms, of: tenant)
      projected.increment(by: count)
      if hasMore, count > 0 { add(rooms, of: tenant) }
    } catch StoreError.unavailable(let reason) {
      fail(rooms[0], reason)
    } catch {
      guard rooms.count > 1 else { return fail(rooms[0], "\(error)") }
      // One report must not keep the others from the kitchen.
      await attempt(Array(rooms.prefix(rooms.count / 2)), of: tenant)
      await attempt(Array(rooms.dropFirst(rooms.count / 2)), of: tenant)
    }
  }

  private func fail(_ room: RoomID, _ reason: String) {
    failures.increment()
    logger.warning("a report cannot be processed yet", metadata: ["room": "\(room)", "reason": "\(reason)"])
  }

  // MARK: Looking

  /// Tells again of this node's rooms whose reports the previous look has seen already.
  private func look(after previous: Look) async -> Look {
    var look = Look(last: 0)
    let now = directory.now()
    var (rooms, first) = (Set<RoomID>(), now)
    do {
      var count = Directory.batchSize
      while count == Directory.batchSize, !Task.isCancelled {
        let found = try await directory.carts.reportingRooms(after: look.last, limit: Directory.batchSize)
        (count, look.last) = (found.count, found.last?.number ?? look.last)
        for report in found where directory.news.owns(report.room) && rooms.insert(report.room).inserted {
          first = min(first, report.at)
          guard report.number <= previous.last else { continue }
          let known = previous.tenants[report.number]
          look.tenants[report.number] = if let known { known } else { await tenant(of: report.room) }
          if let tenant = look.tenants[report.number] { tell(of: [report.room], tenant) }
        }
      }
      if !rooms.isEmpty { throttle.force() }
      oldest.record(Double(now.millis - first.millis) / 1000)
      return look
    } catch {
      // The age of the oldest report is unknown now, so this must raise the alert.
      failures.increment()
      logger.warning("reports of rooms cannot be read", metadata: ["reason": "\(error)"])
      throttle.force()
      return Look()
    }
  }

  private func tenant(of room: RoomID) async -> TenantID? {
    do {
      return try await directory.carts.tenant(reportingIn: room)
    } catch {
      fail(room, "\(error)")
      return nil
    }
  }
}
