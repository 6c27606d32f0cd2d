/// Parts of statements that many tables share.
package enum SQL {
  /// The column `tenant` as an expression that no index matches. Use it where another index is the selective one: SQLite's
  /// planner prefers any that begins with the tenant, and would read all of the tenant's rows.
  package static let unindexedTenant = "tenant || ''"
}
