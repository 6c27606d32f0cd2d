import Store

/// Guests in circles, links into circles, and codes for a second device.
///
/// `member` is a member's id in its circle. `browser` is a digest of a browser's secret. A seat is a member's id in the room of
/// an order. `circles.used_at` is null unless the circle has had guests or browsers.
enum CircleSchema {
  static let migration = RecordMigration(
    number: 35, level: .rollback,
    sql: """
      ALTER TABLE circles ADD COLUMN saved_from text;
      ALTER TABLE circles ADD COLUMN closed_at int8;
      ALTER TABLE circles ADD COLUMN used_at int8;
      ALTER TABLE circle_members ADD COLUMN id text;
      CREATE INDEX circles_by_creation ON circles (tenant, created_at, id);
      CREATE INDEX circles_by_use ON circles (used_at) WHERE used_at IS NOT NULL;

      CREATE TABLE circle_guests (
        circle text NOT NULL,
        id text NOT NULL,
        name text NOT NULL,
        role text NOT NULL,
        status text NOT NULL,
        joined_at int8 NOT NULL,
        origin_room text,
        origin_participant text,
        PRIMARY KEY (circle, id)
      );
      CREATE INDEX circle_guests_by_origin ON circle_guests (origin_participant) WHERE origin_participant IS NOT NULL;

      CREATE TABLE circle_browsers (
        circle text NOT NULL,
        browser text NOT NULL,
        member text NOT NULL,
        PRIMARY KEY (circle, browser)
      );
      CREATE INDEX circle_browsers_by_browser ON circle_browsers (browser);

      CREATE TABLE circle_seats (
        room text NOT NULL,
        member text NOT NULL,
        circle text NOT NULL,
        participant text NOT NULL,
        PRIMARY KEY (room, member)
      );
      CREATE INDEX circle_seats_by_member ON circle_seats (circle, member);

      CREATE TABLE circle_invitations (
        code text PRIMARY KEY,
        circle text NOT NULL,
        invited_by text NOT NULL,
        member text,
        expires_at int8 NOT NULL
      );
      CREATE INDEX circle_invitations_by_circle ON circle_invitations (circle);
      CREATE INDEX circle_invitations_by_expiry ON circle_invitations (expires_at);

      CREATE TABLE device_codes (
        id text PRIMARY KEY,
        browser text NOT NULL,
        sealed text NOT NULL,
        expires_at int8 NOT NULL
      );
      CREATE INDEX device_codes_by_browser ON device_codes (browser);
      CREATE INDEX device_codes_by_expiry ON device_codes (expires_at);
      """)

  /// A `profile` is in its member's row, so that 0.5.0 deletes it with the member, too. It and `audience` are JSON.
  static let profiles = RecordMigration(
    number: 37, level: .memberProfiles,
    sql: """
      ALTER TABLE circles ADD COLUMN profiles_until int8;
      ALTER TABLE circle_members ADD COLUMN needs_acceptance int8;
      ALTER TABLE circle_members ADD COLUMN invited_as text;
      ALTER TABLE circle_members ADD COLUMN profile text;
      ALTER TABLE circle_guests ADD COLUMN profile text;
      ALTER TABLE order_contacts ADD COLUMN audience text;
      ALTER TABLE order_contacts ADD COLUMN address_source text;
      ALTER TABLE order_contacts ADD COLUMN is_hidden int8;
      CREATE INDEX order_contacts_by_source ON order_contacts (address_source) WHERE address_source IS NOT NULL;
      """)
}
