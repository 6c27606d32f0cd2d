internal import RoomCore

enum PostgresSchema {
  /// `SPOT` in ASCII. The advisory lock for schema changes.
  static let lock = 0x5350_4F54

  /// All tables are in this schema, so the database may contain others.
  static let name = "stonepot"

  /// The same tables as in SQLite. `journal` needs no row id, because PostgreSQL appends rows whatever the key is. Room
  /// names are sorted by their bytes, as everywhere.
  ///
  /// `slots` has free space in its pages, so that updates stay on the same page.
  static let migrations = [
    SchemaStep(
      number: 1,
      sql: """
        CREATE TABLE slots (
          slot int4 PRIMARY KEY,
          epoch int8 NOT NULL,
          owner text
        ) WITH (fillfactor = 50);
        INSERT INTO slots (slot, epoch) SELECT slot, 0 FROM generate_series(0, \(Slot.count - 1)) AS every(slot);

        CREATE TABLE rooms (
          id int8 PRIMARY KEY GENERATED ALWAYS AS IDENTITY,
          name text COLLATE "C" NOT NULL UNIQUE,
          slot int4 NOT NULL
        );

        CREATE TABLE journal (
          room int8 NOT NULL,
          first int8 NOT NULL,
          count int8 NOT NULL,
          epoch int8 NOT NULL,
          at int8 NOT NULL,
          slot int4 NOT NULL,
          text text NOT NULL,
          PRIMARY KEY (room, first)
        );

        CREATE TABLE snapshots (
          room int8 PRIMARY KEY,
          sequence int8 NOT NULL,
          at int8 NOT NULL,
          oldest int8,
          text text NOT NULL
        );
        CREATE INDEX snapshots_by_oldest ON snapshots (oldest) WHERE oldest IS NOT NULL;

        CREATE TABLE timers (
          room int8 PRIMARY KEY,
          due int8 NOT NULL,
          slot int4 NOT NULL
        );
        CREATE INDEX timers_by_due ON timers (due, slot, room);

        CREATE TABLE nodes (
          node text COLLATE "C" PRIMARY KEY,
          address text NOT NULL,
          pid int4 NOT NULL,
          heartbeat timestamptz NOT NULL
        );
        """),
    // Reports of rooms that are not processed yet, in the order of writing.
    SchemaStep(
      number: 2,
      sql: """
        CREATE TABLE outbox (
          id int8 PRIMARY KEY GENERATED ALWAYS AS IDENTITY,
          room text COLLATE "C" NOT NULL,
          sequence int8 NOT NULL,
          at int8 NOT NULL,
          text text NOT NULL
        );
        CREATE INDEX outbox_by_room ON outbox (room, id);
        """),
  ]

  /// Created first, because it stores the schema's version.
  static let meta = "CREATE TABLE IF NOT EXISTS meta (key text PRIMARY KEY, value text NOT NULL)"

  /// A `timestamptz` in microseconds since 1970.
  static func micros(_ time: String) -> String { "(extract(epoch FROM \(time)) * 1000000)::int8" }

  /// The position of a room's last event. The order of the additions prevents an overflow.
  static func head(of room: String) -> String {
    "coalesce(\(journalHead(of: room)), (SELECT h.sequence FROM snapshots h WHERE h.room = \(room)), 0)"
  }

  /// The same from the journal alone; NULL if it has no rows.
  static func journalHead(of room: String) -> String {
    "(SELECT h.first - 1 + h.count FROM journal h WHERE h.room = \(room) ORDER BY h.first DESC LIMIT 1)"
  }

  /// The value of `snapshots.oldest`: the time of a room's oldest journal row above `position` that the snapshot
  /// covers.
  static func oldestCovered(room: String, above position: String = "0", through sequence: String) -> String {
    """
    (SELECT CASE WHEN o.first - 1 + o.count <= \(sequence) THEN o.at END
     FROM journal o WHERE o.room = \(room) AND o.first > \(position) ORDER BY o.first LIMIT 1)
    """
  }
}
