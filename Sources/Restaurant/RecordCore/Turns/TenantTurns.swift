import Link
import RoomCore
import Store
import Synchronization
import Traces

/// Runs each tenant's changes one after another. Those that wait share the next transaction, as rooms share a commit.
///
/// A tenant takes one connection at most, and queues for it again after each transaction, so its backlog delays no other
/// tenant. A change that is refused before it has written does not disturb the others. If one fails later, the transaction
/// is rolled back; that change then runs alone, and the others share again.
final class TenantTurns: Sendable {
  private struct Change: Sendable {
    let needsFreshSnapshot: Bool
    let isBackground: Bool
    /// Returns what gives the result to the caller.
    let run: @Sendable (TenantTurn) throws -> @Sendable () -> Void
    let fail: @Sendable (any Error) -> Void
    var isAlone = false
  }

  /// The changes of one transaction. It may be repeated.
  private final class Group: Sendable {
    let changes = Mutex<[Change]>([])
    /// The index of the one that has run last.
    let last = Atomic(0)
    /// How many changes were waiting before the transaction began, with the first.
    let initialCount: Int

    init(initialCount: Int) { self.initialCount = initialCount }
  }

  /// Ends background work on a node that is slow to reach the store. Unlike a `StoreError` it fails no other change.
  private struct NodeIsSlow: Error {}

  /// Others wait for the tenant's lock, and in SQLite rooms wait for the file.
  private static let mostAtOnce = 64
  private static let mostWaiting = 10_000

  private let store: any RecordStore
  private let news: NewsExchange
  private let isYielding: @Sendable () -> Bool
  private let executor: (any TaskExecutor)?
  private let sharedBodies = FeatureLevelCache(.sharedEventBodies)
  private let now: @Sendable () -> Timestamp
  /// A tenant has an entry while a task works for it.
  private let waiting = Mutex<[TenantID: ArraySlice<Change>]>([:])

  init(
    store: any RecordStore, news: NewsExchange, isYielding: @escaping @Sendable () -> Bool,
    executor: (any TaskExecutor)?, now: @escaping @Sendable () -> Timestamp
  ) {
    self.executor = executor
    self.store = store
    self.news = news
    self.isYielding = isYielding
    self.now = now
  }

  func write<Value: Sendable>(
    _ tenant: TenantID, needsFreshSnapshot: Bool, _ body: @escaping @Sendable (TenantTurn) throws -> Value
  ) async throws -> Value {
    guard let parent = TraceParent.current else {
      return try await enqueue(tenant, needsFreshSnapshot: needsFreshSnapshot, body)
    }
    let span = TraceSpan("records transaction", parent: parent)
    defer { span.end() }
    do {
      // The store's threads do not see this task's span.
      return try await enqueue(tenant, needsFreshSnapshot: needsFreshSnapshot) { records in
        try span.enter { try body(records) }
      }
    } catch let error as StoreError {
      span.fail(error)
      throw error
    }
  }

  /// How many of the tenant's changes wait for a transaction.
  func queueLength(of tenant: TenantID) -> Int { waiting.withLock { $0[tenant]?.count ?? 0 } }

  private func enqueue<Value: Sendable>(
    _ tenant: TenantID, needsFreshSnapshot: Bool, _ body: @escaping @Sendable (TenantTurn) throws -> Value
  ) async throws -> Value {
    let isBackground = TenantWork.isRunning
    return try await withCheckedThrowingContinuation { continuation in
      let change = Change(needsFreshSnapshot: needsFreshSnapshot, isBackground: isBackground) { records in
        let value = try body(records)
        return { continuation.resume(returning: value) }
      } fail: {
        continuation.resume(
          throwing: $0 is NodeIsSlow ? StoreError.unavailable("this node is slow to reach the store") : $0)
      }
      let (isFirst, isFull) = waiting.withLock { waiting in
        let count = waiting[tenant]?.count
        if count != Self.mostWaiting { waiting[tenant, default: []].append(change) }
        return (count == nil, count == Self.mostWaiting)
      }
      if isFull { change.fail(StoreError.unavailable("too many changes of this tenant are waiting")) }
      // Not the caller's task, which must return as soon as its own change is made.
      if isFirst { Task(executorPreference: executor) { await self.work(for: tenant) } }
    }
  }

  private func work(for tenant: TenantID) async {
    while let first = takeFirst(of: tenant) { await commit(first, of: tenant) }
  }

  /// - Returns: nil if nothing waits. The task must then end.
  private func takeFirst(of tenant: TenantID) -> Change? {
    waiting.withLock { waiting in
      let change = waiting[tenant]?.popFirst()
      if change == nil { waiting[tenant] = nil }
      return change
    }
  }

  private func commit(_ first: Change, of tenant: TenantID) async {
    let group = Group(initialCount: 1 + queueLength(of: tenant))
    group.changes.withLock { $0 = [first] }
    do {
      let (results, told) = try await store.writeRecords(inTurnOf: tenant) { records in
        let turn = TenantTurn(tenant, in: records, sharedBodies: self.sharedBodies)
        var results: [@Sendable () -> Void] = []
        while let change = self.change(at: results.count, in: group, of: tenant) {
          group.last.store(results.count, ordering: .relaxed)
          records.beforeEachRoundTrip { try self.checkMayContinue(change) }
          results.append(try self.run(change, in: turn))
        }
        // What remains is for the whole group.
        records.beforeEachRoundTrip {}
        try turn.finish(now: self.now)
        return (results, turn.news)
      }
      if !told.topics.isEmpty { news.tell(told) }
      for result in results { result() }
    } catch {
      var changes = group.changes.withLock { $0 }
      // The transaction may have been committed. And each of those that wait would take as long to fail.
      if case StoreError.unavailable = error {
        changes += waiting.withLock { $0.updateValue([], forKey: tenant) } ?? []
      } else if changes.count > 1 {
        // The store may report an error late. Then the others fail again, and the next one is tried alone.
        changes[group.last.load(ordering: .relaxed)].isAlone = true
        return waiting.withLock { [changes] in $0[tenant] = ArraySlice(changes) + $0[tenant, default: []] }
      }
      for change in changes { change.fail(error) }
    }
  }

  /// Adds changes that have come meanwhile, for example while the first one waited for the lock.
  private func change(at index: Int, in group: Group, of tenant: TenantID) -> Change? {
    func mayJoin(_ change: Change) -> Bool {
      !change.isAlone && (!change.needsFreshSnapshot || index < group.initialCount)
    }
    return group.changes.withLock { changes in
      if index == changes.count, index < Self.mostAtOnce, !changes[0].isAlone,
        let next = waiting.withLock({ $0[tenant]?.first.map(mayJoin) == true ? $0[tenant]?.popFirst() : nil })
      {
        changes.append(next)
      }
      return index < changes.count ? changes[index] : nil
    }
  }

  /// Each read would keep the tenant's lock for a slow round trip, and the tenant's new owner does the same work.
  private func checkMayContinue(_ change: Change) throws {
    if change.isBackground, isYielding() { throw NodeIsSlow() }
  }

  private func run(_ change: Change, in turn: TenantTurn) throws -> @Sendable () -> Void {
    turn.isSpoiled = false
    do {
      try checkMayContinue(change)
      return try change.run(turn)
    } catch {
      if turn.isSpoiled { throw error }
      // After the commit, because the refusal may rest on what the others have written.
      return { change.fail(error) }
    }
  }
}
