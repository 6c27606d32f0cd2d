import Store

/// The contacts of collaborative orders, and the places of orders in quarters of an hour.
///
/// A contact without `entered_by` is from staff. A place with `held_until` is a hold.
enum FulfilmentSchema {
  static let migration = RecordMigration(
    number: 16,
    sql: """
      CREATE TABLE order_contacts (
        id text PRIMARY KEY,
        tenant text NOT NULL,
        collaborative_order text NOT NULL,
        entered_by text,
        phone text,
        contact text NOT NULL,
        is_placed int8 NOT NULL,
        created_at int8 NOT NULL
      );
      CREATE INDEX order_contacts_by_order ON order_contacts (collaborative_order);
      CREATE INDEX order_contacts_by_phone ON order_contacts (tenant, phone);
      CREATE INDEX order_contacts_unplaced ON order_contacts (created_at) WHERE is_placed = 0;

      CREATE TABLE quarter_places (
        id text PRIMARY KEY,
        tenant text NOT NULL,
        quarter int8 NOT NULL,
        held_until int8
      );
      CREATE INDEX quarter_places_by_tenant ON quarter_places (tenant, quarter);
      CREATE INDEX quarter_places_by_age ON quarter_places (quarter);
      """)
}
