import Membership
import RoomCore

/// The open connections, and which of them lead to processes of this store.
///
/// A connection to any other process stays open, but carries neither gossip nor sessions of this one. Gateways write no
/// heartbeats, so they cannot be verified. They check their own peers instead.
struct PeerTrust: Sendable {
  var lines: [any PeerLine] = []
  var verifier: StoreVerifier
  /// Only in a gateway without a store.
  var proxy: StoreProxy?
  /// Verified nodes that have named another history, or were found foreign since.
  private var diverged: Set<NodeID> = []

  init(hasStore: Bool, deadlines: Deadlines) {
    verifier = StoreVerifier(deadlines: deadlines)
    proxy = hasStore ? nil : StoreProxy(deadlines: deadlines)
  }

  var nodeLines: [any PeerLine] { lines.filter { $0.peer.kind == .node } }
  var dialedNodeLines: [any PeerLine] { nodeLines.filter { $0.direction != .incoming } }

  /// The names of the other nodes that wrote heartbeats at the last read.
  private func otherNodes(_ me: NodeID) -> Set<String> {
    Set(verifier.freshRows.keys.map(\.stableName)).subtracting([me.stableName])
  }

  /// Those to which this process has dialed no connection.
  func unconnectedNodes(_ me: NodeID) -> Set<String> {
    otherNodes(me).subtracting(dialedNodeLines.map(\.peer.node.stableName))
  }

  func canDial(_ me: NodeID) -> Bool { !dialedNodeLines.isEmpty || unconnectedNodes(me).isEmpty }

  /// Whether the cluster's nodes use two stores, or are moving to a new history.
  var isSplit: Bool { !diverged.isEmpty }

  func isReached(_ me: NodeID) -> Bool {
    guard verifier.table != nil else { return false }
    let others = otherNodes(me)
    let callers = others.intersection(lines.filter { $0.direction == .incoming }.map(\.peer.node.stableName))
    return callers.count * 2 >= others.count
  }

  /// Call it after each change of connections or verdicts.
  ///
  /// - Parameter history: of this process's store; nil if it has none.
  mutating func update(history: String?) {
    func peers(_ lines: [any PeerLine]) -> [NodeID: Bool] {
      lines.reduce(into: [:]) { $0[$1.peer.node] = $1.peer.verifiesStore }
    }
    let dialed = dialedNodeLines
    verifier.setPeers(peers(nodeLines))
    proxy?.setPeers(peers(dialed), &verifier)
    // Only dialed connections are renewed when a node's history changes.
    let own = history ?? verifier.table?.history
    let others = dialed.filter { own != nil && StoreHistory.named(in: $0.peer.features) ?? own != own }
    diverged = Set((others.map(\.peer.node) + verifier.foreignPeers).filter(verifier.wasVerified))
  }

  mutating func receive(
    _ response: HeartbeatResponse, from node: NodeID, now: MonotonicTime
  ) -> [StoreVerifier.Directive] {
    verifier.receive(response, from: node, now: now)
    return proxy?.receive(response, from: node, &verifier, now: now) ?? []
  }

  func trusts(_ line: any PeerLine, _ swim: Swim) -> Bool {
    let peer = line.peer
    if peer.kind == .node { return verifier.isVerified(peer.node) && !diverged.contains(peer.node) }
    let isNode = swim.ownRecord.member.isNode
    // Two gateways would be a bridge between two stores.
    if !isNode, isSplit || verifier.hasForeignPeers { return false }
    return line.direction == .incoming || swim.knows(peer.node) || (isNode ? peer.verifiesStore : isJoiningBlindly)
  }

  /// A gateway without a store may only know the addresses of other gateways.
  private var isJoiningBlindly: Bool { proxy != nil && verifier.table == nil }

  /// What may be believed of a message; nil for nothing.
  func filter(_ message: GossipMessage, from line: any PeerLine, _ swim: Swim) -> GossipMessage? {
    guard trusts(line, swim) else { return nil }
    guard line.peer.kind == .gateway, !line.peer.verifiesStore, !isJoiningBlindly else { return message }
    // A gateway up to 0.3.0 passes on what any node says.
    return GossipMessage(
      sender: message.sender, body: message.body, members: message.members.filter { swim.knows($0.node) })
  }
}

extension PeerHello {
  /// The feature of processes that verify their peers' store. Nodes with it respond to heartbeat requests.
  package static let storeVerification = "verify-store"

  var verifiesStore: Bool { features.contains(Self.storeVerification) }
}
