import Store

enum GuestCircleSchema {
  static let migration = RecordMigration(
    number: 19, sql: "CREATE TABLE guest_circles (id text PRIMARY KEY, tenant text NOT NULL);")
}
