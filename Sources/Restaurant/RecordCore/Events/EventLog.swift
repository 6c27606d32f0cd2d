import Link
import RecordTypes
import RoomCore
import Store

/// A place in a tenant's events. The id shows whether the store still has the same event there.
struct EventMark: Equatable, Sendable {
  let position: Int64
  let id: String

  /// Before the first event. Clients can send its id, too.
  static let start = EventMark(position: 0, id: "0")
}

struct LoggedEvent: Equatable, Sendable {
  let mark: EventMark
  /// Nil for a type of a later version, for the marker of a rewrite, and for what is left of an old event.
  let event: RecordEvent?
}

/// The events of the last day, for streams.
///
/// An event gets its position in its tenant's turn, so none can appear before one that was already sent. An event that a
/// released program has written gets one with the next event, or when a stream finds it.
extension RecordTransaction {
  /// - Parameter data: as it is stored.
  func append(_ event: RecordEvent, data: String) throws {
    try run(
      """
      INSERT INTO events (id, tenant, type, at, data, position) VALUES ($1, $2, $3, $4, $5, $6)
      ON CONFLICT (id) DO NOTHING
      """, event.id, event.tenant, event.type.rawValue, event.at, data,
      turn?.tenant == event.tenant ? try turn?.takePosition(for: event) : nil)
    tell(.events)
  }

  /// An event of a type that no client is sent.
  func appendRewriteMarker(of tenant: TenantID, position: Int64, at now: Timestamp) throws {
    try run(
      "INSERT INTO events (id, tenant, type, at, data, position) VALUES ($1, $2, 'records.rewritten', $3, '{}', $4)",
      "evt_" + shortDigest("\(tenant)\n\(position)\n\(now.millis)"), tenant, now, position)
    tell(.events)
  }

  func lastEvent(of tenant: TenantID, before position: Int64 = .max) throws -> EventMark {
    try run(
      "SELECT position, id FROM events WHERE tenant = $1 AND position < $2 ORDER BY position DESC LIMIT 1", tenant,
      position
    ).first.map { try EventMark(position: $0["position"], id: $0["id"]) } ?? .start
  }

  /// The first ones.
  func eventsWithoutPosition(of tenant: TenantID) throws -> [String] {
    try values(String.self, EventQueries.withoutPosition, tenant, Directory.batchSize)
  }

  /// Where a client continues that has this event.
  ///
  /// - Returns: nil if events after it may be missing.
  fileprivate func mark(after id: String, of tenant: TenantID) throws -> EventMark? {
    if id == EventMark.start.id {
      let first = try run(
        "SELECT position, type FROM events WHERE tenant = $1 AND position > 0 ORDER BY position LIMIT 1", tenant)
      return try first.allSatisfy { try $0["position"] == 1 && $0["type"] != EventQueries.noType } ? .start : nil
    }
    guard let row = try run("SELECT tenant, position, number FROM events WHERE id = $1", id).first else { return nil }
    let position: Int64? = try row["tenant"] == tenant ? row["position"] : nil
    // The client may have it from a released gateway. Those send events in another order, and begin a stream with any
    // tenant's last event. In doubt events are repeated.
    if let number = try row["number"] as Int64? {
      let unseen = try first(
        Int64.self,
        """
        SELECT position FROM events WHERE tenant = $1 AND position > 0 AND (number IS NULL OR number > $2)
        ORDER BY position LIMIT 1
        """, tenant, number)
      return try lastEvent(of: tenant, before: min(unseen ?? .max, position.map { $0 + 1 } ?? .max))
    }
    return position.map { EventMark(position: $0, id: id) }
  }
}

extension EventService {
  /// A tenant's events after a mark, in order.
  ///
  /// - Returns: nil if the store no longer has the mark's event, because it was deleted or its commit was lost.
  func list(of tenant: TenantID, after mark: EventMark, limit: Int) async throws -> [LoggedEvent]? {
    let isFirst = mark == .start
    let rows = try await directory.store.readWithOneStatement { records in
      try records.run(EventQueries.from, tenant, mark.position, isFirst ? limit : limit + 1)
    }
    let events = try rows.map { row in
      let mark = try EventMark(position: row["position"], id: row["id"])
      let event = try RecordEventType(rawValue: row["type"]).map { type in
        try RecordEvent(stored: mark.id, type, tenant: tenant, at: row["at"], data: row["data"])
      }
      return LoggedEvent(mark: mark, event: event)
    }
    if isFirst { return events }
    return events.first?.mark == mark ? Array(events.dropFirst()) : nil
  }

