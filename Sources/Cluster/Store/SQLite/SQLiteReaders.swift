internal import Dispatch
internal import Foundation
internal import Synchronization

/// The connections for reading, each with its own thread.
///
/// A thread opens its connection for its first read and keeps it. Of the idle threads the last one is woken first: its
/// page cache is the most likely to be current.
final class SQLiteReaders: Sendable {
  enum Kind { case load, journal }

  private struct Job: Sendable {
    let kind: Kind
    let workload: StoreWorkload
    /// Gets the thread's connection, or why there is none.
    let run: @Sendable (Result<SQLiteConnection, StoreError>) -> Void
  }

  private struct State {
    /// False when closed, and while the file is being opened again.
    var isOpen = false
    var waiting: FairQueue<Job>
    var underWay = 0
    var journalsUnderWay = 0
    var threads = 0
    var idle: [DispatchSemaphore] = []
  }

  /// What became of a read.
  private enum Admission {
    case taken(by: DispatchSemaphore)
    case needsThread
    /// All threads are busy.
    case waits
    /// - Parameter because: nil if the store is closed.
    case refused(because: StoreError?)

    static func tooMany(_ count: Int) -> Admission {
      .refused(because: .unavailable("too many reads are waiting (\(count) reads)"))
    }
  }

  private let settings: SQLiteConfiguration
  private let state: Mutex<State>
  private let threads = DispatchGroup()

  init(_ settings: SQLiteConfiguration) {
    self.settings = settings
    state = Mutex(State(waiting: FairQueue(connections: settings.readers)))
  }

  /// Running and waiting reads.
  var depth: Int { state.withLock { $0.underWay } }
  var waits: ConnectionWaits { state.withLock { $0.waiting.waits } }

  /// Allows reads.
  func start() { state.withLock { $0.isOpen = true } }

  /// Refuses further reads, and blocks until the present ones have ended and all connections are closed.
  func close() {
    stop()
    threads.wait()
  }

  /// The same without waiting.
  func stop() {
    state.withLock { state in
      state.isOpen = false
      for thread in state.idle { thread.signal() }
      state.idle = []
    }
  }

  /// Runs `body` in a transaction on a reader's thread, without blocking the caller's.
  ///
  /// It also runs if the calling task is cancelled, because a room's read serves all its clients.
  ///
  /// - Returns: nil if the store is closed, or its connection is being replaced.
  func read<Value: Sendable>(
    _ kind: Kind, for workload: StoreWorkload, _ body: @escaping @Sendable (SQLiteConnection) throws -> Value
  ) async -> Result<Value, StoreError>? {
    await withUnsafeContinuation { continuation in
      let job = Job(kind: kind, workload: workload) { [self] connection in
        let result = Result { () throws(StoreError) in
          do {
            settings.beforeRead?()
            return try connection.get().reading(body)
          } catch {
            throw StoreError(error)
          }
        }
        leave(kind, workload)
        continuation.resume(returning: result)
      }
      switch admit(job) {
      case .refused(let error): continuation.resume(returning: error.map { .failure($0) })
      // After the lock was released, or the thread would wait for it.
      case .taken(let thread): thread.signal()
      case .needsThread: startThread()
      case .waits: break
      }
    }
  }

  private func admit(_ job: Job) -> Admission {
    state.withLock { state in
      guard state.isOpen else { return .refused(because: nil) }
      guard state.underWay < settings.readQueue else { return .tooMany(state.underWay) }
      if let refusal = state.waiting.refusal(of: job.workload, now: .now) { return .refused(because: refusal) }
      if job.kind == .journal {
        guard state.journalsUnderWay < settings.journalReadQueue else { return .tooMany(state.journalsUnderWay) }
        state.journalsUnderWay += 1
      }
      state.underWay += 1
      state.waiting.append(job, of: job.workload, now: .now)
      if let thread = state.idle.popLast() { return .taken(by: thread) }
      guard state.threads < settings.readers else { return .waits }
      state.threads += 1
      // Under the lock, so that `close` waits for every thread.
      threads.enter()
      return .needsThread
    }
  }

  private func leave(_ kind: Kind, _ workload: StoreWorkload) {
    state.withLock { state in
      state.waiting.finish(workload)
      state.underWay -= 1
      if kind == .journal { state.journalsUnderWay -= 1 }
    }
  }

  // MARK: The threads' side

  private func startThread() {
    let thread = Thread { [self] in
      work()
      state.withLock { $0.threads -= 1 }
      threads.leave()
    }
    thread.name = "store-reader"
    thread.start()
  }

  /// Returns when the readers are stopped, with the connection closed.
  private func work() {
    let wake = DispatchSemaphore(value: 0)
    var kept: SQLiteConnection?
    while let job = next(wake) {
      let connection = Result { () throws(StoreError) in
        if let kept { kept } else { try SQLiteFile.openReader(settings) }
      }
      if case .success(let connection) = connection { kept = connection }
      job.run(connection)
    }
  }

  /// The next read; nil when there is none and the connection is to be closed.
  private func next(_ wake: DispatchSemaphore) -> Job? {
    while true {
      let (job, isEnd) = state.withLock { state -> (Job?, Bool) in
        if let job = state.waiting.take(now: .now) {
          // The end of one read may allow two.
          if state.waiting.hasRunnable { state.idle.popLast()?.signal() }
          return (job, false)
        }
        if !state.isOpen { return (nil, true) }
        state.idle.append(wake)
        return (nil, false)
      }
      if let job { return job }
      if isEnd { return nil }
      wake.wait()
    }
  }
}
