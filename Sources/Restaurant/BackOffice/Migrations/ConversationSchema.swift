import Store

enum ConversationSchema {
  /// `joins` counts the protocol sessions that have joined a conversation, and so tells their request ids apart.
  static let migration = RecordMigration(
    number: 14, sql: "ALTER TABLE assistant_sessions ADD COLUMN joins int8 NOT NULL DEFAULT 0;")

  /// - `voice_settings`: `sealed_key` is for `key_provider` only, and encrypted with a key that is not in the store.
  /// - `voice_conversations`: those that go on. One whose process has died stops counting at `paid_until`.
  static let voice = RecordMigration(
    number: 24,
    sql: """
      CREATE TABLE voice_settings (
        tenant text PRIMARY KEY,
        is_on int8 NOT NULL,
        key_provider text,
        sealed_key text,
        key_hint text,
        guest_minutes int8 NOT NULL,
        address_minutes int8 NOT NULL,
        tenant_minutes int8 NOT NULL,
        max_conversations int8 NOT NULL,
        version int8 NOT NULL
      );

      CREATE TABLE voice_conversations (
        tenant text NOT NULL,
        id text NOT NULL,
        paid_until int8 NOT NULL,
        PRIMARY KEY (tenant, id)
      );
      """)
}
