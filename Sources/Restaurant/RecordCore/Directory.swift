import Crypto
package import Link
package import Ordering
package import RoomCore
package import Store

/// The store, clock, ids and transactions that all services share. Each target adds its services in `Services.swift`.
///
/// A change reads and writes in one transaction, in its tenant's turn, so none is lost. A record's `version` counts its changes, and a
/// `Precondition` limits a change to a version that the caller has seen.
package struct Directory: Sendable {
  package let store: any RecordStore
  package let now: @Sendable () -> Timestamp
  /// Returns a new string that cannot be guessed.
  package let makeID: @Sendable () -> String
  package let makeSecret: @Sendable () -> [UInt8]
  /// For tenants without a menu.
  package let sampleMenu: Menu?
  package let news: NewsExchange
  /// Whether guests and customers have quotas for circles, orders, invitations and changes of bills.
  package internal(set) var hasGuestQuotas = true
  /// False until `loadDefaults` has run.
  package internal(set) var hasLegacyDefaults = false
  package let rollupLocks = TenantLocks()
  let turns: TenantTurns

  /// - Parameters:
  ///   - makeSecret: returns 32 unpredictable bytes.
  ///   - executor: for the tasks that wait for transactions and pass on their results.
  package init(
    store: any RecordStore, now: @escaping @Sendable () -> Timestamp, makeID: @escaping @Sendable () -> String,
    makeSecret: @escaping @Sendable () -> [UInt8] = Directory.drawSecret, sampleMenu: Menu? = nil,
    news: NewsExchange = NewsExchange(), executor: (any TaskExecutor)? = nil
  ) {
    self.store = store
    self.now = now
    self.makeID = makeID
    self.makeSecret = makeSecret
    self.sampleMenu = sampleMenu
    self.news = news
    turns = TenantTurns(store: store, news: news, isYielding: { news.isYielding }, executor: executor, now: now)
  }

  /// From the system's random number generator.
  package static let drawSecret: @Sendable () -> [UInt8] = {
    SymmetricKey(size: .bits256).withUnsafeBytes { Array($0) }
  }
}

extension Directory {
  /// How many rows one transaction changes. A long transaction would delay the rooms in the same store.
  package static let batchSize = 200
  /// The maximum difference between the clocks of nodes.
  package static var clockSkew: Duration { .seconds(300) }

  /// Changes a tenant's records, after the changes before it. If `body` throws, nothing of it is written. It may run more
  /// than once, so it must have no other effects.
  ///
  /// - Parameter needsFreshSnapshot: whether `body` must see what was committed outside of turns, as by rooms, until this
  ///   call. It then joins no transaction that has already begun.
  /// - Throws: `StoreError`, or an error of `body`. After `.unavailable` it is unknown whether the change was made.
  package func write<Value: Sendable>(
    _ tenant: TenantID, needsFreshSnapshot: Bool = false, _ body: @escaping @Sendable (TenantTurn) throws -> Value
  ) async throws -> Value {
    try await turns.write(tenant, needsFreshSnapshot: needsFreshSnapshot, body)
  }

  /// The same with the time, which stays the same if `body` is repeated.
  package func writeNow<Value: Sendable>(
    _ tenant: TenantID, _ body: @escaping @Sendable (TenantTurn, _ now: Timestamp) throws -> Value
  ) async throws -> Value {
    let now = now()
    return try await write(tenant) { try body($0, now) }
  }

  /// Runs reads whose cost grows with the tenant's history. Other calls of the store go first.
  package func asReport<Value>(of tenant: TenantID, _ body: () async throws -> Value) async rethrows -> Value {
    try await StoreWorkload.$current.withValue(.reports(tenant), operation: body)
  }

  /// Repeats a statement until it changes fewer than `batchSize` rows. It must return a row for each one that it changes.
  package func inBatches(_ sql: String, _ parameters: any ColumnValue...) async throws {
    let parameters = parameters.map { $0.stored }
    while try await store.writeWithOneStatement({ try $0.execute(sql, parameters).count }) >= Self.batchSize {}
  }

  /// Deletes the rows whose indexed `column` is before `cutoff`, in batches.
  package func deleteRows(of table: String, key: String = "id", where column: String, isBefore cutoff: Timestamp)
    async throws
  {
    // The time is checked again if another transaction has changed the row.
    try await inBatches(
      """
      DELETE FROM \(table) WHERE \(key) IN (SELECT \(key) FROM \(table) WHERE \(column) < $1 ORDER BY \(column) LIMIT $2)
        AND \(column) + 0 < $1
      RETURNING \(key)
      """, cutoff, Self.batchSize)
  }
}
