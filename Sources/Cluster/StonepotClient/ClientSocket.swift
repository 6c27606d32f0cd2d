import HostnameVerification
import NIOCore
import NIOHTTP1
import NIOPosix
import NIOWebSocket

/// One WebSocket, from the TCP connection on. It belongs to one event loop, and has no timeouts of its own.
final class ClientSocket: ChannelInboundHandler {
  typealias InboundIn = WebSocketFrame

  private let loop: any EventLoop
  /// Nil once the socket is closed. It is never called during `send` or `close`.
  private var report: ((SocketEvent) -> Void)?
  private var channel: (any Channel)?
  private var isOpen = false

  init(on loop: any EventLoop, report: @escaping (SocketEvent) -> Void) { (self.loop, self.report) = (loop, report) }

  func open(_ endpoint: Endpoint, head: HTTPRequestHead) {
    guard report != nil else { return }
    let connecting = ClientBootstrap(group: loop).connect(host: endpoint.host, port: endpoint.port)
    connecting.assumeIsolated().whenComplete { result in
      do {
        try self.upgrade(result.get(), at: endpoint, head: head)
      } catch {
        self.end(.failed("\(error)"))
      }
    }
  }

  private func upgrade(_ channel: any Channel, at endpoint: Endpoint, head: HTTPRequestHead) throws {
    self.channel = channel
    guard report != nil else { return close() }
    let pipeline = channel.pipeline.syncOperations
    let handshake = Handshake(head) { self.end($0) }
    let bound = NIOLoopBound((socket: self, handshake: handshake), eventLoop: loop)
    let upgrader = NIOWebSocketClientUpgrader(maxFrameSize: Limits.maxIncomingBytes) { channel, _ in
      channel.eventLoop.makeCompletedFuture {
        let (socket, pipeline) = (bound.value.socket, channel.pipeline.syncOperations)
        pipeline.removeHandler(bound.value.handshake, promise: nil)
        let aggregator = NIOWebSocketFrameAggregator(
          minNonFinalFragmentSize: 0, maxAccumulatedFrameCount: 4096, maxAccumulatedFrameSize: Limits.maxIncomingBytes)
        try pipeline.addHandlers(aggregator, socket)
        socket.isOpen = true
        socket.report?(.opened)
      }
    }
    if let tls = endpoint.tls { try pipeline.addHandlers(NamedPeer.handlers(tls, host: endpoint.host)) }
    // The first message may arrive together with the response.
    try pipeline.addHTTPClientHandlers(
      leftOverBytesStrategy: .forwardBytes, withClientUpgrade: (upgraders: [upgrader], completionHandler: { _ in }))
    try pipeline.addHandler(handshake)
  }

  func send(_ data: ByteBuffer, as opcode: WebSocketOpcode = .text) {
    guard isOpen else { return }
    // A write that fails closes the channel, and that is reported.
    channel?.writeAndFlush(WebSocketFrame(fin: true, opcode: opcode, maskKey: .random(), data: data), promise: nil)
  }

  /// No event follows.
  func close() {
    report = nil
    send(ByteBuffer(integer: UInt16(1000)), as: .connectionClose)
    channel.take()?.close(promise: nil)
  }

  func end(_ ending: Ending) {
    // NIO may call this from within a write.
    loop.assumeIsolated().execute {
      let report = self.report
      self.close()
      report?(.ended(ending))
    }
  }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    let frame = Self.unwrapInboundIn(data)
    let payload = frame.unmaskedData
    switch frame.opcode {
    case .text: report?(.received(Array(payload.readableBytesView)))
    case .ping:
      // A peer that does not read must not fill the memory with pongs.
      if context.channel.isWritable { send(payload, as: .pong) }
    case .pong: report?(.pong)
    // RFC 6455 section 7.4.1: 1005 stands for no code.
    case .connectionClose: end(.closed(code: payload.getInteger(at: payload.readerIndex) ?? 1005))
    default: end(.failed("the server has sent a frame that is not text"))
    }
  }

  func channelInactive(context: ChannelHandlerContext) { end(.failed("the connection was lost")) }

  func errorCaught(context: ChannelHandlerContext, error: any Error) { end(.failed("\(error)")) }
}
