import Store

/// The people of an order who order together again. The order's record has their names.
enum GuestCircleSchema {
  static let migration = RecordMigration(
    number: 19,
    sql: """
      CREATE TABLE guest_circles (
        collaborative_order text PRIMARY KEY,
        tenant text NOT NULL,
        name text,
        leavers text NOT NULL,
        invitation text,
        used_at int8 NOT NULL
      );
      CREATE INDEX guest_circles_by_age ON guest_circles (used_at);
      """)
}
