import Store

/// Indexes by which each lane and each tenant's notices are read alone.
///
/// A push's `lane` is its host and tenant. It is empty if an earlier version has added the push.
///
/// PostgreSQL logs only the changed bytes of a row if the new version fits on the same page. A delivery is large, and
/// changes twice soon after it was added, so half of each page is left free for that.
enum DeliverySchema {
  static let migration = RecordMigration(
    number: 22,
    sql: """
      DROP INDEX notices_by_time;
      CREATE INDEX notices_by_tenant ON notices (tenant, at);

      ALTER TABLE pushes ADD COLUMN lane text NOT NULL DEFAULT '';
      DROP INDEX pushes_by_due;
      CREATE INDEX pushes_by_lane ON pushes (lane, due_at);

      CREATE INDEX webhook_deliveries_by_lane ON webhook_deliveries (endpoint, due_at) WHERE due_at IS NOT NULL;
      DROP INDEX webhook_deliveries_by_due;
      """,
    postgres: """
      ALTER TABLE webhook_deliveries SET (fillfactor = 50);
      ALTER TABLE pushes SET (fillfactor = 50);
      """)
}
