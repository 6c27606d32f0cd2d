/// One connection's statements for records, and their combinations.
final class RecordStatements {
  final class Statement {
    let number: Int
    let sql: String
    let outline: SQLOutline
    fileprivate let prepared: Prepared
    /// Nil until it has been part of a combined read.
    var columnNames: [String]?

    fileprivate init(_ sql: String, number: Int) {
      (self.number, self.sql, outline, prepared) = (number, sql, SQLOutline(sql), Prepared(sql))
    }

    func prepared(isWriting: Bool) -> PostgresStatement { isWriting ? prepared.writing : prepared.reading }
  }

  /// Transactions that write have their own, because PostgreSQL keeps plans, and one with a full scan would conflict
  /// with all other transactions.
  fileprivate struct Prepared {
    let reading, writing: PostgresStatement

    init(_ sql: String) { (reading, writing) = (PostgresStatement("read", sql), PostgresStatement("write", sql)) }
  }

  /// Each takes memory in the server. Beyond these, statements are sent one by one.
  private static let mostCombinations = 256

  private var statements: [String: Statement] = [:]
  private var combinations: [[Int]: Prepared] = [:]
  /// The integer columns of each table; nil until it is needed.
  var integerColumns: [String: Set<String>]?

  subscript(sql: String) -> Statement {
    if let known = statements[sql] { return known }
    let new = Statement(sql, number: statements.count)
    statements[sql] = new
    return new
  }

  /// - Returns: nil if there are too many.
  func combination(of parts: [Statement], isWriting: Bool, _ sql: () -> String) -> PostgresStatement? {
    let key = parts.map(\.number)
    if combinations[key] == nil, combinations.count < Self.mostCombinations { combinations[key] = Prepared(sql()) }
    return isWriting ? combinations[key]?.writing : combinations[key]?.reading
  }
}
