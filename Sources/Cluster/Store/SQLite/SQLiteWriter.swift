internal import CSQLite
internal import Dispatch
internal import Foundation
internal import RoomCore
internal import Synchronization

/// The writer's thread.
///
/// `GroupQueue` and `CommitPace` describe how writes are grouped into transactions. Results are delivered after COMMIT,
/// with one call per lane.
///
/// After an error (`SQLiteFailure`) there are three cases to decide. If one entry may be the cause, only that one
/// fails, and the transaction is repeated without it. If it is certain that nothing was written, all fail and may be
/// repeated; otherwise their results are unknown. If the connection may be broken, everything is closed and opened
/// again before the results are delivered, so that rooms which reload read what the file contains.
final class SQLiteWriter: Sendable {
  private enum Work: GroupWork {
    indirect case commit(RoomCommit, CommitCompletion)
    case write(any SQLiteWrite)

    var bytes: Int {
      switch self {
      case .commit(let commit, _): commit.textBytes
      case .write(let write): write.bytes
      }
    }

    /// Nil unless it is a commit.
    var slot: Slot? {
      if case .commit(let commit, _) = self { commit.slot } else { nil }
    }

    var isCommit: Bool { slot != nil }

    /// Claims, timers and similar writes are few, and may resolve an overload.
    var mayBeRefused: Bool { isCommit || bytes > 0 }
  }

  private let settings: SQLiteConfiguration
  private let queue: GroupQueue<Work>
  private let counters = Mutex(StoreStatistics())
  let readers: SQLiteReaders
  private let lock: FileLock

  private init(_ settings: SQLiteConfiguration, lock: FileLock) {
    self.settings = settings
    self.lock = lock
    queue = GroupQueue(settings.bounds)
    readers = SQLiteReaders(settings)
  }

  /// Opens the file on a new thread, which becomes the writer.
  static func open(
    _ settings: SQLiteConfiguration
  ) async -> Result<(SQLiteWriter, StoreIdentity), StoreError> {
    await withUnsafeContinuation { continuation in
      let thread = Thread {
        let opened = Result { () throws(StoreError) in
          let lock = try FileLock(
            path: settings.path + ".lock", kind: settings.mode == .exclusive ? .exclusive : .shared)
          let opened = try lock.withWriteAccess(timeout: settings.busyTimeout) { () throws(StoreError) in
            try openFile(settings, lock: lock)
          }
          guard let opened else { throw .unavailable("\(settings.path): \(lockTimeout.message)") }
          return opened
        }
        switch opened {
        case .failure(let error):
          continuation.resume(returning: .failure(error))
        case .success((let loop, let identity)):
          continuation.resume(returning: .success((loop.writer, identity)))
          loop.run()
        }
      }
      thread.name = "store-writer"
      thread.start()
    }
  }

  private static func openFile(
    _ settings: SQLiteConfiguration, lock: FileLock
  ) throws(StoreError) -> (Loop, StoreIdentity) {
    try LogCheck.run(settings.path, cluster: settings.cluster)
    let isNew = !FileManager.default.fileExists(atPath: settings.path)
    let connection = try SQLiteFile.open(settings)
    do {
      let identity = try SQLiteFile.migrate(connection.pointer, settings)
      if settings.mode == .exclusive { SQLiteFile.mark(settings, isNew: isNew) }
      return (try Loop(SQLiteWriter(settings, lock: lock), identity, connection), identity)
    } catch {
      throw StoreError(error)
    }
  }

  private static let lockTimeout = SQLiteFailure(code: SQLITE_BUSY, message: "database is locked")

  var isClosing: Bool { queue.isClosing }

  var statistics: StoreStatistics {
    var statistics = counters.withLock { $0 }
    (statistics.queueDepth, statistics.queueBytes) = queue.depth
    statistics.readDepth = readers.depth
    statistics.connectionWaits = readers.waits
    return statistics
  }

  // MARK: Handing in

  func submit(_ commit: RoomCommit, completion: @escaping CommitCompletion) {
    let lane = commit.lane
    do throws(StoreError) {
      try queue.append(.commit(commit, completion), gatheringOn: lane)
    } catch {
      counters.withLock { $0.failed += 1 }
      lane.post { completion(.failed(error)) }
    }
  }

  /// Runs `body` in one of the writer's transactions, within a savepoint that is rolled back if it throws.
  func write<Value: Sendable>(
    bytes: Int = 0, _ body: @escaping @Sendable (SQLiteSession) throws -> Value
  ) async throws(StoreError) -> Value {
    let result: Result<Value, StoreError> = await withUnsafeContinuation { continuation in
      let write = PendingWrite(bytes: bytes, body: body, continuation: continuation)
      do throws(StoreError) {
        try queue.append(.write(write))
      } catch {
        continuation.resume(returning: .failure(error))
      }
    }
    return try result.get()
  }

