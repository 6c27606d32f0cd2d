import Membership
import NIOCore
import NIOPosix
import Synchronization
import TestSupport

@testable import Link

/// A TCP connection over which a test can send anything. Collects the frames that come back.
final class RawPeer: Sendable {
  private struct State {
    var decoder = PeerFrameDecoder()
    var frames: [PeerFrame] = []
    var isEnded = false
  }

  private let channel: any Channel
  private let state = Mutex(State())

  /// Call it on the channel's event loop.
  private init(_ channel: any Channel, answersPings: Bool = false) throws {
    self.channel = channel
    try channel.pipeline.syncOperations.addHandler(Collector(self, answersPings: answersPings))
  }

  static func open(_ address: PeerAddress, answersPings: Bool = false) async throws -> RawPeer {
    try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton).connectTimeout(.seconds(60))
      .connect(host: address.host, port: address.port) { channel in
        channel.eventLoop.makeCompletedFuture { try RawPeer(channel, answersPings: answersPings) }
      }
  }

  /// Accepts one connection and sends nothing by itself.
  static func listen() async throws -> (
    address: PeerAddress, listener: any Channel, accepted: @Sendable () -> [RawPeer]
  ) {
    let peers = Accepted()
    let listener = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
      .childChannelInitializer { channel in
        channel.eventLoop.makeCompletedFuture {
          let peer = try RawPeer(channel)
          peers.list.withLock { $0.append(peer) }
        }
      }
      .bind(host: "127.0.0.1", port: 0).get()
    let address = PeerAddress(host: "127.0.0.1", port: listener.localAddress?.port ?? 0)
    return (address, listener, { peers.list.withLock { $0 } })
  }

  private final class Accepted: Sendable {
    let list = Mutex<[RawPeer]>([])
  }

  func send(_ frame: PeerFrame) throws { send(try frame.encoded()) }
  func send(_ bytes: [UInt8]) { channel.writeAndFlush(ByteBuffer(bytes: bytes), promise: nil) }
  func close() async { try? await channel.close().get() }

  var frames: [PeerFrame] { state.withLock { $0.frames } }
  var isEnded: Bool { state.withLock { $0.isEnded } }

  func frame(_ index: Int) async throws -> PeerFrame {
    try await eventually("frame \(index); there are \(frames)") { self.frames.count > index }
    return frames[index]
  }

  func waitForEnd() async throws { try await eventually("the connection to end") { self.isEnded } }

  private final class Collector: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private let peer: RawPeer
    private let answersPings: Bool

    init(_ peer: RawPeer, answersPings: Bool) {
      self.peer = peer
      self.answersPings = answersPings
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
      let buffer = unwrapInboundIn(data)
      let pings = peer.state.withLock { state in
        let known = state.frames.count
        state.decoder.feed(buffer.readableBytesView)
        do {
          while let frame = try state.decoder.next() { state.frames.append(frame) }
        } catch {
          preconditionFailure("a peer has sent what is no frame: \(error)")
        }
        return state.frames[known...].count { if case .ping = $0 { true } else { false } }
      }
      guard answersPings, let pong = try? PeerFrame.pong(0).encoded() else { return }
      for _ in 0..<pings { context.writeAndFlush(NIOAny(ByteBuffer(bytes: pong)), promise: nil) }
    }

    func channelInactive(context: ChannelHandlerContext) { peer.state.withLock { $0.isEnded = true } }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }
  }
}
