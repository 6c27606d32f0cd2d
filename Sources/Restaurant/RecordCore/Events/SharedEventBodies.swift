import Store

/// An event for webhooks has its data once, in `event_bodies`. Its rows in `events` and `webhook_deliveries` have an empty
/// `data` then. They are deleted at different times, so neither can keep it for the other.
enum SharedEventBodies {
  /// An expression for a row's data in either format.
  ///
  /// - Parameter id: the row's column with the event's id, with the table's name.
  static func data(of id: String) -> String {
    "coalesce(nullif(data, ''), (SELECT body FROM event_bodies WHERE event_bodies.id = \(id)))"
  }

  /// Deletes up to `$2` bodies from before `$1`.
  static let deleteOld = deleteUnused(where: "at < $1 ORDER BY at LIMIT $2")

  fileprivate static func deleteUnused(where clause: String) -> String {
    """
    DELETE FROM event_bodies WHERE id IN (
      SELECT id FROM event_bodies AS old
      WHERE (SELECT 1 FROM events WHERE events.id = old.id AND data = '') IS NULL
        AND (SELECT max((SELECT 1 FROM webhook_deliveries WHERE endpoint = webhook_endpoints.id AND event = old.id))
          FROM webhook_endpoints WHERE tenant = old.tenant) IS NULL
        AND \(clause))
    RETURNING id
    """
  }
}

extension Directory {
  /// Runs a statement that removes references to bodies and returns their ids, and deletes those that were the last. What a crash
  /// leaves between the two goes with old deliveries.
  ///
  /// - Returns: the number of rows.
  func releaseEventBodies(_ sql: String, _ parameters: any ColumnValue...) async throws -> Int {
    let parameters = parameters.map { $0.stored }
    let rows = try await store.writeWithOneStatement { try $0.execute(sql, parameters) }
    guard !rows.isEmpty else { return 0 }
    _ = try await store.writeWithOneStatement { records in
      let isListed = "id \(records.indexedIn(RowList.select("$1", "wanted text")))"
      return try records.run(SharedEventBodies.deleteUnused(where: isListed), RowList(rows.map(\.values)).text)
    }
    return rows.count
  }
}

extension RecordTransaction {
  /// - Returns: what the event's other rows have as their data.
  func shareBody(of event: RecordEvent) throws -> String {
    guard try turn?.sharedBodies.isSupported(by: self) == true else { return event.data }
    try run(
      "INSERT INTO event_bodies (id, tenant, at, body) VALUES ($1, $2, $3, $4) ON CONFLICT (id) DO NOTHING", event.id,
      event.tenant, event.at, event.data)
    return ""
  }
}
