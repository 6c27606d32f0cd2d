package import Membership
package import RoomCore

/// A connection to another process. A simulation has its own implementation.
package protocol PeerLine: AnyObject, Sendable {
  var peer: PeerHello { get }
  var direction: PeerConnection.Direction { get }
  /// Whether senders should slow down.
  var isOverloaded: Bool { get }

  /// Does not confirm arrival: a frame without an answer may be lost.
  @discardableResult
  func send(_ frame: PeerFrame) -> PeerConnection.Sending

  /// Closes at once and drops what is waiting.
  func cut(_ reason: PeerDisconnection)
}

/// A process's connections to others.
package protocol PeerLines: AnyObject, Sendable {
  /// Keeps a connection to this address from now on.
  func connect(to address: PeerAddress) throws(PeerNetworkError)

  /// Closes the connection to an address with a goodbye, and does not reconnect.
  func disconnect(from address: PeerAddress, reason: String)

  /// The connection to the process at this address, if there is one.
  func line(to address: PeerAddress) -> (any PeerLine)?

  /// The connection that this process has dialed to the node.
  func line(to node: NodeID) -> (any PeerLine)?
}

extension PeerConnection: PeerLine {}

extension PeerNetwork: PeerLines {
  package func line(to address: PeerAddress) -> (any PeerLine)? { connection(to: address) }
  package func line(to node: NodeID) -> (any PeerLine)? { connection(to: node) }
}
