import Gateway
import JSONText
import Logging
import Metrics
import NIOCore
import Orders
import RecordCore
import RoomCore
import Rooms
import Store
import Synchronization

/// A session that has sent `follow`.
struct Follower: Sendable {
  let session: SessionNumber
  let loop: LoopHandle
  /// Nil in open mode, if the client has not said who it is.
  let reader: ParticipantID?
  /// The only tenant that its token is for; nil: any.
  let tenant: TenantID?
}

/// Tells sessions what becomes of their room's order, bill and sitting. It carries out what `FollowedRooms` decides.
final class Followers: Sendable {
  private typealias State = FollowedRooms<Follower>

  private let orders: CollaborativeOrders
  private let feed: EventFeed
  private let logger: Logger
  /// Few enough to leave the store's connections to requests when all rooms are read after an outage.
  private let state = Mutex(State(mostAtOnce: 8))
  private let bell: AsyncStream<Void>
  private let ring: AsyncStream<Void>.Continuation
  private let count = Meter(label: "stonepot_followers")
  private let reads = Counter(label: "stonepot_progress_reads_total")
  private let failures = Counter(label: "stonepot_progress_failed_total")

  /// How long a reading keeps others waiting.
  private static let patience = Duration.milliseconds(250)
  /// The least time between two messages about a final order. Each has all of it, so changes in a burst share one.
  private static let updateInterval = Duration.milliseconds(100)
  private static let retryPause = Duration.seconds(1)
  /// A stream outlives its last follower by up to this many pauses, so that the next party finds it open.
  private static let pausesBetweenReleases = 30
  /// The messages of a larger party are written on the thread pool, so that the event loop is not held up.
  private static let maxFollowersOnLoop = 8

  init(_ services: RecordServices, logger: Logger) {
    orders = services.orders
    feed = services.feed
    self.logger = logger
    (bell, ring) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
  }

  // MARK: For sessions

  func add(_ follower: Follower, to room: RoomID) {
    count.increment()
    change { state in
      state.add(follower, follower.session, to: room)
      if state.isUnavailable(room) { Self.giveUp(room, in: state) }
    }
  }

  func remove(_ session: SessionNumber, from room: RoomID) {
    count.decrement()
    state.withLock { $0.remove(session, from: room) }
  }

  func roomChanged(_ room: RoomID) { change { $0.roomChanged(room) } }

  // MARK: Running

  /// Runs until `finish` is called or the task is cancelled.
  func run(clock: some Clock<Duration>) async {
    await withDiscardingTaskGroup { group in
      for await _ in bell {
        for tenant in state.withLock({ $0.takeNewTenants() }) {
          group.addTask { await self.follow(tenant, clock: clock) }
        }
        while let reading = state.withLock({ $0.takeReading() }) {
          // A preference of nil would also mean the thread pool.
          if reading.followers.count > Self.maxFollowersOnLoop {
            group.addTask(executorPreference: globalConcurrentExecutor) { await self.attempt(reading, clock: clock) }
          } else {
            group.addTask { await self.attempt(reading, clock: clock) }
          }
        }
      }
      group.cancelAll()
    }
  }

  /// Followers are not told of it: they are about to reconnect elsewhere, and should not all ask the routes meanwhile.
  func finish() { ring.finish() }

  private func change(_ body: (inout State) -> Void) {
    let hasWork = state.withLock { state in
      body(&state)
      return state.hasWork
    }
    if hasWork { ring.yield() }
  }

  /// Follows a tenant's events for as long as it has followers.
  private func follow(_ tenant: TenantID, clock: some Clock<Duration>) async {
    repeat {
      do {
        if try await listen(to: tenant) { return }
        state.withLock { $0.streamEnded(tenant) }
      } catch {
        guard !Task.isCancelled else { return }
        note(error)
        state.withLock { state in
          state.streamFailed(tenant)
          for room in state.rooms(of: tenant) { Self.giveUp(room, in: state) }
        }
      }
      do { try await clock.sleep(for: Self.retryPause) } catch { return }
    } while !state.withLock({ $0.release(tenant) })
  }

