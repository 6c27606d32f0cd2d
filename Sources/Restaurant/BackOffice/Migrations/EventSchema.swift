import Store

/// An event's `position` is its place among those of its tenant, from 1, with gaps.
///
/// Released programs write events without one, and give them a `number` among those of all tenants when a stream reads
/// them. They may still run during an upgrade, so that column and its indexes stay.
enum EventSchema {
  static let migration = RecordMigration(
    number: 21,
    sql: """
      \(column);
      UPDATE events SET position = new.place + \(offset)
      FROM (
        SELECT id AS event, row_number() OVER (PARTITION BY tenant ORDER BY number IS NULL, number, at, id) AS place
        FROM events) AS new
      WHERE events.id = new.event;
      \(index);
      """,
    online: [
      .sql(column), .sql(index),
      .backfill(Backfill("events", by: "number", where: "number IS NOT NULL", update: appendPositions)),
      .backfill(Backfill("events", by: "at", where: "number IS NULL", update: appendPositions)),
    ])

  /// The data that an event shares with its deliveries.
  static let bodies = RecordMigration(
    number: 33,
    sql: """
      CREATE TABLE event_bodies (
        id text PRIMARY KEY,
        tenant text NOT NULL,
        at int8 NOT NULL,
        body text NOT NULL
      );
      CREATE INDEX event_bodies_by_age ON event_bodies (at);
      CREATE INDEX event_bodies_by_tenant ON event_bodies (tenant, at);
      """)

  private static let column = "ALTER TABLE events ADD COLUMN position int8"
  private static let index = "CREATE UNIQUE INDEX events_by_position ON events (tenant, position)"
  /// If events have been deleted, positions begin with 2, which says that there were earlier ones.
  private static let offset =
    "(SELECT CASE WHEN min(number) > 1 THEN 1 ELSE 0 END FROM events WHERE number IS NOT NULL)"

  /// The sort computes all places before the first update, so that `max` need not skip this statement's own rows.
  private static func appendPositions(of batch: String) -> String {
    """
    WITH new AS MATERIALIZED (
      SELECT id AS event, row_number() OVER (PARTITION BY tenant ORDER BY number, at, id)
        + coalesce((SELECT max(position) FROM events e WHERE e.tenant = events.tenant), \(offset)) AS place
      FROM events WHERE \(batch) ORDER BY id)
    UPDATE events SET position = new.place FROM new WHERE events.id = new.event
    """
  }
}
