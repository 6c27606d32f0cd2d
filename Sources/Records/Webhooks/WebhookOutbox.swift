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

  package var receiver: String { endpoint.id }
}

extension Webhooks: DeliveryQueue {
  package static let item = "webhook"

  package func request(for claim: WebhookClaim, at now: Timestamp) -> OutgoingRequest {
    OutgoingRequest(claim, at: now)
  }

  package func claim(
    _ limit: Int, perEndpoint: Int, busy: [String: Int], lease: Duration
  ) async throws -> [WebhookClaim] {
    let (now, owner) = (directory.now(), directory.makeID())
    let isAnyDue = try await directory.store.readRecords { records in
      try !records.due(at: now, passingOver: busy.filter { $0.value >= perEndpoint }.keys, 1).isEmpty
    }
    guard isAnyDue else { return [] }
    return try await directory.store.writeRecords { records in
      var claiming = WebhookClaiming(
        records: records, now: now, until: now.advanced(by: lease), owner: owner, perEndpoint: perEndpoint, busy: busy)
      return try claiming.claim(limit)
    }
  }

  package func settle(_ claim: WebhookClaim, _ attempt: DeliveryAttempt, as verdict: DeliveryVerdict) async throws
    -> Bool
  {
    try await directory.writeNow(claim.endpoint.tenant) { records, now in
      guard
        let earlier = try records.first(
          [DeliveryAttempt].self,
          "SELECT attempts FROM webhook_deliveries WHERE endpoint = $1 AND event = $2 AND owner = $3",
          claim.endpoint.id, claim.event, claim.owner)
      else { return false }
      let attempts = (earlier + [attempt]).suffix(DeliveryAttempt.maxKept)
      var endpoint = try records.webhook(claim.endpoint.id)
      let status: WebhookDelivery.Status
      var due: Timestamp?
      switch verdict {
      case .delivered: status = .delivered
      case .failed: status = .failed
      case .gone:
        status = .failed
        if endpoint?.disable(because: "the receiver has answered 410 Gone", at: now) == true, let endpoint {
          try records.update(endpoint)
        }
      case .retry(let time):
        // If the webhook was disabled or deleted meanwhile, the worker removes the row later.
        let isWanted = endpoint?.isEnabled ?? true
        status = isWanted ? .waiting : .cancelled
        due = isWanted ? time : nil
      }
      try records.run(
        """
        UPDATE webhook_deliveries SET status = $3, due_at = $4, owner = NULL, attempts = $5, ended_at = $6
        WHERE endpoint = $1 AND event = $2
        """, claim.endpoint.id, claim.event, status, due, Array(attempts), due == nil ? now.stored : RecordValue.null)
      return true
    }
  }

  /// Cancels waiting deliveries of a disabled webhook. Attempts in progress end by themselves.
  package func cancelWaiting(for endpoint: String) async throws {
    let now = directory.now()
    try await directory.inParts { records in
      guard try records.webhook(endpoint)?.isEnabled == false else { return 0 }
      return try records.run(
        """
        UPDATE webhook_deliveries SET status = 'cancelled', due_at = NULL, ended_at = $2
        WHERE endpoint = $1 AND event IN (
          SELECT event FROM webhook_deliveries WHERE endpoint = $1 AND status = 'waiting' AND owner IS NULL
          ORDER BY at, event LIMIT \(Directory.partSize))
        RETURNING event
        """, endpoint, now
      ).count
    }
  }

  package func deleteEnded(before time: Timestamp) async throws {
    try await directory.inParts { records in
      let rows = try records.run(WebhookQueries.ended, time, Directory.partSize)
      for row in rows {
        try records.run(
          "DELETE FROM webhook_deliveries WHERE endpoint = $1 AND event = $2", row["endpoint"] as String,
          row["event"] as String)
      }
      return rows.count
    }
  }

  package func backlog() async throws -> (waiting: Int, oldestDue: Timestamp?) {
    try await directory.store.readRecords { try $0.backlog(of: "webhook_deliveries") }
  }
}

/// The claiming of deliveries in one transaction.
private struct WebhookClaiming {
  let records: any RecordTransaction
  let now: Timestamp
  let until: Timestamp
  let owner: String
  let perEndpoint: Int
  var busy: [String: Int]
  var endpoints: [String: WebhookEndpoint?] = [:]

  /// Reads again while rows of webhooks at their limit hide others. Rows that are claimed or removed are not due any
  /// more.
  mutating func claim(_ limit: Int) throws -> [WebhookClaim] {
    var claims: [WebhookClaim] = []
    for _ in 0..<WebhookQueries.maxPassedOver {
      let wanted = limit - claims.count
      let full = busy.filter { $0.value >= perEndpoint }.keys
      let rows = try records.due(at: now, passingOver: full, wanted)
      for row in rows where busy[row.endpoint, default: 0] < perEndpoint {
        guard let claim = try take(row.endpoint, row.event) else { continue }
        claims.append(claim)
        busy[row.endpoint, default: 0] += 1
      }
      if rows.count < wanted || claims.count == limit { break }
    }
    return claims
  }

  private mutating func take(_ id: String, _ event: String) throws -> WebhookClaim? {
    let endpoint = try endpoints[id] ?? records.webhook(id)
    endpoints[id] = .some(endpoint)
    guard let endpoint else {
      try records.run("DELETE FROM webhook_deliveries WHERE endpoint = $1 AND event = $2", id, event)
      return nil
    }
    guard endpoint.isEnabled else {
      try records.run(
        """
        UPDATE webhook_deliveries SET status = 'cancelled', due_at = NULL, owner = NULL, ended_at = $3
        WHERE endpoint = $1 AND event = $2
        """, id, event, now)
      return nil
    }
    let rows = try records.run(
      """
      UPDATE webhook_deliveries SET owner = $3, due_at = $4, tries = tries + 1, attempt_count = attempt_count + 1
      WHERE endpoint = $1 AND event = $2 RETURNING type, at, data, tries
      """, id, event, owner, until)
    return try rows.first.map { row in
      try WebhookClaim(
        endpoint: endpoint, event: event, type: row["type"], at: row["at"], data: row["data"], number: row["tries"],
        owner: owner)
    }
  }
}

extension RecordTransaction {
  fileprivate func due(
    at now: Timestamp, passingOver endpoints: some Collection<String>, _ limit: Int
  ) throws -> [(endpoint: String, event: String)] {
    try run(WebhookQueries.due, with: [now, limit] + endpoints.parameters(WebhookQueries.maxPassedOver))
      .map { try ($0["endpoint"], $0["event"]) }
  }
}
