import Link
import RoomCore
import Store
import Synchronization
import Traces

/// Runs each tenant's changes one after another. Those that wait share the next transaction, as rooms share a commit.
///
/// A tenant takes one connection at most, and queues for it again after each transaction, so its backlog delays no other
/// tenant. A change that is refused before it has written does not disturb the others. If one fails later, the transaction
/// is rolled back and each runs alone.
final class TenantTurns: Sendable {
  private struct Change: Sendable {
    /// Returns what gives the result to the caller.
    let run: @Sendable (any RecordTransaction) throws -> @Sendable () -> Void
    let fail: @Sendable (any Error) -> Void
  }

  /// The changes of one transaction. It may be repeated.
  private final class Group: Sendable {
    let changes = Mutex<[Change]>([])
  }

  /// Others wait for the tenant's lock, and in SQLite rooms wait for the file.
  private static let mostAtOnce = 64
  private static let mostWaiting = 10_000

  private let store: any RecordStore
  private let news: NewsExchange
  /// A tenant has an entry while a task works for it.
  private let waiting = Mutex<[TenantID: ArraySlice<Change>]>([:])

  init(store: any RecordStore, news: NewsExchange) {
    self.store = store
    self.news = news
  }

  func write<Value: Sendable>(
    _ tenant: TenantID, _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
  ) async throws -> Value {
    guard let parent = TraceParent.current else { return try await enqueue(tenant, body) }
    let span = TraceSpan("records transaction", parent: parent)
    defer { span.end() }
    do {
      // The store's threads do not see this task's span.
      return try await enqueue(tenant) { records in try span.enter { try body(records) } }
    } catch let error as StoreError {
      span.fail(error)
      throw error
    }
  }

  private func enqueue<Value: Sendable>(
    _ tenant: TenantID, _ body: @escaping @Sendable (any RecordTransaction) throws -> Value
  ) async throws -> Value {
    try await withCheckedThrowingContinuation { continuation in
      let change = Change { records in
        let value = try body(records)
        return { continuation.resume(returning: value) }
      } fail: {
        continuation.resume(throwing: $0)
      }
      let (isFirst, isFull) = waiting.withLock { waiting in
        let count = waiting[tenant]?.count
        if count != Self.mostWaiting { waiting[tenant, default: []].append(change) }
        return (count == nil, count == Self.mostWaiting)
      }
      if isFull { change.fail(StoreError.unavailable("too many changes of this tenant are waiting")) }
      // Not the caller's task, which must return as soon as its own change is made.
      if isFirst { Task { await self.work(for: tenant) } }
    }
  }

  private func work(for tenant: TenantID) async {
    while let first = take(tenant, orRest: true) {
      await commit(first, of: tenant) { self.take(tenant, orRest: false) }
    }
  }

  /// - Parameter orRest: whether the task ends if nothing waits.
  private func take(_ tenant: TenantID, orRest: Bool) -> Change? {
    waiting.withLock { waiting in
      let change = waiting[tenant]?.popFirst()
      if change == nil, orRest { waiting[tenant] = nil }
      return change
    }
  }

  /// - Parameter more: gives changes that have come meanwhile, for example while the first one waited for the lock.
  private func commit(_ first: Change, of tenant: TenantID, more: @escaping @Sendable () -> Change?) async {
    let group = Group()
    group.changes.withLock { $0 = [first] }
    do {
      let (results, topics) = try await store.writeRecords(inTurnOf: tenant) { records in
        let turn = TenantTurn(tenant, in: records)
        var results: [@Sendable () -> Void] = []
        while let change = Self.change(at: results.count, of: group, more) {
          results.append(try Self.run(change, in: turn))
        }
        try turn.finish()
        return (results, turn.topics)
      }
      if !topics.isEmpty { news.tell(TenantNews(tenant: tenant, topics: topics)) }
      for result in results { result() }
    } catch {
      let changes = group.changes.withLock { $0 }
      // After `.unavailable` the transaction may have been committed.
      let isFinal = if case StoreError.unavailable = error { true } else { changes.count == 1 }
      for change in changes {
        if isFinal { change.fail(error) } else { await commit(change, of: tenant) { nil } }
      }
      // Each of those that wait would take as long to find that the store does not answer.
      if case StoreError.unavailable = error { while let change = more() { change.fail(error) } }
    }
  }

  private static func change(at index: Int, of group: Group, _ more: () -> Change?) -> Change? {
    group.changes.withLock { changes in
      if index == changes.count, index < mostAtOnce, let next = more() { changes.append(next) }
      return index < changes.count ? changes[index] : nil
    }
  }

  private static func run(_ change: Change, in turn: TenantTurn) throws -> @Sendable () -> Void {
    turn.isSpoiled = false
    do {
      return try change.run(turn)
    } catch {
      if turn.isSpoiled { throw error }
      // After the commit, because the refusal may rest on what the others have written.
      return { change.fail(error) }
    }
  }
}
