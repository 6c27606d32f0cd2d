import Foundation
import NIOCore
import NIOHTTP1
import NIOPosix
import NIOWebSocket
import Synchronization
import TestSupport

/// A server that speaks as much of Gemini Live as the gateway's tests need. It only answers the setup; tests say the rest.
final class SmallProvider: Sendable {
  static let key = "the-only-key-of-the-provider"

  /// The provider's side of a conversation.
  final class Peer: Sendable {
    let channel: any Channel
    fileprivate let messages = Mutex<[String]>([])

    fileprivate init(_ channel: any Channel) { self.channel = channel }

    func send(_ text: String) {
      channel.writeAndFlush(WebSocketFrame(fin: true, opcode: .text, data: ByteBuffer(string: text)), promise: nil)
    }

    func speak(_ audio: [UInt8]) {
      let part = #"{"inlineData":{"mimeType":"audio/pcm;rate=24000","data":"\#(Data(audio).base64EncodedString())"}}"#
      send(#"{"serverContent":{"modelTurn":{"parts":[\#(part)]}}}"#)
    }

    func call(_ tool: String, _ arguments: String = "{}", id: String) {
      send(#"{"toolCall":{"functionCalls":[{"id":"\#(id)","name":"\#(tool)","args":\#(arguments)}]}}"#)
    }

    /// A field of the next message that has it. Earlier messages are dropped.
    func next(_ field: String) async throws -> JSON {
      while true {
        try await eventually(field) { self.messages.withLock { !$0.isEmpty } }
        let value = try JSON(parsing: messages.withLock { $0.removeFirst() })[field]
        if value != .missing { return value }
      }
    }

    func nextResult() async throws -> JSON { try await next("toolResponse")["functionResponses"][0]["response"] }
  }

  private final class Frames: ChannelInboundHandler {
    typealias InboundIn = WebSocketFrame

    let peer: Peer

    init(_ peer: Peer) { self.peer = peer }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
      let frame = unwrapInboundIn(data)
      guard frame.opcode == .text else { return }
      let text = String(buffer: frame.unmaskedData)
      peer.messages.withLock { $0.append(text) }
      if text.hasPrefix(#"{"setup""#) { peer.send(#"{"setupComplete":{}}"#) }
    }
  }

  private let peers = Mutex<[Peer]>([])

  /// The peer of the conversation that began last.
  var last: Peer? { peers.withLock { $0.last } }

  func listen() async throws -> any Channel {
    try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
      .childChannelInitializer { channel in
        let upgrader = NIOWebSocketServerUpgrader(
          maxFrameSize: 1 << 20, shouldUpgrade: { channel, _ in channel.eventLoop.makeSucceededFuture([:]) },
          upgradePipelineHandler: { channel, request in
            channel.eventLoop.makeCompletedFuture { try self.accept(channel, request) }
          })
        return channel.pipeline.configureHTTPServerPipeline(
          withServerUpgrade: (upgraders: [upgrader], completionHandler: { @Sendable _ in }))
      }
      .bind(host: "127.0.0.1", port: 0).get()
  }

  private func accept(_ channel: any Channel, _ request: HTTPRequestHead) throws {
    guard request.headers["x-goog-api-key"] == [Self.key] else {
      var reason = ByteBuffer(integer: 1007 as UInt16)
      reason.writeString("API key not valid. Please pass a valid API key.")
      return channel.writeAndFlush(WebSocketFrame(fin: true, opcode: .connectionClose, data: reason), promise: nil)
    }
    let peer = Peer(channel)
    try channel.pipeline.syncOperations.addHandler(Frames(peer))
    peers.withLock { $0.append(peer) }
  }
}
