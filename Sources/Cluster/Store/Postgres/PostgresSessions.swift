internal import DequeModule
internal import Dispatch
internal import Foundation
internal import RoomCore
internal import Synchronization

/// The threads for everything except commits. Each has a connection and runs one call at a time.
///
/// If a call finds that the server is gone, all waiting calls fail. Otherwise each would have to fail to connect by
/// itself. If the server or its pooler is full, the threads that have a connection do all the work. Idle threads ping
/// their connections, or the server would end them (`PostgresDeadSessions`).
final class PostgresSessions: Sendable {
  enum Kind: Sendable {
    /// Claims, heartbeats and similar: few and small, and the cluster waits for them.
    case urgentWrite
    /// Reads without which a node cannot serve anything.
    case urgentRead
    case load
    case journal
    case write

    var isUrgent: Bool { self == .urgentWrite || self == .urgentRead }
    /// Whether it can be repeated without harm.
    var isRead: Bool { self == .urgentRead || self == .load || self == .journal }
  }

  private struct Job: Sendable {
    let kind: Kind
    let workload: StoreWorkload
    let run: @Sendable (PostgresConnection) -> JobEnd
    let fail: @Sendable (StoreError) -> Void
  }

  private enum JobEnd {
    case done
    /// The connection is lost, and the caller has not been told yet.
    case lost(PostgresFailure)
  }

  /// Unchecked, because other threads only touch `connection` under the lock, while the worker is among the sleepers.
  private final class Worker: @unchecked Sendable {
    let wake = DispatchSemaphore(value: 0)
    var connection: PostgresConnection?
  }

  private struct State {
    var urgent = Deque<Job>()
    var waiting: FairQueue<Job>
    var underWay = 0
    var journalsUnderWay = 0
    /// Idle threads. The last one is woken first, because it and its server process are still in the processor's caches.
    var sleepers: [Worker] = []
    /// Threads that have a connection.
    var connected = 0
    var isClosing = false
    var running: Int
    var closers: [UnsafeContinuation<Void, Never>] = []

    /// - Returns: the thread that the caller must wake, if there is work for one.
    mutating func takeSleeper() -> DispatchSemaphore? {
      !urgent.isEmpty || waiting.hasRunnable ? sleepers.popLast()?.wake : nil
    }
  }

  private let settings: PostgresConfiguration
  private let history: PostgresHistory
  private let counters: PostgresCounters
  private let state: Mutex<State>

  init(_ settings: PostgresConfiguration, _ history: PostgresHistory, _ counters: PostgresCounters) {
    self.settings = settings
    self.history = history
    self.counters = counters
    // One thread is reserved for urgent calls, because others may wait for locks.
    state = Mutex(State(waiting: FairQueue(connections: settings.sessions - 1), running: settings.sessions))
    for number in 0..<settings.sessions {
      let thread = Thread { [self] in work() }
      thread.name = "store-session-\(number)"
      thread.start()
    }
  }

  /// Running and waiting calls.
  var depth: Int { state.withLock { $0.underWay } }
  var waits: ConnectionWaits { state.withLock { $0.waiting.waits } }

  // MARK: Calling

  /// Runs `body` on one of the connections, without blocking the caller's thread.
  func call<Value: Sendable>(
    _ kind: Kind, for workload: StoreWorkload = .shared,
    _ body: @escaping @Sendable (PostgresConnection) throws -> Value
  ) async throws(StoreError) -> Value {
    let result: Result<Value, StoreError> = await withUnsafeContinuation { continuation in
      let job = Job(kind: kind, workload: workload) { [counters] connection in
        do {
          if !kind.isRead { try PostgresStandby.admitWrite(on: connection) }
          connection.callBeganAt = connection.clock.now
          let value = try body(connection)
          if !kind.isRead { counters.values.withLock { $0.transactions += 1 } }
          self.leave(kind)
          continuation.resume(returning: .success(value))
        } catch {
          if let failure = error as? PostgresFailure, failure.spoilsConnection { return .lost(failure) }
          self.leave(kind)
          continuation.resume(returning: .failure(StoreError(postgres: error)))
        }
        return .done
      } fail: { error in
        self.leave(kind)
        continuation.resume(returning: .failure(error))
      }
      if let error = admit(job) { continuation.resume(returning: .failure(error)) }
    }
    return try result.get()
  }

