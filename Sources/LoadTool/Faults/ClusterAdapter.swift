package enum ProcessAction: String, Sendable {
  /// Ends a process at once, as a crash does.
  case kill
  /// Lets it hand its rooms over, and waits for its end.
  case stop
  case start
}

/// Stops and starts the processes of a cluster.
package protocol ClusterAdapter: Sendable {
  /// What `perform` would do.
  func describe(_ action: ProcessAction, _ member: ClusterStatus.Member) -> String

  /// Runs to its end also in a cancelled task, so that it can be undone.
  func perform(_ action: ProcessAction, _ member: ClusterStatus.Member) async throws
}