  /// A tenant's last event, and where a client continues that has the given one: nil if that is not possible.
  func marks(of tenant: TenantID, after id: String?) async throws -> (last: EventMark, resumed: EventMark?) {
    let (last, resumed, isComplete) = try await directory.store.readRecords { records in
      try records.expect { _ = try $0.eventsWithoutPosition(of: tenant) }
      return try (
        records.lastEvent(of: tenant), id.flatMap { try records.mark(after: $0, of: tenant) },
        records.eventsWithoutPosition(of: tenant).isEmpty
      )
    }
    if isComplete { return (last, resumed) }
    return try await directory.write(tenant) { records in
      try records.positionEvents()
      return try (records.lastEvent(of: tenant), id.flatMap { try records.mark(after: $0, of: tenant) })
    }
  }

  /// Those of these tenants whose last event is another one, or who have events without a position.
  func tenantsWithNews(
    since marks: [(tenant: TenantID, last: EventMark)]
  ) async throws -> [(tenant: TenantID, lacksPositions: Bool)] {
    guard !marks.isEmpty else { return [] }
    let list = RowList(marks.map { [$0.tenant, $0.last.id] }).text
    return try await directory.store.readWithOneStatement { try $0.run(EventQueries.withNews, list) }
      .map { try ($0["tenant"], $0["without_position"] as String? != nil) }
  }

  func positionEvents(of tenant: TenantID) async throws {
    _ = try await directory.write(tenant) { try $0.positionEvents() }
  }

  /// Deletes old events. Of a tenant's last one the id and the position stay, so that streams can continue after it.
  ///
  /// - Returns: the number of deleted events, at most `count`.
  package func deleteExpired(
    olderThan age: Duration = .seconds(24 * 3600), atMost count: Int = Directory.batchSize
  ) async throws -> Int {
    let limit = directory.now().advanced(by: .zero - age)
    let deleted = try await directory.releaseEventBodies(EventQueries.deleteOld, limit, count)
    guard deleted < count else { return deleted }
    return try await deleted + directory.releaseEventBodies(EventQueries.emptyOld, limit, count - deleted)
  }
}

enum EventQueries {
  static let noType = ""

  /// Begins with the event at the position, without its data. The subqueries hide the values from PostgreSQL, which would
  /// otherwise plan it anew each time.
  static let from = """
    SELECT position, id, type, at, CASE WHEN position = $2 THEN '' ELSE \(SharedEventBodies.data(of: "events.id")) END AS data
    FROM events WHERE tenant = (SELECT CAST($1 AS text)) AND position >= (SELECT CAST($2 AS int8))
    ORDER BY position LIMIT (SELECT CAST($3 AS int8))
    """

  static let withoutPosition = """
    SELECT id FROM events WHERE tenant = $1 AND position IS NULL ORDER BY number IS NULL, number, at, id LIMIT $2
    """

  /// The last event's id is compared, and not its position, which a store that has lost commits gives again.
  static let withNews = """
    WITH known AS (\(RowList.select("$1", "tenant text", "id text")))
    SELECT tenant, \(oneWithoutPosition) AS without_position FROM known
    WHERE \(oneWithoutPosition) IS NOT NULL OR id <> coalesce((
      SELECT id FROM events WHERE tenant = known.tenant AND position > 0 ORDER BY position DESC LIMIT 1), '0')
    """

  private static let oneWithoutPosition =
    "(SELECT id FROM events WHERE tenant = known.tenant AND position IS NULL LIMIT 1)"

  static let deleteOld = """
    DELETE FROM events WHERE id IN (
      SELECT id FROM events AS old WHERE at < $1
        AND (position IS NULL OR position < (SELECT max(position) FROM events WHERE tenant = old.tenant))
      ORDER BY at LIMIT $2)
    RETURNING id
    """

  static let emptyOld = """
    UPDATE events SET type = '\(noType)', data = '{}'
    WHERE id IN (SELECT id FROM events WHERE at < $1 AND type <> '\(noType)' ORDER BY at LIMIT $2)
    RETURNING id
    """
}
