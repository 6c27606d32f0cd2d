internal import Dispatch
internal import RoomCore
internal import Synchronization

/// An entry in the queue of a store's writing thread.
protocol GroupWork: Sendable {
  var bytes: Int { get }
  /// Whether it may be refused if too many are waiting.
  var mayBeRefused: Bool { get }
}

/// The queue of the writing thread, which groups entries into transactions.
///
/// While one transaction is written to disk, the next ones collect: everything in the queue goes into the next
/// transaction, with a single fsync. So the busier the store, the more commits share an fsync. The commits that an
/// event loop submits in one tick stay together: the thread is not woken for the first one, as the others would then wait
/// for the next transaction.
final class GroupQueue<Work: GroupWork>: Sendable {
  private struct State {
    var waiting: [Work] = []
    /// The number of entries that may be taken. Event loops are still collecting the others.
    var gathered = 0
    /// Event loops that will release their entries at the end of their tick.
    var gathering: Set<ObjectIdentifier> = []
    var bytes = 0
    var isAsleep = false
    var isClosing = false
    /// Resumed when the thread has ended.
    var closers: [UnsafeContinuation<Void, Never>] = []
    var isClosed = false
  }

  private let bounds: GroupBounds
  private let state = Mutex(State())
  private let wake = DispatchSemaphore(value: 0)

  init(_ bounds: GroupBounds) { self.bounds = bounds }

  var isClosing: Bool { state.withLock { $0.isClosing } }

  var depth: (rows: Int, bytes: Int) { state.withLock { ($0.waiting.count, $0.bytes) } }

  // MARK: Handing in

  /// Adds an entry that may be taken at once.
  func append(_ work: Work) throws(StoreError) {
    try release { state throws(StoreError) in try add(work, to: &state) }
  }

  /// Adds an entry that may be taken at the end of its event loop's present tick.
  func append(_ work: Work, gatheringOn lane: any CompletionLane) throws(StoreError) {
    let isFirst = try state.withLock { state throws(StoreError) in
      try add(work, to: &state)
      return state.gathering.insert(ObjectIdentifier(lane)).inserted
    }
    if isFirst { lane.post { self.endGathering(of: lane) } }
  }

  private func endGathering(of lane: any CompletionLane) {
    release { $0.gathering.remove(ObjectIdentifier(lane)) }
  }

  private func add(_ work: Work, to state: inout State) throws(StoreError) {
    guard !state.isClosing else { throw .closed }
    let isFull = state.waiting.count >= bounds.queueRows || state.bytes >= bounds.queueBytes
    if isFull, work.mayBeRefused {
      throw .unavailable("too many writes are waiting (\(state.waiting.count) writes)")
    }
    state.waiting.append(work)
    state.bytes += work.bytes
  }

  /// Releases all entries after a change. Wakes the thread when the lock is free, because the thread needs it.
  private func release<Failure>(after change: (inout State) throws(Failure) -> Void) throws(Failure) {
    let isAsleep = try state.withLock { state throws(Failure) in
      try change(&state)
      state.gathered = state.waiting.count
      defer { state.isAsleep = false }
      return state.isAsleep
    }
    if isAsleep { wake.signal() }
  }

  /// Finishes waiting work, then closes.
  func close() async {
    await withUnsafeContinuation { continuation in
      let isClosed = state.withLock { state in
        if !state.isClosed { state.closers.append(continuation) }
        return state.isClosed
      }
      if isClosed { continuation.resume() } else { stop() }
    }
  }

  /// The same without waiting for the end.
  func stop() { release { $0.isClosing = true } }

  // MARK: The thread's side

  /// The entries for the next transaction, in order; nil when closed. Blocks until there are any.
  func next() -> [Work]? {
    while !hasWork() { wake.wait() }
    return state.withLock { state in state.gathered > 0 ? take(from: &state) : nil }
  }

  /// The same, but with no entries after `timeout`.
  func next(within timeout: Duration) -> [Work]? {
    // A signal that comes after the timeout only causes another look.
    while !hasWork() {
      guard wake.wait(atMost: timeout) else { return [] }
    }
    return next()
  }

  /// Adds newly queued entries to `work`, a result of `next`, up to the bounds of one transaction.
  func refill(_ work: inout [Work]) {
    state.withLock { state in
      guard state.gathered > 0 else { return }
      state.waiting.insert(contentsOf: work, at: 0)
      state.gathered += work.count
      state.bytes += work.reduce(0) { $0 + $1.bytes }
      work = take(from: &state)
    }
  }

  /// Whether there is an entry, or none will come. Otherwise the thread will be woken.
  private func hasWork() -> Bool {
    state.withLock { state in
      state.isAsleep = state.gathered == 0 && !state.isClosing
      return !state.isAsleep
    }
  }

  private func take(from state: inout State) -> [Work] {
    var count = 0
    var bytes = 0
    for work in state.waiting.prefix(state.gathered) {
      if count > 0, count >= bounds.groupRows || bytes + work.bytes > bounds.groupBytes { break }
      count += 1
      bytes += work.bytes
    }
    state.bytes -= bytes
    state.gathered -= count
    if count == state.waiting.count {
      defer { state.waiting = [] }
      return state.waiting
    }
    defer { state.waiting.removeFirst(count) }
    return Array(state.waiting[..<count])
  }

  /// Called by the thread when it ends.
  func closed() {
    let closers = state.withLock { state in
      state.isClosed = true
      defer { state.closers = [] }
      return state.closers
    }
    for closer in closers { closer.resume() }
  }
}

extension DispatchSemaphore {
  /// - Returns: false after the timeout.
  func wait(atMost timeout: Duration) -> Bool {
    wait(timeout: .now() + .milliseconds(Int(timeout.clampedMillis))) == .success
  }
}
