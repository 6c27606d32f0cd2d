import Store

enum SittingSchema {
  static let migration = RecordMigration(
    number: 17, sql: "CREATE TABLE sittings (id text PRIMARY KEY, tenant text NOT NULL);")
}
