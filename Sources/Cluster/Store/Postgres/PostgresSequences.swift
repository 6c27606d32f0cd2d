/// Finds sequences that are behind their tables. Logical replication copies rows, but no sequences.
///
/// New rooms would then get ids that are taken, and new reports would overtake those that wait.
enum PostgresSequences {
  private static let tables = ["rooms", "outbox"]

  /// - Parameter columns: of `name`, `sequence` and `max_id`.
  private static func selectBehind(_ columns: String, and condition: String = "true") -> String {
    let all = tables.map {
      "SELECT '\($0)' AS name, pg_get_serial_sequence('\($0)', 'id')::regclass AS sequence, max(id) AS max_id FROM \($0)"
    }
    // A role may insert without any right to the sequence.
    return """
      SELECT \(columns) FROM (\(all.joined(separator: " UNION ALL "))) AS tables WHERE \(condition) AND max_id >
        CASE WHEN has_sequence_privilege(sequence, 'SELECT, USAGE') THEN coalesce(pg_sequence_last_value(sequence), 0) END
      """
  }

  /// The names of their tables.
  static func behind(on connection: PostgresConnection) throws(PostgresFailure) -> [String] {
    let result = try connection.run(selectBehind("name"))
    return result.rows.map { result.string($0, 0) }
  }

  /// Leaves out those that the role may not change.
  ///
  /// - Returns: whether any was repaired.
  @discardableResult
  static func repair(on connection: PostgresConnection) throws(PostgresFailure) -> Bool {
    try connection.run(selectBehind("setval(sequence, max_id)", and: "has_sequence_privilege(sequence, 'UPDATE')"))
      .count > 0
  }
}
