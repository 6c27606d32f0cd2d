import Store

enum ConversationSchema {
  /// `joins` counts the protocol sessions that have joined a conversation, and so tells their request ids apart.
  static let migration = RecordMigration(
    number: 14, sql: "ALTER TABLE assistant_sessions ADD COLUMN joins int8 NOT NULL DEFAULT 0;")
}
