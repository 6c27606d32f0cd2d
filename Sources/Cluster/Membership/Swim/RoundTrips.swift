internal import RoomCore

/// Measures how long members take to respond to pings, with the time that both ends wait for a processor.
///
/// An ack counts even if its probe has timed out, because those are the ones that show the timeout to be too short.
struct RoundTrips: Sendable {
  private static let maxPending = 64
  private static let maxSamples = 8
  private static let maxAge = Duration.seconds(10)

  private var pending: [(sequence: UInt64, sentAt: MonotonicTime)] = []
  /// The latest of each of the last members.
  private var samples: [(node: NodeID, time: Duration, at: MonotonicTime)] = []
  /// The second longest sample, so that one slow member does not extend the timeouts of all.
  private(set) var typical = Duration.zero

  mutating func sent(_ sequence: UInt64, now: MonotonicTime) {
    if pending.count == Self.maxPending { pending.removeFirst() }
    pending.append((sequence, now))
  }

  /// - Returns: the round trip; nil if the ping is unknown or was acknowledged before.
  mutating func acknowledged(_ sequence: UInt64, by node: NodeID, now: MonotonicTime) -> Duration? {
    guard let position = pending.lastIndex(where: { $0.sequence == sequence }) else { return nil }
    let time = now - pending.remove(at: position).sentAt
    // In a small cluster nothing would displace the samples of members that have gone.
    samples.removeAll { $0.node == node || now - $0.at > Self.maxAge }
    samples = samples.suffix(Self.maxSamples - 1) + [(node, time, now)]
    typical = samples.map(\.time).sorted().dropLast().last ?? time
    return time
  }

  /// A member that is cut off gets no acks, so its last samples would extend its timeouts for as long as that lasts.
  mutating func expire(now: MonotonicTime) {
    if let latest = samples.last?.at, now - latest > Self.maxAge { (samples, typical) = ([], .zero) }
  }

  /// After a pause of this process, which says nothing about the others.
  mutating func forgetPending() { pending = [] }
}
