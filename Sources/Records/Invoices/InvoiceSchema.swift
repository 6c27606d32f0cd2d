import Store

enum InvoiceSchema {
  static let migration = RecordMigration(
    number: 18, sql: "CREATE TABLE invoices (id text PRIMARY KEY, tenant text NOT NULL);")
}
