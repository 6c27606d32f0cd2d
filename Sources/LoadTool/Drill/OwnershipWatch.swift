/// How many slots each node owned at one moment of a drill, as a gateway saw it.
package struct OwnershipMoment: Codable, Sendable, Equatable {
  /// Since the start of the load.
  package var second: Double
  /// By node name. Slots without an owner have an empty name.
  package var slots: [String: Int]

  package init(second: Double, _ cluster: ClusterStatus) {
    self.second = second
    slots = cluster.members.filter { $0.kind == .node }.reduce(into: ["": cluster.unownedSlots]) {
      $0[$1.name, default: 0] += $1.slots
    }
  }
}

/// Asks gateways twice a second which node owns which slots.
struct OwnershipWatch: Sendable {
  private static let interval = Duration.milliseconds(500)

  let cluster: ClusterStatusClient
  let start: UInt64

  /// Runs until the task is cancelled. While no gateway answers, there are no samples.
  func run() async -> [OwnershipMoment] {
    var moments: [OwnershipMoment] = []
    while !Task.isCancelled {
      if let status = try? await cluster.fetch() {
        moments.append(OwnershipMoment(second: rounded(Double(DrillRunner.now - start) / 1e9), status))
      }
      do { try await Task.sleep(for: Self.interval) } catch { break }
    }
    return moments
  }

}
