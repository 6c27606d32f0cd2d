import Store

enum OrderSchema {
  /// Where and when an order is wanted, and what has become of it.
  static let migration = RecordMigration(
    number: 15,
    sql: """
      ALTER TABLE orders ADD COLUMN sitting text;
      ALTER TABLE orders ADD COLUMN included_taxes text NOT NULL DEFAULT '[]';
      ALTER TABLE orders ADD COLUMN changes text NOT NULL DEFAULT '[]';
      ALTER TABLE orders ADD COLUMN contact text;
      ALTER TABLE orders ADD COLUMN wanted_at int8;
      ALTER TABLE orders ADD COLUMN start_at int8;
      ALTER TABLE orders ADD COLUMN expected_at int8;
      ALTER TABLE orders ADD COLUMN reason text;
      ALTER TABLE collaborative_orders ADD COLUMN reason text;
      CREATE INDEX orders_by_sitting ON orders (sitting) WHERE sitting IS NOT NULL;
      """)
}
