public import RoomCore

/// Which node should own which slot, by weighted rendezvous hashing.
///
/// Each pair of node and slot has a fixed number `u` between 0 and 1, and a slot belongs to the node with the smallest
/// −log₂(u) / weight. A new node only takes slots for itself, and the slots of a lost node are divided among the others
/// in proportion to their weights; no other slot moves. Nodes count by their stable name, so a restart changes nothing.
///
/// Chance alone gives the busiest of 100 nodes 1.75 times its share. So the *bounded* form takes all pairs in the order of
/// their scores, and gives a node a free slot only until it has 1.03 times its share, rounded up. The price is that a join
/// or a loss also moves some slots between other nodes.
///
/// The arithmetic uses integers, so that every process gets the same result.
/// Source: D. Thaler, C. Ravishankar, "Using name-based mappings to increase hit rates", 1998; the weights after C.
/// Schindelhauer, G. Schomaker, "Weighted distributed hash tables", 2005 (logarithmic method).
public struct Placement: Sendable, Equatable {
  public struct Candidate: Sendable, Hashable {
    public let node: NodeID
    public let name: String
    public let weight: Int

    public init(node: NodeID, name: String, weight: Int) {
      self.node = node
      self.name = name
      self.weight = weight
    }
  }

  /// A node and a slot, ordered by distance / weight, then by the node's name, then by slot.
  private struct Pair: Comparable {
    let distance: UInt64
    let weight: UInt64
    let candidate: Int
    let slot: Int

    static func < (left: Pair, right: Pair) -> Bool {
      // Each product is below 2³⁹ · 2¹⁶.
      (left.distance * right.weight, left.candidate, left.slot) < (
        right.distance * left.weight, right.candidate, right.slot
      )
    }
  }

  private static let maxPercentOfShare = 103

  /// Sorted by name, without nodes of weight 0.
  public let candidates: [Candidate]
  public let isBounded: Bool
  /// For each candidate and slot.
  private let distances: [[UInt64]]
  /// For each slot an index into `candidates`; empty without candidates.
  private let choices: [Int]

  /// - Parameter previous: saves computing the distances of its candidates again, and does not change the result.
  public init(over nodes: [Candidate], isBounded: Bool = false, reusing previous: Placement? = nil) {
    candidates = Self.ordered(nodes)
    self.isBounded = isBounded
    let known = Dictionary(zip(previous?.candidates.map(\.name) ?? [], previous?.distances ?? [])) { first, _ in first }
    distances = candidates.map { node in known[node.name] ?? Slot.all.map { Self.distance(of: node.name, to: $0) } }
    choices = candidates.isEmpty ? [] : Self.assign(distances, weights: candidates.map(\.weight), isBounded: isBounded)
  }

  static func ordered(_ nodes: [Candidate]) -> [Candidate] {
    nodes.filter { $0.weight > 0 }.sorted { ($0.name, $0.node) < ($1.name, $1.node) }
  }

  /// - Returns: nil if no node can own it.
  public func owner(of slot: Slot) -> NodeID? {
    choices.isEmpty ? nil : candidates[choices[slot.number]].node
  }

  func slots(of node: NodeID) -> [Slot] {
    guard let index = candidates.firstIndex(where: { $0.node == node }) else { return [] }
    return choices.indices.filter { choices[$0] == index }.map { Slot($0) }
  }

  /// Only each slot's best pair is queued. Its next one is looked for when that node turns out to be full.
  private static func assign(_ distances: [[UInt64]], weights: [Int], isBounded: Bool) -> [Int] {
    let total = weights.reduce(0, +) * 100
    var capacities = weights.map { isBounded ? (Slot.count * $0 * maxPercentOfShare + total - 1) / total : Slot.count }
    func bestPair(of slot: Int) -> Pair {
      var best: Pair?
      for index in weights.indices where capacities[index] > 0 {
        let pair = Pair(distance: distances[index][slot], weight: UInt64(weights[index]), candidate: index, slot: slot)
        best = min(best ?? pair, pair)
      }
      guard let best else { preconditionFailure("weights of \(weights) leave no room for slot \(slot)") }
      return best
    }
    var choices = Array(repeating: 0, count: Slot.count)
    var queue = choices.indices.map(bestPair).sorted(by: >)
    while let pair = queue.popLast() {
      if capacities[pair.candidate] > 0 {
        capacities[pair.candidate] -= 1
        choices[pair.slot] = pair.candidate
      } else {
        let next = bestPair(of: pair.slot)
        queue.insert(next, at: queue.partitioningIndex { $0 < next })
      }
    }
    return choices
  }

  /// −log₂(u), in units of 2⁻³².
  package static func distance(of name: String, to slot: Slot) -> UInt64 {
    var hasher = StableHasher()
    hasher.combine(name)
    hasher.combine(Int64(slot.number))
    return (64 << 32) - FixedPoint.log2(max(1, hasher.finish()))
  }
}
