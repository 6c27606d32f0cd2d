import CoreMetrics
package import NIOCore
package import NIOWebSocket
import RoomCore

/// The connection to a client, as its session sees it. A simulation has its own implementation.
package protocol ClientSocket: AnyObject {
  var allocator: ByteBufferAllocator { get }
  /// Whether the bytes waiting for the client are within their limit.
  var isWritable: Bool { get }

  /// Sends complete frames.
  func send(_ frames: ByteBuffer, count: Int)
  func close(_ code: WebSocketErrorCode, reason: String)
  /// Flushes what `body` sends when it returns, not at the end of the tick.
  func withOneFlush<Result>(_ body: () -> Result) -> Result
}

extension ClientSocket {
  package func send(_ frame: ByteBuffer) { send(frame, count: 1) }
}

/// Handles a WebSocket's messages: a session in a room, a conversation, or an echo. Called on the connection's event loop.
package protocol WebSocketApplication: AnyObject {
  func opened(_ connection: any ClientSocket)
  /// - Parameter message: valid during the call.
  func received(_ opcode: Opcode, _ message: UnsafeRawBufferPointer, at now: NIODeadline)
  /// The socket accepts data again.
  func drained()
  func closed()
  /// Called every second while the client does not read.
  func lagged(at now: NIODeadline)
  /// The server stops, and closes the connection after what is sent now.
  func goingAway()
}

extension WebSocketApplication {
  package func goingAway() {}
}

/// A WebSocket: parses and writes frames, sends pings, and performs the closing handshake.
///
/// Its channel has no other handler, besides TLS and a `FirstRequest` that only calls this one, because each handler costs
/// time at every read, write and flush.
/// What is sent in one tick goes out as one write, directly to the socket where possible (`DirectSocket`). It stops
/// reading from clients that do not read, or their pings and refusals would pile up.
final class WebSocketConnection: ChannelDuplexHandler, ClientSocket, Watched {
  typealias InboundIn = ByteBuffer
  typealias OutboundIn = ByteBuffer
  typealias OutboundOut = ByteBuffer

  private enum Phase: Equatable {
    case open
    /// A close frame was sent; the client's is awaited until the deadline.
    case closing(until: NIODeadline)
    case closed
  }

  private let application: any WebSocketApplication
  private let loopContext: LoopContext
  private let metrics: GatewayMetrics
  private var reader: FrameReader
  private var frameBucket: TokenBucket
  private var context: ChannelHandlerContext?
  private(set) var allocator = ByteBufferAllocator()
  private var phase = Phase.open
  private(set) var isWritable = true
  /// Reading is paused until the client reads again.
  private var isReadHeld = false
  private var heardAt: NIODeadline
  private var pingedAt: NIODeadline?
  private var isFlushPending = false
  /// Sent since the last flush.
  private var unsent: ByteBuffer?
  /// Used when nothing waits in the channel.
  private var directSocket: DirectSocket?
  /// Writes that wait in the channel. Until they are done, all others go through it, too.
  private var waitingWrites = 0
  private let isPlain: Bool
  /// After a failed write the channel reads what is left and closes. That must not happen while frames are read.
  private var isReading = false
  /// The client's close frame was received and answered.
  private var isOver = false
  /// Further input is dropped.
  private var isBeyondReading = false

  /// The response that opened the WebSocket, which is sent together with the first frames.
  struct Greeting {
    let response: ByteBuffer
    /// Whether nothing was written to the channel before.
    let isFirst: Bool
  }

  private var greeting: Greeting?

  init(
    application: any WebSocketApplication, greeting: Greeting, maxMessageBytes: Int, limitsFrames: Bool,
    loopContext: LoopContext, metrics: GatewayMetrics
  ) {
    self.application = application
    self.greeting = greeting
    self.loopContext = loopContext
    self.metrics = metrics
    isPlain = loopContext.settings.certificate == nil
    reader = FrameReader(maxBytes: maxMessageBytes)
    heardAt = .now()
    frameBucket = TokenBucket(
      burst: loopContext.settings.frameBurst,
      perSecond: limitsFrames ? Double(loopContext.settings.framesPerSecond) : 0,
      now: heardAt.uptimeNanoseconds)
  }

  // MARK: - What the application does

  func send(_ frames: ByteBuffer, count: Int) {
    guard phase == .open else { return }
    append(frames)
    metrics.framesSent.increment(by: count)
    flushLater()
  }

  func close(_ code: WebSocketErrorCode, reason: String) {
    guard phase == .open else { return }
    append(Frames.close(code, reason: reason, allocator: allocator))
    let deadline = NIODeadline.now() + TimeAmount(settings.closeWithin)
    phase = .closing(until: deadline)
    loopContext.watch(self, at: deadline)
    flushLater()
  }

  func withOneFlush<Result>(_ body: () -> Result) -> Result {
    guard !isFlushPending else { return body() }
    isFlushPending = true
    defer { flush() }
    return body()
  }

  private func flushLater() {
    guard !isFlushPending else { return }
    isFlushPending = true
    loopContext.flushLater(self)
  }

  private func append(_ frames: ByteBuffer) {
    if unsent == nil { unsent = frames } else { unsent?.writeImmutableBuffer(frames) }
  }

  private var settings: GatewaySettings { loopContext.settings }

  // MARK: - What the loop does

  func flush() {
    isFlushPending = false
    guard let context, var bytes = unsent.take() else { return }
    if waitingWrites == 0 { directSocket?.write(&bytes) }
    if bytes.readableBytes > 0 { write(bytes, to: context) }
  }

