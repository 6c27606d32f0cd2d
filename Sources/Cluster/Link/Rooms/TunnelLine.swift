import RoomCore

/// A tunnel's part on one connection, whose dialer has chosen the number.
struct TunnelHop: Sendable {
  let connection: any PeerLine
  let number: UInt64

  @discardableResult
  func send(_ message: TunnelMessage) -> PeerConnection.Sending { connection.send(.tunnel(number: number, message)) }
}

/// One end of a tunnel, as a connection to the process at its other end.
final class TunnelLine: PeerLine {
  /// The relay's hello, with the name of the other end.
  let peer: PeerHello
  private let hop: TunnelHop
  private let tunnels: PeerTunnels

  init(to node: NodeID, over hop: TunnelHop, of tunnels: PeerTunnels) {
    var peer = hop.connection.peer
    (peer.node, peer.name) = (node, node.stableName)
    (self.peer, self.hop, self.tunnels) = (peer, hop, tunnels)
  }

  var direction: PeerConnection.Direction { hop.connection.direction }
  var isOverloaded: Bool { hop.connection.isOverloaded }

  func send(_ frame: PeerFrame) -> PeerConnection.Sending {
    do throws(PeerFrameError) {
      return hop.send(.data(Array(try frame.encoded().dropFirst(4))))
    } catch {
      return .unsendable(error)
    }
  }

  func cut(_ reason: PeerDisconnection) { tunnels.close(hop, reason) }

  /// - Returns: nil if the frame is invalid, or of a type that tunnels do not carry.
  func read(_ bytes: [UInt8]) -> PeerFrame? {
    do throws(PeerFrameError) {
      guard let frame = try PeerFrame.read(bytes[...]) else { return nil }
      switch frame {
      case .request, .ask, .read, .output, .full, .reply, .reading, .notOwner: return frame
      case .news(let news) where !news.topics.contains(.events): return frame
      default: return nil
      }
    } catch {
      cut(.violation(error.reason))
      return nil
    }
  }
}
