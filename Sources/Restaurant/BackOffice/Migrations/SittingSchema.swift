import RecordCore
import Store

enum SittingSchema {
  /// - `rounds` and `division` are JSON.
  /// - `ends_at`: when it ends unless something happens; null once it has ended.
  static let migration = RecordMigration(
    number: 17,
    sql: """
      CREATE TABLE sittings (
        id text PRIMARY KEY,
        tenant text NOT NULL,
        table_name text NOT NULL,
        has_rounds int8 NOT NULL,
        opened_by_staff int8 NOT NULL,
        room_count int8 NOT NULL,
        rounds text NOT NULL,
        division text NOT NULL,
        has_bill int8 NOT NULL,
        bill_requested_at int8,
        active_at int8 NOT NULL,
        ends_at int8,
        ending text,
        ended_at int8,
        created_at int8 NOT NULL,
        updated_at int8 NOT NULL,
        version int8 NOT NULL
      );
      CREATE UNIQUE INDEX sittings_at_table ON sittings (tenant, table_name) WHERE ended_at IS NULL;
      CREATE INDEX sittings_open ON sittings (tenant, created_at, id) WHERE ended_at IS NULL;
      CREATE INDEX sittings_ending ON sittings (ends_at) WHERE ends_at IS NOT NULL;
      \(LegacyDefaults.markIfInUse)
      """)
}
