internal import Foundation

/// A migration of the records' schema for both engines, numbered from 1. The result of a released one never changes.
///
/// In a PostgreSQL store that is in use, each statement is a transaction of its own (`PostgresMigrator`). So the previous
/// release must work after each of them, and `;` may only end a statement.
public struct RecordMigration: Sendable {
  public enum Step: Sendable {
    case sql(String)
    case backfill(Backfill)
  }

  public let number: Int
  /// The feature level of the release that brings it; nil up to 0.4.0. Until the store has that level, the previous release
  /// may start and write at any time. So it only adds tables, indexes, and columns that may be left out.
  public let level: FeatureLevel?
  public let sql: String
  /// Follows `sql` in PostgreSQL. It may change how rows are stored, but not what statements see.
  public let postgres: String
  private let online: [Step]?

  /// - Parameter online: replaces `sql` in a PostgreSQL store that is in use. Required if `sql` changes many rows.
  public init(number: Int, level: FeatureLevel? = nil, sql: String, postgres: String = "", online: [Step]? = nil) {
    self.number = number
    self.level = level
    self.sql = sql
    self.postgres = postgres
    self.online = online
  }

  /// For a PostgreSQL store that is in use. Each has one statement.
  public var steps: [Step] {
    ((online ?? [.sql(sql)]) + [.sql(postgres)]).flatMap { step -> [Step] in
      guard case .sql(let text) = step else { return [step] }
      return text.split(separator: ";").map { $0.trimmingCharacters(in: .whitespacesAndNewlines) }
        .filter { !$0.isEmpty }.map(Step.sql)
    }
  }
}

extension RecordMigration.Step: CustomStringConvertible {
  /// One line for operators.
  public var description: String {
    switch self {
    case .sql(let text): text.prefix { $0 != "(" && $0 != "\n" }.trimmingCharacters(in: .whitespaces)
    case .backfill(let backfill): "backfill \(backfill.table) by \(backfill.key)"
    }
  }
}

/// A change of a table's rows that runs in batches, in the order of an indexed column.
public struct Backfill: Sendable {
  let table: String
  let key: String
  let condition: String
  let update: @Sendable (String) -> String

  /// - Parameters:
  ///   - condition: which rows to visit. Their key must not be null.
  ///   - update: makes the statement from the condition that selects a batch.
  public init(
    _ table: String, by key: String, where condition: String = "true",
    update: @escaping @Sendable (_ batch: String) -> String
  ) {
    self.table = table
    self.key = key
    self.condition = condition
    self.update = update
  }
}