  /// Writes through the channel, which keeps what the socket does not accept.
  private func write(_ bytes: ByteBuffer, to context: ChannelHandlerContext) {
    waitingWrites += 1
    let written = context.eventLoop.makePromise(of: Void.self)
    written.futureResult.assumeIsolated().whenSuccess {
      self.waitingWrites -= 1
      if self.isPlain, self.directSocket == nil { self.directSocket = DirectSocket(of: context.channel) }
    }
    context.writeAndFlush(wrapOutboundOut(bytes), promise: written)
  }

  func look(at now: NIODeadline) -> NIODeadline? {
    switch phase {
    case .closed: return nil
    case .closing(let deadline):
      if now >= deadline { context?.close(promise: nil) }
      return deadline
    case .open: break
    }
    let next = askForLife(at: now)
    if isWritable { return next }
    application.lagged(at: now)
    return min(next, now + .seconds(1))
  }

  /// - Returns: when to ask again, or to look for the answer.
  private func askForLife(at now: NIODeadline) -> NIODeadline {
    if let pingedAt, heardAt <= pingedAt {
      let deadline = pingedAt + TimeAmount(settings.pongWithin)
      if now >= deadline {
        metrics.deadPeers.increment()
        context?.close(promise: nil)
      }
      return deadline
    }
    let silentFrom = heardAt + TimeAmount(settings.pingAfter)
    guard now >= silentFrom else { return silentFrom }
    pingedAt = now
    send(Frames.frame(.ping, [], allocator: allocator))
    return now + TimeAmount(settings.pongWithin)
  }

  func goAway() {
    application.goingAway()
    close(.serviceRestart, reason: "the server is restarting")
  }

  // MARK: - What the channel does

  func handlerAdded(context: ChannelHandlerContext) {
    self.context = context
    allocator = context.channel.allocator
    isWritable = context.channel.isWritable
    loopContext.watch(self, at: heardAt + TimeAmount(settings.pingAfter))
    if let greeting = greeting.take() {
      if greeting.isFirst, isPlain { directSocket = DirectSocket(of: context.channel) }
      unsent = greeting.response
    }
    application.opened(self)
    // After the turn of a loaded room on this loop, so that its state shares the response's system call.
    flushLater()
  }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    guard phase != .closed, !isBeyondReading, !isReading else { return }
    let now = NIODeadline.now()
    heardAt = now
    let result = withOneFlush { read(unwrapInboundIn(data), at: now) }
    if isOver {
      flush()
      context.close(promise: nil)
    } else if case .failure(let violation) = result {
      closeUnread(WebSocketErrorCode(codeNumber: Int(violation.code)), reason: violation.reason)
    }
  }

  private func read(_ bytes: ByteBuffer, at now: NIODeadline) -> Result<Void, FrameReader.Violation> {
    isReading = true
    defer { isReading = false }
    return bytes.withUnsafeReadableBytes { bytes in
      Result { () throws(FrameReader.Violation) in
        try reader.read(bytes) { arrival in
          take(arrival, at: now)
          return !isOver
        }
      }
    }
  }

  private func take(_ arrival: FrameReader.Arrival, at now: NIODeadline) {
    if case .closing = phase {
      // Only the client's close frame still matters.
      if case .close = arrival { isOver = true }
      return
    }
    switch arrival {
    case .message(let opcode, let message): return application.received(opcode, message, at: now)
    case .close(let payload):
      isOver = true
      return close(WebSocketErrorCode(codeNumber: Int(FrameReader.answer(toClose: payload))), reason: "")
    case .ping(let payload): send(Frames.frame(.pong, payload, allocator: allocator))
    case .pong, .part: break
    }
    if !frameBucket.take(now: now.uptimeNanoseconds) {
      metrics.rateLimited.increment()
      close(.policyViolation, reason: "too many control frames and fragments")
    }
  }

  func read(context: ChannelHandlerContext) {
    if isWritable { context.read() } else { isReadHeld = true }
  }

  func channelWritabilityChanged(context: ChannelHandlerContext) {
    isWritable = context.channel.isWritable
    if isWritable {
      application.drained()
      if isReadHeld {
        isReadHeld = false
        context.read()
      }
    } else {
      loopContext.watch(self, at: .now())
    }
    context.fireChannelWritabilityChanged()
  }

  func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
    switch event {
    case ChannelEvent.inputClosed:
      // A WebSocket that cannot be read is of no use.
      flush()
      context.close(promise: nil)
    case is ChannelShouldQuiesceEvent: goAway()
    default: context.fireUserInboundEventTriggered(event)
    }
  }

  func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }

  /// Closes after an error in the client's frames.
  ///
  /// Further input is read and dropped until the client closes or a deadline passes. Closing a socket with unread bytes
  /// resets it, and the client would not get the code.
  private func closeUnread(_ code: WebSocketErrorCode, reason: String) {
    isBeyondReading = true
    guard phase == .open else { return }
    close(code, reason: reason)
    flush()
    context?.close(mode: .output, promise: nil)
  }

  func channelInactive(context: ChannelHandlerContext) {
    leave()
    context.fireChannelInactive()
  }

  func handlerRemoved(context: ChannelHandlerContext) { leave() }

  private func leave() {
    guard phase != .closed else { return }
    phase = .closed
    context = nil
    directSocket = nil
    unsent = nil
    loopContext.forget(self)
    application.closed()
  }
}

extension WebSocketErrorCode {
  /// 1012: the server restarts; reconnect.
  package static let serviceRestart = WebSocketErrorCode(codeNumber: 1012)
  /// 1013: try again later.
  static let tryAgainLater = WebSocketErrorCode(codeNumber: 1013)
}
