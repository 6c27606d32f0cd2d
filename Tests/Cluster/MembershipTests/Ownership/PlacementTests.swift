import Membership
import RoomCore
import Testing

/// Thaler and Ravishankar 1998: rendezvous hashing.
@Suite("Placement")
struct PlacementTests {
  private static func candidates(_ weights: [Int]) -> [Placement.Candidate] {
    weights.enumerated().map { Placement.Candidate(node: NodeID("life-\($0)"), name: "node-\($0)", weight: $1) }
  }

  private static func counts(_ placement: Placement, _ nodes: Int) -> [Int] {
    (0..<nodes).map { node in Slot.all.count { placement.owner(of: $0) == NodeID("life-\(node)") } }
  }

  @Test("nodes of equal weight get about the same number of slots", arguments: [2, 3, 5, 10, 30])
  func balance(nodes: Int) {
    let counts = Self.counts(Placement(over: Self.candidates(Array(repeating: 100, count: nodes))), nodes)
    let mean = Double(Slot.count) / Double(nodes)
    #expect(counts.reduce(0, +) == Slot.count)
    // Four standard deviations of a random distribution.
    for count in counts { #expect(abs(Double(count) - mean) < 4 * (mean * (1 - 1 / Double(nodes))).squareRoot()) }
  }

  @Test("the number of slots is proportional to the weight, and weight 0 gets none")
  func weights() {
    let counts = Self.counts(Placement(over: Self.candidates([100, 200, 100, 400, 0])), 5)
    for (count, share) in zip(counts, [128.0, 256, 128, 512, 0]) {
      #expect(abs(Double(count) - share) <= 4 * share.squareRoot())
    }
    #expect(counts[4] == 0)
    let extreme = Self.counts(Placement(over: Self.candidates([1, Member.maxWeight])), 2)
    #expect(extreme[0] < 5)
  }

  @Test("a new node only takes slots for itself; when a node leaves, only its own slots move")
  func movement() {
    let four = Placement(over: Self.candidates([100, 50, 100, 200]))
    let five = Placement(over: Self.candidates([100, 50, 100, 200, 100]))
    var moved = 0
    for slot in Slot.all where four.owner(of: slot) != five.owner(of: slot) {
      #expect(five.owner(of: slot) == NodeID("life-4"))
      moved += 1
    }
    #expect(abs(Double(moved) - 1024 * 100 / 550) < 55)
    // A node whose weight grows only gains slots.
    let heavier = Placement(over: Self.candidates([100, 50, 100, 300]))
    for slot in Slot.all where four.owner(of: slot) != heavier.owner(of: slot) {
      #expect(heavier.owner(of: slot) == NodeID("life-3"))
    }
  }

  @Test("placement depends neither on the order of the nodes nor on restarts")
  func stability() {
    let nodes = Self.candidates([100, 50, 100, 200])
    #expect(Placement(over: nodes.reversed()) == Placement(over: nodes))
    let restarted = nodes.map { Placement.Candidate(node: NodeID("new-\($0.name)"), name: $0.name, weight: $0.weight) }
    let (before, after) = (Placement(over: nodes), Placement(over: restarted))
    for slot in Slot.all {
      let number = before.owner(of: slot)?.name.last
      #expect(after.owner(of: slot)?.name.last == number)
    }
    #expect(Placement(over: []).owner(of: Slot(0)) == nil)
  }

  /// The examples in docs/internals/peer-protocol.md, "Where a room is".
  @Test(
    "placement gives the documented results, so that processes of all versions agree",
    arguments: [
      ([100, 100, 100], "020102220110010202221202"), ([100, 200, 400], "220212220120012202221222"),
    ])
  func golden(weights: [Int], owners: String) {
    let placement = Placement(over: Self.candidates(weights))
    let first = (0..<24).map { placement.owner(of: Slot($0))?.name.last.map(String.init) ?? "-" }.joined()
    #expect(first == owners)
  }

  @Test(
    "distances are exactly as documented",
    arguments: [
      ("node-0", 0, 3_596_350_439), ("node-1", 0, 15_570_764_267), ("node-2", 0, 9_601_528_693),
      ("node-0", 1023, 10_388_899_765), ("küche", 187, 1_108_586_370),
    ] as [(String, Int, UInt64)])
  func distances(name: String, slot: Int, distance: UInt64) {
    #expect(Placement.distance(of: name, to: Slot(slot)) == distance)
  }

  @Test(
    "bounded placement is what its definition says, and no node has more than 1.03 times its share, rounded up",
    arguments: [[100], [100, 100, 100], [1, 65_535], [100, 200, 400, 50, 100], Array(repeating: 100, count: 24)])
  func bounded(weights: [Int]) {
    let nodes = Self.candidates(weights)
    var capacities = weights.map { Int((1.03 * 1024 * Double($0) / Double(weights.reduce(0, +))).rounded(.up)) }
    let pairs = nodes.enumerated().flatMap { index, node in
      Slot.all.map { (Double(Placement.distance(of: node.name, to: $0)) / Double(node.weight), index, $0) }
    }
    var owners: [Slot: NodeID] = [:]
    for (_, index, slot) in pairs.sorted(by: { $0.0 < $1.0 }) where owners[slot] == nil && capacities[index] > 0 {
      capacities[index] -= 1
      owners[slot] = nodes[index].node
    }
    let placement = Placement(over: nodes.reversed(), isBounded: true, reusing: Placement(over: nodes.dropLast()))
    #expect(Slot.all.map(placement.owner) == Slot.all.map { owners[$0] })
  }

  @Test("with the bound, a join moves at most twice the new node's share", arguments: [3, 8, 24, 100])
  func boundedMovement(count: Int) {
    let nodes = Self.candidates(Array(repeating: 100, count: count))
    let (before, after) = (Placement(over: nodes.dropLast(), isBounded: true), Placement(over: nodes, isBounded: true))
    #expect(Slot.all.count { before.owner(of: $0) != after.owner(of: $0) } <= 2 * Slot.count / count)
  }
}
