package import Link
package import RoomCore

/// What HTTP can read of the cluster, and change for an operator.
package protocol ClusterControl: Sendable {
  /// The cluster as this process sees it, as JSON.
  ///
  /// - Parameter sessions: the number of this process's own clients.
  func report(sessions: Int) async -> [UInt8]

  /// The owner of each slot, as JSON.
  func slots() -> [UInt8]

  /// The name of the slot's owner, as far as this process knows.
  func owner(of slot: Slot) -> String?

  /// Makes the node with this name hand off all slots and claim none, or lets it claim slots again.
  ///
  /// - Parameter name: nil for this process.
  func setDraining(_ isDraining: Bool, _ name: String?) throws(OperatorRefusal)

  /// Moves a slot to the node with this name.
  func move(_ slot: Slot, to name: String) throws(OperatorRefusal)
}