  /// Finishes waiting work, then closes.
  func close() async { await queue.close() }

  /// The same without waiting for the end.
  func stop() { queue.stop() }

  // MARK: The thread's side

  /// State of the writer's thread.
  private final class Loop {
    let writer: SQLiteWriter
    private let identity: StoreIdentity
    /// Nil after an error that broke the connection, until it is replaced.
    private var session: SQLiteSession?
    private let clock = ContinuousClock()

    init(_ writer: SQLiteWriter, _ identity: StoreIdentity, _ connection: SQLiteConnection) throws {
      self.writer = writer
      self.identity = identity
      try adopt(connection)
    }

    func run() {
      var pace = CommitPace()
      while var work = writer.queue.next() {
        let began = clock.now
        let hasRun = withWriteAccess {
          // Entries that arrived during the wait for the lock need not wait for another turn.
          if writer.settings.mode == .shared { writer.queue.refill(&work) }
          perform(work, began: began)
        }
        if !hasRun { fail(work, without: [:], after: lockTimeout) }
        guard let next = pace.next(afterTransactionOf: work.compactMap(\.slot), began: began) else { continue }
        let micros = (next - clock.now).clampedNanoseconds / 1000
        if micros > 0 { usleep(UInt32(micros)) }
      }
      // Before the lock is taken, because this waits for reads.
      writer.readers.close()
      let checkpoint = writer.settings.mode == .exclusive ? "TRUNCATE" : "PASSIVE"
      if !withWriteAccess({ shutDown(checkpoint: checkpoint) }) { shutDown(checkpoint: nil) }
      writer.lock.release()
      writer.queue.closed()
    }

    /// - Returns: false if `body` has not run.
    private func withWriteAccess(_ body: () -> Void) -> Bool {
      writer.lock.withWriteAccess(timeout: writer.settings.busyTimeout, body) != nil
    }

    // MARK: One transaction

    private enum End {
      case done
      /// Nothing was written because of an error, caused by the entry at `place` if that is known. If the connection is
      /// not sound, it may still be in the transaction.
      case failed(SQLiteFailure, place: Int?, isSound: Bool)
      case unknown(SQLiteFailure)
    }

    private func perform(_ work: [Work], began: ContinuousClock.Instant) {
      var outcomes = [CommitOutcome](repeating: .committed, count: work.count)
      do throws(StoreError) {
        try reconnectIfNeeded()
      } catch {
        finish(work, without: [:], allFailed: .failed(error), error: error)
        return
      }
      // Entries that cannot be stored, by index. The transaction is repeated without them.
      var refused: [Int: StoreError] = [:]
      var end: End
      while true {
        guard let session else { preconditionFailure("the writer has no connection") }
        end = transact(work, without: refused, in: session, outcomes: &outcomes)
        guard case .failed(let failure, let place?, isSound: true) = end, failure.concernsOneEntry else { break }
        refused[place] = failure.storeError
      }
      let elapsed = clock.now - began
      switch end {
      case .done:
        writer.counters.withLock { $0.count(transactionOf: work.count(where: \.isCommit), took: elapsed) }
        finish(work, without: refused, outcomes: outcomes, error: nil)
      case .failed(let failure, _, let isSound):
        if failure.spoilsConnection || !isSound { disconnect() }
        fail(work, without: refused, after: failure)
      case .unknown(let failure):
        disconnect()
        let error = failure.storeError.blamingNobody
        finish(work, without: refused, allFailed: .unknown(error), error: error)
      }
    }

    private func transact(
      _ work: [Work], without refused: [Int: StoreError], in session: SQLiteSession, outcomes: inout [CommitOutcome]
    ) -> End {
      var place: Int?
      do throws(SQLiteFailure) {
        try session.begin()
        for (index, item) in work.enumerated() where refused[index] == nil {
          place = index
          switch item {
          case .commit(let commit, _): outcomes[index] = try session.add(commit)
          case .write(let write): try write.run(session)
          }
        }
      } catch {
        return .failed(error, place: place, isSound: rollBack(session))
      }
      do throws(SQLiteFailure) {
        try session.commit()
        return .done
      } catch {
        let isSound = rollBack(session)
        return error.leavesCommitUndone ? .failed(error, place: nil, isSound: isSound) : .unknown(error)
      }
    }

