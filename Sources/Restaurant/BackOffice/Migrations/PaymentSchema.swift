import Store

/// The tables of payments. Amounts are in minor units of the bill's currency.
enum PaymentSchema {
  /// - `ledger`: two rows for each cause, which add up to 0. They are never changed once money has moved.
  /// - `payment_keys`: providers' keys, encrypted with a key that is not in the store.
  /// - `bills.due_at`, `payments.ask_at` and `refunds.send_at` are null if there is nothing to do.
  static let migration = RecordMigration(
    number: 9,
    sql: """
      CREATE TABLE payment_settings (
        tenant text PRIMARY KEY,
        settings text NOT NULL,
        updated_at int8 NOT NULL,
        version int8 NOT NULL
      );

      CREATE TABLE payment_keys (
        tenant text NOT NULL,
        provider text NOT NULL,
        keys text NOT NULL,
        hint text NOT NULL,
        PRIMARY KEY (tenant, provider)
      );

      CREATE TABLE bills (
        id text PRIMARY KEY,
        tenant text NOT NULL,
        room text NOT NULL,
        currency text NOT NULL,
        host text NOT NULL,
        terms text NOT NULL,
        status text NOT NULL,
        needs_staff int8 NOT NULL,
        vouched_at int8,
        placed_at int8,
        due_at int8,
        created_at int8 NOT NULL,
        updated_at int8 NOT NULL,
        version int8 NOT NULL
      );
      CREATE INDEX bills_by_status ON bills (tenant, status, created_at, id);
      CREATE INDEX bills_for_staff ON bills (tenant, created_at, id) WHERE needs_staff = 1;
      CREATE INDEX bills_due ON bills (due_at) WHERE due_at IS NOT NULL;

      CREATE TABLE ledger (
        bill text NOT NULL,
        number int8 NOT NULL,
        cause text NOT NULL,
        kind text NOT NULL,
        account text NOT NULL,
        amount int8 NOT NULL,
        at int8 NOT NULL,
        PRIMARY KEY (bill, number)
      );
      CREATE UNIQUE INDEX ledger_by_cause ON ledger (cause, account);

      CREATE TABLE payments (
        id text PRIMARY KEY,
        bill text NOT NULL,
        tenant text NOT NULL,
        participant text NOT NULL,
        way text NOT NULL,
        amount int8 NOT NULL,
        status text NOT NULL,
        checkout text,
        url text,
        reference text,
        ask_at int8,
        created_at int8 NOT NULL,
        updated_at int8 NOT NULL
      );
      CREATE INDEX payments_by_bill ON payments (bill, created_at, id);
      CREATE INDEX payments_by_checkout ON payments (tenant, way, checkout) WHERE checkout IS NOT NULL;
      CREATE INDEX payments_by_reference ON payments (tenant, way, reference) WHERE reference IS NOT NULL;
      CREATE INDEX payments_open ON payments (ask_at) WHERE ask_at IS NOT NULL;

      CREATE TABLE refunds (
        id text PRIMARY KEY,
        bill text NOT NULL,
        tenant text NOT NULL,
        payment text NOT NULL,
        participant text NOT NULL,
        way text NOT NULL,
        amount int8 NOT NULL,
        status text NOT NULL,
        reason text,
        tries int8 NOT NULL,
        send_at int8,
        created_at int8 NOT NULL,
        updated_at int8 NOT NULL
      );
      CREATE INDEX refunds_by_bill ON refunds (bill, created_at, id);
      CREATE INDEX refunds_open ON refunds (send_at) WHERE send_at IS NOT NULL;
      """)

  /// - `bills.incidents`: a JSON array; null if there are none.
  /// - `refunds.reference`: the provider's id; `failures`: attempts in a row that have not reached it.
  /// - Bills in which somebody has got more back than they have paid need staff.
  static let incidents = RecordMigration(
    number: 11, sql: incidentColumns + markOverRefunded("true"),
    online: [.sql(incidentColumns), .backfill(Backfill("ledger", by: "bill", update: markOverRefunded))])

  private static let incidentColumns = """
    ALTER TABLE bills ADD COLUMN incidents text;
    ALTER TABLE payments ADD COLUMN is_test int8;
    ALTER TABLE refunds ADD COLUMN reference text;
    ALTER TABLE refunds ADD COLUMN failures int8;
    """

  private static func markOverRefunded(_ batch: String) -> String {
    """
    UPDATE bills SET needs_staff = 1 WHERE id IN (
      SELECT bill FROM ledger WHERE \(batch) AND account LIKE 'person/%' AND kind IN ('payment', 'refund')
      GROUP BY bill, account HAVING sum(amount) > 0
    );
    """
  }
}
