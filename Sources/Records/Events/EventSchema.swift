import Store

/// An event's `position` is its place among those of its tenant, from 1, with gaps.
///
/// Released programs write events without one, and give them a `number` among those of all tenants when a stream reads
/// them. They may still run during an upgrade, so that column and its indexes stay.
enum EventSchema {
  /// If events have been deleted, positions begin with 2, which says that there were earlier ones.
  static let migration = RecordMigration(
    number: 21,
    sql: """
      ALTER TABLE events ADD COLUMN position int8;
      UPDATE events SET position = new.place
        + (SELECT CASE WHEN min(number) > 1 THEN 1 ELSE 0 END FROM events WHERE number IS NOT NULL)
      FROM (
        SELECT id AS event, row_number() OVER (PARTITION BY tenant ORDER BY number IS NULL, number, at, id) AS place
        FROM events) AS new
      WHERE events.id = new.event;
      CREATE UNIQUE INDEX events_by_position ON events (tenant, position);
      """)
}