    /// - Returns: whether the transaction has ended.
    private func rollBack(_ session: SQLiteSession) -> Bool {
      do throws(SQLiteFailure) {
        try session.rollback()
        return true
      } catch {
        return false
      }
    }

    // MARK: Telling

    private func fail(_ work: [Work], without refused: [Int: StoreError], after failure: SQLiteFailure) {
      var error = failure.storeError.blamingNobody
      if failure.primaryCode == SQLITE_BUSY, let pid = WriteLockHolder.pid(of: writer.settings.path) {
        error = .unavailable("the process \(pid) holds the file's write lock (\(failure.message))")
      }
      finish(work, without: refused, allFailed: .failed(error), error: error)
    }

    private func finish(
      _ work: [Work], without refused: [Int: StoreError], allFailed outcome: CommitOutcome, error: StoreError
    ) {
      writer.counters.withLock { $0.failedTransactions += 1 }
      finish(work, without: refused, outcomes: work.map { _ in outcome }, error: error)
    }

    /// - Parameters:
    ///   - refused: errors of single entries, which count in any case.
    ///   - error: the error of the whole transaction.
    private func finish(
      _ work: [Work], without refused: [Int: StoreError], outcomes: [CommitOutcome], error: StoreError?
    ) {
      var told = CommitOutcomes()
      for (index, item) in work.enumerated() {
        switch item {
        case .write(let write): write.finish(refused[index] ?? error)
        case .commit(let commit, let completion):
          told.add(refused[index].map { .failed($0) } ?? outcomes[index], of: commit, completion)
        }
      }
      told.tell(counting: writer.counters)
    }

    // MARK: The connection

    private func adopt(_ connection: SQLiteConnection) throws {
      // Otherwise a savepoint that changes more than 64 KiB copies the old pages to a temporary file. Migrations have run
      // by now, so they still sort in files.
      try executeSQL("PRAGMA temp_store = MEMORY", on: connection.pointer)
      if let sql = writer.settings.setUpSQL { try executeSQL(sql, on: connection.pointer) }
      session = try SQLiteSession(connection, commitFault: writer.settings.commitFault)
      writer.readers.start()
    }

    private func reconnectIfNeeded() throws(StoreError) {
      guard session == nil else { return }
      do {
        try adopt(SQLiteFile.reopen(writer.settings, as: identity))
      } catch {
        throw StoreError(error).blamingNobody
      }
      writer.counters.withLock { $0.reconnects += 1 }
    }

    private func disconnect() {
      shutDown(checkpoint: nil)
      do throws(StoreError) {
        try reconnectIfNeeded()
      } catch {
        // Tried again before the next transaction, whose senders get the reason if it fails.
      }
    }

    private func shutDown(checkpoint: String?) {
      // The connection that is closed last writes the log into the file, which a reader could not.
      writer.readers.close()
      guard let session = session.take() else { return }
      if let checkpoint {
        do throws(SQLiteFailure) {
          try executeSQL("PRAGMA wal_checkpoint(\(checkpoint))", on: session.connection)
        } catch {
          // Everything is in the write-ahead log, which the next process to open the file will use.
        }
      }
    }
  }
}

/// A write other than a commit.
private protocol SQLiteWrite: Sendable {
  var bytes: Int { get }
  /// - Throws: errors of SQLite. Another error is kept for `finish`, and the transaction continues.
  func run(_ session: SQLiteSession) throws(SQLiteFailure)
  /// - Parameter error: the error of the transaction, or of this write.
  func finish(_ error: StoreError?)
}

private final class PendingWrite<Value: Sendable>: SQLiteWrite {
  let bytes: Int
  private let body: @Sendable (SQLiteSession) throws -> Value
  private let continuation: UnsafeContinuation<Result<Value, StoreError>, Never>
  private let result = Mutex<Result<Value, StoreError>?>(nil)

  init(
    bytes: Int, body: @escaping @Sendable (SQLiteSession) throws -> Value,
    continuation: UnsafeContinuation<Result<Value, StoreError>, Never>
  ) {
    self.bytes = bytes
    self.body = body
    self.continuation = continuation
  }

  func run(_ session: SQLiteSession) throws(SQLiteFailure) {
    let result = try session.entry { try body(session) }
    self.result.withLock { $0 = result }
  }

  func finish(_ error: StoreError?) {
    let result = result.withLock { $0 }
    if let error {
      continuation.resume(returning: .failure(error))
    } else if let result {
      continuation.resume(returning: result)
    } else {
      preconditionFailure("a transaction ended well without one of its writes")
    }
  }
}
