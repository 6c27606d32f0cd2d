internal import RoomCore

enum SQLiteSchema {
  /// `SPOT` in ASCII. `file` and the sqlite3 shell show it, and this program recognizes its files by it.
  static let applicationID: Int64 = 0x5350_4F54

  /// `journal` has a row id and an index, so rows are appended and only the index's small pages are accessed randomly.
  /// Clustering by (room, first) would rewrite a page of text per row, three to five times the work.
  ///
  /// A room's last position is read from its last row. Storing it separately would cost another page per commit.
  static let migrations = [
    SchemaStep(
      number: 1,
      sql: """
        CREATE TABLE slots (
          slot INTEGER PRIMARY KEY,
          epoch INTEGER NOT NULL,
          owner TEXT
        );
        WITH RECURSIVE every(slot) AS (SELECT 0 UNION ALL SELECT slot + 1 FROM every WHERE slot + 1 < \(Slot.count))
        INSERT INTO slots (slot, epoch) SELECT slot, 0 FROM every;

        CREATE TABLE rooms (
          id INTEGER PRIMARY KEY,
          name TEXT NOT NULL UNIQUE,
          slot INTEGER NOT NULL REFERENCES slots
        );

        CREATE TABLE journal (
          id INTEGER PRIMARY KEY,
          room INTEGER NOT NULL,
          first INTEGER NOT NULL,
          count INTEGER NOT NULL,
          slot INTEGER NOT NULL,
          epoch INTEGER NOT NULL,
          at INTEGER NOT NULL,
          text TEXT NOT NULL
        );
        CREATE UNIQUE INDEX journal_by_room ON journal (room, first);

        CREATE TABLE snapshots (
          room INTEGER PRIMARY KEY,
          sequence INTEGER NOT NULL,
          at INTEGER NOT NULL,
          text TEXT NOT NULL
        );

        CREATE TABLE timers (
          room INTEGER PRIMARY KEY,
          slot INTEGER NOT NULL,
          due INTEGER NOT NULL
        );
        CREATE INDEX timers_by_due ON timers (due, slot);
        """),
    // `oldest` is the time of the oldest journal row that the snapshot covers, or NULL. It finds rooms whose journals
    // can be trimmed.
    SchemaStep(
      number: 2,
      sql: """
        ALTER TABLE snapshots ADD COLUMN oldest INTEGER;
        UPDATE snapshots SET oldest = (\(oldestCovered(room: "snapshots.room", through: "snapshots.sequence")));
        CREATE INDEX snapshots_by_oldest ON snapshots (oldest) WHERE oldest IS NOT NULL;
        """),
    // `heartbeat` is in milliseconds since 1970, by the clock of the machine that all processes share.
    SchemaStep(
      number: 3,
      sql: """
        CREATE TABLE nodes (
          node TEXT PRIMARY KEY,
          address TEXT NOT NULL,
          pid INTEGER NOT NULL,
          heartbeat INTEGER NOT NULL
        ) WITHOUT ROWID;
        """),
    // Reports of rooms that are not processed yet, in the order of writing.
    SchemaStep(
      number: 4,
      sql: """
        CREATE TABLE outbox (
          id INTEGER PRIMARY KEY AUTOINCREMENT,
          room TEXT NOT NULL,
          sequence INTEGER NOT NULL,
          at INTEGER NOT NULL,
          text TEXT NOT NULL
        );
        CREATE INDEX outbox_by_room ON outbox (room, id);
        """),
  ]

  /// The value of `snapshots.oldest` for a room's snapshot.
  static func oldestCovered(room: String, through sequence: String) -> String {
    """
    SELECT CASE WHEN j.first + j.count - 1 <= \(sequence) THEN j.at END
    FROM journal j WHERE j.room = \(room) ORDER BY j.first LIMIT 1
    """
  }

  /// The machine's clock in milliseconds since 1970.
  static let now = "CAST((julianday('now') - 2440587.5) * 86400000 AS INTEGER)"

  /// How long the heartbeat of a dead node is kept.
  static let nodeRetentionMillis = 7 * 86_400_000

  /// Created first, because it stores the schema's version.
  static let meta = "CREATE TABLE IF NOT EXISTS meta (key TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID"
}
