import Store

enum FulfilmentSchema {
  static let migration = RecordMigration(
    number: 16, sql: "CREATE TABLE order_contacts (id text PRIMARY KEY, tenant text NOT NULL);")
}
