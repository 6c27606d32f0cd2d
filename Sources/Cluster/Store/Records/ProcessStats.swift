package import RoomCore

/// What a process of a cluster last wrote about itself.
package struct ProcessStats: Sendable, Equatable {
  package let node: NodeID
  /// By the clock of the process that wrote them.
  package let writtenAt: Timestamp
  /// A JSON object.
  package let text: String

  package init(node: NodeID, writtenAt: Timestamp, text: String) {
    (self.node, self.writtenAt, self.text) = (node, writtenAt, text)
  }
}

/// A table in which the processes of a cluster leave their stats for each other.
package protocol ProcessStatsStore: Sendable {
  func write(stats text: String, of node: NodeID, named name: String) async throws
  func stats() async throws -> [ProcessStats]
  func deleteOldStats() async throws
}