  /// - Returns: why the job is refused; nil if it is accepted.
  private func admit(_ job: Job) -> StoreError? {
    let (refusal, sleeper) = state.withLock { state -> (StoreError?, DispatchSemaphore?) in
      guard !state.isClosing else { return (.closed, nil) }
      if !job.kind.isUrgent {
        guard state.underWay < settings.callQueue else { return (Self.full(state.underWay), nil) }
        if let refusal = state.waiting.refusal(of: job.workload, now: .now) { return (refusal, nil) }
      }
      if job.kind == .journal {
        guard state.journalsUnderWay < settings.journalReadQueue else {
          return (Self.full(state.journalsUnderWay), nil)
        }
        state.journalsUnderWay += 1
      }
      state.underWay += 1
      if job.kind.isUrgent { state.urgent.append(job) } else { state.waiting.append(job, of: job.workload, now: .now) }
      return (nil, state.takeSleeper())
    }
    // After the lock was released, or the thread would wait for it.
    sleeper?.signal()
    return refusal
  }

  private static func full(_ count: Int) -> StoreError {
    .unavailable("too many calls are waiting for the database (\(count) calls)")
  }

  private func leave(_ kind: Kind) {
    state.withLock { state in
      state.underWay -= 1
      if kind == .journal { state.journalsUnderWay -= 1 }
    }
  }

  /// Finishes waiting calls, then closes.
  func close() async {
    await withUnsafeContinuation { continuation in
      let isClosed = state.withLock { state in
        guard state.running > 0 else { return true }
        state.closers.append(continuation)
        beginClosing(&state)
        return false
      }
      if isClosed { continuation.resume() }
    }
  }

  /// The same without waiting for the end.
  func stop() { state.withLock { beginClosing(&$0) } }

  private func beginClosing(_ state: inout State) {
    state.isClosing = true
    for sleeper in state.sleepers { sleeper.wake.signal() }
    state.sleepers = []
  }

  /// Gives an idle connection away, unless it is the last one.
  func takeConnection() -> PostgresConnection? {
    let taken = Worker()
    state.withLock { state in
      guard state.connected > 1, let index = state.sleepers.firstIndex(where: { $0.connection != nil }) else { return }
      taken.connection = state.sleepers[index].connection.take()
      state.connected -= 1
    }
    return taken.connection
  }

  // MARK: The threads' side

  /// The next job; nil when closed.
  ///
  /// - Parameter last: the workload of the thread's previous job, unless that was urgent.
  private func next(after last: StoreWorkload?, for worker: Worker) -> Job? {
    if let last { state.withLock { $0.waiting.finish(last) } }
    while true {
      let isConnected = worker.connection != nil
      let (job, sleeper, isEnd) = state.withLock { state -> (Job?, DispatchSemaphore?, Bool) in
        // With a slow store, urgent calls never run out. If they always went first, no room would be loaded.
        let afterUrgent = last == nil ? state.waiting.take(now: .now) : nil
        if let job = afterUrgent ?? state.urgent.popFirst() ?? state.waiting.take(now: .now) {
          return (job, state.takeSleeper(), false)
        }
        if !state.isClosing { state.sleepers.insert(worker, at: isConnected ? state.sleepers.count : 0) }
        return (nil, nil, state.isClosing)
      }
      sleeper?.signal()
      if let job { return job }
      if isEnd { return nil }
      if !worker.wake.wait(atMost: settings.pingInterval) { ping(worker) }
    }
  }

  private func ping(_ worker: Worker) {
    let wasAsleep = state.withLock { state in
      state.sleepers.firstIndex { $0 === worker }.map { state.sleepers.remove(at: $0) } != nil
    }
    // Otherwise it is being woken.
    guard wasAsleep else { return worker.wake.wait() }
    do {
      try worker.connection?.run("SELECT 1")
    } catch {
      // The next call connects again, and reports it if that fails.
      setConnection(nil, of: worker)
    }
  }

