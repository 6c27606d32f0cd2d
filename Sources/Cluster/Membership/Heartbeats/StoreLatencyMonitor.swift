public import RoomCore

/// Decides whether a node is so much further from the store than its peers that they should serve its rooms.
///
/// It compares the node's fastest recent heartbeat write with their slowest. So one slow write alone means nothing, and
/// neither does a store that is slow for all. At least half of the nodes must be fast, so yielding cannot cascade.
///
/// On a busy node a write queues behind other slow statements, and a second one would come late. So a write that has been
/// pending for the whole window is enough if a slow read has finished meanwhile: the link then is slow, and not stalled.
public struct StoreLatencyMonitor: Sendable {
  private static let slowLatency = Duration.milliseconds(200)
  private static let slowFactor = 4
  /// The writes that count cover this time, and are at least two.
  private static let window = Duration.seconds(2)
  /// The time without slots doubles with each relapse within the upper bound.
  private static let backoffRange = Duration.seconds(10)...Duration.seconds(600)
  /// In a larger cluster a sample stands for all, because each response costs the store a write.
  private static let maxCompared = 8

  private var writes: [(startedAt: MonotonicTime, latency: Duration)] = []
  private var pendingSince: MonotonicTime?
  /// Of the last read that has finished since the last write began.
  private var readLatency = Duration.zero
  private var peers: [NodeID: (latency: Duration, requestedAt: MonotonicTime)] = [:]
  private var changedAt = MonotonicTime.distantPast
  private var backoff = Duration.zero
  public private(set) var isYielding = false

  public init() {}

  public var maxLatency: Duration { writes.map(\.latency).max() ?? .zero }

  private var minLatency: Duration {
    let ofWrites = writes.count < 2 ? .zero : writes.map(\.latency).min() ?? .zero
    guard let last = writes.last, last.startedAt == pendingSince, last.latency >= Self.window else { return ofWrites }
    return max(ofWrites, min(last.latency, readLatency))
  }

  /// Whether the peers' latencies are needed.
  public var isComparing: Bool { isYielding || minLatency > Self.slowLatency }

  /// The nodes to request heartbeats from. They are spread over all names, which often follow zones.
  public func comparedNodes(in view: ClusterView) -> [NodeID] {
    let takers = Self.takers(in: view)
    let (count, first) = (min(takers.count, Self.maxCompared), takers.partitioningIndex { $0 > view.me })
    return (0..<count).map { takers[(first + $0 * takers.count / count) % takers.count] }
  }

  private static func takers(in view: ClusterView) -> [NodeID] {
    view.live.filter { $0.node != view.me && $0.member.weight > 0 }.map(\.node)
  }

  public mutating func beginWrite(now: MonotonicTime) { (pendingSince, readLatency) = (now, .zero) }

  public mutating func recordRead(latency: Duration) { readLatency = latency }

  public mutating func endWrite(now: MonotonicTime) {
    if let startedAt = pendingSince.take() { record(startedAt: startedAt, now: now) }
  }

  /// Counts a pending write that is already slow.
  public mutating func tick(now: MonotonicTime) {
    if let pendingSince, now - pendingSince > Self.slowLatency { record(startedAt: pendingSince, now: now) }
  }

  private mutating func record(startedAt: MonotonicTime, now: MonotonicTime) {
    writes = writes.filter { $0.startedAt != startedAt } + [(startedAt, now - startedAt)]
    while writes.count > 2, now - writes[1].startedAt >= Self.window { writes.removeFirst() }
  }

  public mutating func receive(_ response: HeartbeatResponse, from node: NodeID) {
    if isComparing { peers[node] = (response.latency, response.requestedAt) }
  }

  /// - Returns: whether `isYielding` has changed.
  public mutating func decide(view: ClusterView, now: MonotonicTime) -> Bool {
    peers = peers.filter { now - $0.value.requestedAt <= Self.window * 2 }
    let nodes = view.live.filter(\.member.isNode)
    let (takers, compared) = (Self.takers(in: view), comparedNodes(in: view))
    func count(fasterThan limit: Duration) -> Int {
      compared.count { peers[$0].map { $0.latency < limit } ?? false } * takers.count / max(1, compared.count)
    }
    if isYielding {
      // Half the thresholds, so that a node near them does not flap.
      let isSlow = maxLatency > Self.slowLatency / 2 && count(fasterThan: maxLatency * 2 / Self.slowFactor) > 0
      // A slow node is better than none that can write.
      guard !takers.contains(where: { peers[$0] != nil }) || (!isSlow && now - changedAt >= backoff) else {
        return false
      }
    } else {
      let faster = count(fasterThan: minLatency / Self.slowFactor)
      guard isComparing, faster > 0, faster * 2 >= nodes.count else { return false }
      let isRelapse = now - changedAt < Self.backoffRange.upperBound
      backoff = isRelapse ? min(backoff * 2, Self.backoffRange.upperBound) : Self.backoffRange.lowerBound
    }
    isYielding.toggle()
    changedAt = now
    return true
  }
}
