import Store

enum InvoiceSchema {
  /// - `invoices`: also credit notes. `subject` is a sitting, a collaborative order or a placed order.
  /// - `invoice_numbers`: the last serial of each series, and when it was given.
  static let migration = RecordMigration(
    number: 18,
    sql: """
      CREATE TABLE invoices (
        id text PRIMARY KEY,
        tenant text NOT NULL,
        subject text NOT NULL,
        place int8 NOT NULL,
        kind text NOT NULL,
        series text NOT NULL,
        serial int8 NOT NULL,
        number text NOT NULL,
        issued_at int8 NOT NULL,
        ordered_at int8 NOT NULL,
        seller text NOT NULL,
        orders text NOT NULL,
        order_type text NOT NULL,
        table_name text,
        corrects text NOT NULL,
        currency text NOT NULL,
        supply text NOT NULL,
        total int8 NOT NULL
      );
      CREATE INDEX invoices_by_subject ON invoices (subject, tenant, place);
      CREATE UNIQUE INDEX invoices_by_serial ON invoices (tenant, series, serial);
      CREATE INDEX invoices_by_issue ON invoices (tenant, issued_at, id);
      CREATE INDEX invoices_by_order ON invoices (tenant, ordered_at, id);

      CREATE TABLE invoice_numbers (
        tenant text NOT NULL,
        series text NOT NULL,
        last int8 NOT NULL,
        last_at int8 NOT NULL,
        PRIMARY KEY (tenant, series)
      );

      ALTER TABLE menus ADD COLUMN included_taxes text NOT NULL DEFAULT '[]';
      """)
}
