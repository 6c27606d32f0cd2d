/// A program of the library `StonepotRooms` appends its name to its cluster's. So a store says whose rooms it has.
extension StoreIdentity {
  package static func clusterSuffix(of program: String) -> String { " (\(program) rooms)" }

  /// Nil for `stonepot`.
  package static func roomProgram(of cluster: String) -> String? {
    cluster.firstMatch(of: #/ \(([a-z0-9_-]{1,64}) rooms\)$/#).map { String($0.output.1) }
  }

  package var roomProgram: String? { Self.roomProgram(of: cluster) }

  /// For remedies in messages.
  package static func newHistoryCommand(for cluster: String) -> String {
    "\(roomProgram(of: cluster) ?? "stonepot") store new-history"
  }
}
