import Logging
import Metrics
import RoomCore
import Store
import Synchronization

/// This node's copy of the crashes in the store.
///
/// A room's crash is saved by its owner, before the slot moves. So the copy is read again after each claim of slots,
/// before a room is loaded. It is polled often while this node waits for an operator, and otherwise now and then, for
/// steps that have been paused because of other nodes' rooms.
final class Quarantine: Sendable {
  private struct State {
    var crashes: [RoomID: [RoomCrash]] = [:]
    /// Of this build.
    var pauses: [PausedStep] = []
    /// By any build.
    var hasPausedViews = false
    /// Whether the crashes have changed since the last poll.
    var isChanged = false
    var polls = 0
    /// Counts claims of slots.
    var claims = 1
    /// The count at which the last successful read began.
    var readAt = 0
    /// Who waits for the read in progress; nil if there is none.
    var waiting: [UnsafeContinuation<StoreError?, Never>]?
  }

  /// Every so many polls read the store although nothing is quarantined.
  private static let idlePolls = 5

  private let state = Mutex(State())
  /// Spares the rooms of a healthy cluster the lock.
  private let hasCrashes = Atomic(false)
  private let build: String
  private let store: (any CrashStore)?
  private let time: any TimeSource
  private let logger: Logger
  private let roomCount = Meter(label: "stonepot_rooms_quarantined", dimensions: [("scope", "room")])
  private let commandCount = Meter(label: "stonepot_rooms_quarantined", dimensions: [("scope", "command")])
  private let viewCount = Meter(label: "stonepot_rooms_quarantined", dimensions: [("scope", "view")])
  private let pauseCount = Meter(label: "stonepot_steps_paused")

  init(store: (any CrashStore)?, build: String, time: any TimeSource, logger: Logger) {
    (self.store, self.build, self.time, self.logger) = (store, build, time, logger)
  }

  func status(of room: RoomID) -> QuarantineStatus? {
    state.withLock { $0.crashes[room] }.flatMap { QuarantineStatus($0, now: time.now()) }
  }

  func isSetAside(_ room: RoomID) -> Bool { status(of: room)?.isSetAside == true }

  func restrictions(of room: RoomID) -> Restrictions? {
    guard hasCrashes.load(ordering: .acquiring) else { return nil }
    let (crashes, pauses) = state.withLock { ($0.crashes[room], $0.pauses) }
    return Restrictions(status: crashes.flatMap { QuarantineStatus($0, now: time.now()) }, pauses: pauses)
  }

  /// Whether some node may withhold views of the room, also one of another build.
  func hasPausedViews(in room: RoomID) -> Bool {
    state.withLock { $0.hasPausedViews } || status(of: room)?.pausedForSpectators.contains(.view) == true
  }

  private var pauses: [PausedStep] { state.withLock { $0.pauses } }

  func hasOnlyStalled(_ room: RoomID) -> Bool {
    state.withLock { $0.crashes[room] ?? [] }.allSatisfy { $0.kind == .stall }
  }

  /// Whether a room of any node has crashed while it was loaded. The rules may then crash on every old room.
  var hasLoadingCrash: Bool {
    state.withLock { $0.crashes.values.joined().contains { $0.cause == .loading && $0.kind != .stall } }
  }

  /// This node has claimed slots.
  func invalidate() { state.withLock { $0.claims += 1 } }

  /// Reads the store, unless that was done since the last claim.
  nonisolated(nonsending) func refresh() async throws(StoreError) {
    let claims = state.withLock { $0.claims }
    while state.withLock({ $0.readAt < claims }) {
      if let error = await read() { throw error }
    }
  }

  /// Notices what operators have released, and updates the metric.
  ///
  /// - Returns: whether the crashes have changed since the last poll.
  nonisolated(nonsending) func poll(owning isOwned: (RoomID) -> Bool) async -> Bool {
    func statuses() -> [QuarantineStatus] {
      state.withLock { Array($0.crashes.keys) }.filter(isOwned).compactMap(status).filter { !$0.isOnlySuspected }
    }
    let isDue = state.withLock { state in
      state.polls += 1
      return state.readAt < state.claims || !state.pauses.isEmpty || state.polls.isMultiple(of: Self.idlePolls)
    }
    if isDue || !statuses().isEmpty || hasLoadingCrash, let error = await read() {
      logger.warning("quarantined rooms cannot be read", metadata: ["reason": "\(error.message)"])
    }
    let all = statuses()
    roomCount.set(all.count(where: \.isSetAside))
    commandCount.set(all.count { !$0.isSetAside && $0.command != nil })
    viewCount.set(all.count { !$0.isSetAside && !$0.viewers.isEmpty })
    pauseCount.set(pauses.count)
    return state.withLock { exchange(&$0.isChanged, with: false) }
  }

  /// The room was deleted, and another may get its name.
  func forget(_ room: RoomID) async throws {
    guard state.withLock({ $0.crashes.removeValue(forKey: room) }) != nil else { return }
    try await store?.deleteCrashes(of: room, on: nil)
  }

  /// Concurrent callers share one read.
  nonisolated(nonsending) private func read() async -> StoreError? {
    let claims = state.withLock { state -> Int? in
      guard state.waiting == nil else { return nil }
      state.waiting = []
      return state.claims
    }
    guard let claims else { return await waitForRead() }
    var crashes: [RoomCrash] = []
    var failure: StoreError?
    do {
      crashes = try await StoreWorkload.$current.withValue(.roomLoads) { try await store?.crashes() ?? [] }
    } catch let error as StoreError where !error.concernsContent {
      failure = error
    } catch {
      // A damaged table must not keep all rooms from loading.
      logger.error("no room is quarantined, because the crashes cannot be read", metadata: ["reason": "\(error)"])
    }
    if failure == nil { adopt(crashes) }
    let waiting = state.withLock { state in
      if failure == nil { state.readAt = claims }
      return state.waiting.take() ?? []
    }
    for continuation in waiting { continuation.resume(returning: failure) }
    return failure
  }

  private func adopt(_ crashes: [RoomCrash]) {
    let (all, byRoom) = (PausedStep.all(after: crashes, now: time.now()), Dictionary(grouping: crashes, by: \.room))
    let (known, current) = (pauses, all.filter { $0.build == build })
    state.withLock { state in
      if byRoom != state.crashes { state.isChanged = true }
      (state.crashes, state.pauses, state.hasPausedViews) = (byRoom, current, all.contains { $0.cause == .view })
    }
    hasCrashes.store(!crashes.isEmpty, ordering: .releasing)
    for pause in current where !known.contains(where: { $0.name == pause.name && $0.scope == pause.scope }) {
      logger.error(
        "a step has crashed nodes in several rooms, and is paused: see admin quarantine list",
        metadata: ["step": "\(pause.name)", "scope": "\(pause.scope.summary.name)", "build": "\(build)"])
    }
  }

  nonisolated(nonsending) private func waitForRead() async -> StoreError? {
    await withUnsafeContinuation { continuation in
      let isOver = state.withLock { $0.waiting?.append(continuation) == nil }
      if isOver { continuation.resume(returning: nil) }
    }
  }
}
