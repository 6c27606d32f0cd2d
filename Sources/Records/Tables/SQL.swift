/// Parts of statements that many tables share.
enum SQL {
  /// The column `tenant` as an expression that no index matches. Use it where another index is the selective one: SQLite's
  /// planner prefers any that begins with the tenant, and would read all of the tenant's rows.
  static let unindexedTenant = "tenant || ''"
}
