import NIOCore

/// How a connection ended.
package struct WebSocketClosure: Equatable, Sendable, CustomStringConvertible {
  /// The code of the server's close frame; nil if there was no frame or if it had no code.
  package var code: UInt16?
  package var reason: String
  /// Whether the server sent a close frame.
  package var wasClean: Bool
  /// The protocol error of the server because of which the client disconnected, if any.
  package var fault: WebSocketFault?

  package init(code: UInt16?, reason: String, wasClean: Bool, fault: WebSocketFault? = nil) {
    self.code = code
    self.reason = reason
    self.wasClean = wasClean
    self.fault = fault
  }

  package var description: String {
    if let fault { return "protocol error: \(fault)" }
    guard let code else { return wasClean ? "no close code" : "no close frame" }
    return reason.isEmpty ? "close code \(code)" : "close code \(code) (\(reason))"
  }
}

/// Receives the events of a connection. All calls are made on the connection's event loop.
protocol WebSocketReceiver: AnyObject {
  func webSocketOpened(_ response: UpgradeResponse)
  func webSocketFailed(_ error: any Error)
  func webSocketReceived(_ event: WebSocketDecoder.Event)
  func webSocketClosed(_ closure: WebSocketClosure)
}

/// The client's WebSocket protocol in one handler: bytes on one side, messages on the other. It answers pings and close
/// frames.
///
/// It is one handler and not a codec, an aggregator and a protocol handler, because each stage costs an allocation and
/// a dynamic call per message, and the driver must save processor time.
final class WebSocketChannelHandler<Receiver: WebSocketReceiver>: ChannelInboundHandler {
  typealias InboundIn = ByteBuffer
  typealias OutboundOut = ByteBuffer

  private enum State {
    case upgrading(UpgradeExchange)
    case open(WebSocketDecoder)
    /// `process` is using the decoder. The receiver that it calls may call this handler again.
    case delivering
    case ended
  }

  private let request: ByteBuffer
  private let maxMessageBytes: Int
  private let receiver: Receiver
  private var state = State.upgrading(UpgradeExchange())
  private var unread = ByteBuffer()
  private var context: ChannelHandlerContext?
  private var closure: WebSocketClosure?
  private var sentClose = false
  private var isInactive = false
  private var isReading = false
  private var needsFlush = false

  init(request: ByteBuffer, maxMessageBytes: Int, receiver: Receiver) {
    self.request = request
    self.maxMessageBytes = maxMessageBytes
    self.receiver = receiver
  }

  // MARK: Calls from the receiver, on the event loop

  /// Frames that are sent while received data is processed are written together after it: one system call for many
  /// frames.
  func send(_ frame: ByteBuffer) {
    guard let context else { return }
    context.write(wrapOutboundOut(frame), promise: nil)
    if isReading { needsFlush = true } else { context.flush() }
  }

  func sendClose(code: UInt16?) {
    guard !sentClose else { return }
    sentClose = true
    send(ClientFrameEncoder().close(code: code, reason: ""))
  }

  func disconnect() {
    context?.flush()
    context?.close(promise: nil)
  }

  // MARK: ChannelInboundHandler

  func handlerAdded(context: ChannelHandlerContext) {
    self.context = context
    if context.channel.isActive { send(request) }
  }

  func handlerRemoved(context: ChannelHandlerContext) {
    self.context = nil
  }

  func channelActive(context: ChannelHandlerContext) {
    send(request)
    context.fireChannelActive()
  }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    isReading = true
    var read = unwrapInboundIn(data)
    if unread.readableBytes == 0 {
      // Release the old storage first, or the next write would copy it.
      swap(&unread, &read)
    } else {
      unread.writeBuffer(&read)
    }
    process(atEnd: false)
    // Return the buffer to the channel's pool if nothing is left in it.
    if unread.readableBytes == 0 { unread = ByteBuffer() }
  }

  func channelReadComplete(context: ChannelHandlerContext) {
    isReading = false
    guard needsFlush else { return }
    needsFlush = false
    context.flush()
  }

  func channelInactive(context: ChannelHandlerContext) {
    isInactive = true
    process(atEnd: true)
    finish()
    context.fireChannelInactive()
  }

  func errorCaught(context: ChannelHandlerContext, error: any Error) {
    context.close(promise: nil)
  }

  // MARK: -

  private func process(atEnd: Bool) {
    switch state {
    case .upgrading(var exchange):
      do {
        switch try exchange.receive(&unread, atEnd: atEnd) {
        case .needsMore:
          state = .upgrading(exchange)
        case .accepted(let response):
          state = .open(WebSocketDecoder(maxMessageBytes: maxMessageBytes))
          receiver.webSocketOpened(response)
          process(atEnd: atEnd)
        case .refused(let response):
          fail(WebSocketClientError.refused(response))
        }
      } catch {
        fail(error)
      }
    case .open(var decoder):
      state = .delivering
      do {
        while closure == nil, let event = try decoder.next(from: &unread) { deliver(event) }
      } catch {
        closure = WebSocketClosure(code: nil, reason: "", wasClean: false, fault: error)
        sendClose(code: 1002)
        disconnect()
      }
      state = .open(decoder)
      if closure != nil || isInactive { finish() }
    case .delivering: break
    case .ended: unread.clear()
    }
  }

  private func deliver(_ event: WebSocketDecoder.Event) {
    switch event {
    case .ping(let payload):
      send(ClientFrameEncoder().encode(.pong, payload: payload.readableBytesView))
    case .close(let code, let reason):
      closure = WebSocketClosure(code: code, reason: reason, wasClean: true)
      sendClose(code: code)
      disconnect()
      return
    case .text, .binary, .pong: break
    }
    receiver.webSocketReceived(event)
  }

  private func fail(_ error: any Error) {
    state = .ended
    receiver.webSocketFailed(error)
    disconnect()
  }

  private func finish() {
    switch state {
    case .upgrading: fail(WebSocketClientError.closedDuringUpgrade)
    case .open:
      state = .ended
      receiver.webSocketClosed(closure ?? WebSocketClosure(code: nil, reason: "", wasClean: false))
    case .delivering, .ended: break
    }
  }
}
