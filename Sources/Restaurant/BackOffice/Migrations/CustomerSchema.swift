import Store

/// What revoking a customer's links and erasing a customer leave in the records.
///
/// `erased_participants` names those whom a running order's room still knows, by a digest of their id.
enum CustomerSchema {
  static let migration = RecordMigration(
    number: 12,
    sql: """
      ALTER TABLE customers ADD COLUMN links_revoked_at int8;

      CREATE TABLE erased_participants (
        room text NOT NULL,
        digest text NOT NULL,
        pseudonym text NOT NULL,
        erased_at int8 NOT NULL,
        PRIMARY KEY (room, digest)
      );
      CREATE INDEX erased_participants_by_age ON erased_participants (erased_at);
      """)

  /// The index lets an erasure read only the carts that have changed since its search. Its condition keeps SQLite from
  /// choosing it for other queries. `deferred_erasures` has the participants whose notes the kitchen still needs.
  static let erasures = RecordMigration(
    number: 29,
    sql: """
      CREATE INDEX collaborative_orders_by_update ON collaborative_orders (tenant, updated_at) WHERE updated_at >= 0;

      CREATE TABLE deferred_erasures (
        cart text NOT NULL,
        participant text NOT NULL,
        tenant text NOT NULL,
        pseudonym text NOT NULL,
        PRIMARY KEY (cart, participant)
      );
      """)
}
