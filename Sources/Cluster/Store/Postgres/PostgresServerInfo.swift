/// What a server tells about itself and its replication. Managed services refuse some of these functions.
struct PostgresServerInfo {
  /// Empty if it is not available.
  private(set) var system = ""
  private(set) var timeline: Int64?
  /// Whether standbys can be counted, and a promoted one says how far it had come.
  private(set) var showsReplication = false

  init() {}

  /// Must not run in a transaction, which a refusal would abort.
  init(_ connection: PostgresConnection) throws(PostgresFailure) {
    func select(_ query: String) throws(PostgresFailure) -> String? {
      do {
        return try connection.run("SELECT \(query)").asText(0)
      } catch {
        guard error.isUnsupported else { throw error }
        return nil
      }
    }
    system = try select("system_identifier FROM pg_control_system()") ?? ""
    // A WAL segment's name begins with its timeline.
    timeline = try select("pg_walfile_name(pg_current_wal_lsn())").flatMap { Int64($0.prefix(8), radix: 16) }
    showsReplication = try select("count(*), pg_last_xact_replay_timestamp() FROM pg_stat_get_wal_senders()") != nil
  }

  /// For the log; nil if nothing is missing.
  func limitation(cluster: String) -> String? {
    if timeline == nil {
      return """
        the database refuses pg_current_wal_lsn() or pg_walfile_name(), so a failover or point-in-time restore that \
        loses commits cannot be detected: run \(StoreIdentity.newHistoryCommand(for: cluster)) after one
        """
    }
    return showsReplication
      ? nil
      : """
      the database refuses pg_stat_get_wal_senders() or pg_last_xact_replay_timestamp(), so every failover counts \
      as one that has lost commits, and clients reload
      """
  }
}
