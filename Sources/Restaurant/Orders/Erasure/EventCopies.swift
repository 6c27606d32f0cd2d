import Outgoing
import RecordCore
package import RoomCore
package import Store

/// Stored events.
package struct EventCopies: Sendable {
  /// For webhooks, by endpoint and event.
  package var deliveries: [(endpoint: String, event: String)] = []
  /// For streams.
  package var events: [String] = []
  /// What events share with their deliveries.
  package var bodies: [String] = []

  package init() {}
}

extension RecordTransaction {
  /// The events of a time that contain a text, and perhaps some more.
  package func copies(_ tenant: TenantID, saying text: String, from: Timestamp, to: Timestamp) throws -> EventCopies {
    let pattern = "%\(text)%"
    var copies = EventCopies()
    copies.bodies = try values(
      String.self, "SELECT id FROM event_bodies WHERE tenant = $1 AND at >= $2 AND at <= $3 AND body LIKE $4", tenant,
      from, to, pattern)
    copies.deliveries = try run(
      """
      SELECT d.endpoint, d.event FROM webhook_deliveries d JOIN webhook_endpoints e ON e.id = d.endpoint
      WHERE e.tenant = $1 AND d.at >= $2 AND d.at <= $3
        AND (d.data LIKE $4 OR d.attempts LIKE $4 OR d.event IN (\(RowList.select("$5", "wanted text"))))
      """, tenant, from, to, pattern, RowList(copies.bodies.map { [$0] }).text
    ).map { try ($0["endpoint"], $0["event"]) }
    copies.events = try values(
      String.self, "SELECT id FROM events WHERE \(SQL.unindexedTenant) = $1 AND at >= $2 AND at <= $3 AND data LIKE $4",
      tenant, from, to, pattern)
    return copies
  }

  /// Also removes what receivers have answered, which may repeat the event.
  package func redact(_ copies: EventCopies, with redaction: Redaction) throws {
    noteRewrite()
    for (endpoint, event) in copies.deliveries {
      let rows = try run(
        "SELECT data, attempts FROM webhook_deliveries WHERE endpoint = $1 AND event = $2", endpoint, event)
      guard let row = rows.first else { continue }
      let data: String = try row["data"]
      var attempts: [DeliveryAttempt] = try row["attempts"]
      for index in attempts.indices { attempts[index].response = nil }
      try run(
        "UPDATE webhook_deliveries SET data = $3, attempts = $4 WHERE endpoint = $1 AND event = $2", endpoint, event,
        data.isEmpty ? data : redaction.event(data), attempts)
    }
    for (ids, table, column) in [(copies.events, "events", "data"), (copies.bodies, "event_bodies", "body")] {
      for id in ids {
        guard let data = try first(String.self, "SELECT \(column) FROM \(table) WHERE id = $1", id) else { continue }
        try run("UPDATE \(table) SET \(column) = $2 WHERE id = $1", id, redaction.event(data))
      }
    }
  }
}
