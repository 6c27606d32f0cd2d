import Link
package import Outgoing
package import RoomCore
import Store

/// A delivery that belongs to one worker until its lease ends.
package struct WebhookClaim: DeliveryClaim {
  package let endpoint: WebhookEndpoint
  package let event: String
  package let type: String
  package let at: Timestamp
  package let data: String
  /// The number of the attempt, from 1. It starts again when somebody requests another delivery.
  package let number: Int
  let owner: String
  var trace: TraceParent?

  package var lane: DeliveryLane { DeliveryLane(tenant: endpoint.tenant, receiver: endpoint.id) }
  package var receiver: String { endpoint.id }
}

extension Webhooks: DeliveryQueue {
  package static let item = "webhook"

  package func request(for claim: WebhookClaim, at now: Timestamp) -> OutgoingRequest {
    OutgoingRequest(claim, at: now)
  }

  package var doesChores: Bool { directory.doesChores }

  package func makePollThrottle() -> PollThrottle { directory.news.makePollThrottle() }

  package func listen(_ wake: @escaping @Sendable ([DeliveryLane]) -> Void) {
    directory.news.listen(to: .deliveries) { wake($0.deliveryLanes) }
  }

  package func dueLanes() async throws -> [DeliveryLane] {
    let now = directory.now()
    return try await directory.store.readWithOneStatement { try $0.run(OutboxQueries.dueLanes, now) }
      .map { try DeliveryLane(tenant: $0["tenant"] as TenantID? ?? .nobody, receiver: $0["name"]) }
      .filter { directory.news.owns($0.tenant) }
  }

  package func claim(_ shares: [DeliveryLane: Int], lease: Duration) async throws -> [WebhookClaim] {
    let ids = RowList(shares.keys.map { [$0.receiver] }).text
    let found = try await directory.store.readWithOneStatement { records in
      try records.select(
        WebhookEndpoint.self, "WHERE id \(records.indexedIn(RowList.select("$1", "wanted text")))", ids)
    }
    let endpoints = Dictionary(found.map { ($0.id, $0) }) { first, _ in first }
    let (now, owner) = (directory.now(), directory.makeID())
    var wanted: [(lane: String, count: Int)] = []
    for (lane, count) in shares {
      guard endpoints[lane.receiver]?.isEnabled != true else {
        wanted.append((lane.receiver, count))
        continue
      }
      // A disabling or deletion was interrupted. One part is done at each look.
      let sql = endpoints[lane.receiver] == nil ? OutboxQueries.deleteDue : OutboxQueries.cancelDue
      _ = try await directory.store.writeWithOneStatement { try $0.run(sql, lane.receiver, now) }
    }
    let rows = try await OutboxQueries.table.claim(
      wanted, in: directory.store, as: owner, at: now, lease: lease,
      setting: "tries = tries + 1, attempt_count = attempt_count + 1",
      returning: "endpoint, event, type, at, \(WebhookQueries.data), tries, traceparent")
    return try rows.compactMap { row in
      try endpoints[row["endpoint"]].map { endpoint in
        try WebhookClaim(
          endpoint: endpoint, event: row["event"], type: row["type"], at: row["at"], data: row["data"],
          number: row["tries"], owner: owner, trace: (row["traceparent"] as String?).flatMap { TraceParent($0) })
      }
    }.sorted { $0.at < $1.at }
  }

  package func settle(_ results: [DeliveryResult<WebhookClaim>]) async throws -> [Settlement] {
    let now = directory.now()
    let list = RowList(results.map { $0.columns(at: now) }).text
    let rows = try await directory.store.writeWithOneStatement { try $0.run(OutboxQueries.settle, list, now) }
    let stored = Set(rows.map(\.values))
    return results.map { stored.contains([$0.claim.endpoint.id.stored, $0.claim.event.stored]) ? .stored : .lost }
  }

  /// Disables the webhook, unless it has got another URL meanwhile.
  package func endDeliveries(like claim: WebhookClaim) async throws {
    try await directory.writeNow(claim.endpoint.tenant) { records, now in
      guard var endpoint = try records.webhook(claim.endpoint.id), endpoint.url == claim.endpoint.url else { return }
      if endpoint.disable(because: "the receiver has answered 410 Gone", at: now) { try records.update(endpoint) }
    }
    try await cancelWaiting(for: claim.endpoint.id)
  }

  /// Cancels waiting deliveries of a disabled webhook. Those that a worker has claimed end by themselves.
  func cancelWaiting(for endpoint: String) async throws {
    try await directory.inBatches(OutboxQueries.cancelWaiting, endpoint, directory.now())
  }

