public import RoomCore

/// Which node should own which slot, by weighted rendezvous hashing.
///
/// Each pair of node and slot has a fixed number `u` between 0 and 1, and a slot belongs to the node with the smallest
/// −log₂(u) / weight. A new node only takes slots for itself, and the slots of a lost node are divided among the others
/// in proportion to their weights; no other slot moves. Nodes count by their stable name, so a restart changes nothing.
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

  /// Sorted by name, without nodes of weight 0.
  public let candidates: [Candidate]
  /// For each slot an index into `candidates`; empty without candidates.
  private let choices: [Int]

  public init(over nodes: [Candidate]) {
    let candidates = Self.ordered(nodes)
    self.candidates = candidates
    choices =
      candidates.isEmpty ? [] : Slot.all.map { slot in Self.choice(for: slot, among: candidates) }
  }

  static func ordered(_ nodes: [Candidate]) -> [Candidate] {
    nodes.filter { $0.weight > 0 }.sorted { ($0.name, $0.node) < ($1.name, $1.node) }
  }

  /// - Returns: nil if no node can own it.
  public func owner(of slot: Slot) -> NodeID? {
    choices.isEmpty ? nil : candidates[choices[slot.number]].node
  }

  private static func choice(for slot: Slot, among candidates: [Candidate]) -> Int {
    var best = 0
    var bestDistance = UInt64.max
    for (index, candidate) in candidates.enumerated() {
      let distance = distance(of: candidate.name, to: slot)
      // distance / weight < bestDistance / bestWeight; each side is below 2³⁹ · 2¹⁶. The first name wins a tie.
      let isCloser =
        index == 0 || distance * UInt64(candidates[best].weight) < bestDistance * UInt64(candidate.weight)
      if isCloser {
        best = index
        bestDistance = distance
      }
    }
    return best
  }

  /// −log₂(u), in units of 2⁻³².
  package static func distance(of name: String, to slot: Slot) -> UInt64 {
    var hasher = StableHasher()
    hasher.combine(name)
    hasher.combine(Int64(slot.number))
    return (64 << 32) - FixedPoint.log2(max(1, hasher.finish()))
  }
}
