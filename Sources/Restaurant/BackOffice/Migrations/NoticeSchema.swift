import Store

/// The tables of notices, of the browsers that get them, and of the pushes that wait for them.
///
/// A notice stays until it has been passed on. A subscription is that of a participant in a room, or of a tenant's
/// customer, and the other two columns are empty. `pushes.due_at` is when a worker must look at a push: at its next
/// attempt, or during an attempt at the end of the lease of `owner`. There is one push per browser and subject. An
/// order's `deadline_told` is the deadline of which its participants were told.
enum NoticeSchema {
  static let migration = RecordMigration(
    number: 10,
    sql: """
      CREATE TABLE notices (
        id text PRIMARY KEY,
        tenant text NOT NULL,
        kind text NOT NULL,
        subject text NOT NULL,
        room text,
        participant text,
        phone text,
        circle text,
        at int8 NOT NULL
      );
      CREATE INDEX notices_by_time ON notices (at, id);
      CREATE INDEX notices_by_customer ON notices (tenant, phone) WHERE phone IS NOT NULL;

      CREATE TABLE push_browsers (
        id text PRIMARY KEY,
        url text NOT NULL,
        key text NOT NULL,
        secret text NOT NULL,
        language text NOT NULL,
        pages text NOT NULL,
        renewed_at int8 NOT NULL
      );
      CREATE INDEX push_browsers_by_age ON push_browsers (renewed_at);

      CREATE TABLE push_subscriptions (
        room text NOT NULL,
        participant text NOT NULL,
        tenant text NOT NULL,
        phone text NOT NULL,
        browser text NOT NULL,
        kinds text NOT NULL,
        renewed_at int8 NOT NULL,
        PRIMARY KEY (room, participant, tenant, phone, browser)
      );
      CREATE INDEX push_subscriptions_by_customer ON push_subscriptions (tenant, phone) WHERE phone <> '';
      CREATE INDEX push_subscriptions_by_browser ON push_subscriptions (browser);
      CREATE INDEX push_subscriptions_by_age ON push_subscriptions (renewed_at);

      CREATE TABLE pushes (
        browser text NOT NULL,
        subject text NOT NULL,
        notice text NOT NULL,
        host text NOT NULL,
        text text NOT NULL,
        is_urgent int8 NOT NULL,
        ends_at int8 NOT NULL,
        due_at int8 NOT NULL,
        owner text,
        tries int8 NOT NULL,
        PRIMARY KEY (browser, subject)
      );
      CREATE INDEX pushes_by_due ON pushes (due_at, browser, subject);

      ALTER TABLE customers ADD COLUMN language text;
      ALTER TABLE collaborative_orders ADD COLUMN deadline int8;
      ALTER TABLE collaborative_orders ADD COLUMN deadline_told int8;
      ALTER TABLE collaborative_orders ADD COLUMN reminded_at int8;
      CREATE INDEX collaborative_orders_by_deadline ON collaborative_orders (deadline)
        WHERE deadline IS NOT NULL AND status IN ('active', 'locked');
      """)
}