  /// - Returns: true if the tenant has no followers any more; false if the stream has ended.
  private func listen(to tenant: TenantID) async throws -> Bool {
    try await feed.following(tenant, after: nil) { stream in
      change { $0.streamOpened(tenant) }
      var pauses = 0
      while let events = try await stream.next() {
        if stream.hasHiddenChange { change { $0.changed(.wholeTenant, of: tenant) } }
        let changes = events.compactMap { event in Audience(event).map { ($0, event) } }
        if !changes.isEmpty {
          change { for (audience, event) in changes { $0.changed(audience, of: tenant, by: event) } }
        }
        if events.isEmpty { pauses += 1 }
        guard pauses == Self.pausesBetweenReleases else { continue }
        pauses = 0
        if state.withLock({ $0.release(tenant) }) { return true }
      }
      // Otherwise followers would hear of it only when the next stream has failed to open.
      if stream.isStoreUnavailable { throw StoreError.unavailable("events cannot be read") }
      return false
    }
  }

  private func attempt(_ reading: State.Reading, clock: some Clock<Duration>) async {
    let room = reading.room
    do {
      if let records = reading.records, let progress = updatedProgress(reading) {
        publish(progress, of: records.tenant, to: reading.followers, in: room)
      } else {
        async let _ = yieldPlaceIfSlow(room, on: clock)
        try await read(reading)
      }
      if state.withLock({ $0.hasProgress(room) }) {
        change { $0.yieldPlace(room) }
        try await clock.sleep(for: Self.updateInterval)
      }
      change { $0.endReading(room) }
    } catch {
      guard !Task.isCancelled else { return }
      note(error)
      change { state in
        Self.giveUp(room, in: state)
        state.endReading(room)
      }
      do { try await clock.sleep(for: Self.retryPause) } catch { return }
      change { $0.outdate(room) }
    }
  }

  private func yieldPlaceIfSlow(_ room: RoomID, on clock: some Clock<Duration>) async throws {
    try await clock.sleep(for: Self.patience)
    change { $0.yieldPlace(room) }
  }

  /// - Returns: nil if the store must be read.
  private func updatedProgress(_ reading: State.Reading) -> GuestProgress? {
    do {
      return try reading.previous?.applying(reading.events)
    } catch {
      logger.debug("an event's attachment cannot be decoded", metadata: ["reason": "\(error)"])
      return nil
    }
  }

  private func read(_ reading: State.Reading) async throws {
    let room = reading.room
    let found = if let known = reading.records { known } else { try await orders.records(of: room) }
    guard let records = found else { return state.withLock { Self.giveUp(room, in: $0) } }
    let followers: [Follower] = state.withLock { state in
      // Who comes later gets a reading that begins later.
      if state.found(records, in: room) { return state.followers(in: room) }
      if state.isUnavailable(room) { Self.giveUp(room, in: state) }
      return []
    }
    guard !followers.isEmpty else { return }
    let progress = try await orders.progress(in: room, records)
    reads.increment()
    publish(progress, of: records.tenant, to: followers, in: room)
  }

  private func publish(_ progress: GuestProgress, of tenant: TenantID, to followers: [Follower], in room: RoomID) {
    let texts = followers.map { follower -> [UInt8]? in
      guard follower.tenant == nil || follower.tenant == tenant else { return nil }
      return JSONWriter.object { $0.progress(progress, for: follower.reader, qr: QRCode.svg) }
    }
    state.withLock { state in
      state.keep(progress, of: room)
      state.subscribe(room, to: progress.audiences)
      guard state.isOpen(tenant) else { return }
      for (follower, text) in zip(followers, texts) { Self.tell(follower, text, in: room) }
    }
  }

  /// Tells a room's followers that they must ask the routes for now.
  private static func giveUp(_ room: RoomID, in state: State) {
    for follower in state.followers(in: room) { tell(follower, nil, in: room) }
  }

  /// Called with the lock held, so that a session hears everything in the order in which it was decided.
  private static func tell(_ follower: Follower, _ progress: [UInt8]?, in room: RoomID) {
    follower.loop.loop.execute {
      guard let session = follower.loop.onLoop.session(follower.session, in: room) else { return }
      (session.delegate as? OrderSession)?.send(progress: progress, in: session)
    }
  }

  /// Not a warning, because an outage of the store would cause one for each room.
  private func note(_ error: any Error) {
    failures.increment()
    logger.debug("guests cannot be told of their order now", metadata: ["reason": "\(error)"])
  }
}
