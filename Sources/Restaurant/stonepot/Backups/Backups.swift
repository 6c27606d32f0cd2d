import Dispatch
import Foundation
import Logging
import Metrics
import RoomCore
import Rooms
import Server
import ServiceLifecycle
import Store
import Synchronization

/// The daily backups of an SQLite store.
///
/// The folder is the only memory, so restarts change nothing, and processes that share the file need only a lock. A copy
/// is synced and checked BEFORE it gets a backup's name, and that name is on the disk BEFORE an older backup is deleted.
final class Backups: Sendable {
  private struct State {
    /// Nil until the folder has been read.
    var backups: [BackupTime]?
    var failure: BackupFailure.Kind?
    var failures = 0
    /// The turns until the next attempt.
    var pause = 0
  }

  /// The turns to wait after a process has ended during a backup. If that was the cause, it must not end again at once.
  static let pauseAfterLeftover = 10

  private let store: String
  private let cluster: String
  private let folder: BackupFolder
  private let reserveBytes: Int64
  private let time: any TimeSource
  private let logger: Logger
  private let state = Mutex(State())
  private let isStopped = Atomic(false)
  private let queue = DispatchQueue(label: "backups")
  private let failed = Counter(label: "stonepot_backup_failures_total")

  /// - Parameter reserveBytes: what a backup leaves free on its disk; the store's size if that is more.
  init(
    of store: String, cluster: String, into folder: String, reserveBytes: Int64 = 512 << 20, time: any TimeSource,
    logger: Logger
  ) {
    self.store = store
    self.cluster = cluster
    self.folder = BackupFolder(folder, of: store)
    self.reserveBytes = reserveBytes
    self.time = time
    self.logger = logger
  }

  /// Nil until the folder has been read.
  var figures: BackupFigures? {
    let (now, state) = (BackupTime(time.now()), state.withLock { $0 })
    guard state.backups != nil || state.failure != nil else { return nil }
    let newest = BackupRule.newest(of: state.backups ?? [], at: now)
    return BackupFigures(isOn: true, ageSeconds: newest.map { now.seconds - $0.seconds }, failure: state.failure)
  }

  /// Makes a backup that is under way give up, without waiting for that.
  func stop() { isStopped.store(true, ordering: .relaxed) }

  private var hasStopped: Bool { isStopped.load(ordering: .relaxed) }

  /// Reads the folder, and makes a backup if one is due. To be called once a minute.
  func takeTurn() async {
    let mayTry = state.withLock { state in
      state.pause = max(0, state.pause - 1)
      return state.pause == 0
    }
    do {
      let lock = try await blocking { mayTry ? try FileLock.ifFree(self.store + ".backup-lock") : nil }
      defer { lock?.release() }
      let isDue = try await blocking { try self.look() }
      guard lock != nil else { return }
      if try await blocking({ try self.folder.removeUnfinished() }) {
        logger.warning("an unfinished backup was deleted", metadata: ["file": "\(folder.unfinished)"])
        state.withLock { $0.pause = Self.pauseAfterLeftover }
      } else if isDue {
        try await backUp()
      }
    } catch {
      // During a pause the failure is known.
      if mayTry, !hasStopped { note(error) }
    }
  }

  /// - Returns: whether a backup is due.
  @discardableResult
  private func look() throws -> Bool {
    let backups = try folder.backups()
    let isDue = BackupRule.isDue(after: backups, at: BackupTime(time.now()))
    state.withLock { state in
      state.backups = backups
      if !isDue { (state.failure, state.failures) = (nil, 0) }
    }
    return isDue
  }

  private func backUp() async throws {
    let (now, began) = (BackupTime(time.now()), ContinuousClock.now)
    do {
      try await blocking { [self] in
        try folder.create()
        try StoreCopy.write(store, to: folder.unfinished, leaving: { max($0, reserveBytes) }) { self.hasStopped }
      }
      try await check()
      try await blocking { [folder] in try folder.move(folder.unfinished, to: folder.file(at: now)) }
    } catch {
      await tidy { [folder] in try folder.removeUnfinished() }
      throw error
    }
    let millis = (ContinuousClock.now - began).clampedMillis
    await tidy { try self.thin(after: now) }
    try await blocking { _ = try self.look() }
    logger.notice(
      "a backup was made and checked", metadata: ["file": "\(folder.file(at: now))", "millis": "\(millis)"])
  }

  private func check() async throws {
    let copy = try await SQLiteStore.open(
      SQLiteConfiguration(path: folder.unfinished, cluster: cluster, history: "", mode: .readOnly))
    let check = try await ContentCheck<OrderServer>.closing(copy) { self.hasStopped }
    guard let finding = check.firstFinding else { return }
    try await blocking { [folder] in try folder.move(folder.unfinished, to: folder.damaged) }
    throw BackupFailure(.damaged, "the copy \(folder.damaged) has \(check.findings) findings; the first: \(finding)")
  }

  private func thin(after newest: BackupTime) throws {
    let backups = try folder.backups()
    if let last = backups.last, last > newest {
      logger.warning(
        "a backup is dated in the future, and stays: check the clock", metadata: ["file": "\(folder.file(at: last))"])
    }
    for old in BackupRule.surplus(of: backups, at: newest) { try folder.remove(folder.file(at: old)) }
    if let damaged = try folder.damagedAt(), BackupRule.isOutdated(damaged: damaged, beside: try folder.backups()) {
      try folder.remove(folder.damaged)
    }
  }

  private func note(_ error: any Error) {
    let failure =
      error as? BackupFailure ?? BackupFailure(.other, (error as? StoreError)?.message ?? "\(error)")
    let pause = state.withLock { state in
      state.failure = failure.kind
      state.failures += 1
      state.pause = BackupRule.pause(afterFailures: state.failures)
      return state.pause
    }
    failed.increment()
    logger.error("the backup failed, and is tried again in \(pause) min", metadata: ["reason": "\(failure)"])
  }

  /// Deletes files. If that fails, it does not change what became of the backup.
  private func tidy(_ body: @escaping @Sendable () throws -> Void) async {
    do {
      try await blocking(body)
    } catch {
      logger.warning("the folder of backups cannot be tidied", metadata: ["reason": "\(error)"])
    }
  }

  /// The folder's disk may be slow or gone, so no shared thread waits for it.
  private func blocking<Value: Sendable>(_ body: @escaping @Sendable () throws -> Value) async throws -> Value {
    try await withCheckedThrowingContinuation { continuation in
      queue.async { continuation.resume(with: Result { try body() }) }
    }
  }
}

struct BackupService: Service {
  let backups: Backups

  func run() async throws {
    // No child task: stopping must not wait for it.
    let turns = Task { await ContinuousClock().repeatEvery(.seconds(60)) { await backups.takeTurn() } }
    await cancelWhenGracefulShutdown {
      // Apart from the turns, so that the age also grows if one hangs.
      await ContinuousClock().repeatEvery(.seconds(1)) {
        Meter(label: "stonepot_backup_age_seconds").set(backups.figures?.ageSeconds.map { Double($0) } ?? .infinity)
      }
    }
    backups.stop()
    turns.cancel()
  }
}