  private func setConnection(_ connection: PostgresConnection?, of worker: Worker) {
    let old = exchange(&worker.connection, with: connection)
    let change = (connection == nil ? 0 : 1) - (old == nil ? 0 : 1)
    state.withLock { $0.connected += change }
  }

  private func work() {
    let worker = Worker()
    var connection: PostgresConnection? {
      get { worker.connection }
      set { setConnection(newValue, of: worker) }
    }
    var last: StoreWorkload?
    while let job = next(after: last, for: worker) {
      last = job.kind.isUrgent ? nil : job.workload
      if connection?.isSound != true || connection?.timeline != history.timeline {
        connection = nil
        state.withLock { $0.waiting.connections -= 1 }
        defer {
          state.withLock { state in
            state.waiting.connections += 1
            state.takeSleeper()?.signal()
          }
        }
        // A full server refuses, and a full pooler lets connections wait. Neither must delay the job.
        var isPassedOn = passOn(job)
        do throws(StoreError) {
          connection = try connect()
        } catch {
          // Another thread may have connected meanwhile.
          isPassedOn = isPassedOn || passOn(job)
          if isPassedOn { Thread.sleep(forTimeInterval: 1) } else { failAll(after: job, error.blamingNobody) }
        }
        if isPassedOn {
          last = nil
          continue
        }
      }
      guard let sound = connection, case .lost(let failure) = job.run(sound) else { continue }
      connection = nil
      // The statement may have been executed.
      if job.kind.isRead { retry(job) { connection = $0 } } else { job.fail(failure.storeError.blamingNobody) }
    }
    let closers = state.withLock { state in
      state.running -= 1
      guard state.running == 0 else { return [UnsafeContinuation<Void, Never>]() }
      defer { state.closers = [] }
      return state.closers
    }
    connection = nil
    for closer in closers { closer.resume() }
  }

  /// Runs a read once more, on a new connection.
  ///
  /// - Parameter setConnection: gets that connection before the read, so that it is counted, and nil if it fails too.
  private func retry(_ job: Job, setConnection: (PostgresConnection?) -> Void) {
    do throws(StoreError) {
      let connection = try connect()
      setConnection(connection)
      guard case .lost(let failure) = job.run(connection) else { return }
      setConnection(nil)
      job.fail(failure.storeError.blamingNobody)
    } catch {
      // The server may only be full.
      let hasOthers = state.withLock { $0.connected > 0 }
      if hasOthers { job.fail(error.blamingNobody) } else { failAll(after: job, error.blamingNobody) }
    }
  }

  private func connect() throws(StoreError) -> PostgresConnection {
    let connection = try history.connect()
    do {
      // Reads of records need plans for their values, for example for a page of rooms.
      // The server cancels a slow statement just before this side gives up, so the connection stays usable.
      let timeout = (settings.answerTimeout * 0.98).clampedMillis
      try connection.run("SET plan_cache_mode = auto; SET enable_seqscan = on; SET statement_timeout = \(timeout)")
    } catch {
      throw StoreError(postgres: error)
    }
    return connection
  }

  /// Leaves a job to the threads that have a connection.
  ///
  /// - Returns: false if there is none.
  private func passOn(_ job: Job) -> Bool {
    state.withLock { state in
      guard state.connected > 0, !state.isClosing else { return false }
      if job.kind.isUrgent {
        state.urgent.prepend(job)
      } else {
        state.waiting.finish(job.workload)
        state.waiting.append(job, of: job.workload, now: .now)
      }
      state.takeSleeper()?.signal()
      return true
    }
  }

  private func failAll(after job: Job, _ error: StoreError) {
    let others = state.withLock { state in
      defer { state.urgent = [] }
      return Array(state.urgent) + state.waiting.removeWaiting()
    }
    for job in [job] + others { job.fail(error) }
  }
}