  package func deleteEnded(before time: Timestamp) async throws {
    try await directory.inBatches(
      """
      DELETE FROM webhook_deliveries WHERE (endpoint, event) IN (\(WebhookQueries.ended)) AND coalesce(ended_at, $1) < $1
      RETURNING event
      """, time, Directory.batchSize)
    try await directory.inBatches(SharedEventBodies.deleteOld, time, Directory.batchSize)
  }

  package func bringForward(beyond limit: Timestamp, to now: Timestamp) async throws {
    try await OutboxQueries.table.bringForward(in: directory.store, beyond: limit, to: now)
  }

  package func backlog() async throws -> (waiting: Int, oldestDue: Timestamp?) {
    try await OutboxQueries.table.backlog(in: directory.store)
  }
}

extension DeliveryResult<WebhookClaim> {
  /// A row for `OutboxQueries.settle`.
  fileprivate func columns(at now: Timestamp) -> [any ColumnValue] {
    let key: [any ColumnValue] = [claim.endpoint.id, claim.event, claim.owner]
    guard case .attempted(let attempt, let verdict) = outcome else {
      return key + [WebhookDelivery.Status.waiting, now, RecordValue.null]
    }
    let (status, due): (WebhookDelivery.Status, Timestamp?) =
      switch verdict {
      case .delivered: (.delivered, nil)
      case .failed, .gone: (.failed, nil)
      case .retry(let time): (.waiting, time)
      }
    return key + [status, due, [attempt]]
  }
}

/// Each of them runs alone, outside a transaction. If another changes a row first, it checks its conditions again.
private enum OutboxQueries {
  static let table = LaneTable("webhook_deliveries", lane: "endpoint", key: "endpoint, event")

  static let dueLanes = table.dueLanes("name, (SELECT tenant FROM webhook_endpoints WHERE id = lanes.name) AS tenant")

  private static func isDisabled(_ id: String) -> String {
    "EXISTS (SELECT 1 FROM webhook_endpoints WHERE id = \(id) AND disabled_reason IS NOT NULL)"
  }

  /// `$1` has the results and `$2` the time. `added` is an array with the attempt, or NULL if there was none. It is
  /// appended to what the row has now, because a customer may have been erased from earlier answers.
  static let settle = """
    WITH result AS MATERIALIZED (
      SELECT given.*, next_at IS NOT NULL AND \(isDisabled("receiver")) AS is_unwanted FROM (
        \(RowList.select("$1", "receiver text", "sent text", "worker text", "state text", "next_at int8", "added text"))
      ) AS given)
    UPDATE webhook_deliveries SET owner = NULL,
      status = CASE WHEN is_unwanted THEN 'cancelled' ELSE state END,
      due_at = CASE WHEN NOT is_unwanted THEN next_at END,
      ended_at = CASE WHEN is_unwanted OR next_at IS NULL THEN CAST($2 AS int8) END,
      tries = CASE WHEN added IS NULL THEN tries - 1 ELSE tries END,
      attempt_count = CASE WHEN added IS NULL THEN attempt_count - 1 ELSE attempt_count END,
      attempts = CASE WHEN added IS NULL THEN attempts WHEN attempts = '[]' THEN added
        ELSE substr(attempts, 1, length(attempts) - 1) || ',' || substr(added, 2) END
    FROM result WHERE endpoint = receiver AND event = sent AND owner = worker
    RETURNING endpoint, event
    """

  private static let cancel =
    "UPDATE webhook_deliveries SET status = 'cancelled', due_at = NULL, owner = NULL, ended_at = $2"

  static let cancelWaiting = """
    \(cancel) WHERE endpoint = $1 AND owner IS NULL AND ended_at IS NULL AND \(isDisabled("$1")) AND event IN (
      SELECT event FROM webhook_deliveries WHERE endpoint = $1 AND status = 'waiting' AND owner IS NULL
      ORDER BY at, event LIMIT \(Directory.batchSize))
    RETURNING event
    """

  private static let firstDue = """
    endpoint = $1 AND coalesce(due_at, CAST($2 AS int8) + 1) <= $2 AND event IN (
      SELECT event FROM webhook_deliveries WHERE endpoint = $1 AND due_at <= $2 ORDER BY due_at LIMIT \(Directory.batchSize))
    """
  static let cancelDue = "\(cancel) WHERE \(firstDue) AND \(isDisabled("$1"))"
  static let deleteDue = "DELETE FROM webhook_deliveries WHERE \(firstDue)"
}
