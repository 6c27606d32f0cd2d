package import Membership

/// Gets the events of connections between processes.
///
/// Events of one connection come in order, on its event loop: `connected`, then `received` for each frame, then
/// `disconnected`, once. Different connections may use different loops, even those of one peer, so the end of a
/// replaced connection may be reported after the beginning of the new one. Must not block.
package protocol PeerDelegate: AnyObject, Sendable {
  func connected(_ connection: any PeerLine)
  /// Requests come from the dialer, answers from the acceptor. Pings and goodbyes are not passed on.
  func received(_ frame: PeerFrame, on connection: any PeerLine)
  func disconnected(_ connection: any PeerLine, _ reason: PeerDisconnection)
  /// Connecting has failed; it will be tried again.
  func dialFailed(to address: PeerAddress, _ failure: PeerDialFailure)
  /// Whether anybody waits for what comes over this connection, so that its silence must be noticed at once.
  func isInUse(_ connection: any PeerLine) -> Bool
}

extension PeerDelegate {
  package func isInUse(_ connection: any PeerLine) -> Bool { true }
}

/// Why connecting has failed.
package enum PeerDialFailure: Error, Sendable, Equatable {
  /// The machine answered that nothing listens there, which suggests that the process has ended.
  case refused
  case unreachable(String)
  case handshake(PeerHandshakeFailure)
  /// One side has refused the other's certificate, or uses no TLS.
  case tls(String)
  /// The handshake timed out.
  case tooSlow
  /// The connection ended during the handshake.
  case broken(String)
  /// The same process is already connected at another address. Not reported; this address is dialed when that
  /// connection has ended.
  case duplicate
  /// This side stops, or no longer needs the address.
  case stopped
}

package enum PeerNetworkError: Error, Equatable, CustomStringConvertible {
  /// Without a secret or certificates anybody could join.
  case unprotected(PeerAddress)
  case closed

  package var description: String {
    switch self {
    case .unprotected(let address):
      "\(address) is on another machine, but connections between peers have neither a secret nor certificates"
    case .closed: "the connections between peers are closed"
    }
  }
}
