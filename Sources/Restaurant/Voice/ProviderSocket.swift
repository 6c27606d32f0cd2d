import NIOCore
import NIOHTTP1
import NIOWebSocket
import Outgoing

/// One WebSocket to a provider. It belongs to one event loop.
final class ProviderSocket: ChannelInboundHandler {
  typealias InboundIn = WebSocketFrame

  enum Event {
    case opened
    /// Of a text frame or a binary one: Gemini sends JSON in both.
    case message(ByteBuffer)
    /// A ping or a pong.
    case sign
    /// The last event. It never comes during a call of a method.
    case failed(ProviderFault)
  }

  /// How much of a refusal's body is read, in bytes.
  private static let refusalBytes = 4 << 10

  private let loop: any EventLoop
  /// Nil once the socket is closed.
  private var tell: ((Event) -> Void)?
  private var channel: (any Channel)?
  private var isOpen = false
  private var hasFailed = false

  init(on loop: any EventLoop, tell: @escaping (Event) -> Void) {
    self.loop = loop
    self.tell = tell
  }

  /// Has no time limit: its owner closes a socket that takes too long.
  func open(_ url: OutgoingURL, headers: [(name: String, value: String)], with outgoing: OutgoingClient) {
    guard tell != nil else { return }
    let socket = NIOLoopBound(self, eventLoop: loop)
    let refusal = loop.makePromise(of: HTTPAnswer.self)
    let head = OutgoingRequest(.get, url, headers: headers).upgradeHead
    refusal.futureResult.whenComplete { result in
      guard !socket.value.isOpen else { return }
      switch result {
      case .success(let answer): socket.value.fail(ProviderFault(status: answer.status, body: answer.body))
      case .failure(let error): socket.value.fail(ProviderFault(.unavailable, "\(AttemptFailure(error))"))
      }
    }
    outgoing.connect(to: url, allowsLocal: true, on: loop) { try socket.value.prepare($0, head, refusal) }
      .cascadeFailure(to: refusal)
  }

  private func prepare(_ channel: any Channel, _ head: HTTPRequestHead, _ refusal: EventLoopPromise<HTTPAnswer>) throws
  {
    guard tell != nil else { throw AttemptFailure.cancelled }
    self.channel = channel
    try channel.syncOptions?.setOption(
      .writeBufferWaterMark, value: .init(low: VoiceLimits.unsentBytes / 2, high: VoiceLimits.unsentBytes))
    let exchange = HTTPExchange(head, [], maxBytes: Self.refusalBytes, keptBytes: Self.refusalBytes, promise: refusal)
    let bound = NIOLoopBound((socket: self, exchange: exchange), eventLoop: loop)
    let upgrader = NIOWebSocketClientUpgrader(maxFrameSize: VoiceLimits.messageBytes) { channel, _ in
      channel.eventLoop.makeCompletedFuture {
        let pipeline = channel.pipeline.syncOperations
        pipeline.removeHandler(bound.value.exchange, promise: nil)
        try pipeline.addHandlers(
          NIOWebSocketFrameAggregator(
            minNonFinalFragmentSize: 0, maxAccumulatedFrameCount: 4096,
            maxAccumulatedFrameSize: VoiceLimits.messageBytes), bound.value.socket)
        bound.value.socket.isOpen = true
        refusal.fail(AttemptFailure.cancelled)
        bound.value.socket.tell?(.opened)
      }
    }
    let pipeline = channel.pipeline.syncOperations
    // OpenAI's first event may arrive together with the answer to the upgrade.
    try pipeline.addHTTPClientHandlers(
      leftOverBytesStrategy: .forwardBytes, withClientUpgrade: (upgraders: [upgrader], completionHandler: { _ in }))
    try pipeline.addHandler(exchange)
  }

  /// Takes effect with `flush`.
  func write(_ data: ByteBuffer, as opcode: WebSocketOpcode) {
    guard isOpen, !hasFailed, let channel else { return }
    guard channel.isWritable else { return fail(ProviderFault(.unavailable, "it does not read what it is sent")) }
    channel.write(WebSocketFrame(fin: true, opcode: opcode, maskKey: .random(), data: data), promise: nil)
  }

  func flush() { channel?.flush() }

  func setReading(_ isReading: Bool) {
    // It fails only on a closed channel, and that is told anyway.
    _ = channel?.setOption(.autoRead, value: isReading)
  }

  /// Does not wait for the provider's close frame. No event follows.
  func close() {
    tell = nil
    guard let channel = channel.take() else { return }
    if isOpen {
      let normal = ByteBuffer(integer: UInt16(1000))
      channel.writeAndFlush(
        WebSocketFrame(fin: true, opcode: .connectionClose, maskKey: .random(), data: normal), promise: nil)
    }
    channel.close(promise: nil)
  }

  private func fail(_ fault: ProviderFault) {
    guard !hasFailed, tell != nil else { return }
    hasFailed = true
    loop.assumeIsolated().execute { self.tell?(.failed(fault)) }
  }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    guard !hasFailed else { return }
    let frame = Self.unwrapInboundIn(data)
    var payload = frame.unmaskedData
    switch frame.opcode {
    case .text, .binary: tell?(.message(payload))
    case .ping:
      write(payload, as: .pong)
      flush()
      tell?(.sign)
    case .pong: tell?(.sign)
    case .connectionClose:
      // RFC 6455 section 7.4.1: 1005 stands for no code.
      let code = payload.readInteger(as: UInt16.self) ?? 1005
      fail(ProviderFault(closeCode: Int(code), reason: String(buffer: payload)))
    default: fail(ProviderFault(.unavailable, "a frame of an unknown kind"))
    }
  }

  func channelInactive(context: ChannelHandlerContext) { fail(ProviderFault(.unavailable, "the connection ended")) }

  func errorCaught(context: ChannelHandlerContext, error: any Error) {
    fail(ProviderFault(.unavailable, "the connection failed: \(error)"))
  }
}
