package import Store

/// The tables of the records, for both engines.
///
/// Times are in milliseconds since 1970, amounts in minor units, and structured values are JSON. `version` counts a
/// record's changes.
package enum DirectorySchema {
  package static let migrations = [
    RecordMigration(
      number: 1,
      sql: """
        CREATE TABLE customers (
          tenant text NOT NULL,
          phone text NOT NULL,
          name text NOT NULL,
          email text,
          addresses text NOT NULL,
          is_verified int8 NOT NULL,
          created_at int8 NOT NULL,
          updated_at int8 NOT NULL,
          version int8 NOT NULL,
          PRIMARY KEY (tenant, phone)
        );

        CREATE TABLE circles (
          id text PRIMARY KEY,
          tenant text NOT NULL,
          name text NOT NULL,
          type text NOT NULL,
          created_by text NOT NULL,
          status text NOT NULL,
          created_at int8 NOT NULL,
          updated_at int8 NOT NULL,
          version int8 NOT NULL
        );
        CREATE INDEX circles_by_status ON circles (tenant, status, created_by);

        CREATE TABLE circle_members (
          circle text NOT NULL,
          phone text NOT NULL,
          tenant text NOT NULL,
          role text NOT NULL,
          status text NOT NULL,
          joined_at int8 NOT NULL,
          PRIMARY KEY (circle, phone)
        );
        CREATE INDEX circle_members_by_customer ON circle_members (tenant, phone, joined_at, circle);

        CREATE TABLE menus (
          tenant text PRIMARY KEY,
          currency text NOT NULL,
          dishes text NOT NULL,
          updated_at int8 NOT NULL,
          version int8 NOT NULL
        );

        CREATE TABLE orders (
          id text PRIMARY KEY,
          tenant text NOT NULL,
          phone text NOT NULL,
          session_id text,
          order_type text NOT NULL,
          currency text NOT NULL,
          items text NOT NULL,
          total int8 NOT NULL,
          status text NOT NULL,
          status_updated_at int8 NOT NULL,
          timeline text NOT NULL,
          created_at int8 NOT NULL,
          updated_at int8 NOT NULL,
          version int8 NOT NULL
        );
        CREATE INDEX orders_by_customer ON orders (tenant, phone, created_at, id);
        CREATE INDEX orders_by_status ON orders (tenant, status, created_at, id);
        """),
    // An order's `phone` is empty if it is unknown. `is_open` is 0 until the order's room has begun, and `state` is the
    // room's last report.
    RecordMigration(
      number: 2,
      sql: """
        ALTER TABLE orders ADD COLUMN collaborative_order text;
        ALTER TABLE orders ADD COLUMN repeats text;
        CREATE INDEX orders_by_collaborative_order ON orders (collaborative_order)
          WHERE collaborative_order IS NOT NULL;

        CREATE TABLE collaborative_orders (
          id text PRIMARY KEY,
          tenant text NOT NULL,
          circle text NOT NULL,
          session_id text NOT NULL,
          initiated_by text NOT NULL,
          order_type text NOT NULL,
          for_members int8 NOT NULL,
          is_open int8 NOT NULL,
          status text NOT NULL,
          state text,
          total int8,
          split_type text,
          finalized_at int8,
          created_at int8 NOT NULL,
          updated_at int8 NOT NULL,
          version int8 NOT NULL
        );
        CREATE INDEX collaborative_orders_by_circle ON collaborative_orders (tenant, circle, status, created_at, id);
        CREATE UNIQUE INDEX collaborative_orders_running ON collaborative_orders (circle)
          WHERE for_members = 1 AND status IN ('active', 'locked');
        CREATE INDEX collaborative_orders_unopened ON collaborative_orders (created_at) WHERE is_open = 0;

        CREATE TABLE order_participants (
          collaborative_order text NOT NULL,
          phone text NOT NULL,
          tenant text NOT NULL,
          participant text NOT NULL,
          name text NOT NULL,
          joined_at int8 NOT NULL,
          PRIMARY KEY (collaborative_order, phone)
        );
        CREATE INDEX order_participants_by_customer ON order_participants (tenant, phone);
        """),
    RecordMigration(
      number: 3,
      sql: """
        CREATE TABLE tenants (
          id text PRIMARY KEY,
          name text NOT NULL,
          created_at int8 NOT NULL,
          updated_at int8 NOT NULL,
          version int8 NOT NULL
        );
        CREATE INDEX tenants_by_creation ON tenants (created_at, id);

        CREATE TABLE api_keys (
          id text PRIMARY KEY,
          tenant text NOT NULL,
          label text NOT NULL,
          hash text NOT NULL,
          created_at int8 NOT NULL,
          expires_at int8,
          revoked_at int8,
          last_used_at int8
        );
        CREATE INDEX api_keys_by_tenant ON api_keys (tenant, created_at, id);
        """),
    WebhookSchema.migration,
    RecordMigration(
      number: 5,
      sql: """
        CREATE TABLE assistant_sessions (
          id text PRIMARY KEY,
          tenant text NOT NULL,
          phone text,
          order_state text NOT NULL,
          created_at int8 NOT NULL,
          updated_at int8 NOT NULL,
          version int8 NOT NULL
        );
        CREATE INDEX assistant_sessions_by_age ON assistant_sessions (updated_at, id);

        CREATE TABLE assistant_calls (
          session text NOT NULL,
          call text NOT NULL,
          number int8 NOT NULL,
          fingerprint text NOT NULL,
          result text NOT NULL,
          PRIMARY KEY (session, call)
        );
        CREATE INDEX assistant_calls_by_number ON assistant_calls (session, number);

        CREATE TABLE secrets (
          name text PRIMARY KEY,
          value text NOT NULL
        );
        """),
    // A menu's `charges` are added to the tenant's orders; an order's are those that it has. Null: not set.
    RecordMigration(
      number: 6,
      sql: """
        ALTER TABLE menus ADD COLUMN charges text;
        ALTER TABLE orders ADD COLUMN charges text;
        """),
    // An invitation leads to the order at a table, or else into one room. A table's room is that of its last order. A
    // tenant's `guests` is null until it is set.
    RecordMigration(
      number: 7,
      sql: """
        ALTER TABLE tenants ADD COLUMN guests text;

        CREATE TABLE invitations (
          id text PRIMARY KEY,
          code text NOT NULL,
          tenant text NOT NULL,
          table_name text,
          session_id text,
          created_at int8 NOT NULL,
          expires_at int8,
          most_guests int8,
          withdrawn_at int8
        );
        CREATE UNIQUE INDEX invitations_by_code ON invitations (code);
        CREATE UNIQUE INDEX invitations_of_tables ON invitations (tenant, table_name)
          WHERE table_name IS NOT NULL AND withdrawn_at IS NULL;
        CREATE INDEX invitations_by_room ON invitations (session_id, created_at);
        CREATE INDEX invitations_by_age ON invitations (created_at) WHERE table_name IS NULL;

        CREATE TABLE invitation_guests (
          invitation text NOT NULL,
          participant text NOT NULL,
          came_at int8 NOT NULL,
          PRIMARY KEY (invitation, participant)
        );
        """),
    // Of the codes and tokens of staff only digests are stored.
    // `processes` has what each process of a cluster last wrote about itself, as JSON.
    RecordMigration(
      number: 8,
      sql: """
        ALTER TABLE tenants ADD COLUMN settings text;
        ALTER TABLE customers ADD COLUMN number_changed_at int8;
        ALTER TABLE orders ADD COLUMN number int8;
        ALTER TABLE orders ADD COLUMN customer_name text;
        CREATE INDEX collaborative_orders_open ON collaborative_orders (tenant, created_at, id)
          WHERE status IN ('active', 'locked');

        CREATE TABLE order_numbers (
          tenant text PRIMARY KEY,
          last int8 NOT NULL
        );

        CREATE TABLE events (
          id text PRIMARY KEY,
          tenant text NOT NULL,
          number int8,
          type text NOT NULL,
          at int8 NOT NULL,
          data text NOT NULL
        );
        CREATE INDEX events_by_number ON events (number) WHERE number IS NOT NULL;
        CREATE INDEX events_by_tenant ON events (tenant, number) WHERE number IS NOT NULL;
        CREATE INDEX events_without_number ON events (at, id) WHERE number IS NULL;
        CREATE INDEX events_by_age ON events (at);

        CREATE TABLE staff (
          id text PRIMARY KEY,
          tenant text NOT NULL,
          name text NOT NULL,
          role text NOT NULL,
          code text,
          code_expires_at int8,
          created_at int8 NOT NULL,
          updated_at int8 NOT NULL,
          version int8 NOT NULL,
          removed_at int8
        );
        CREATE INDEX staff_by_tenant ON staff (tenant, created_at, id);
        CREATE UNIQUE INDEX staff_by_code ON staff (code) WHERE code IS NOT NULL;

        CREATE TABLE staff_sessions (
          id text PRIMARY KEY,
          staff text NOT NULL,
          hash text NOT NULL,
          device text NOT NULL,
          created_at int8 NOT NULL,
          last_used_at int8 NOT NULL,
          ended_at int8
        );
        CREATE INDEX staff_sessions_by_staff ON staff_sessions (staff, created_at, id);

        CREATE TABLE staff_actions (
          id text PRIMARY KEY,
          tenant text NOT NULL,
          staff text NOT NULL,
          name text NOT NULL,
          action text NOT NULL,
          subject text,
          detail text,
          at int8 NOT NULL
        );
        CREATE INDEX staff_actions_by_time ON staff_actions (tenant, at, id);
        CREATE INDEX staff_actions_by_age ON staff_actions (at);

        CREATE TABLE processes (
          name text PRIMARY KEY,
          node text NOT NULL,
          written_at int8 NOT NULL,
          figures text NOT NULL
        );
        """),
    PaymentSchema.migration,
    NoticeSchema.migration,
    PaymentSchema.incidents,
    CustomerSchema.migration,
    // `allowances` counts what guests and customers cause, until `ends_at`.
    RecordMigration(
      number: 13,
      sql: """
        CREATE TABLE allowances (
          id text PRIMARY KEY,
          used int8 NOT NULL,
          ends_at int8 NOT NULL
        );
        CREATE INDEX allowances_by_end ON allowances (ends_at);

        CREATE INDEX assistant_sessions_by_customer ON assistant_sessions (phone, tenant) WHERE phone IS NOT NULL;
        """),
    ConversationSchema.migration,
    OrderSchema.migration,
    FulfilmentSchema.migration,
    SittingSchema.migration,
    InvoiceSchema.migration,
    GuestCircleSchema.migration,
    // Each order reads the settings, and a logo is a hundred times as large as the rest.
    RecordMigration(number: 20, sql: "ALTER TABLE tenants ADD COLUMN logo text;"),
    EventSchema.migration,
    DeliverySchema.migration,
    RecordMigration(number: 23, sql: "ALTER TABLE webhook_deliveries ADD COLUMN traceparent text;"),
    ConversationSchema.voice,
    SetupSchema.migration,
    PictureSchema.migration,
    RecordMigration(number: 27, sql: "ALTER TABLE orders ADD COLUMN table_name text;"),
    SalesRollups.migration,
    CustomerSchema.erasures,
    Retention.migration,
    // Who holds a time slot or a conversation, as digests.
    RecordMigration(
      number: 31,
      sql: """
        ALTER TABLE quarter_places ADD COLUMN holder text;
        CREATE INDEX quarter_places_by_holder ON quarter_places (holder) WHERE holder IS NOT NULL;
        ALTER TABLE voice_conversations ADD COLUMN guest text;
        ALTER TABLE voice_conversations ADD COLUMN address text;
        ALTER TABLE voice_conversations ADD COLUMN is_evicted int8 NOT NULL DEFAULT 0;
        """),
    // `buyer` is JSON. Rollups are a cache, and lack the reconciliation.
    RecordMigration(
      number: 32,
      sql: """
        ALTER TABLE sittings ADD COLUMN merged_into text;
        ALTER TABLE orders ADD COLUMN discount_reason text;
        ALTER TABLE orders ADD COLUMN buyer text;
        ALTER TABLE invoices ADD COLUMN buyer text;
        DELETE FROM sales_rollups;
        """),
    EventSchema.bodies,
    UpgradeWatch.migration,
    CircleSchema.migration,
    RecordMigration(number: 36, level: .rollback, sql: "ALTER TABLE orders ADD COLUMN round_number int8;"),
    CircleSchema.profiles,
  ]
}
