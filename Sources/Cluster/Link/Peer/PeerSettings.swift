package import NIOCore

/// Timeouts and limits for connections between processes.
package struct PeerSettings: Sendable {
  /// The timeout for connecting. Longer: reaches peers behind slow networks. Shorter: notices a lost peer sooner.
  package var connectTimeout = TimeAmount.seconds(1)
  /// The timeout for the handshake, TLS included. Longer: a busy peer still gets through. Shorter: strangers occupy a
  /// place for less time.
  package var handshakeTimeout = TimeAmount.seconds(2)
  /// Accepted connections that have not authenticated yet; more are closed at once. More: a whole cluster may start at
  /// the same moment. Fewer: strangers take less memory, 16 KiB each.
  package var maxPending = 64
  /// Connections that are dialed at once; the others wait. More: a starting process reaches all peers sooner. Fewer:
  /// handshakes do not time out behind each other when processors are short.
  package var maxDialing = 8
  /// How long an attempt counts for `maxDialing`. Longer: peers that hang delay the others. Shorter: less of a limit.
  package var dialingWindow = TimeAmount.milliseconds(250)
  /// DNS lookups of one address that may be under way, each on a thread.
  package var maxLookupsPerAddress = 4
  /// How long a peer may be silent before it gets a ping, and the interval between pings. Shorter: more packets on idle
  /// connections. Longer: `deadAfter` is less precise.
  package var pingInterval = TimeAmount.milliseconds(250)
  /// How long a peer may stay silent before the connection is closed; a multiple of `pingInterval`. Shorter: sessions
  /// move sooner. Longer: tolerates longer pauses of the peer or the network.
  package var deadAfter = TimeAmount.seconds(2)
  /// How long a connection that is not in use, and on which nothing is sent, may be silent before it gets a ping.
  /// Shorter: pings grow with the square of the number of processes. Longer: a vanished peer's socket stays longer.
  package var unusedPingAfter = TimeAmount.seconds(60)
  /// Bytes that may wait for one peer; with more the connection is closed. More: tolerates longer pauses and takes that
  /// much memory per peer.
  package var maxWaitingBytes = 64 << 20
  /// From here on the connection reports an overload, so that senders slow down before it is closed.
  package var overloadedBytes = 16 << 20
  /// The first delay before reconnecting. It doubles with each failure, and up to half of it is randomly left out.
  package var minBackoff = TimeAmount.milliseconds(50)
  /// The longest such delay. Longer: fewer attempts at a dead address. Shorter: finds a peer sooner when it returns.
  package var maxBackoff = TimeAmount.seconds(2)
  /// How long a peer may take to close its side after a goodbye.
  package var goodbyeGrace = TimeAmount.milliseconds(500)

  package init() {}

  /// The delay after this many failures in a row, at least one.
  ///
  /// - Parameter chance: from 0 to below 1.
  func backoff(afterFailures failures: Int, chance: Double) -> TimeAmount {
    let doubled = minBackoff.nanoseconds.multipliedReportingOverflow(by: 1 << Int64(min(max(failures, 1) - 1, 32)))
    let longest = min(doubled.overflow ? .max : doubled.partialValue, maxBackoff.nanoseconds)
    return .nanoseconds(longest - Int64(Double(longest / 2) * chance))
  }

  /// The number of checks during which a peer may be silent.
  var silentTicks: Int64 { max(1, deadAfter.nanoseconds / max(1, pingInterval.nanoseconds)) }
}
