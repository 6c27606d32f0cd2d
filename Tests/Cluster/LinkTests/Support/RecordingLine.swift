import Link
import Membership
import RoomCore
import Synchronization

/// An accepted connection that keeps what is sent on it.
final class RecordingLine: PeerLine {
  let peer: PeerHello
  let direction = PeerConnection.Direction.incoming
  let isOverloaded = false
  private let frames = Mutex<[PeerFrame]>([])

  init(to kind: PeerHello.Kind = .gateway, features: [String] = NewsExchange.features(takesClients: true)) {
    peer = PeerHello(cluster: "c", node: NodeID("p/1"), name: "p", kind: kind, features: features)
  }

  func takeFrames() -> [PeerFrame] { frames.withLock { exchange(&$0, with: []) } }

  func send(_ frame: PeerFrame) -> PeerConnection.Sending {
    frames.withLock { $0.append(frame) }
    return .queued
  }

  func cut(_ reason: PeerDisconnection) {}
}
