public import RoomCore

/// The node through which a gateway without a store reads heartbeats for its `StoreVerifier`.
///
/// Such a gateway cannot know which store is the live one. It begins with the one that has the most nodes, and keeps to
/// it. Only when none of that store's nodes is connected any more does it follow another, as it must after a restore.
public struct StoreProxy: Sendable {
  private struct Candidate {
    var response: HeartbeatResponse
    let since: MonotonicTime
  }

  private let deadlines: Deadlines
  private var current: (node: NodeID, respondedAt: MonotonicTime)?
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

  /// The nodes to send a heartbeat request to, in place of a read.
  public mutating func nodesToRead(now: MonotonicTime) -> [NodeID] {
    if let current, now - current.respondedAt <= deadlines.heartbeatFresh { return [current.node] }
    current = nil
    return peers
  }

  /// Passes the response's table to the verifier if it is that of the gateway's store.
  public mutating func receive(
    _ response: HeartbeatResponse, from node: NodeID, _ verifier: inout StoreVerifier, now: MonotonicTime
  ) -> [StoreVerifier.Directive] {
    var directives: [StoreVerifier.Directive] = []
    if current?.node == node, response.isOnCopy {
      current = nil
      verifier.reset()
      return [.forgetCluster]
    }
    if current?.node == node, response.table.history != verifier.table?.history { current = nil }
    if current == nil, peers.contains(node) {
      candidates[node, default: Candidate(response: response, since: now)].response = response
      if response.isOnCopy { candidates[node] = nil }
      guard isAcceptable(node, verifier, now: now) else { return [] }
      if let known = verifier.table, !response.table.continues(known) || verifier.isForeign(node) {
        if !verifier.isVerified(node) { directives.append(.forgetCluster) }
        verifier.reset()
      }
      candidates = [:]
      verifier.markVerified(node)
    } else if current?.node != node {
      return []
    }
    current = (node, now)
    return directives + verifier.take(response.table, startedAt: response.requestedAt, now: now)
  }

  private func isAcceptable(_ node: NodeID, _ verifier: StoreVerifier, now: MonotonicTime) -> Bool {
    guard let candidate = candidates[node] else { return false }
    // Better candidates get the time to respond.
    let hasWaited = now - candidate.since >= deadlines.pingTimeout
    let recent = candidates.values.filter { now - $0.response.requestedAt <= deadlines.heartbeatFresh }
    let isBest = hasWaited && recent.allSatisfy { nodeCount($0) <= nodeCount(candidate) }
    guard let known = verifier.table else { return isBest }
    let isContinuation = candidate.response.table.continues(known)
    if verifier.isVerified(node) { return isContinuation || isBest }
    if isContinuation, !verifier.isForeign(node) { return hasWaited }
    // Connected nodes that do not respond may only be waiting for their database.
    return isBest && !peers.contains(where: verifier.isVerified) && now - candidate.since >= deadlines.storeSwitchDelay
  }

  private func nodeCount(_ candidate: Candidate) -> Int {
    candidate.response.table.rows.values.count { $0.age <= deadlines.heartbeatFresh }
  }
}

extension HeartbeatTable {
  /// Whether this may be a later state of the store that had `earlier`.
  fileprivate func continues(_ earlier: HeartbeatTable) -> Bool {
    // A row that `earlier` lacks is new, give or take a slow commit. An old one is from before a backup.
    let newest = earlier.rows.values.map(\.writtenAt).reduce(0, max) - 5_000_000
    return history == earlier.history
      && rows.allSatisfy { $0.value.writtenAt >= earlier.rows[$0.key]?.writtenAt ?? newest }
  }
}
