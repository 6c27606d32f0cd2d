import RoomCore
import Store

extension RecordTransaction {
  /// The number of waiting deliveries in a table, counted up to 10 000, and when the oldest was due.
  func backlog(of table: StaticString) throws -> (waiting: Int, oldestDue: Timestamp?) {
    let count = try first(
      Int.self,
      """
      SELECT count(*) FROM (
        SELECT 1 FROM \(table) WHERE due_at IS NOT NULL ORDER BY due_at LIMIT 10000) AS waiting
      """)
    let oldest = try first(
      Timestamp.self, "SELECT due_at FROM \(table) WHERE due_at IS NOT NULL ORDER BY due_at LIMIT 1")
    return (count ?? 0, oldest)
  }
}

extension Collection<String> {
  /// A fixed number of parameters for `NOT IN`. Missing ones are empty texts, which no receiver has as its name.
  func parameters(_ count: Int) -> [any ColumnValue] {
    let names = sorted()
    return (0..<count).map { $0 < names.count ? names[$0] : "" }
  }
}
