/// What the built-in drills run on.
package struct DrillSetup: Sendable {
  package var program: String
  /// The release that an upgrade begins with.
  package var oldProgram: String?
  /// The server for a cluster of the drill's own; nil for SQLite.
  package var postgresURL: String?
  /// Nil for a cluster of the drill's own.
  package var adapter: CommandAdapter?
  /// Whether the program is built on `StonepotRooms`, and so has no restaurants.
  package var isLibraryProgram = false
  package var seeds = 1...5

  package init(program: String) { self.program = program }

  /// - Parameter names: the processes that may have faults; empty for all.
  func plan(_ seed: Int, only names: [String] = []) -> FaultPlan {
    FaultPlan(seed: seed, hasPostgres: postgresURL != nil, names: names.isEmpty ? LocalCluster.names : names)
  }
}
