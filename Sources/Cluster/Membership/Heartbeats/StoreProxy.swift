public import RoomCore

/// The node through which a gateway without a store reads heartbeats for its `StoreVerifier`.
///
/// Such a gateway cannot know which store is the live one. It begins with the one that has the most nodes, and keeps to
/// it. Only when none of that store's nodes is connected any more does it follow another, as it must after a restore.
public struct StoreProxy: Sendable {
  private struct Candidate {
    var response: HeartbeatResponse
    let firstTable: HeartbeatTable
    let since: MonotonicTime
  }

  private let deadlines: Deadlines
  private var current: (node: NodeID, expiresAt: MonotonicTime)?
  private var candidates: [NodeID: Candidate] = [:]
  /// The dialed nodes that support heartbeat requests, in order.
  private var peers: [NodeID] = []

  public init(deadlines: Deadlines = Deadlines()) { self.deadlines = deadlines }

  /// - Parameter dialed: as for `StoreVerifier.setPeers`.
  public mutating func setPeers(_ dialed: [NodeID: Bool], _ verifier: inout StoreVerifier) {
    peers = dialed.filter(\.value).keys.sorted()
    candidates = candidates.filter { peers.contains($0.key) }
    if let node = current?.node, !peers.contains(node) { current = nil }
    guard peers.isEmpty else { return }
    // Nodes up to 0.3.0 offer no evidence.
    for node in dialed.keys where !verifier.isForeign(node) { verifier.markVerified(node) }
  }

  /// The node whose store counts as the gateway's.
  public var node: NodeID? { current?.node }

  /// The nodes to send a heartbeat request to, in place of a read.
  public mutating func nodesToRead(now: MonotonicTime) -> [NodeID] {
    if let current, now <= current.expiresAt { return [current.node] }
    current = nil
    return peers
  }

  /// Passes the response's table to the verifier if it is that of the gateway's store.
  public mutating func receive(
    _ response: HeartbeatResponse, from node: NodeID, _ verifier: inout StoreVerifier, now: MonotonicTime
  ) -> [StoreVerifier.Directive] {
    if response.isOnCopy {
      candidates[node] = nil
      guard current?.node == node else { return [] }
      current = nil
      verifier.reset()
      return [.forgetCluster]
    }
    if current?.node == node, response.table.history != verifier.table?.history { current = nil }
    let directives = current == nil ? consider(node, with: response, &verifier, now: now) : []
    guard current?.node == node else { return [] }
    // If a slow store made this gateway ask all nodes, it would become slower still.
    current = (node, now + deadlines.heartbeatFresh + (now - response.requestedAt))
    return directives + verifier.take(response.table, startedAt: response.requestedAt, now: now)
  }

  // MARK: Choosing a node

  /// Makes the node the current one if it is acceptable.
  private mutating func consider(
    _ node: NodeID, with response: HeartbeatResponse, _ verifier: inout StoreVerifier, now: MonotonicTime
  ) -> [StoreVerifier.Directive] {
    guard peers.contains(node) else { return [] }
    candidates[node, default: Candidate(response: response, firstTable: response.table, since: now)].response = response
    guard isAcceptable(node, verifier, now: now) else { return [] }
    let isOtherStore = verifier.table.map { !response.table.continues($0) || verifier.isForeign(node) } ?? false
    let isOtherCluster = isOtherStore && !verifier.isVerified(node)
    if isOtherStore { verifier.reset() }
    verifier.markVerified(node)
    (current, candidates) = ((node, now), [:])
    return isOtherCluster ? [.forgetCluster] : []
  }

  private func isAcceptable(_ node: NodeID, _ verifier: StoreVerifier, now: MonotonicTime) -> Bool {
    guard let candidate = candidates[node] else { return false }
    let (table, waited) = (candidate.response.table, now - candidate.since)
    let recent = candidates.values.map(\.response).filter { now - $0.requestedAt <= deadlines.heartbeatFresh }
    // Better candidates get the time to respond.
    let isBest =
      waited >= deadlines.pingTimeout
      && recent.allSatisfy { $0.table.freshRows(deadlines).count <= table.freshRows(deadlines).count }
    guard let known = verifier.table else { return isBest }
    if verifier.isVerified(node) { return table.continues(known) || isBest }
    let isOverdue = waited >= deadlines.storeSwitchDelay
    if table.continues(known), !verifier.isForeign(node) { return isOverdue || hasQuorum(candidate, of: known) }
    // Connected nodes that do not respond may only be waiting for their database.
    return isOverdue && isBest && !peers.contains(where: verifier.isVerified)
  }

  /// A recent copy continues the known table too, but most of the cluster does not write to it.
  private func hasQuorum(_ candidate: Candidate, of known: HeartbeatTable) -> Bool {
    let table = candidate.response.table
    // A node that stops deletes its row. One that restarts may have two.
    let expected = Set(known.freshRows(deadlines).keys.compactMap { table.rows[$0]?.address })
    return table.writers(since: candidate.firstTable).count * 2 > expected.count
  }
}
