/// When a suspect becomes dead unless it refutes.
///
/// Source: Lifeguard §4.2, "LHA-Suspicion". With a single accuser the timeout is long, and each independent
/// confirmation reduces it logarithmically.
public struct SuspicionTimer: Hashable, Sendable {
  /// When this node first heard of the suspicion, or last noticed that it had itself been stopped.
  public var startedAt: MonotonicTime
  /// Set by a refused connection, and not scaled.
  public var refusedUntil: MonotonicTime?
  /// A helper has responded that it does not reach the suspect either.
  var isNacked = false

  public init(startedAt: MonotonicTime) { self.startedAt = startedAt }

  /// - Parameters:
  ///   - accusers: the number of members that suspect it, at least 1.
  ///   - members: the number of live members, this node and the suspect included.
  ///   - localHealth: 0 for a healthy node. The timeout is multiplied by `1 + localHealth`.
  ///   - slowdown: by how much round trips extend a probe. A refutation takes about three of those to spread.
  public func deadline(
    accusers: Int, members: Int, localHealth: Int, slowdown: Double = 1, _ deadlines: Deadlines
  ) -> MonotonicTime {
    let timeout = Self.timeout(
      confirmations: accusers - 1, wanted: min(deadlines.confirmations, members - 2), deadlines)
    let spreading = deadlines.probeInterval * 3 * (slowdown - 1)
    let scaled = (timeout * (1 + localHealth) + spreading) * Deadlines.sizeFactor(members: members)
    return min(startedAt + scaled, refusedUntil ?? .distantFuture)
  }

  /// max − (max − min) · log(c + 1) / log(k + 1), within the two.
  package static func timeout(confirmations: Int, wanted: Int, _ deadlines: Deadlines) -> Duration {
    guard wanted > 0, confirmations > 0 else { return deadlines.suspicionMax }
    guard confirmations < wanted else { return deadlines.suspicionMin }
    let part = FixedPoint.log2(of: confirmations + 1) / FixedPoint.log2(of: wanted + 1)
    return deadlines.suspicionMax - (deadlines.suspicionMax - deadlines.suspicionMin) * part
  }
}
