package import RoomCore
package import Store
internal import Synchronization
package import TestSupport

/// Passes calls on to another store. A test can make it hold commits back, refuse them, or give a wrong outcome.
package final class FaultyStore: RoomStore {
  package enum CommitBehaviour: Sendable {
    case pass
    /// Keeps commits, in order, until the behaviour is changed or `releaseOne` is called.
    case hold
    /// Gives this outcome without passing the commit on.
    case answer(CommitOutcome)
    /// Passes the commit on, and gives this outcome instead of the real one.
    case writeAndAnswer(CommitOutcome)
  }

  /// Where other calls than commits are counted, and can be held back.
  package enum Gate: CaseIterable, Sendable { case load, journal, snapshot, timer, deletion }

  private struct State {
    var behaviour = CommitBehaviour.pass
    var held: [Held] = []
    var submitted = 0
    var readError: StoreError?
    var writeError: StoreError?
    var plan: [CommitBehaviour] = []
    var closed: Set<Gate> = []
    var waiting: [Gate: [CheckedContinuation<Void, Never>]] = [:]
    var calls: [Gate: Int] = [:]
  }

  private struct Held: Sendable {
    let commit: RoomCommit
    let completion: @Sendable (CommitOutcome) -> Void
  }

  private let inner: any RoomStore
  private let bell: Bell
  private let state = Mutex(State())

  /// - Parameter bell: rings at each commit, and when a call reaches a gate.
  package init(_ inner: any RoomStore, bell: Bell = Bell()) { (self.inner, self.bell) = (inner, bell) }

  // MARK: Control

  /// How commits are treated from now on. A new value applies first to those held back, in order.
  package var behaviour: CommitBehaviour {
    get { state.withLock { $0.behaviour } }
    set {
      let held = state.withLock { state in
        state.behaviour = newValue
        if case .hold = newValue { return [Held]() }
        defer { state.held = [] }
        return state.held
      }
      for held in held { treat(held.commit, as: newValue, held.completion) }
    }
  }

  /// Treats the oldest held commit as `behaviour` says.
  ///
  /// - Returns: false if none is held.
  @discardableResult
  package func releaseOne(as behaviour: CommitBehaviour = .pass) -> Bool {
    let held = state.withLock { $0.held.isEmpty ? nil : $0.held.removeFirst() }
    guard let held else { return false }
    treat(held.commit, as: behaviour, held.completion)
    return true
  }

  package var heldCommits: [RoomCommit] { state.withLock { $0.held.map(\.commit) } }
  /// The number of all commits that were handed in, written or not, except those that a plan answers.
  package var submittedCommits: Int { state.withLock { $0.submitted } }

  /// Thrown by `load`, `journal`, `rooms`, `slots`, `nodes` and `dueTimers` until it is nil again.
  package var readError: StoreError? {
    get { state.withLock { $0.readError } }
    set { state.withLock { $0.readError = newValue } }
  }

  /// Thrown by all writes but commits, and by the health check, until it is nil again.
  package var writeError: StoreError? {
    get { state.withLock { $0.writeError } }
    set { state.withLock { $0.writeError = newValue } }
  }

  package func close(_ gate: Gate) { state.withLock { _ = $0.closed.insert(gate) } }

  package func open(_ gate: Gate) {
    let waiting = state.withLock { state in
      state.closed.remove(gate)
      return state.waiting.removeValue(forKey: gate) ?? []
    }
    for continuation in waiting { continuation.resume() }
  }

  /// Lets the newest waiting call at a closed gate pass, before the older ones.
  package func passLast(at gate: Gate) {
    let last = state.withLock { $0.waiting[gate]?.popLast() }
    last?.resume()
  }

  package func waiting(at gate: Gate) -> Int { state.withLock { $0.waiting[gate]?.count ?? 0 } }
  package func calls(at gate: Gate) -> Int { state.withLock { $0.calls[gate, default: 0] } }

  /// Sets the outcome of each of the next commits. With `.pass` or `.hold`, a commit follows `behaviour`.
  package func plan(_ behaviours: CommitBehaviour...) { state.withLock { $0.plan += behaviours } }

  package var plannedCount: Int { state.withLock { $0.plan.count } }

  package func forgetPlan() { state.withLock { $0.plan = [] } }

  private func pass(_ gate: Gate) async {
    await withCheckedContinuation { continuation in
      let isOpen = state.withLock { state in
        state.calls[gate, default: 0] += 1
        guard state.closed.contains(gate) else { return true }
        state.waiting[gate, default: []].append(continuation)
        return false
      }
      bell.ring()
      if isOpen { continuation.resume() }
    }
  }

  // MARK: RoomStore

  package var identity: StoreIdentity { inner.identity }
  package var statistics: StoreStatistics { inner.statistics }

  package func commit(_ commit: RoomCommit, completion: @escaping @Sendable (CommitOutcome) -> Void) {
    switch state.withLock({ $0.plan.isEmpty ? nil : $0.plan.removeFirst() }) {
    case .answer(let outcome): treat(commit, as: .answer(outcome), completion)
    case .writeAndAnswer(let outcome): submit(commit) { _ in completion(outcome) }
    case .pass, .hold, nil: submit(commit, completion)
    }
    bell.ring()
  }

  private func submit(_ commit: RoomCommit, _ completion: @escaping @Sendable (CommitOutcome) -> Void) {
    let behaviour: CommitBehaviour? = state.withLock { state in
      state.submitted += 1
      guard case .hold = state.behaviour else { return state.behaviour }
      state.held.append(Held(commit: commit, completion: completion))
      return nil
    }
    if let behaviour { treat(commit, as: behaviour, completion) }
  }

  private func treat(
    _ commit: RoomCommit, as behaviour: CommitBehaviour, _ completion: @escaping @Sendable (CommitOutcome) -> Void
  ) {
    switch behaviour {
    case .pass, .hold: inner.commit(commit, completion: completion)
    case .answer(let outcome): commit.lane.post { completion(outcome) }
    case .writeAndAnswer(let outcome): inner.commit(commit) { _ in completion(outcome) }
    }
  }

  private func read() throws(StoreError) {
    if let error = readError { throw error }
  }

  private func write() throws(StoreError) {
    if let error = writeError { throw error }
  }

  package func claim(_ claims: [SlotClaim], for node: NodeID) async throws(StoreError) -> [Slot: Epoch] {
    try write()
    return try await inner.claim(claims, for: node)
  }

  package func release(_ slots: [Slot: Epoch]) async throws(StoreError) {
    try write()
    try await inner.release(slots)
  }

  package func slots() async throws(StoreError) -> [SlotRecord] {
    try read()
    return try await inner.slots()
  }

  package func beat(_ node: NodeID, address: String, pid: Int32) async throws(StoreError) {
    try write()
    try await inner.beat(node, address: address, pid: pid)
  }

  package func nodes(punctualWithin limit: Duration) async throws(StoreError) -> [NodeRecord] {
    try read()
    return try await inner.nodes(punctualWithin: limit)
  }

  package func forget(_ node: NodeID) async throws(StoreError) {
    try write()
    try await inner.forget(node)
  }

  package func load(_ room: RoomID) async throws(StoreError) -> StoredRoom? {
    await pass(.load)
    try read()
    return try await inner.load(room)
  }

  package func journal(
    of room: RoomID, after: SequenceNumber, through: SequenceNumber
  ) async throws(StoreError) -> [JournalRow]? {
    await pass(.journal)
    try read()
    return try await inner.journal(of: room, after: after, through: through)
  }

  package func saveSnapshot(
    _ snapshot: RoomSnapshot, slot: Slot, epoch: Epoch
  ) async throws(StoreError) -> Bool {
    await pass(.snapshot)
    try write()
    return try await inner.saveSnapshot(snapshot, slot: slot, epoch: epoch)
  }

  package func trimJournal(
    before time: Timestamp, in slots: [Slot: Epoch], limit: Int
  ) async throws(StoreError) -> Int {
    try write()
    return try await inner.trimJournal(before: time, in: slots, limit: limit)
  }

  package func deleteRoom(
    _ room: RoomID, endingAt head: SequenceNumber, slot: Slot, epoch: Epoch
  ) async throws(StoreError) -> Bool {
    await pass(.deletion)
    try write()
    return try await inner.deleteRoom(room, endingAt: head, slot: slot, epoch: epoch)
  }

  package func dueTimers(
    at now: Timestamp, in slots: [Slot: Epoch], after: DueTimer?, limit: Int
  ) async throws(StoreError) -> [DueTimer] {
    try read()
    return try await inner.dueTimers(at: now, in: slots, after: after, limit: limit)
  }

  package func setTimer(
    _ due: Timestamp?, of room: RoomID, slot: Slot, epoch: Epoch
  ) async throws(StoreError) -> Bool {
    await pass(.timer)
    try write()
    return try await inner.setTimer(due, of: room, slot: slot, epoch: epoch)
  }

  package func rooms(in slots: Set<Slot>, after: RoomID?, limit: Int) async throws(StoreError) -> [RoomSummary] {
    try read()
    return try await inner.rooms(in: slots, after: after, limit: limit)
  }

  package func importRoom(
    _ room: RoomID, _ content: StoredRoom, timer: Timestamp?
  ) async throws(StoreError) {
    try write()
    try await inner.importRoom(room, content, timer: timer)
  }

  package func checkHealth() async throws(StoreError) {
    try write()
    try await inner.checkHealth()
  }

  package func close() async { await inner.close() }
}
