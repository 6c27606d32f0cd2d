/// The response to `GET /v1/cluster`, as far as the driver reads it.
package struct ClusterStatus: Decodable, Sendable {
  package struct Member: Decodable, Sendable, Equatable {
    enum Kind: String, Decodable { case node, gateway }
    struct Figures: Decodable, Equatable {
      let version: String
      let rooms: Int
      var isDebugBuild: Bool?
    }

    let name: String
    let kind: Kind
    /// For peers: `HOST:PORT`.
    let address: String
    /// The id of this run of the process.
    var node = ""
    var status = "alive"
    var weight = 100
    var slots = 0
    var figures: Figures?
    /// Since the responding process last had a message from it.
    var heardMillisAgo: UInt32?

    /// Whether this is the same process, which has begun to stop in order. A node that was killed keeps its weight.
    func isLeaving(after earlier: Member) -> Bool {
      node == earlier.node && (status == "left" || weight == 0 && earlier.weight > 0 && slots < earlier.slots)
    }

    var host: String { address.replacing(/:\d+$/, with: "") }
  }

  static let slotCount = 1024

  /// Members with the same name are runs of the same process.
  let members: [Member]
  package let unownedSlots: Int

  /// Whether these nodes live, and as many gateways: Kubernetes gives a new gateway another name.
  func has(_ expected: [Member]) -> Bool {
    let live = liveMembers
    return expected.allSatisfy { $0.kind == .gateway || live.map(\.name).contains($0.name) }
      && live.count { $0.kind == .gateway } >= expected.count { $0.kind == .gateway }
  }

  /// Whether a node has the share of its weight. Hashing may miss that by up to five standard deviations.
  func hasShare(_ name: String) -> Bool {
    let nodes = liveMembers.filter { $0.kind == .node && $0.weight > 0 }
    guard let node = nodes.first(where: { $0.name == name }) else { return false }
    let part = Double(node.weight) / nodes.reduce(0) { $0 + Double($1.weight) }
    let share = Double(Self.slotCount) * part
    return Double(node.slots) >= share - 5 * (share * (1 - part)).squareRoot()
  }

  /// Sorted by name.
  package var liveMembers: [Member] {
    members.filter { $0.status == "alive" || $0.status == "suspect" }.sorted { $0.name < $1.name }
  }
}
