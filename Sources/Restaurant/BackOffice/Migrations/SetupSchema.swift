import Store

/// Set-up links, and what a restaurant gets from one.
///
/// A link's `id` is the digest of its code, and its `tenant` is empty if it creates one. `front_tenant` has at most one
/// row. The currency is a column of its own, because earlier releases drop the settings that they do not know.
enum SetupSchema {
  static let migration = RecordMigration(
    number: 25,
    sql: """
      ALTER TABLE tenants ADD COLUMN currency text;

      CREATE TABLE setup_links (
        id text PRIMARY KEY,
        tenant text NOT NULL,
        expires_at int8 NOT NULL,
        used_at int8,
        attempt text,
        session text
      );
      CREATE INDEX setup_links_by_end ON setup_links (expires_at);
      CREATE INDEX setup_links_unused ON setup_links (tenant, expires_at) WHERE used_at IS NULL;

      CREATE TABLE checklists (
        tenant text PRIMARY KEY,
        is_open int8 NOT NULL,
        done text NOT NULL,
        skipped text NOT NULL
      );

      CREATE TABLE front_tenant (
        tenant text PRIMARY KEY
      );
      """)
}
