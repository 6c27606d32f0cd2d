package import Link
import RecordTypes
package import RoomCore
package import Store

/// A transaction in a tenant's turn. Nobody else changes the tenant's counters meanwhile, so each is read once.
package final class TenantTurn: RecordTransaction {
  package let tenant: TenantID
  private let records: any RecordTransaction
  /// What others are told after the commit.
  fileprivate var topics: TenantNews.Topics = []
  private var deliveryLanes: Set<String> = []
  /// Nil if others must read the new events from the store.
  private var newEvents: EventBatch?
  fileprivate var hasRewritten = false
  let sharedBodies: FeatureLevelCache
  /// Whether a change that throws now leaves something behind: it has written, or a statement has failed.
  var isSpoiled = false
  var changedSalesDays: Set<ClosedRange<Int64>> = []
  private var lastPosition: Int64?
  private var lastOrderNumber: Int64?

  init(_ tenant: TenantID, in records: any RecordTransaction, sharedBodies: FeatureLevelCache) {
    self.sharedBodies = sharedBodies
    self.tenant = tenant
    self.records = records
  }

  package var catalog: String { records.catalog }

  package func expect(_ reads: (any RecordTransaction) throws -> Void) throws { try records.expect(reads) }

  package func indexedIn(_ subquery: String) -> String { records.indexedIn(subquery) }

  package func execute(_ sql: String, _ parameters: [RecordValue]) throws -> [RecordRow] {
    let wasSpoiled = isSpoiled
    isSpoiled = true
    let rows = try records.execute(sql, parameters)
    isSpoiled = wasSpoiled || !sql.utf8.starts(with: "SELECT".utf8)
    return rows
  }

  /// For a change that will publish events.
  package func expectEvents() throws {
    try expect { records in
      if lastPosition == nil { _ = try (records.lastEvent(of: tenant), records.eventsWithoutPosition(of: tenant)) }
      _ = try records.webhooks(of: tenant)
    }
  }

  package func expectOrderNumber() throws {
    if lastOrderNumber == nil { try expect { _ = try $0.storedOrderNumber(of: tenant) } }
  }

  func tellOfDelivery(to endpoint: String) {
    topics.insert(.deliveries)
    deliveryLanes.insert(endpoint)
  }

  var news: TenantNews {
    var news = TenantNews(tenant: tenant, topics: topics, lanes: Array(deliveryLanes))
    news.events = newEvents?.encoded() ?? []
    return news
  }

  /// Also adds the event to the news.
  func takePosition(for event: RecordEvent) throws -> Int64 {
    let position = try positionEvents() + 1
    newEvents?.events.append(event)
    lastPosition = position
    return position
  }

  /// Gives positions to the events that released programs have written, so that they come before later ones.
  ///
  /// - Returns: the last position.
  @discardableResult
  func positionEvents() throws -> Int64 {
    if let lastPosition { return lastPosition }
    let last = try lastEvent(of: tenant)
    var position = last.position
    newEvents = EventBatch(previous: last)
    while case let ids = try eventsWithoutPosition(of: tenant), !ids.isEmpty {
      for id in ids {
        position += 1
        try run("UPDATE events SET position = $2 WHERE id = $1", id, position)
      }
      topics.insert(.events)
      newEvents = nil
    }
    lastPosition = position
    return position
  }

  /// Numbers begin again after `max`.
  package func takeOrderNumber(max: Int) throws -> Int64 {
    let number = try (lastOrderNumber ?? storedOrderNumber(of: tenant)) % Int64(max) + 1
    (lastOrderNumber, isSpoiled) = (number, true)
    return number
  }

  func finish(now: () -> Timestamp) throws {
    if hasRewritten {
      try appendRewriteMarker(of: tenant, position: positionEvents() + 1, at: now())
      // They may have the old text.
      newEvents = nil
    }
    if !changedSalesDays.isEmpty { try deleteSalesRollups(at: now()) }
    guard let lastOrderNumber else { return }
    try run(
      "INSERT INTO order_numbers (tenant, last) VALUES ($1, $2) ON CONFLICT (tenant) DO UPDATE SET last = excluded.last",
      tenant, lastOrderNumber)
  }

  /// Half a day early, because the builder's clock may be ahead.
  private func deleteSalesRollups(at now: Timestamp) throws {
    for range in changedSalesDays where range.lowerBound < now.advanced(by: .seconds(-12 * 3600)).utcDay {
      try run(
        "DELETE FROM sales_rollups WHERE tenant = $1 AND day >= $2 AND day <= $3", tenant, range.lowerBound,
        range.upperBound)
    }
  }
}

extension RecordTransaction {
  /// Nil for a transaction that belongs to no tenant.
  var turn: TenantTurn? { self as? TenantTurn }

  /// Wakes those who work on these topics, after the commit. Outside of a turn they find it with their next look.
  package func tell(_ topics: TenantNews.Topics) { turn?.topics.formUnion(topics) }

  /// Call it when orders or events are rewritten without events of their own, so that no process keeps their old text.
  package func noteRewrite() { turn?.hasRewritten = true }

  fileprivate func storedOrderNumber(of tenant: TenantID) throws -> Int64 {
    try first(Int64.self, "SELECT last FROM order_numbers WHERE tenant = $1", tenant) ?? 0
  }
}
