public import RoomCore

/// Which nodes write to the same store as this process.
///
/// A restored backup or a promoted standby has the same ids and secrets as the live store, but none of its new writes. So a
/// node is *verified* when its heartbeat changes between two reads of this store. A node that is not verified, or whose
/// heartbeat is late, gets a request to write one. If it confirms that and the next read shows no change, it is *foreign*.
/// A node that cannot write confirms nothing, so an outage of the store changes no verdict.
public struct StoreVerifier: Sendable {
  public enum Directive: Sendable, Equatable {
    /// Read the heartbeats, and call `take`. Those younger than the limit may have an earlier `writtenAt`.
    case read(punctualWithin: Duration, startedAt: MonotonicTime)
    case request(from: NodeID)
    /// The known members and owners are those of another store.
    case forgetCluster
  }

  private struct Evidence {
    var wasVerified = false
    var isForeign = false
    var changedAt = MonotonicTime.distantPast
    var requestedAt = MonotonicTime.distantPast
    var confirmation: (requestedAt: MonotonicTime, receivedAt: MonotonicTime)?
    /// The first read while the node was connected.
    var watchedSince: MonotonicTime?
  }

  /// A slow store makes all heartbeats late. If each process then asked all nodes, it would become slower still.
  private static let maxRequests = 4

  private let deadlines: Deadlines
  /// The connected nodes, and whether each supports heartbeat requests. Those up to 0.3.0 do not.
  private var peers: [NodeID: Bool] = [:]
  private var evidence: [NodeID: Evidence] = [:]
  public private(set) var table: HeartbeatTable?
  private var tableReadAt = MonotonicTime.distantPast
  public private(set) var nextReadAt = MonotonicTime.distantPast

  public init(deadlines: Deadlines = Deadlines()) { self.deadlines = deadlines }

  // MARK: Verdicts

  public func isVerified(_ node: NodeID) -> Bool { wasVerified(node) && !isForeign(node) }
  public func wasVerified(_ node: NodeID) -> Bool { evidence[node]?.wasVerified ?? false }
  func isForeign(_ node: NodeID) -> Bool { evidence[node]?.isForeign ?? false }

  public var foreignPeers: [NodeID] { peers.keys.filter(isForeign).sorted() }
  /// The first condition spares a healthy cluster the allocations of `foreignPeers`.
  public var hasForeignPeers: Bool { evidence.values.contains { $0.isForeign } && !foreignPeers.isEmpty }

  /// Whether this store is a copy of the one that most peers use: it knows them, but has never got a write from them.
  public var isOnCopy: Bool {
    foreignPeers.count { !wasVerified($0) && table?.rows[$0] != nil } > peers.keys.count(where: isVerified)
  }

  /// The nodes that write to this store now, in order.
  public var activeNodes: [(node: NodeID, address: String)] {
    freshRows.filter { isVerified($0.key) }.map { ($0.key, $0.value.address) }.sorted { $0.node < $1.node }
  }

  public var freshRows: [NodeID: HeartbeatTable.Row] { table?.freshRows(deadlines) ?? [:] }

  private func isInDoubt(_ node: NodeID) -> Bool {
    guard isVerified(node), let row = table?.rows[node] else { return !isForeign(node) }
    return row.age > deadlines.heartbeatPunctual
  }

  // MARK: Events

  public mutating func setPeers(_ peers: [NodeID: Bool]) {
    if peers.keys.contains(where: { self.peers[$0] == nil && !isVerified($0) }) { nextReadAt = .distantPast }
    self.peers = peers
  }

  /// Call it at `nextReadAt`, except while a read of the own store is under way.
  public mutating func tick(now: MonotonicTime) -> [Directive] {
    guard now >= nextReadAt else { return [] }
    let isJoining = peers.keys.contains { !wasVerified($0) && !isForeign($0) }
    nextReadAt = now + (isJoining ? deadlines.probeInterval : deadlines.verificationInterval)
    let isCalm =
      table != nil && freshRows.keys.allSatisfy(isVerified)
      && peers.keys.allSatisfy { isVerified($0) && evidence[$0]?.confirmation == nil }
    return [.read(punctualWithin: isCalm ? deadlines.heartbeatPunctual : .zero, startedAt: now)]
  }

  public mutating func take(_ new: HeartbeatTable, startedAt: MonotonicTime, now: MonotonicTime) -> [Directive] {
    guard startedAt >= tableReadAt else { return [] }
    evidence = evidence.filter { peers[$0.key] != nil || new.rows[$0.key] != nil }
    for node in table.map(new.writers) ?? Array(new.rows.keys) {
      evidence[node, default: Evidence()].changedAt = now
      if table != nil { markVerified(node) }
    }
    (table, tableReadAt) = (new, startedAt)
    for node in peers.keys { judge(node) }
    let due = nodesToRequest(now: now)
    for node in due { evidence[node]?.requestedAt = now }
    return due.map { .request(from: $0) }
  }

  /// Those that have waited longest. Once one peer is foreign, others probably are, and all are asked.
  private func nodesToRequest(now: MonotonicTime) -> [NodeID] {
    let cutoff = now - deadlines.verificationInterval / 2
    let due = evidence.filter { peers[$0.key] == true && isInDoubt($0.key) && $0.value.requestedAt <= cutoff }
      .sorted { ($0.value.requestedAt, $0.key) < ($1.value.requestedAt, $1.key) }.map(\.key)
    let recent = evidence.values.count { $0.requestedAt > cutoff }
    return hasForeignPeers ? due : Array(due.prefix(max(0, Self.maxRequests - recent)))
  }

  private mutating func judge(_ node: NodeID) {
    var known = evidence[node] ?? Evidence()
    if let confirmation = known.confirmation, confirmation.receivedAt < tableReadAt {
      if known.changedAt <= confirmation.requestedAt { known.isForeign = true }
      known.confirmation = nil
    }
    let since = known.watchedSince ?? tableReadAt
    known.watchedSince = since
    // It cannot be asked, but has had the time for several heartbeats.
    if peers[node] == false, !known.wasVerified, tableReadAt - since > deadlines.heartbeatDead {
      known.isForeign = true
    }
    evidence[node] = known
  }

  public mutating func receive(_ response: HeartbeatResponse, from node: NodeID, now: MonotonicTime) {
    guard isInDoubt(node), evidence[node]?.confirmation == nil else { return }
    evidence[node, default: Evidence()].confirmation = (response.requestedAt, now)
    nextReadAt = .distantPast
  }

  mutating func markVerified(_ node: NodeID) {
    evidence[node, default: Evidence()].wasVerified = true
    evidence[node]?.isForeign = false
  }

  /// Forgets all verdicts, because the next table is that of another store.
  mutating func reset() { (evidence, table, tableReadAt) = ([:], nil, .distantPast) }
}
