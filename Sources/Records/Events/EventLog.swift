import RoomCore
import Store

/// An event with its place among those of all tenants. Later events have higher numbers.
package struct NumberedEvent: Equatable, Sendable {
  package let number: Int64
  package let event: RecordEvent
}

/// The events of the last day, for streams.
///
/// A transaction adds its event without a number, so that transactions do not wait for each other. Events get their
/// numbers when a stream reads them. So no event can appear before one that was already sent.
extension Directory {
  /// The events after a number, in order, and the number up to which the list is complete.
  ///
  /// - Parameter tenant: nil for all tenants.
  func events(
    of tenant: TenantID? = nil, after number: Int64, limit: Int
  ) async throws -> (events: [NumberedEvent], end: Int64) {
    try await numberEvents()
    return try await store.readRecords { records in
      let end = try records.first(Int64.self, EventQueries.lastNumber) ?? 0
      let rows =
        if let tenant {
          try records.run(EventQueries.ofTenant, number, limit, tenant)
        } else {
          try records.run(EventQueries.ofAll, number, limit)
        }
      let events = try rows.compactMap { try NumberedEvent($0) }
      return (events, rows.count == limit ? try rows.last.map { try $0["number"] as Int64 } ?? end : end)
    }
  }

  /// - Returns: nil if there is none.
  func lastEvent() async throws -> (number: Int64, id: String)? {
    try await numberEvents()
    return try await store.readRecords { records in
      try records.run("SELECT number, id FROM events WHERE number IS NOT NULL ORDER BY number DESC LIMIT 1").first
        .map { try ($0["number"], $0["id"]) }
    }
  }

  /// Whether no event has been deleted yet.
  func hasAllEvents() async throws -> Bool {
    try await store.readRecords { records in
      try records.first(Int64.self, "SELECT number FROM events WHERE number IS NOT NULL ORDER BY number LIMIT 1") ?? 1
        == 1
    }
  }

  /// - Returns: nil if the event is unknown or was deleted.
  func number(ofEvent id: String) async throws -> Int64? {
    try await store.readRecords { try $0.first(Int64.self, "SELECT number FROM events WHERE id = $1", id) }
  }

  /// Events that have waited for a stream are numbered in parts, so that others need not wait.
  private func numberEvents() async throws {
    while try await store.readRecords({ records in
      try !records.run("SELECT id FROM events WHERE number IS NULL LIMIT 1").isEmpty
    }) {
      _ = try await store.writeRecords { try $0.run(EventQueries.numbering) }
    }
  }

  /// Deletes old events, but never the last one, after which the next is numbered.
  ///
  /// - Returns: the number of deleted events, at most `count`.
  package func deleteEvents(
    olderThan age: Duration = .seconds(24 * 3600), atMost count: Int = 200
  ) async throws -> Int {
    let limit = now().advanced(by: .zero - age)
    return try await store.writeRecords { records in
      try records.run(
        """
        DELETE FROM events WHERE id IN (
          SELECT id FROM events
          WHERE at < $1 AND (number IS NULL OR number < (\(EventQueries.lastNumber))) ORDER BY at LIMIT $2)
        RETURNING id
        """, limit, count
      ).count
    }
  }
}

enum EventQueries {
  private static let select = "SELECT \(RecordEvent.table.columns), number FROM events"

  static let ofAll = "\(select) WHERE number > $1 ORDER BY number LIMIT $2"
  static let ofTenant = "\(select) WHERE tenant = $3 AND number > $1 ORDER BY number LIMIT $2"

  /// The index only serves a query that has its condition.
  static let lastNumber = "SELECT max(number) FROM events WHERE number IS NOT NULL"

  static let numbering = """
    UPDATE events SET number = new.number
    FROM (
      SELECT id AS event,
        row_number() OVER (ORDER BY at, id) + coalesce((\(lastNumber)), 0) AS number
      FROM events WHERE number IS NULL ORDER BY at, id LIMIT 1000) AS new
    WHERE events.id = new.event
    """
}

extension NumberedEvent {
  /// - Returns: nil for a type of a later version.
  fileprivate init?(_ row: RecordRow) throws {
    guard RecordEventType(rawValue: try row["type"]) != nil else { return nil }
    try self.init(number: row["number"], event: RecordEvent(row: row))
  }
}
